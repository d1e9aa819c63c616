#!/usr/bin/env bats
# Exercises: files that have only servers or logs, and steps. Their answers are in Raft's words.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    EXERCISES=$PWD/tests/sim/exercises
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# file LINE...: write mine.yaml.
file() { printf '%s\n' "$@" >mine.yaml; }
play() { "$REHOME" scenario run "${1:-./mine.yaml}" --backend sim --quiet "${@:2}"; }

# passes [FILE]
passes() {
    run -0 --separate-stderr play "${1:-./mine.yaml}" --json
    jq_true '.verdict == "pass"' <<<"$output"
}

# refused WORDS LINE...: such a file is refused with these words, and with its place.
refused() {
    file "${@:2}"
    run -78 play
    [[ "$output" == *"mine.yaml:"[0-9]*"$1"* ]]
}

# bats test_tags=computes
@test "exercise: the paper's figures and the usual questions get the textbook's answers" {
    run -0 "$EXERCISES/run" 3
    [ "$output" = "13 exercises with 3 seeds each, 0 wrong" ]
}

# bats test_tags=computes,long,longest
@test "exercise: the answers hold for 100 seeds" {
    run -0 "$EXERCISES/run" 100
    [ "$output" = "13 exercises with 100 seeds each, 0 wrong" ]
}

# bats test_tags=computes
@test "exercise: drawn exercises get the answer of a model of Raft, for any seed" {
    run -0 "$EXERCISES/draw.py" 1 30
    [ "$output" = "30 drawn exercises, 0 wrong" ]
}

# bats test_tags=computes,long,longest
@test "exercise: so do 500 more" {
    run -0 "$EXERCISES/draw.py" 31 530
}

# bats test_tags=computes
@test "exercise: a change of the members is committed before the next step, or the answer says why not" {
    file 'servers: 5' 'when:' '  - {step: remove, target: S5}' '  - {step: remove, target: S4}' '  - {step: break, target: S1}' \
        '  - {step: break, target: S2}' '  - {step: time_out, target: S3}' '  - {step: write, target: S3, value: 5}'
    passes
    jq_true '.raft | (.elections[-1] | .votes == ["S3"] and .won == false) and .operations[0].outcome == "refused"' <<<"$output"

    file 'servers: 3' 'when: [{step: cut, sides: S1 / rest}, {step: break, target: S2}, {step: remove, target: S3}]'
    run -0 play
    [[ "$output" == *"remove S3"*"the change of S3 is not finished: S1 has not committed it"* ]]

    file 'servers: 4' 'raft: {voters: 3}' 'when: [{step: promote, target: S4}]'
    run -0 play
    [[ "$output" == *"promote S4"*"raft.voters allows no further voter"*"S4 standby"* ]]

    file 'servers: 4' 'raft: {voters: 3}' 'when: [{step: remove, target: S1}, {step: promote, target: S4}]'
    passes
    jq_true '.raft | [.elections[] | [.step, .by]] == [[null, "step"], [1, "step"]] and .logs[3].state == "follower"' <<<"$output"
}

# bats test_tags=computes
@test "exercise: a time_out in a cut overrides no leader after the heal" {
    file 'servers: 3' 'raft: {pre_vote: true}' 'when:' '  - {step: cut, sides: S3 / S1}' '  - {step: cut, sides: S3 / S2}' \
        '  - {step: time_out, target: S3}' '  - {step: heal, sides: S3 / S2}' '  - {step: time_out, target: S3}' '  - {step: heal}'
    passes
    jq_true '.raft | all(.logs[]; .term == 2) and
        [.pre_votes[] | select(.candidate == "S3") | [.step, .votes, [.refused[].why]]] == [[3, ["S3"], []], [5, ["S3"], ["leader"]]]' <<<"$output"
}

# bats test_tags=computes
@test "exercise: no read saves an entry that is lost without it" {
    for kind in local linearizable; do
        file 'servers: 5' 'raft: {reads: index}' 'when:' '  - {step: write, target: S1, value: 1}' '  - {step: drop, sides: "S1 / S3,S4,S5"}' \
            "  - {step: read, target: S2, read: $kind}" "  - {step: read, target: S1, read: $kind}" '  - {step: break, target: S1}' \
            '  - {step: break, target: S2}' '  - {step: time_out, target: S3}' '  - {step: read, target: S3, value: off}'
        passes
    done
}

# bats test_tags=computes
@test "exercise: entries that a snapshot replaces are overwritten, under the step that caused it" {
    file 'raft: {snapshot_keeps: 1}' 'logs:' '  - {node: S1, terms: [1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2]}' '  - {node: S2, terms: [1, 2, 3]}' \
        '  - {node: S3, terms: [1, 2, 3]}' 'when:' '  - {step: break, target: S1}' '  - {step: time_out, target: S2}' \
        '  - {step: write, target: S2, value: 31}' '  - {step: snapshot, target: S2}' '  - {step: heal}'
    passes
    jq_true '[.raft.logs[].overwritten] == [[range(3; 12)], [], []]' <<<"$output"

    run -0 play
    [[ "$output" == *"5  heal"*"S1  loses entries 3-11 to the leader's snapshot"* ]]
}

# bats test_tags=computes
@test "exercise: each write and read has one row, whatever became of it" {
    file 'servers: 4' 'when:' '  - {step: remove, target: S4}' '  - {step: break, target: S3, how: hang}' '  - {step: read, target: S3, read: local}' \
        '  - {step: break, target: S3}' '  - {step: write, target: S3, value: 1}' '  - {step: heal}' '  - {step: entries, count: 2}' \
        '  - {step: read, target: S3, read: local}' '  - {step: read, target: S4}'
    passes
    jq_true '[.raft.operations[] | [.step, .outcome]] == [[3, "unknown"], [5, "refused"], [8, "ok"], [9, "refused"]]' <<<"$output"
}

# bats test_tags=computes
@test "exercise: an election says what began it, and one that is still running is not lost" {
    file 'servers: 3' 'when: [{step: break, target: S1}, {step: look_on, within: 2s}]'
    passes
    jq_true '.raft.elections | .[0].step == null and length > 1 and all(.[1:][]; .by == "timer" and .step == 2)' <<<"$output"

    file 'servers: 3' 'when: [{step: time_out, target: S1}, {step: look_on, within: 5ms}]' 'finally: [{step: look_on, within: 1ms}]'
    play ./mine.yaml --json | jq_true '[.raft.elections[] | [.won, .by, .step]] == [[null, "step", 1]]'
}

# bats test_tags=computes
@test "exercise: restart and lead end on servers alone, also under a workload" {
    file 'servers: 3' 'when: [{step: write, target: S1, value: 21}, {step: restart}, {step: read, target: S2, value: 21}]'
    passes

    file 'servers: 3' 'reads: 50' 'writes: 20' 'when:' '  - {step: lead, target: S2}' '  - {step: look_on, within: 300ms}' \
        '  - {step: lead, target: S3}' '  - {step: look_on, within: 300ms}' '  - {step: lead, target: S1}'
    passes
    jq_true '[.raft.elections[].candidate] == ["S2", "S3", "S1"]' <<<"$output"

    file 'logs: [{node: S1, terms: [1]}, {node: S2, terms: [1, 2]}, {node: S3, terms: [1, 2]}]' 'when: [{step: lead, target: S1}]'
    passes
    jq_true '.raft.logs[0].state == "leader"' <<<"$output"
}

# bats test_tags=computes
@test "exercise: slow links lose no election that the file names" {
    file 'servers: 3' 'link_latency: 40ms' 'when:' '  - {step: time_out, target: S1}' '  - {step: break, target: S1}' '  - {step: break, target: S2}' \
        '  - {step: heal, target: S2}' '  - {step: time_out, target: S3}'
    passes
    jq_true '[.raft.elections[] | [.candidate, .won, .by]] == [["S1", true, "step"], ["S3", true, "step"]]' <<<"$output"
}

# bats test_tags=main
@test "exercise: the ending and the report tell the elections, the requests and the logs, and no phone" {
    run -0 play "$EXERCISES/longest-log.yaml"
    [[ "$output" == "longest-log: pass"*"term 4  S1 loses with 1 of 3 votes: S1"*"S2, S3 say no: my log ends in a later term"* ]]
    [[ "$output" == *"S1 follower  [1, 3, 5, 5] commit 4, entries 2-3 overwritten"* ]]

    run -0 play "$EXERCISES/deposed-leader.yaml" --report run
    [[ "$output" == *"3      write S2"*"wins with 2 of 3 votes: S2, S3 (by its timer)"*"no answer from S1"*"4      read S1"* ]]
    [[ "$output" == *"local read of 1001: 21, which is stale"*"linearizable read of 1001: refused"*"Reads: 1 of 2 stale, 1 refused."* ]]
    [[ "$output" != *phone* && "$output" != *warning* ]]
    grep -q 'local read of 1001: 21, which is stale' run/report.html

    "$REHOME" check run --json | jq_true '.raft.operations[2].stale and all(.checks[]; .id | test("LIVE-[12]|HOME|TCD") | not)'
}

# bats test_tags=computes
@test "exercise: sim gives a script the same answer as scenario run" {
    file 'servers: 3' 'when: [{step: write, target: S1, value: 21}, {step: break, target: S1}, {step: time_out, target: S3}]'
    passes
    local answer=$output
    run -0 --separate-stderr "$REHOME" sim --scenario ./mine.yaml --json
    jq_true --argjson run "$answer" '.raft == $run.raft and .raft.elections[-1].candidate == "S3"' <<<"$output"
}

# bats test_tags=computes
@test "exercise: the answer tells who steps down, each snapshot, a late vote, and what a change of the members came to" {
    file 'servers: 3' 'raft: {snapshot_keeps: 1}' 'when:' '  - {step: break, target: S1, how: hang}' '  - {step: time_out, target: S2}' \
        '  - {step: heal}' '  - {step: time_out, target: S2}' '  - {step: break, target: S3}' '  - {step: write, target: S2}' \
        '  - {step: write, target: S2}' '  - {step: snapshot}' '  - {step: heal}' '  - {step: remove, target: S3}'
    run -0 play
    [[ "$output" == *"S1 answers only during the later step \`heal\`"*" heal"*"S1  steps down: it has seen term 3"* ]]
    [[ "$output" == *"S2 leads, and a leader has no election timer"*"S2  has taken a snapshot of the state at entry 5, by order"* ]]
    [[ "$output" == *"S3  has installed a snapshot of the state at entry 5"*"remove S3"*"S3 is a spare"* ]]
}

# bats test_tags=computes
@test "exercise: a step that cannot be done says why, and the logs stay as the steps have left them" {
    file 'servers: 4' 'raft: {voters: 3}' 'when: [{step: break, target: S2}, {step: time_out, target: S4}]'
    run -0 play
    [[ "$output" == *"time_out S4"*"S4 is a standby, and only a voter has an election timer"*"S2 down "* ]]

    file 'servers: 3' 'when: [{step: break, target: S2}, {step: heal, target: S3}, {step: heal}]'
    run -3 play
    [[ "$output" == *"heal S3"*"there is no active fault for 'S3'"*"S2 down "* ]]
}

# bats test_tags=computes
@test "exercise: Ctrl-C ends a long look_on" {
    file 'servers: 7' 'when: [{step: look_on, within: 1000000s}]'
    "$REHOME" scenario run ./mine.yaml --backend sim >said 2>&1 &
    local run=$! code=0
    eventually 30 grep -q "S1 is elected" said
    kill -INT "$run"

    eventually 10 grep -q interrupted said || kill -KILL "$run"
    wait "$run" || code=$?
    [ "$code" = 130 ]
}

# bats test_tags=computes
@test "exercise: a broken safety property or a wrong expectation fails" {
    file 'logs: [{node: S1, terms: [1, 2]}, {node: S2, terms: [1, 3]}, {node: S3, terms: [1]}]' 'raft_bug: counts-old-terms' \
        'raft_batch: 1' 'when:' \
        '  - {step: break, target: S2}' '  - {step: time_out, target: S1}' '  - {step: until, text: S1 commits up to entry 2}' \
        '  - {step: drop, sides: S1 / S3}' '  - {step: break, target: S1}' '  - {step: heal, target: S2}' '  - {step: time_out, target: S2}'
    run -1 play ./mine.yaml --json
    jq_true 'any(.checks[]; .id == "LEADER-COMPLETENESS" and .verdict == "fail")' <<<"$output"
    [[ "$output" != *"report a bug"* ]]

    file 'servers: 3' 'when: [{step: write, target: S1, value: 1}, {step: read, target: S2, read: local, value: 1}]'
    run -1 play
    [[ "$output" == *'gave `off`, and not `1`'* ]]

    sed -i 's/read: local, //' mine.yaml
    play ./mine.yaml --json | jq_true 'any(.checks[]; .id == "REG-3" and .verdict == "pass" and .cases.judged == 1)'
}

# bats test_tags=computes
@test "exercise: each request to a hung server is told once" {
    file 'servers: 3' 'when:' '  - {step: break, target: S1, how: hang}' '  - {step: write, target: S1, value: 2}' \
        '  - {step: read, target: S1, read: local}' '  - {step: heal}'
    play ./mine.yaml --json | jq_true '[.raft.operations[].kind] == ["write", "read"] and (.ending.cost | test("unanswered") | not)'
}

# bats test_tags=computes
@test "exercise: the entry of a write with a value can be dropped" {
    file 'servers: 3' 'when:' '  - {step: write, target: S1, value: 7}' '  - {step: drop, sides: "S1 / S2,S3"}' \
        '  - {step: break, target: S1}' '  - {step: read, target: S2, value: off}'
    play ./mine.yaml --json | jq_true '.verdict == "pass" and (.raft.operations[0] | .value == "7" and .outcome == "unknown")'
}

# bats test_tags=computes
@test "exercise: a candidate that loses with a majority of the votes is told why" {
    file 'servers: 3' 'when: [{step: cut, sides: "S2,S3 / S1", one_way: true}, {step: time_out, target: S1}]'
    run -0 play
    [[ "$output" == *"S1 loses with 3 of 3 votes"*"but too few of them reach it"*"term 3"* ]]

    file 'servers: 3' 'when: [{step: time_out, target: S1}, {step: look_on, within: 15ms}, {step: break, target: S1}]'
    run -0 play
    [[ "$output" == *"S1 loses with 3 of 3 votes"*"but too few of them reach it before it goes down"* ]]

    run -0 play "$EXERCISES/split-vote.yaml"
    [[ "$output" != *"too few"* ]]
}

# bats test_tags=computes
@test "exercise: one to seven servers all vote, and one without a log of its own is in the highest term" {
    for n in 1 2 4 7; do
        file "servers: $n" 'when: [{step: write, target: leader, number: 7, value: x}, {step: read, target: S1, value: x}]'
        play ./mine.yaml --json | jq_true --argjson n $n '.verdict == "pass" and (.raft.elections[0].votes | length) == $n'
    done

    file 'servers: 3' 'logs: [{node: S1, terms: [1, 2, 2]}]' 'when: [{step: time_out, target: S2}]'
    play ./mine.yaml --json | jq_true '.raft | .elections[0].term == 3 and .logs[0].overwritten == [2, 3]'
}

# bats test_tags=computes
@test "exercise: it keeps its servers and its raft section when it is printed, swept, or has a list of faults" {
    "$REHOME" sim --scenario "$EXERCISES/pre-vote.yaml" --print >printed.yaml
    [ "$(play "$EXERCISES/pre-vote.yaml" --json | jq .raft)" = "$(play ./printed.yaml --json | jq .raft)" ]

    file 'servers: 3' 'raft: {pre_vote: true}' 'reads: 20' 'read: local' 'faults: [{at: 0s, for: 2s, fault: partition, sides: leader / rest}]'
    play ./mine.yaml --json --report run | jq_true '.verdict == "pass" and (.ending.cost | test("Reads: [1-9][0-9]* of"))'
    play run/played.yaml --json | jq_true '.verdict == "pass" and .raft.pre_votes != []'

    "$REHOME" sweep ./mine.yaml --vary servers=3,5 --vary raft.election_timeout=150ms,600ms --seeds 1..2 --jobs 1 --quiet --json >rows.json
    jq_true '.rows | length == 4 and all(.failed == 0) and .[2].figures.elect_ms.mean > 2 * .[0].figures.elect_ms.mean' <rows.json
    run -64 "$REHOME" sweep ./mine.yaml --vary profile=srnd --seeds 1
    [[ "$output" == *"an exercise has no setting 'profile'"* ]]
}

# bats test_tags=computes
@test "exercise: mistakes are refused with their place" {
    steps='when: [{step: time_out, target: S1}]'
    refused "or \`servers: 3\`" "$steps"
    refused "at least one server" 'servers: 0' "$steps"
    refused "at most 7 can vote" 'servers: 8' "$steps"
    refused "both 'topology' and 'servers'" 'servers: 3' 'topology: lesson-three' "$steps"
    refused "both 'topology' and 'raft'" 'topology: lesson-three' 'raft: {pre_vote: true}' "$steps"
    refused "did you mean 'pre_vote'" 'servers: 3' 'raft: {prevote: true}' "$steps"
    refused "heartbeat '5' has no unit" 'servers: 3' 'raft: {heartbeat: 5}' "$steps"
    refused "no process or role 'S4'" 'servers: 3' 'when: [{step: time_out, target: S4}]'
    refused "'a=b' cannot be a number" 'servers: 3' 'when: [{step: read, target: S1, number: a=b}]'
    refused "write \`break\`" 'servers: 3' 'when: [{step: crash, target: S1}]'
    refused "write \`heal\`" 'servers: 3' 'when: [{step: restart, target: S1}]'
    refused "did you mean 'servers'" 'server: 3' 'steps: []'
    [[ "$output" != *"the file has no"* ]]
    refused "needs within" 'servers: 3' 'when: [{step: look_on}]'
    refused "needs text" 'servers: 3' 'when: [{step: until}]'
    refused "'leader' is reserved" 'logs: [{node: leader, terms: [1]}]'
    refused "'a' and 'A' are the same name" 'logs: [{node: a, terms: [1]}, {node: A, terms: [1]}]'
    refused "'1' cannot be the name" 'logs: [{node: 1, terms: [1]}]'
}

# bats test_tags=computes
@test "exercise: on a topology too, the first step meets the given logs, and steps need no frame" {
    { echo 'topology: lesson-seven'; cat "$EXERCISES/figure-7.yaml"; } >mine.yaml
    run -0 play ./mine.yaml --report run
    "$REHOME" raft trace --run run --tail 5000 >trace.txt
    [[ "$(grep -m1 -E 'has a majority|times out' trace.txt)" == *"f    times out"* ]]
    [[ "$(grep -m1 'has a majority' trace.txt)" =~ \ [acd]\ +has ]]

    file 'topology: classroom' 'when: [{step: write, target: sub1, number: 1005, value: 1006}, {step: read, target: sub2, value: 1006}]'
    run -0 play
    [[ "$output" == "mine: pass"*"Reads: 0 of 1 stale, 0 refused."* ]]
}

# bats test_tags=computes
@test "exercise: on a topology with given logs, a first step that needs a leader still gets one" {
    for first in 'break, target: leader' 'break' 'lead, target: S2'; do
        file 'topology: lesson-three' 'logs: [{node: S1, terms: [1, 2]}]' "when: [{step: $first, within: 5s, text: first}]"
        passes
    done
}

# bats test_tags=computes
@test "exercise: on a topology with given logs, a later step waits for the leader or the phone that it needs" {
    for second in 'break, target: leader' 'lead, target: S2' register; do
        file 'topology: lesson-three' 'logs: [{node: S1, terms: [1, 2]}]' \
            "when: [{step: time_out, target: S1}, {step: $second, within: 5s, text: second}]"
        passes
    done
}

# bats test_tags=computes
@test "exercise: on a topology with given logs, a list of faults that cannot wait finds a healthy cluster" {
    for target in leader S2; do
        file 'topology: lesson-three' 'logs: [{node: S1, terms: [1, 2]}]' 'exact: true' \
            "faults: [{at: 0s, for: 2s, fault: crash, target: $target}]"
        passes
    done

    file 'topology: lesson-three' 'logs: [{node: S1, terms: [1, 2]}]' 'exact: true' \
        'when: [{step: faults, within: 10s, text: the list}]' 'faults: [{at: 0s, for: 2s, fault: crash, target: leader}]'
    passes
}

# bats test_tags=computes
@test "exercise: the printed copy of a file that breaks nothing passes too" {
    file 'topology: classroom' 'when: [{step: write, target: sub1, number: 1005, value: 1006}]'
    "$REHOME" sim --scenario ./mine.yaml --seeds 1 --print >copy.yaml
    passes ./copy.yaml
}

# bats test_tags=computes
@test "exercise: the ending calls a server without a vote a standby" {
    file 'servers: 5' 'raft: {voters: 3}' 'when: [{step: write, target: S1, value: 1}]'
    run -0 play
    [[ "$output" == *"S3 follower"*"S4 standby"*"S5 standby"* ]]

    file 'servers: 5' 'raft: {voters: 3}' 'when: [{step: remove, target: S5}]'
    play ./mine.yaml --json | jq_true '[.raft.logs[].state] == ["leader", "follower", "follower", "standby", "spare"]'
}

# bats test_tags=computes
@test "exercise: with phones, the ending begins its figures with the stale reads, but only if the file reads" {
    file 'topology: lesson-three' 'writes: 10' 'faults: [{at: 0s, for: 3s, fault: partition, sides: leader / rest}]'
    play ./mine.yaml --json | jq_true '.ending.lines | keys_unsorted == ["phones"]'

    printf '%s\n' 'reads: 20' 'read: local' >>mine.yaml
    run -0 play ./mine.yaml --report run
    [[ "$output" =~ reads\ +([1-9][0-9]*)\ of\ [0-9]+\ stale,\ [0-9]+\ refused.*phones ]]
    grep -q "Stale reads: ${BASH_REMATCH[1]}\b" run/report.html
}

# bats test_tags=computes
@test "exercise: raft log shows a recorded log at any moment, also of a server that is down, and a deletion as one" {
    play "$EXERCISES/figure-8-d.yaml" --json --report run >verdict.json
    terms() { "$REHOME" raft log "$@" --run run --json | jq -c '[.entries[].term]'; }
    [ "$(terms S1 --at 20ms)" = '[1,2,4]' ]
    [ "$(terms S1)" = "$(jq -c '.raft.logs[0].terms' verdict.json)" ]
    [ "$(terms leader --tail 1)" = '[5]' ]

    file 'servers: 3' 'when: [{step: write, target: S1, value: 21}, {step: write, target: S1, value: off}]'
    play ./mine.yaml --report run
    run -0 "$REHOME" raft log --run run
    [[ "$output" == *"calls to 1001 go to 21"*"the forward of 1001 is deleted"* ]]

    "$REHOME" events --run run --kind forward_answered --json | jq_true '[.events[] | [.index, .epoch]] == [[3, 3], [4, 4]]'
    run -64 "$REHOME" raft snapshot --run run
    [[ "$output" == *"a recorded run can only be read"* ]]
}

@test "exercise: a file without logs plays on real processes" {
    rehome_daemons
    "$REHOME" scenario run "$EXERCISES/successor.yaml" --quiet --json >verdict.json
    jq_true '.verdict == "pass" and ([.raft.operations[].value] == ["21", "21"])' <verdict.json
    jq_true '.raft.logs | .[0].state == "down" and .[1].terms == .[2].terms and any(.state == "leader")' <verdict.json

    run -64 "$REHOME" scenario run "$EXERCISES/figure-7.yaml"
    [[ "$output" == *"only in the simulation"* ]]
}

@test "exercise: --node takes a role, and servers alone take any number" {
    rehome_daemons
    printf '%s\n' 'name: bare' 'nodes:' '  - {name: S1, role: publisher, host: 1, services: []}' \
        '  - {name: S2, role: subscriber, host: 2, services: []}' >bare.yaml
    "$REHOME" up --topology bare.yaml --quiet
    "$REHOME" forward 42 43 --node follower --quiet

    "$REHOME" forward 42 --node follower --read linearizable --json >read.json
    jq_true '.forwards == {"42": "43"}' <read.json
    "$REHOME" raft --json | jq_true --slurpfile read read.json '.leader != $read[0].node'

    run -69 "$REHOME" forward 42 --node pg:active
    [[ "$output" == *"no process is pg:active"* ]]
}

@test "exercise: a step may be at 0s" {
    file 'servers: 3' 'when: [{at: 0s, step: time_out, target: S2}]'
    passes
    jq_true '.raft.elections[0] | .candidate == "S2" and .step == 1' <<<"$output"
}
