#!/usr/bin/env bats
# Raft membership changes in a running cluster.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

members() { "$REHOME" raft --json | jq -r '[.nodes[].member] | join(" ")'; }

# bats test_tags=full
@test "a node removal before a cluster restart is not reported as a fault of the next run" {
    "$REHOME" up --topology small --quiet
    "$REHOME" raft remove sub1 --quiet
    [[ "$("$REHOME" check --json | jq -r .summary)" == "sub1 was removed. "* ]]
    "$REHOME" down --no-report --quiet

    "$REHOME" up --topology small --quiet
    run -0 --separate-stderr "$REHOME" down --json
    summary=$(jq -r .summary "$(jq -r .run <<<"$output")/verdict.json")
    echo "$summary"
    [[ "$summary" == "No fault was made."* && "$(jq -r .verdict <<<"$output")" != fail ]]
}

# bats test_tags=full
@test "the leader is removed under traffic, stays removed over down and up, and rejoins with an empty log" {
    "$REHOME" up --topology small --quiet
    "$REHOME" raft transfer sub1 || [ $? = 73 ]
    run -0 "$REHOME" raft remove leader
    [[ "$output" == *"raft add sub1"* ]]
    run -1 "$REHOME" raft remove sub2
    [[ "$output" == *"without a CallManager"* ]]
    run -69 "$REHOME" forward 1001 1002 --node sub1
    "$REHOME" forward 1001 1002
    "$REHOME" down --json | jq_true '.verdict != "fail"'
    "$REHOME" up --topology small --quiet
    [ "$(members)" = "voter spare voter" ]
    "$REHOME" kill sub1 --how stop --no-wait
    rm -r "$REHOME_HOME"/clusters/small/proc/sub1/{raft,joined}
    run -69 "$REHOME" raft add sub1
    "$REHOME" start sub1
    "$REHOME" raft add sub1
    "$REHOME" raft log sub1 --device 1001 --json | jq_true 'any(.entries[].commands[]; .command == "forward")'
    "$REHOME" down --json | jq_true '.verdict != "fail"'
}

# bats test_tags=full
@test "a sixth member becomes a standby, and each membership change survives a crash of the leader" {
    sed '/name: sub4/{p;s/sub4/sub5/;s/host: 5/host: 6/}' deploy/topologies/classroom.yaml >"$BATS_TEST_TMPDIR/six.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/six.yaml" --quiet
    run -1 "$REHOME" raft promote sub3
    for node in sub3 sub4 sub5; do "$REHOME" raft add $node; done
    [ "$(members)" = "voter voter voter voter voter standby" ]
    run -1 "$REHOME" raft promote sub5
    for change in "demote sub4" "promote sub5" "remove sub3" "add sub3"; do
        "$REHOME" raft transfer pub || [ $? = 73 ]
        # shellcheck disable=SC2086 # two words
        "$REHOME" raft $change 3>&- &
        "$REHOME" kill pub --no-wait
        wait $!
        "$REHOME" start pub
    done
    [ "$(members)" = "voter voter voter voter standby voter" ]
    "$REHOME" down --json | jq_true '.verdict != "fail"'
    [ "$("$REHOME" raft --run latest --json | jq -r '.nodes[4].member')" = standby ]
}

@test "a topology whose spares leave too few members is refused" {
    sed '/name: sub[12]/s/}/, member: false}/' deploy/topologies/classroom.yaml >"$BATS_TEST_TMPDIR/few.yaml"
    run -78 "$REHOME" topology check "$BATS_TEST_TMPDIR/few.yaml"
    [[ "$output" == *"few.yaml:"*"without a CallManager"* ]]
}
