#!/usr/bin/env bats
# Slow disks, lost disks and lost packets in the simulation. tests/bench/twin.py compares such runs with real processes.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    topology=small
}

# write FAULT...: a scenario in which pub leads when these faults begin.
write() {
    printf '%s\n' 'name: mine' 'title: Mine' "topology: $topology" 'lose_quorum: true' 'exact: true' 'given:' \
        '  - {step: healthy, within: 20s, text: the cluster is healthy}' '  - {step: lead, target: pub, within: 5s, text: pub leads}' \
        '  - {step: look_on, within: 6s, text: calls begin}' 'faults:' >mine.yaml
    printf '  - {%s}\n' "$@" >>mine.yaml
}

play() {
    write "$@"
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --json --quiet
}

# The calls that agents answered from 15 to 35 s after the first fault, of about 40.
late_calls() {
    sqlite3 run/run.db "SELECT count(*) FROM leg WHERE direction = 'in' AND agent > 0 AND
        answer_us - (SELECT min(at_us) FROM event WHERE kind = 'fault') BETWEEN 15e6 AND 35e6"
}

@test "a vote waits for two syncs, and two of three voters serve although a sync takes a second" {
    run -0 play 'at: 0s, for: 35s, fault: disk_slow, latency: 1s, target: sub2' 'at: 3s, for: 32s, fault: crash, target: pub'

    jq_true '.timings.elect_ms | . >= 2000 and . < 3500' <<<"$output"
    [ "$(late_calls)" -ge 30 ]
}

@test "a PG pair without agents leaves a node that is cut off from the leader" {
    topology=cvp
    run -0 play 'at: 0s, for: 35s, fault: partition, sides: "pub / sub1"'
    [ "$(late_calls)" -ge 30 ]
}

@test "routing outlasts two full controller disks" {
    topology=./site.yaml
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >site.yaml
    run -0 play 'at: 0s, for: 35s, fault: disk_full, target: icma' 'at: 2s, for: 33s, fault: disk_full, target: icmb'
    [ "$(late_calls)" -ge 30 ]
}

@test "status names the transfer that would give a needed node its lease" {
    run -0 play 'at: 0s, for: 35s, fault: partition, sides: "pub / sub1"' 'at: 1s, for: 34s, fault: crash, target: pgb'

    run "$REHOME" status --run run --at 38s
    [[ "$output" == *"sub1 has no lease"*"rehome raft transfer sub2"* && "$output" != *"not yet"* ]]
}

@test "a leader that loses 1% of its packets stays, and needs no note" {
    write 'at: 0s, for: 10s, fault: slow, sides: "pub / other:nodes", latency: 5ms, loss: 1%'
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 1..10 --figures elect_ms --json

    jq_true '.rows[0] | .trials == 10 and .figures.elect_ms.n == 0' <<<"$output"
    # shellcheck disable=SC2154 # set by run
    [[ "$stderr" != *note:* ]]
}

@test "a simulation says once what it does not model" {
    write 'at: 0s, for: 1s, fault: slow, target: sub1, rate: 1mbit' 'at: 2s, for: 1s, fault: slow, target: sub2, rate: 1mbit'

    for command in "scenario run ./mine.yaml --backend sim" "sim --scenario ./mine.yaml --seeds 1..2" "sweep ./mine.yaml --seeds 1..2"; do
        # shellcheck disable=SC2086 # a list of words
        run -0 "$REHOME" $command
        [ "$(grep -c '^note: the simulation ignores the .rate.' <<<"$output")" = 1 ]
    done
}

@test "a wiped node rejoins, but a wipe that would leave no majority with a log is not made" {
    run -0 play 'at: 0s, for: 1s, fault: crash, target: sub1, wipe: true' 'at: 9s, for: 9s, fault: crash, target: pub'
    jq_true '.summary | contains("sub1 came back with an empty disk")' <<<"$output"

    run -3 play 'at: 0s, for: 5s, fault: crash, target: sub1, wipe: true' 'at: 1s, for: 5s, fault: crash, target: sub2, wipe: true'
}

@test "a wiped controller side waits for its partner by design, but no record's only copy is wiped" {
    run -3 play 'at: 9s, for: 1s, fault: crash, target: icma, wipe: true'

    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >site.yaml
    topology=./site.yaml
    run -0 play 'at: 9s, for: 40s, fault: crash, target: icmb' 'at: 9s, for: 1s, fault: crash, target: icma, wipe: true'
    jq_true '.summary | contains("by design: a controller side had lost its disk")' <<<"$output"
}

@test "seeds wipe disks beside hangs and cuts" {
    run -0 "$REHOME" sim --seeds 7 --print
    [[ "$output" == *"fault: partition"*"fault: hang"*"wipe: true"* ]]
}
