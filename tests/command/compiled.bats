#!/usr/bin/env bats
# A file is compiled before it is played: neither its names nor its spellings change what happens, and no default hides in it.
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

# The lines of the answer, without the path of the run.
answer() { play | sed -n '/^Step by step/,/^$/p'; }

@test "compiled: a server may have a role in its name" {
    file 'logs: [{node: a, terms: [1, 1, 2]}, {node: b, terms: [1, 3]}, {node: c, terms: [1, 3]}]' \
        'when: [{step: cut, sides: "b / c"}, {step: time_out, target: a}]'
    run -0 --separate-stderr play --json
    plain=$(jq -c '[.raft.elections[] | [.step, .term, .by, .won]]' <<<"$output")
    [[ "$plain" == '[[2,4,"step",false]'* ]]

    sed -i 's/\ba\b/old-leader/g; s/\bb\b/follower1/g; s/\bc\b/follower2/g' mine.yaml
    run -0 --separate-stderr play --json
    [ "$(jq -c '[.raft.elections[] | [.step, .term, .by, .won]]' <<<"$output")" = "$plain" ]
}

@test "compiled: the spelling of a time or of a side changes no word of the answer" {
    file 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 1s, step: cut, sides: "S1,S2 / S3"}' \
        '  - {at: 1500ms, step: heal, sides: "S1,S2 / S3"}'
    plain=$(answer)
    [[ "$plain" == *"heal S1,S2 / S3, at: 1500ms"*"no longer cut"* ]]

    sed -i 's/10ms/0.010s/; s/at: 1s/at: 1000.0ms/; s/1500ms/1.50/' mine.yaml
    [ "$(answer)" = "$plain" ]

    sed -i '$s|S1,S2 / S3|S2, S1/S3|' mine.yaml
    [[ "$(answer)" == *"no longer cut"* ]]
}

@test "compiled: only the key drawn lets a run skip a fault, however its time is spelt" {
    "$REHOME" chaos --topology small --seed 3 --duration 4s --faults clock --print >drawn.yaml
    grep -qx 'drawn: true' drawn.yaml

    for at in 5s 5.00s; do
        { sed 's/^name: .*/name: mine/' drawn.yaml && echo "  - {at: $at, for: 2s, fault: crash, upon: install}"; } >mine.yaml
        run -0 play
        sed -i '/^drawn:/d' mine.yaml
        run -3 play
        [[ "$output" == *SKIPPED* ]]
    done

    # So did release 2.0.0 print it.
    sed -i 's/^name: .*/name: chaos/; s/5.00s, for: 2s/5s, for: 2s/' mine.yaml
    run -0 play
}

@test "compiled: a change of the members is asked for once, and its failure is the answer" {
    file 'servers: 5' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 100ms, step: cut, sides: "S1,S2 / S3,S4,S5"}' \
        '  - {at: 101ms, step: remove, target: S5}' '  - {at: 102ms, step: remove, target: S4}' '  - {at: 1500ms, step: heal}'
    run -0 play
    [[ "$output" == *"remove S5"*"given up: S1 no longer leads"*"remove S4"*"a change of the members is under way"*" heal"* ]]

    run -0 --separate-stderr play --json
    jq_true '.raft.logs | all(.state == "follower" or .state == "leader") and .[0].overwritten != []' <<<"$output"

    file 'servers: 5' 'when:' '  - {step: cut, sides: "S1,S2 / S3,S4,S5"}' '  - {step: remove, target: S5}' '  - {step: lead, target: S2}' \
        '  - {step: heal}'
    run -0 play
    [[ "$output" == *"remove S5"*"too few of the remaining voters"*"lead S2"*"S2 reaches no majority"*"no longer cut"* ]]
}

@test "compiled: a leader that is removed passes the order on to its successor" {
    file 'servers: 3' 'when: [{step: remove, target: S1}]'
    run -0 play
    [[ "$output" == *"remove S1"*"S1 is a spare"* ]]
}

@test "compiled: add makes a server that was never a member" {
    file 'servers: 3' 'when:' '  - {step: write, target: S1, value: 7}' '  - {step: add, target: S4}' '  - {step: break, target: S1}' \
        '  - {step: time_out, target: S4}'
    run -0 --separate-stderr play --json
    jq_true '.raft | .elections[0].votes == ["S1", "S2", "S3"] and (.elections[-1] | .candidate == "S4" and .won)' <<<"$output"

    file 'servers: 3' 'when: [{step: break, target: S4}]'
    run -78 play

    file 'servers: 7' 'when: [{step: add, target: S8}]'
    run -78 play
    [[ "$output" == *"more than 7 servers"* ]]
}

@test "compiled: an exercise catches up in batches, unless it asks for single entries" {
    took() { "$REHOME" events --run run --kind raft_caught_up --json | jq -s '[.. | objects | select(.kind? == "raft_caught_up") | .took_us][-1]'; }
    file 'servers: 3' 'raft: {pre_vote: true}' 'when: [{step: break, target: S3}, {step: entries, count: 40}, {step: heal}]'
    play --report run
    [ "$(took)" -lt 200000 ]

    rm -r run
    echo 'raft_batch: 1' >>mine.yaml
    play --report run
    [ "$(took)" -gt 700000 ]
}

@test "compiled: the time for entries grows with their number" {
    file 'servers: 3' 'when: [{step: entries, count: 1100}]'
    run -0 --separate-stderr play --json
    jq_true '.raft.logs | all(.commit >= 1102)' <<<"$output"

    file 'servers: 3' 'when: [{step: entries, count: 20001}]'
    run -78 play
    [[ "$output" == *"at most 20000"*"within"* ]]
}

@test "compiled: two slow disks do not need lose_quorum" {
    file 'servers: 3' 'faults:' '  - {at: 0s, for: 20s, fault: disk_slow, target: S1, latency: 50ms}' \
        '  - {at: 0s, for: 20s, fault: disk_slow, target: S2, latency: 50ms}'
    run -0 --separate-stderr play --json
    jq_true '.verdict == "pass" and .faults_left_out == 0 and (.put_off // "") == ""' <<<"$output"
}
