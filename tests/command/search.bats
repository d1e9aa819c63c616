#!/usr/bin/env bats
# `sim --raft`, and the exercises with times that it writes. tests/sim/search has the mistakes that it must find.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

# file LINE...: write mine.yaml.
file() { printf '%s\n' "$@" >mine.yaml; }
play() { "$REHOME" scenario run ./mine.yaml --backend sim --quiet "$@"; }

# refused WORDS STEP...: an exercise with these steps is refused with these words, and with its place.
refused() {
    file 'servers: 3' 'when:' "${@:2}"
    run -78 play
    [[ "$output" == *"mine.yaml:"[0-9]*"$1"* ]]
}

@test "search: its JSON has the keys of any sim" {
    run -0 --separate-stderr "$REHOME" sim --seeds 1 --faults none --traffic 0 --profile lab --json
    keys=$(jq -c keys <<<"$output")

    run -0 --separate-stderr "$REHOME" sim --raft --seeds 11..30 --json
    jq_true --argjson keys "$keys" 'keys == $keys and .seeds == 20 and .first == 11 and .failed == [] and .elections > 100' <<<"$output"
}

@test "search: a printed trial is an exercise with as many winners" {
    "$REHOME" sim --raft --seeds 7 --print >mine.yaml
    elections=$("$REHOME" sim --raft --seeds 7 --json | jq .elections)

    run -0 --separate-stderr play --json
    jq_true --argjson n "$elections" '.verdict == "pass" and ([.raft.elections[] | select(.won)] | length) >= $n' <<<"$output"
    run -0 --separate-stderr "$REHOME" sim --scenario ./mine.yaml --json
    jq_true --argjson n "$elections" '.elections == $n' <<<"$output"
}

@test "search: a seed that passes has nothing to shrink" {
    run -0 --separate-stderr "$REHOME" sim --raft --shrink 7 --print
    [ "$output" = "" ]
    [[ "$stderr" == *"it does not fail with seed 7"* ]]

    for raft in --raft ""; do
        run -0 --separate-stderr "$REHOME" sim $raft --shrink 7 --json
        jq_true '. == {schema: 1, seed: 7, check: null}' <<<"$output"
    done
}

@test "search: the options of whole sites are refused" {
    run -64 "$REHOME" sim --raft
    [[ "$output" == *"sim --raft --seeds 1..10000"* ]]
    for option in "--faults crash" "--scenario subscriber-fails" --sip; do
        # shellcheck disable=SC2086 # an option and its value
        run -64 "$REHOME" sim --raft --seeds 1 $option
        [[ "$output" == *"${option% *} does not go with --raft"* ]]
    done
}

@test "timed: a step hits what is under way, and the timers run" {
    file 'servers: 3' 'when:' \
        '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 100ms, step: write, target: S1, value: 21}' \
        '  - {at: 105ms, step: break, target: S1, how: power}' \
        '  - {at: 1s, step: read, target: S2}'
    run -0 --separate-stderr play --json
    jq_true '.raft.elections[0] | .candidate == "S1" and .step == 1 and .by == "step"' <<<"$output"
    jq_true '.raft.elections[-1] | .won and .step == 3 and .by == "timer"' <<<"$output"
    jq_true '[.raft.operations[] | [.outcome, .value]] == [["unknown", "21"], ["ok", "21"]]' <<<"$output"
}

@test "timed: what one step has caused is told in the order of time" {
    file 'servers: 3' 'when:' \
        '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 100ms, step: cut, sides: "S2 / S1,S3"}' \
        '  - {at: 101ms, step: write, target: S1, value: 21}' \
        '  - {at: 150ms, step: heal}' \
        '  - {at: 150ms, step: time_out, target: S2}' \
        '  - {at: 2s, step: read, target: S1}'
    run -0 play
    [[ "$output" == *"term 3  S2 loses"*"S1  steps down: it has seen term 3"*" wins with"*"read S1, at: 2s"* ]]
}

@test "timed: a write that commits only after a later step says so" {
    file 'servers: 3' 'when:' \
        '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 100ms, step: cut, sides: "S1 / S2,S3"}' \
        '  - {at: 101ms, step: write, target: S1, value: 21}' \
        '  - {at: 160ms, step: heal}' \
        '  - {at: 2s, step: read, target: S1}'
    run -0 play
    [[ "$output" == *"committed as entry"*"S1 answers only during the later step \`heal"* ]]
}

@test "timed: a step that cannot be done is left out, and the answer says why" {
    file 'servers: 3' 'when:' \
        '  - {at: 10ms, step: drop, sides: S1 / S2}' \
        '  - {at: 20ms, step: lead, target: S2}' \
        '  - {at: 30ms, step: time_out, target: S3}' \
        '  - {at: 200ms, step: lead, target: S2}'
    run -0 play
    [[ "$output" == *"drop S1 / S2, at: 10ms"*"left out: no message is in flight"* ]]
    [[ "$output" == *"lead S2, at: 20ms"*"left out: there is no leader"* ]]
    [[ "$output" == *"S2 leader "* ]]
}

@test "timed: servers without a majority need not settle" {
    file 'servers: 3' 'when:' '  - {at: 10ms, step: break, target: S1}' '  - {at: 10ms, step: break, target: S2}'
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"they need not settle"* ]]
}

@test "timed: a healthy majority that has no leader in time fails" {
    file 'servers: 3' 'when: [{at: 10ms, step: break, target: S1}]' 'finally: [{step: settled, within: 20ms}]'
    run -1 play
    [[ "$output" == *"no leader is elected, although S2,S3 are healthy"* ]]
}

@test "timed: the servers get time to settle after a long delay, and need not if their timeouts hardly differ" {
    file 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 10ms, step: delay, sides: S1 / S2, by: 30s}'
    run -0 play

    file 'servers: 3' 'raft: {election_spread: 1ms}' 'when: [{at: 10ms, step: break, target: S1}]'
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"they need not settle"* ]]
}

@test "timed: steps without a time beside them are refused" {
    for list in given then finally; do
        refused "so there can be none under \`$list\`" '  - {at: 10ms, step: heal}' "$list: [{step: write, target: S1, value: 21}]"
    done
}

@test "timed: bad times and steps are named" {
    refused "the step heal needs at" '  - {at: 10ms, step: break, target: S1}' '  - {step: heal}'
    refused 'only `actions` have a time' '  - {step: break, target: S1}' '  - {at: 10ms, step: heal}'
    refused "5ms is earlier than the step before it" '  - {at: 10ms, step: break, target: S1}' '  - {at: 5ms, step: heal}'
    refused "the step quorum takes time" '  - {at: 10ms, step: quorum}'
    refused "cannot expect a value" '  - {at: 10ms, step: read, target: S1, value: 21}'
    refused '`how: disk_slow` and `by` go together' '  - {step: break, target: S1, how: disk_slow}'
    refused "only a process that is killed can lose its disk" '  - {step: break, target: S1, how: hang, wipe: true}'
}

@test "exercise: break can wipe a disk, or slow it" {
    file 'servers: 3' 'when:' \
        '  - {step: write, target: S1, value: 21}' \
        '  - {step: break, target: S2, how: crash, wipe: true}' \
        '  - {step: break, target: S3, how: disk_slow, by: 20ms}' \
        '  - {step: heal, target: S2}' \
        '  - {step: read, target: S2, value: 21}'
    run -0 play
    [[ "$output" == *"S2 came back with an empty disk"* ]]

    run -64 "$REHOME" scenario run ./mine.yaml
    [[ "$output" == *"is played only in the simulation"* ]]
}

@test "exercise: a follower catches up although it has compacted the entry that the leader asks about" {
    file 'servers: 3' 'raft: {snapshot_every: 10000, snapshot_keeps: 1}' 'when:' \
        '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 100ms, step: write, target: S1, value: 21}' \
        '  - {at: 200ms, step: snapshot, target: S1}' \
        '  - {at: 300ms, step: cut, sides: S2 / S1, one_way: true}' \
        '  - {at: 310ms, step: write, target: S1, value: 22}' \
        '  - {at: 390ms, step: snapshot, target: S2}' \
        '  - {at: 440ms, step: break, target: S2}' \
        '  - {at: 450ms, step: heal}' \
        '  - {at: 500ms, step: write, target: S1, value: 23}'
    run -0 --separate-stderr play --json
    jq_true '[.raft.logs[].commit] | unique | length == 1' <<<"$output"
}

@test "exercise: a server that learns of its removal stops the campaign that it began when its leader died" {
    file 'servers: 4' 'raft: {pre_vote: true, fast_failover: true}' 'link_jitter: 8ms' 'when:' \
        '  - {at: 341ms, step: remove, target: S3}' \
        '  - {at: 420ms, step: lead, target: S4}' \
        '  - {at: 520ms, step: break, target: S2}'
    run -0 --separate-stderr play --json
    jq_true '.raft.logs[2].state == "spare"' <<<"$output"
}

@test "timed: a majority need not settle if it needs the vote of a standby whose promotion was overwritten" {
    file 'servers: 5' 'raft_latency: 1ms' 'raft_batch: 1' 'when:' \
        '  - {at: 10ms, step: time_out, target: S5}' \
        '  - {at: 20ms, step: remove, target: S4}' \
        '  - {at: 30ms, step: break, target: S5}' \
        '  - {at: 50ms, step: time_out, target: S3}' \
        '  - {at: 63ms, step: remove, target: S2}' \
        '  - {at: 82ms, step: add, target: S4}' \
        '  - {at: 100ms, step: heal}' \
        '  - {at: 110ms, step: cut, sides: "S3 / S1,S2,S4,S5"}' \
        '  - {at: 120ms, step: time_out, target: S1}' \
        '  - {at: 130ms, step: heal}' \
        '  - {at: 140ms, step: break, target: S1}'
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"they need not settle"* ]]
    [[ "$output" == *"S4 says no: my log ends in a later term"* ]]
}

@test "timed: a late write of a server's earlier life does not put a retry into the entry of its original" {
    file 'servers: 4' 'raft: {voters: 3}' 'raft_latency: 2ms' 'when:' \
        '  - {at: 20ms, step: break, target: S2, how: crash, wipe: true}' \
        '  - {at: 25ms, step: time_out, target: S3}' \
        '  - {at: 40ms, step: break, target: S4, how: crash, wipe: true}' \
        '  - {at: 50ms, step: break, target: S3, how: crash}' \
        '  - {at: 70ms, step: heal}' \
        '  - {at: 80ms, step: time_out, target: S1}' \
        '  - {at: 90ms, step: lead, target: S2}' \
        '  - {at: 120ms, step: write, target: S2, number: 1001, value: 21}' \
        '  - {at: 247ms, step: duplicate, sides: S4 / S1, of: writes, by: 156ms}' \
        '  - {at: 256ms, step: write, target: S4, number: 1001, value: 22}' \
        '  - {at: 290ms, step: break, target: S2, how: crash}' \
        '  - {at: 300ms, step: break, target: S4, how: crash}' \
        '  - {at: 310ms, step: heal}' \
        '  - {at: 320ms, step: time_out, target: S3}' \
        '  - {at: 330ms, step: lead, target: S1}' \
        '  - {at: 340ms, step: write, target: S4, number: 1001, value: 23}' \
        '  - {at: 350ms, step: lead, target: S2}'
    run -0 play
    [[ "$output" == *"is duplicated"*"write of 1001 = 23: committed"* ]]
}

@test "timed: the entry that confirms a read also confirms a copy of its request that comes in the next session" {
    file 'servers: 3' 'raft: {reads: entry}' 'when:' \
        '  - {at: 320ms, step: break, target: S2, how: crash}' \
        '  - {at: 590ms, step: duplicate, sides: S1 / S3, of: reads, by: 81ms}' \
        '  - {at: 620ms, step: read, target: S1, number: 1002}' \
        '  - {at: 630ms, step: break, target: S1, how: crash}' \
        '  - {at: 660ms, step: heal}'
    run -0 play
    [[ "$output" == *"is duplicated"* ]]
}
