#!/usr/bin/env bats
# The answer of an exercise tells what the nodes have logged: why each thing began, and how it ended.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    EXERCISES=$PWD/tests/sim/exercises
    cd "$BATS_TEST_TMPDIR" || return
}

# play LINE...: play such a file. Its ending is in $output, and the object `raft` in raft.json.
play() {
    printf '%s\n' "$@" >mine.yaml
    run -0 --separate-stderr "$REHOME" scenario run ./mine.yaml --backend sim --quiet --report run
    jq .raft run/verdict.json >raft.json
}

# facts KIND FIELDS EXPECTED: the facts of that kind, each as the jq array FIELDS.
facts() { jq_true --arg kind "$1" "[.facts[] | select(.kind == \$kind) | $2] == $3" <raft.json; }

@test "answer: a pre-vote that is refused is lost, also if a handover follows it" {
    play 'servers: 3' 'raft: {pre_vote: true}' 'raft_batch: 1' 'when:' '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 200ms, step: cut, sides: "S1,S2 / S3"}' \
        '  - {at: 210ms, step: write, target: S1, value: 21}' '  - {at: 250ms, step: write, target: S1, value: 22}' '  - {at: 420ms, step: heal}' \
        '  - {at: 420ms, step: lead, target: S3}' '  - {at: 425ms, step: write, target: S1, value: 23}'
    jq_true '[.pre_votes[] | [.candidate, .won, .cause, .by]] == [["S1", true, "order", "step"], ["S3", false, "timer", "timer"]]' <raft.json
    jq_true '.elections[-1] | [.candidate, .won, .cause, .by, .ended] == ["S3", true, "handover", "step", "won"]' <raft.json
    [[ "$output" == *"S3 loses the pre-vote with 1 of 3 votes: S3 (by its timer)"*"S3  ignores the order to stand"*"(as the leader hands over)"* ]]
}

@test "answer: each round of pre-votes has its own outcome" {
    play 'servers: 3' 'raft: {pre_vote: true}' 'when:' '  - {step: cut, sides: S1 / S2}' '  - {step: time_out, target: S2}' \
        '  - {step: look_on, within: 1s}'
    jq_true '[.pre_votes[] | select(.candidate == "S2")] | length > 2 and .[0].by == "step" and all(.[1:][]; .by == "timer") and
        all(.[:-1][]; .won == false and .refused == [{node: "S3", why: "leader"}])' <raft.json
    [[ "$output" == *"S2 loses the pre-vote each time with 1 of 3 votes: S2 (by its timer)"* ]]
}

@test "answer: a handover is taken up, refused, or given up" {
    play 'servers: 4' 'raft: {voters: 3}' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 100ms, step: lead, target: S2}' \
        '  - {at: 300ms, step: lead, target: S4}' '  - {at: 400ms, step: break, target: S3}' '  - {at: 401ms, step: lead, target: S3}' \
        '  - {at: 1s, step: heal}'
    facts handover '[.step, .what]' '[[2, "order"], [2, "told"], [2, "taken_up"], [3, "refused"], [5, "order"], [5, "told"], [5, "timed_out"]]'
    [[ "$output" == *"S1  ends the handover: S2 stands"*"S2  refuses to hand over to S4: only a voter can lead"*"S2  gives up the handover"* ]]
    [[ "$output" != *"left out"* ]]
}

@test "answer: a change of the members is appended, refused, and overwritten" {
    play 'servers: 5' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 100ms, step: cut, sides: "S1,S2 / S3,S4,S5"}' \
        '  - {at: 101ms, step: remove, target: S5}' '  - {at: 102ms, step: remove, target: S4}' '  - {at: 1500ms, step: heal}'
    facts change 'select(.node == "S1") | [.what, .peer, .to, .index]' \
        '[["appended", "S5", "standby", 3], ["refused", "S4", "spare", null], ["overwritten", "S5", "standby", 3]]'
    jq_true 'all(.logs[]; .state == "leader" or .state == "follower")' <raft.json
    [ "$(grep -c 'a change of the members is under way' <<<"$output")" = 1 ]
}

@test "answer: a new server gets its three entries and a log, and the trace has the same sentences" {
    play 'servers: 3' 'when: [{step: add, target: S4}]'
    facts change 'select(.what == "committed") | [.to, .index]' '[["announced", 3], ["standby", 4], ["voter", 5]]'
    jq_true '.logs[3] | [.node, .state, .stored] == ["S4", "follower", 5]' <raft.json
    [[ "$output" == *"term 2, members: makes S4 a voter; on disk at S1, S2, S3, S4"* ]]

    "$REHOME" raft trace --run run --tail 1000 --json >trace.json
    jq_true --slurpfile trace trace.json '[.facts[].text] - [$trace[0].trace[].text] == []' <raft.json
}

@test "answer: steps of one instant keep their own lines" {
    play 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 10ms, step: time_out, target: S2}' \
        '  - {at: 100ms, step: write, target: S1, value: 1}' '  - {at: 100ms, step: remove, target: S3}' '  - {at: 100ms, step: heal}'
    jq_true '[.elections[].step] == [1, 2] and .operations[0].step == 3 and [.steps[].step] == [1, 2, 3, 4, 5]' <raft.json
    facts change 'select(.what == "appended" and .to == "standby") | .step' '[4]'
}

@test "answer: neither a late vote nor an election's end goes to a later step of its instant" {
    play 'servers: 3' 'when:' '  - {at: 1ms, step: break, target: S3, how: hang}' '  - {at: 10ms, step: time_out, target: S1}' \
        '  - {at: 100ms, step: heal}' '  - {at: 100ms, step: lead, target: S2}'
    [[ "$output" == *"S3 answers only during the later step \`heal"* ]]

    play 'servers: 3' 'raft: {pre_vote: true}' 'when:' '  - {at: 1ms, step: cut, sides: S3 / rest}' '  - {at: 1s, step: time_out, target: S3}' \
        '  - {at: 1s, step: break, target: S3, how: stop}'
    jq_true '[.pre_votes[] | select(.candidate == "S3") | .ended][-2:] == ["stood_again", "down"]' <raft.json
}

@test "answer: an order to a server that hangs begins an election later, which says so" {
    play 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 100ms, step: break, target: S2, how: hang}' \
        '  - {at: 101ms, step: time_out, target: S2}' '  - {at: 110ms, step: heal}'
    [[ "$output" == *"time_out S2"*"heal"*"S2 loses with 1 of 3 votes: S2 (by order)"* ]]
}

@test "answer: a server that hangs until its links time out is not told as down" {
    play 'servers: 3' 'when: [{step: break, target: S3, how: hang}, {step: look_on, within: 2s}]'
    jq_true '.logs[2].state == "hung"' <raft.json
}

@test "answer: it counts the refusals that each log of Figure 7 takes" {
    play "$(grep -v '^ *- {step\|^when' "$EXERCISES/figure-7.yaml")" 'when: [{step: time_out, target: L}]'
    jq_true '[.facts[] | select(.kind == "repair") | {(.peer): [.refusals, .index]}] | add ==
        {a: [1, 10], b: [1, 5], e: [3, 6], f: [7, 4]}' <raft.json
    [[ "$output" == *"L  has repaired the log of f after 7 refusals, going back to entry 4"* ]]
}

@test "answer: a snapshot is told when it is sent, also if it never arrives" {
    local behind=('servers: 3' 'raft: {snapshot_keeps: 1}' 'when:' '  - {step: break, target: S3}' '  - {step: entries, count: 20}'
        '  - {step: snapshot}' '  - {step: heal}')
    play "${behind[@]}"
    facts snapshot 'select(.what != "taken") | [.node, .what, .index]' '[["S1", "sent", 22], ["S3", "installed", 22]]'
    facts repair '[.what, .refusals]' '[["by_snapshot", 1]]'
    [[ "$output" == *"[a snapshot up to entry 22] commit 22"*"3-22  term 2, writes; on disk at S1, S2; in the snapshot of S3"* ]]

    play "${behind[@]}" '  - {step: until, text: S1 has sent S3}' '  - {step: drop, sides: S1 / S3}' '  - {step: break, target: S3}'
    facts snapshot 'select(.what != "taken") | .what' '["sent"]'
    facts repair .what '["begun"]'
}

@test "answer: a catch-up takes its round trip, and counts no index that a recovery has skipped" {
    play 'servers: 3' 'raft: {pre_vote: true}' 'when: [{step: break, target: S3}, {step: entries, count: 10}, {step: heal}]'
    facts catch_up '[.entries, .took_us >= 20000 and .took_us < 25000]' '[[10, true]]'

    play 'servers: 3' 'when: [{step: break, target: S2}, {step: break, target: S3}, {step: recover, target: S1}, {step: heal}, {step: add, target: S4}]'
    facts catch_up '[.peer, .entries < 10]' '[["S4", true]]'
    jq_true '.elections[-1] | .cause == "alone" and .by == "step"' <raft.json
}

@test "answer: the final logs say what each entry is, and which disks have it" {
    play 'servers: 3' 'when:' '  - {step: break, target: S2, how: disk_slow, by: 5s}' '  - {step: write, target: S1, number: 7, value: 21}' \
        '  - {step: until, text: S1 answers a write}' '  - {step: break, target: S2, how: power}' '  - {step: break, target: S3, how: crash, wipe: true}'
    jq_true '[.entries[] | [.kind, .number, .value, .on_disk, .not_on_disk]] == [["members", null, null, ["S1", "S2"], []],
        ["empty", null, null, ["S1", "S2"], []], ["write", "7", "21", ["S1"], ["S2"]]] and [.logs[].stored] == [3, 2, 0]' <raft.json
    [[ "$output" == *"entry 3 not on disk"*"term 2, write of 7 = 21; on disk at S1; not on disk at S2"* ]]
}

@test "answer: a fault stands before what it causes, and a repair before the order to stand" {
    play 'servers: 3' 'when:' '  - {at: 10ms, step: time_out, target: S1}' '  - {at: 90ms, step: cut, sides: "S1,S3 / S2"}' \
        '  - {at: 100ms, step: write, target: S1, value: 21}' '  - {at: 150ms, step: heal}' '  - {at: 151ms, step: lead, target: S2}' \
        '  - {at: 400ms, step: break, target: S2}' '  - {at: 1s, step: read, target: S1}'
    [[ "$output" == *"no longer cut"*"has repaired the log of S2"*"tells S2 to stand at once"*"S2 is down"*" wins "* ]]
}

@test "answer: entries leave the value of a write alone, and a snapshot names who has one" {
    play 'servers: 3' 'when: [{step: cut, sides: "S1,S2 / S3"}, {step: write, target: S1, value: 22}, {step: entries, count: 30},' \
        '       {step: snapshot}, {step: read, target: S1}]'
    [[ "$output" == *"S1,S2 have a snapshot"*"read of 1001: 22"* ]]
}

@test "answer: a server whose links are not back at the end is not down" {
    play 'servers: 5' 'link_latency: 35ms' 'raft: {pre_vote: false, fast_failover: false}' 'when:' '  - {at: 10ms, step: time_out, target: S4}' \
        '  - {at: 411ms, step: break, target: S3, how: unplug}' '  - {at: 425ms, step: write, target: S5, value: 104}' \
        '  - {at: 425ms, step: break, target: S5, how: stop}' '  - {at: 1s, step: write, target: S4, value: 106}'
    jq_true '[.logs[] | select(.state == "down") | .node] == ["S5"]' <raft.json
}

@test "answer: a repair that sends no entry again goes back to none" {
    play 'servers: 3' 'raft_latency: 5ms' 'raft: {fast_failover: true, reads: entry, snapshot_keeps: 1, snapshot_every: 4}' 'when:' \
        '  - {step: remove, target: S1}' '  - {step: break, target: S3, how: hang}' '  - {step: write, target: S2, value: 106}' \
        '  - {step: drop, sides: leader / rest}' '  - {step: write, target: leader, value: 108}' '  - {step: heal}'
    facts repair 'select(.peer == "S3") | [.what, .index]' '[["repaired", null]]'
}
