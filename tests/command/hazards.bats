#!/usr/bin/env bats
# What an exercise can do to disks, clocks, Raft's rules, and the messages of reads, leases and forwarded writes.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

# file LINE...: write mine.yaml.
file() { printf '%s\n' "$@" >mine.yaml; }
play() { "$REHOME" scenario run ./mine.yaml --backend sim --quiet "$@"; }

@test "hazards: a trap catches the next message of its kind, and says which" {
    file 'servers: 3' 'when:' '  - {step: duplicate, sides: S2 / S1, of: writes, by: 100ms}' '  - {step: write, target: S2, value: 4}' \
        '  - {step: drop, sides: S2 / S3, of: leases}' '  - {step: delay, sides: S2 / S1, of: reads, by: 50ms}' '  - {step: read, target: S2, value: 4}'
    run -0 play
    [[ "$output" == *"the next propose from S2 to S1 is duplicated"*"no such message came"*"the next read_index from S2 to S1 is delayed"* ]]

    run -0 --separate-stderr play --json
    jq_true '[.raft.entries[] | select(.kind == "write")] | length == 1' <<<"$output"
}

@test "hazards: a read whose request is dropped is asked for again after an election timeout" {
    lasts_ms() { play --json | jq .duration_ms; }
    file 'servers: 3' 'when: [{step: drop, sides: S2 / S3, of: reads}, {step: read, target: S2, value: off}]'
    plain=$(lasts_ms)
    sed -i 's|S2 / S3|S2 / S1|' mine.yaml
    ((plain > 0 && $(lasts_ms) >= plain + 140))
}

@test "hazards: a leader whose disk fails ends, and a stalled follower holds no write up" {
    file 'servers: 3' 'when: [{step: break, target: S1, how: disk_error}, {step: write, target: S1, value: 1}]'
    run -0 --separate-stderr play --json
    jq_true '.raft | .logs[0].state == "down" and .operations[0].outcome == "unknown"' <<<"$output"

    file 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 100ms, step: break, target: S2, how: disk_stall, by: 5s}' \
        '  - {at: 110ms, step: write, target: S1, value: 1}'
    run -0 --separate-stderr play --json
    jq_true '.raft | .operations[0].outcome == "ok" and .logs[1].stored < .logs[0].stored' <<<"$output"
}

@test "hazards: with drift_percent, a timer expires earlier" {
    first_us() { play --json | jq '.raft.elections[0].at_us'; }
    file 'servers: 3' 'when: [{at: 1s, step: heal}]'
    plain=$(first_us)
    echo 'drift_percent: 10' >>mine.yaml
    drifting=$(first_us)
    ((drifting < plain - 500 && drifting > plain * 88 / 100))

    sed -i 's/percent: 10/percent: 11/' mine.yaml
    run -78 play
    [[ "$output" == *"drift_percent must be from 0 to 10"* ]]

    file 'topology: small' 'drift_percent: 1' 'when: [{step: heal}]'
    run -78 play
    [[ "$output" == *"only an exercise takes drift_percent"* ]]
}

@test "hazards: the answer marks where a rule broke, and names the server that did wrong" {
    file 'servers: 3' 'raft_bug: votes-twice' 'when:' '  - {at: 10ms, step: time_out, target: S3}' '  - {at: 20ms, step: time_out, target: S1}' \
        '  - {at: 900ms, step: heal}'
    run -1 play
    [[ "$output" == *"time_out S1"*"S2 has voted twice in term 2: also for S3"*">>> "*"RAFT-1 breaks here: two leaders in term 2"*" heal, at"* ]]

    sed -i '/raft_bug/d' mine.yaml
    run -0 play
    [[ "$output" != *">>>"* && "$output" != *twice* ]]
}

@test "hazards: a committed entry is lost when another is committed in its place, and not when that is appended" {
    "$REHOME" sim --raft --bug counts-old-terms --print --quiet >mine.yaml || [ $? = 1 ]
    run -1 play
    last=$(grep -n 'time_out' <<<"$output" | tail -n 1 | cut -d: -f1)
    (($(grep -n 'RAFT-3 breaks here' <<<"$output" | cut -d: -f1) > last))
}

@test "hazards: a list of faults ends although a step has stalled a disk before it" {
    file 'servers: 3' 'lose_quorum: true' 'faults: [{at: 50ms, for: 300ms, fault: crash, target: S1}]' \
        'when: [{step: break, target: S3, how: disk_stall, by: 100ms}, {step: faults}, {step: heal}]'
    run -0 timeout 60 "$REHOME" scenario run ./mine.yaml --backend sim --quiet
    [[ "$output" == *"1 of 1 fault is made"*"S3 has a sound disk again"* ]]
}

@test "hazards: a wiped server gives its leader no majority" {
    file 'servers: 3' 'raft: {pre_vote: true}' 'when:' '  - {step: break, target: S3, how: crash, wipe: true}' '  - {step: break, target: S2, how: hang}' \
        '  - {step: heal, target: S3}' '  - {step: heal}'
    run -0 play
    [[ "$output" == *"S3 is back"*"S2 is back"* ]]
}
