#!/usr/bin/env bats
# `--here`: scenarios in a running cluster that has had faults before.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() {
    "$REHOME" down --destroy >/dev/null 2>&1 || true
}

calls_begin() {
    [ "$("$REHOME" calls --json | jq '.calls | length')" -gt 0 ]
}

@test "scenario run --here is judged only by its own fault, and leaves the traffic on" {
    "$REHOME" up --quiet
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    # PG side B is active already and stays so: the promises about a change of sides do not apply.
    run --separate-stderr "$REHOME" scenario run subscriber-fails --here --json
    echo "$output"
    echo "$stderr"
    [ "$status" = 0 ]
    jq_true '[.checks[] | select(.verdict == "fail")] == []' <<<"$output"
    jq_true '.checks[] | select(.id == "S1-PG-B") | .verdict == "does not apply"' <<<"$output"
    "$REHOME" traffic off --quiet
    run --separate-stderr "$REHOME" scenario run pg-side-fails --here --json
    echo "$output"
    echo "$stderr"
    [ "$status" = 0 ]
    jq_true '[.checks[] | select(.verdict == "fail")] == []' <<<"$output"
    jq_true '.checks[] | select(.id == "S2-AGENTS-IN") | .verdict == "pass"' <<<"$output"
    [ "$("$REHOME" status --json | jq .healthy)" = true ]
    eventually 20 calls_begin
}

@test "a second run in the same cluster is refused" {
    "$REHOME" up --topology small --quiet
    "$REHOME" chaos --here --duration 1m --faults hang --seed 1 --quiet 3>&- &
    "$REHOME" wait 'faults.length > 0' --timeout 1m
    run "$REHOME" scenario run pg-side-fails --here
    kill -TERM $!
    wait $! || [ $? = 130 ]

    echo "$output"
    [ "$status" = 73 ]
    [[ "$output" == *"already running in cluster 'small'"* ]]
}

@test "scenarios and chaos with --here take the current Raft voters into account" {
    "$REHOME" up --topology small --quiet
    nodes_hit() { "$REHOME" chaos --here --print --seed 1 --faults crash | grep -cE 'target: "?(leader|follower|publisher|phones|pg:ctimanager|any).*}'; }
    nodes_hit

    "$REHOME" raft demote pub --quiet
    run -64 "$REHOME" scenario run subscriber-fails --here
    [[ "$output" == *"does not apply"*majority* ]]
    run nodes_hit
    [ "$output" = 0 ]
}

@test "down says how to undo a removal that an interrupted run left" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" chaos --backend sim --topology classroom --seed 1 --print | sed '/^faults:/q' >leave.yaml
    echo '  - {at: 0s, for: 60s, fault: remove, target: sub2}' >>leave.yaml
    "$REHOME" up --topology classroom --quiet
    "$REHOME" scenario run ./leave.yaml --here --quiet 3>&- &
    "$REHOME" wait 'faults.length > 0' --timeout 1m
    eventually 20 sh -c '"$REHOME" raft members | grep "^sub2 *spare"'
    kill -TERM $!
    wait $! || [ $? = 130 ]

    run -0 "$REHOME" down --no-report
    [[ "$output" == *"removed sub2"*"raft add sub2"* ]]
}
