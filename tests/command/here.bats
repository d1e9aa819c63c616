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

@test "two scenarios in a row are each charged with their own records, and replay their own spans" {
    cd "$BATS_TEST_TMPDIR"
    play() {
        cat >own.yaml <<END
name: own
title: One process dies under calls
topology: small
given:
  - {step: healthy, within: 60s, text: all is well}
  - {step: traffic, count: 20, within: 30s, text: calls are up}
faults: [{at: 0s, for: 1s, fault: crash, target: "$1"}]
then: [{step: paired, within: 30s, text: both sides are back}]
finally:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: quiet, within: 90s, text: all calls are over}
END
        "$REHOME" scenario run ./own.yaml --here --json
    }
    "$REHOME" up --topology small --quiet
    "$REHOME" wait 'calls.media_flowing >= 10' --timeout 60s
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    play pg:active >first.json
    play sub1 >second.json
    "$REHOME" tcd --check --tail 1 --json >all.json

    # No record is charged twice, and those of the kill by hand are charged to neither.
    jq -c .ledger first.json second.json all.json
    jq -s 'map(.ledger | .truncated + .split)' first.json second.json all.json |
        jq_true '.[0] > 0 and .[1] > 0 and .[0] + .[1] < .[2]'
    jq -s . first.json second.json |
        jq_true '.[1].span.from == .[0].span.from and .[1].span.figures_from >= .[0].span.until'

    local folder
    folder=$(jq -r .run second.json)
    run -1 grep -c "<td class=id>operator<td>[^<]*pg[ab]" "$folder/report.html"
    "$REHOME" report "$folder" --replay -o replay.html
    sed -n 's/.*id=index-0>\([^<]*\)<.*/\1/p' replay.html |
        python3 -c 'import base64, sys, zlib; print(zlib.decompress(base64.b64decode(input())).decode())' |
        jq_true '.from_us == .site.rehearsed_us and (.course.faults | map(.sides[0]) == [["sub1"]])'
    run -64 "$REHOME" report "$folder" --replay --fault 2 -o replay.html
    [[ "$output" == *"the run has 1 fault"* ]]
}

@test "a scenario with --here hangs up the calls by hand that a step waits for" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    "$REHOME" phone 1050 dial 80001 --stay
    "$REHOME" phone 1058 dial 1059 --stay
    "$REHOME" phone 1059 answer
    "$REHOME" phone 1058 transfer 1057
    cat >own.yaml <<'END'
name: own
title: A side dies under calls by hand
topology: small
faults: [{at: 0s, for: 1s, fault: crash, target: "pg:standby"}]
given: [{step: healthy, within: 30s, text: all is well}]
then: [{step: healthy, within: 30s, text: all is well again}]
finally: [{step: quiet, within: 8s, text: all calls are over}]
END
    run -0 "$REHOME" scenario run ./own.yaml --here
    [[ "$output" == *"ok    all calls are over: after the calls by hand were hung up"* ]]
    [[ "$output" != *"again: after"* ]]
}

@test "a scenario with --here is inconclusive if no call is routed because every agent was made not ready" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --agents 1 --quiet
    "$REHOME" agent 5001 notready
    cat >own.yaml <<'END'
name: own
title: A side dies while nobody works
topology: small
faults: [{at: 0s, for: 1s, fault: crash, target: "pg:standby"}]
then: [{step: routed, within: 1s, text: calls are routed}]
END
    is_resting() { "$REHOME" agents --json | jq_true '.agents[0].state == "not_ready"'; }
    eventually 40 is_resting

    run -3 "$REHOME" scenario run ./own.yaml --here
    [[ "$output" == *"every agent has asked to be not ready"* ]]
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

    run -0 "$REHOME" chaos --here --print --seed 1 --duration 10m
    [[ "$output" == *"fault: crash"* && "$output" != *"fault: service_"* ]]
}

@test "the trial writes of a run with --here keep the user's forward" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --quiet
    last=$("$REHOME" registrations --json | jq -r '[.. | objects | select(.kind == "phone") | .number] | max')
    printf '%s\n' 'name: own' 'number: 0' 'title: Writes' 'backends: [local]' 'topology: small' 'target: leader' \
        {given,then,finally}': [{step: healthy, within: 30s, text: all is well}]' \
        'triggers: [{name: crash, how: crash, text: unused}]' 'faults: [{at: 1s, for: 1s, fault: hang, target: pgb}]' >head.yaml

    for step in 'accepted, write: forward' 'entries, count: 3' faults; do
        "$REHOME" forward "$last" 1001
        { cat head.yaml && echo "when: [{step: $step, within: 30s, text: it writes}]"; } >own.yaml
        [ "$step" = faults ] || sed -i '/^faults:/d' own.yaml
        "$REHOME" scenario run ./own.yaml --here --quiet || [ $? = 3 ]

        run -0 "$REHOME" forward "$last" off
        [[ "$output" == *"forward $last 1001"* ]]
    done
}

@test "the workload of a run with --here is judged, and leaves forwards and settings as they were" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1060 1059
    "$REHOME" config set note.mine=kept
    is_as_before() {
        "$REHOME" raft backup "$1" --quiet
        jq_true '.forwards == {"1060": "1059"} and .settings == {"note.mine": "kept"}' "$1"
    }

    "$REHOME" chaos --here --duration 1m --faults hang --seed 1 --quiet 3>&- &
    "$REHOME" wait 'faults.length > 0' --timeout 1m
    kill -TERM $!
    wait $! || [ $? = 130 ]
    is_as_before interrupted.backup

    printf '%s\n' 'name: own' 'title: Writes' 'writes: 20' 'faults: [{at: 2s, for: 1s, fault: hang, target: pgb}]' \
        'number: 0' 'backends: [local]' 'topology: small' 'target: leader' 'triggers: [{name: crash, how: crash, text: unused}]' \
        'when: [{step: faults, within: 30s, text: it writes}]' {given,then,finally}': [{step: healthy, within: 30s, text: all is well}]' >own.yaml
    run --separate-stderr "$REHOME" scenario run ./own.yaml --here --json --quiet
    jq_true '.checks[] | select(.id == "REG-3") | .verdict == "pass" and (.observed | test("reads of forwards"))' <<<"$output"
    is_as_before finished.backup
}

@test "down says how to undo a removal that a killed run left" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" chaos --backend sim --topology classroom --seed 1 --print | sed '/^faults:/q' >leave.yaml
    echo '  - {at: 0s, for: 60s, fault: remove, target: sub2}' >>leave.yaml
    "$REHOME" up --topology classroom --quiet
    "$REHOME" scenario run ./leave.yaml --here --quiet 3>&- &
    "$REHOME" wait 'faults.length > 0' --timeout 1m
    eventually 20 sh -c '"$REHOME" raft members | grep "^sub2 *spare"'
    kill -KILL $!
    wait $! || [ $? = 137 ]

    run -0 "$REHOME" down --no-report
    [[ "$output" == *"removed sub2"*"raft add sub2"* ]]
}

@test "an interrupted run undoes its own faults, and no others" {
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: own' 'title: Two faults' 'topology: small' 'faults:' >own.yaml
    echo '  - {at: 0s, for: 60s, fault: remove, target: pub}' >>own.yaml
    echo '  - {at: 0s, for: 60s, fault: crash, target: icma}' >>own.yaml
    "$REHOME" up --topology small --quiet
    "$REHOME" scenario run ./own.yaml --here --quiet 2>said 3>&- &
    "$REHOME" wait 'faults.length == 2' --timeout 1m
    "$REHOME" kill pgb --no-wait --quiet
    kill -TERM $!
    wait $! || [ $? = 130 ]

    grep "the faults of this run are undone" said
    "$REHOME" status --json | jq_true '[.faults[].target] == ["pgb"] and .icm[0].state == "up"'
    "$REHOME" raft members | grep "^pub *voter"
}

@test "a run that ends at an impossible step brings back the member that it removed" {
    cd "$BATS_TEST_TMPDIR"
    cat >own.yaml <<'YAML'
name: own
number: 90
title: A spare is to lead
topology: small
backends: [local]
target: pub
triggers: [{name: crash, how: crash, text: killed}]
given: [{step: quorum, within: 20s, text: a quorum}]
when:
  - {step: remove, target: pub}
  - {step: lead, target: pub, within: 5s, text: pub leads}
then: [{step: quorum, within: 20s, text: a quorum}]
finally: [{step: quorum, within: 20s, text: a quorum}]
YAML
    "$REHOME" up --topology small --quiet

    run -3 "$REHOME" scenario run ./own.yaml --here
    [[ "$output" == *"cannot be done"* ]]
    "$REHOME" raft members | grep "^pub *voter"
}

@test "a run may add a node that was removed by hand, and then remove the other one of its group" {
    cd "$BATS_TEST_TMPDIR"
    cat >own.yaml <<'YAML'
topology: small
given: [{step: quorum, within: 20s, text: a quorum}]
when: [{step: add, target: sub2}, {step: remove, target: sub1}]
then: [{step: quorum, within: 20s, text: a quorum}]
finally: [{step: add, target: sub1}]
YAML
    "$REHOME" up --topology small --quiet
    "$REHOME" raft remove sub2 --quiet

    "$REHOME" scenario run ./own.yaml --here --json | jq_true '.verdict == "pass"'
}

# bats test_tags=long
@test "a campaign does not use up a seed that is interrupted, or that the cluster is not ready for" {
    out=$BATS_TEST_TMPDIR/out
    campaign=("$REHOME" chaos --here --duration 4s --rate 15 --faults hang --seeds 1..1 --report "$out" --quiet)
    "$REHOME" up --topology small --quiet
    "${campaign[@]}" 3>&- &
    as_soon_as $! test -s "$REHOME_HOME/clusters/small/faults.json"
    kill -TERM $!
    wait $! || [ $? = 130 ]
    "$REHOME" faults --json | jq_true '.faults == []'

    "$REHOME" kill sub2 --no-wait --quiet
    run -3 "${campaign[@]}"
    [[ "$output" == *"seed 1 was not played"*"rehome heal"* ]]
    [ ! -e "$out/seed-1.json" ]

    "$REHOME" heal --quiet
    "${campaign[@]}"
    jq_true '.verdict == "pass"' "$out/seed-1.json"
}

@test "a node that a program or a judge restarts outlives it, unlike its other children" {
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: quick' 'title: One hang' 'topology: small' 'faults: [{at: 3s, for: 1s, fault: hang, target: icma}]' >quick.yaml
    "$REHOME" up --topology small --quiet
    run "$REHOME" scenario run ./quick.yaml --here --quiet \
        --with 'sleep 600 & echo $! >child; "$REHOME" kill sub2 --no-wait && "$REHOME" start sub2 --no-wait && touch with' \
        --judge '"$REHOME" kill pgb --no-wait && "$REHOME" heal --no-wait && touch judge'

    ls with judge
    run ! kill -0 "$(cat child)"
    "$REHOME" wait healthy
}
