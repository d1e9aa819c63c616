#!/usr/bin/env bats
# A process whose folder was wiped comes back as one that lost its disk. tests/machines has the same for whole machines.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    procs=$REHOME_HOME/clusters/small/proc
}

teardown() {
    [ -z "${by_hand:-}" ] || kill "$by_hand" || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
healthy() { rehome wait healthy --timeout 60s --quiet; }
has_the_forward() { [[ "$(rehome forward 1040 1042 2>&1)" == *"forward 1040 1041"* ]]; }
follow_the_advice() { eval "${output##*next:}"; }
recover_as_advised() { eval "$(sed -n 's/.* lacks: //p' <<<"$output") --yes"; }
more_records() { rehome wait "icm[0].tcd_rows >= $(rehome status --json | jq ".icm[1].tcd_rows + $1")" --timeout 60s --quiet; }

all_vote() {
    local name
    healthy
    for name in pub sub1 sub2; do eventually 30 test ! -e "$procs/$name/abstains"; done
}

# The voters commit the change without sub2, which may hear of it later.
all_applied() { rehome raft --json | jq_true '[.nodes[].applied] | unique | length == 1'; }
demote_sub2() {
    rehome raft demote sub2 --quiet
    eventually 20 all_applied
}

wipe() {
    local name
    rehome kill "$@" --no-wait --quiet
    for name; do rm -r "${procs:?}/$name"; done
}

@test "a node that is killed and wiped from outside rejoins, and the run shows the loss and its cost" {
    rehome up --topology small --calls-per-second 1 --quiet
    kill -KILL "$(cut -d ' ' -f 1 "$procs/sub1/pid")"
    rehome wait 'devices.by_node.sub2 >= 40' --quiet
    rm -r "$procs/sub1"

    run -0 rehome start sub1
    [[ "$output" == *"sub1 has lost its disk"* ]]
    healthy
    rehome check --json | jq_true '.verdict != "fail" and .devices.moved > 0 and
        (.summary | contains("sub1 came back with an empty disk"))'
}

@test "a wiped node does not vote before it has the log, even after another restart" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome kill sub2 --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --quiet
    rehome kill pub --no-wait --quiet
    wipe sub1
    rehome start sub1 --no-wait --quiet
    rehome kill sub1 --no-wait --quiet

    # With the vote of sub1, sub2 would lead without the forward.
    rehome start sub1 sub2 --no-wait --quiet
    run -75 rehome wait 'nodes[2].raft.state == leader' --timeout 2s
    rehome start pub --quiet
    healthy

    eventually 30 test ! -e "$procs/sub1/abstains"
    rehome kill pub --no-wait --quiet
    rehome wait 'devices.registered == 64' --quiet
    eventually 30 rehome forward 1007 1008 --quiet
    has_the_forward
}

@test "a node whose log alone was removed does not vote before it has the log" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome kill sub2 --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --quiet
    rehome kill pub sub1 --no-wait --quiet
    rm -r "$procs"/sub1/{raft,joined}

    run -0 rehome start sub1 sub2 --no-wait
    [[ "$output" == *"waits for pub"* ]]
    run -75 rehome wait 'nodes[2].raft.state == leader' --timeout 2s
    rehome start pub --quiet
    all_vote
    has_the_forward
}

# Two voters, and sub2 as a spare.
up_with_a_spare() {
    sed '/name: sub2, role/s/}$/, member: false}/' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --calls-per-second 0 --quiet
}

@test "a wiped node that starts first does not go by the first members, and is shown to abstain" {
    up_with_a_spare
    rehome raft add sub2 --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    rehome kill sub2 --no-wait --quiet
    wipe sub1

    rehome start sub1 --no-wait --quiet
    run -0 rehome start pub --no-wait
    [[ "$output" == *"waits for sub2"* ]]
    run -75 rehome wait 'nodes[0].raft.state == leader' --timeout 2s
    [[ "$(rehome raft)" =~ sub1\ +abstains && "$(rehome status)" =~ subscriber\ +abstains ]]
    run -1 --separate-stderr rehome status --json
    jq_true '[.nodes[].raft.abstains] == [null, true, null]' <<<"$output"

    rehome start sub2 --quiet
    healthy
    has_the_forward
}

@test "one of two voters that was a spare at first is wiped, and a recovery from the other loses nothing" {
    up_with_a_spare
    rehome raft add sub2 --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome raft remove pub --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    rehome kill sub1 --no-wait --quiet
    wipe sub2

    # pub has not heard of its removal.
    run -69 rehome start sub2 pub --no-wait
    [[ "$output" == *"no majority of the voters (sub1,sub2)"*"rehome raft recover sub1"* ]]
    recover_as_advised
    rehome heal --quiet
    rehome raft promote sub2 --quiet
    healthy
    rehome raft --json | jq_true '[.nodes[].member] == ["spare", "voter", "voter"]'
    [[ "$(rehome forward 1040 1042 --node sub2 2>&1)" == *"forward 1040 1041"* ]]
}

@test "start, heal and up refuse a wiped majority and start nothing, and a recovery keeps the survivor's registry" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome forward 1040 1041 --node pub --quiet
    wipe sub1 sub2
    for command in "start sub1" heal; do
        # shellcheck disable=SC2086 # several words
        run -69 rehome $command
        [[ "$output" == *"sub1: its folder is empty"*"sub2: its folder is empty"*"rehome raft recover pub"* ]]
        [[ ! -e "$procs/sub1" && ! -e "$procs/sub2" ]]
    done

    rehome down --no-report --quiet
    run -69 rehome up --topology small --calls-per-second 0
    [ -z "$(processes_of "$REHOME_HOME")" ]
    recover_as_advised
    rehome up --topology small --calls-per-second 0 --quiet
    rehome raft promote sub1 --quiet
    rehome raft promote sub2 --quiet
    all_vote
    has_the_forward
}

@test "a wiped node waits for a voter that is down, and the second way out of that wait gives it up" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome kill sub2 --no-wait --quiet
    wipe sub1
    run -0 rehome start sub1 --no-wait
    [[ "$output" == *"waits for sub2"*"rehome start sub2"*"rehome raft recover pub"* ]]
    advice=$(grep -o 'up: .*' <<<"$output" | cut -d ' ' -f 2-)
    run -1 rehome status
    [[ "$output" == *"waits for sub2"* ]]

    run -0 eval "$advice --yes"
    eventually 30 rehome forward 1040 1041 --quiet
}

@test "lost disks are noticed in a cluster that a release before 1.2 has started" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome forward 1040 1041 --node pub --quiet
    rehome down --no-report --quiet
    rm "$procs"/../{events.jsonl,calls.log,incarnation}.* "$procs"/../marks.json "$procs"/*/{,raft/}start-mark
    mv "$procs"/{sub1,sub2} "$BATS_TEST_TMPDIR"
    run -69 rehome up --topology small --calls-per-second 0

    mv "$BATS_TEST_TMPDIR/sub2" "$procs"
    run -0 rehome up --topology small --calls-per-second 0
    [[ "$output" == *"sub1 has lost its disk"* ]]
    all_vote
    has_the_forward
}

@test "if only a standby has kept its disk, start and up name the way out" {
    rehome up --topology small --calls-per-second 0 --quiet
    demote_sub2
    rehome forward 1040 1041 --node sub2 --quiet
    wipe pub sub1
    run -69 rehome start pub sub1
    [[ "$output" == *"rehome raft recover sub2"* ]]

    rehome down --no-report --quiet
    run -69 rehome up --topology small --calls-per-second 0
    run -0 recover_as_advised
    follow_the_advice
    has_the_forward
}

@test "the end of a timed fault starts no majority without its folders, which still count when they return" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome forward 1040 1041 --quiet
    env --default-signal=INT "$REHOME" kill pub sub1 --for 1h --no-wait --quiet 3>&- &
    rehome wait 'nodes[1].state == down' --quiet
    mv "$procs"/{pub,sub1} "$BATS_TEST_TMPDIR"
    kill -INT $!
    wait $! || code=$?
    [ "$code" = 69 ]

    mv "$BATS_TEST_TMPDIR"/{pub,sub1} "$procs"
    run -0 rehome heal
    [[ "$output" != *lost* ]]
    healthy
    has_the_forward
}

@test "if the awaited voter loses its disk too, status names the ways out, and the verdict blames the disks" {
    rehome up --topology small --calls-per-second 0 --quiet
    pid=$(cut -d ' ' -f 1 "$procs/pub/pid")
    mapfile -d '' words <"/proc/$pid/cmdline"
    kill -KILL "$pid"
    wipe sub1
    rehome start sub1 --no-wait --quiet
    rm -r "$procs/pub"/{raft,joined}
    [[ "$(rehome status 2>&1)" == *"none can lead"*"rehome raft recover sub2"* ]]

    # Only a start without the command gets so far.
    touch "$procs/pub"/{abstains,wiped}
    "${words[@]}" >/dev/null 2>&1 3>&- &
    by_hand=$!
    run ! rehome wait healthy --timeout 12s # longer than the bound of LIVE-1
    run -1 rehome check
    [[ "$output" == *"LIVE-1: "*"Most voters lost their disks"* && "$output" != *"a flaw of your site"* ]]
}

@test "after all nodes were wiped, no new log begins unasked, and a backup brings the registry back" {
    rehome up --topology small --calls-per-second 0 --quiet
    rehome forward 1040 1041 --quiet
    rehome raft backup "$BATS_TEST_TMPDIR/backup" --quiet
    wipe pub sub1 sub2
    run -69 rehome heal
    [[ "$output" == *"rehome raft restore FILE"* && "$output" != *"raft recover"* ]]
    rehome raft restore "$BATS_TEST_TMPDIR/backup" --yes --quiet
    healthy
    has_the_forward

    rehome down --no-report --quiet
    rm -r "$procs"/{pub,sub1,sub2}
    run -69 rehome up --topology small --calls-per-second 0
    eval "$(sed -n 's/.*everything: //p' <<<"$output") --no-report"
    rehome up --topology small --calls-per-second 0 --quiet
}

@test "a process whose folder is wiped while it runs is still stopped by down" {
    rehome up --topology small --quiet
    rm -r "$procs/fleet"
    rehome down --json | jq_true '.verdict != "fail"'
    [ -z "$(processes_of "$REHOME_HOME")" ]
}

# bats test_tags=long
@test "a wiped PG side and controller side lose no record that the other controller side has" {
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    rehome wait 'icm[0].tcd_rows >= 3' --timeout 60s --quiet
    rehome down --no-report --quiet
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    more_records 5
    wipe pga icma
    rehome heal --quiet
    healthy

    # The new side A must number its records above the old one's.
    rehome kill pg:active --for 1s --quiet
    more_records 10
    healthy
    rehome down --verdict
}

# bats test_tags=long
@test "the records of a wiped single controller are lost, and the verdict blames the disk" {
    rehome up --topology small --quiet
    rehome wait 'icm[0].tcd_rows >= 3' --timeout 60s --quiet
    wipe icma
    rehome start icma --quiet
    rehome wait 'icm[0].tcd_rows >= 5' --timeout 60s --quiet
    run -1 rehome down --verdict
    [[ "$output" == *"A disk with call records was lost"* && "$output" != *"report a bug"* ]]
}
