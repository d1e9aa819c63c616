#!/usr/bin/env bats
# `sim --raft --bug` and `--find`: each name gives a short exercise that plays to the same end by itself.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

play() { "$REHOME" scenario run "$1" --backend sim --quiet --json; }

# harms NAME CHECK WORDS: the bug breaks that check with these words, and the same steps pass without it.
harms() {
    run -1 --separate-stderr "$REHOME" sim --raft --bug "$1" --json
    [ "$stderr" = "" ]
    jq_true --arg check "$2" --arg words "$3" \
        '.check == $check and (.observed | contains($words)) and .steps <= 12 and .with_rule.verdict == "pass"' <<<"$output"
    cp "$(jq -r .file <<<"$output")" bug.yaml
    [ "$(grep -c 'step:' bug.yaml)" = "$(jq .steps <<<"$output")" ]
    grep -qx "raft_bug: $1" bug.yaml

    run -1 --separate-stderr play ./bug.yaml
    jq_true --arg check "$2" 'any(.checks[]; .id == $check and .verdict == "fail")' <<<"$output"
    grep -v raft_bug bug.yaml >sound.yaml
    run -0 --separate-stderr play ./sound.yaml
}

# reaches GOAL FILTER: the file passes, and its answer shows the goal.
reaches() {
    run -0 --separate-stderr "$REHOME" sim --raft --find "$1" --json
    [ "$stderr" = "" ]
    jq_true '.check == null and .steps <= 12 and .reached > 0 and .reached < .trials' <<<"$output"
    cp "$(jq -r .file <<<"$output")" goal.yaml

    run -0 --separate-stderr play ./goal.yaml
    jq_true ".raft | $2" <<<"$output"
}

@test "bug: without a rule on votes, two servers win one term" {
    for name in votes-twice forgets-vote counts-old-answers; do harms $name RAFT-1 "two leaders in term"; done
}

@test "bug: without a rule on logs, a write is lost" {
    for name in votes-for-any-log skips-previous-entry acknowledges-unsynced counts-old-terms; do
        harms $name RAFT-3 "is lost"
        grep -q 'step: write' bug.yaml
    done
}

@test "bug: without a rule on clients, a read is stale or a write is applied twice" {
    for name in reads-without-majority reads-before-first-commit; do
        harms $name REG-3 "a linearizable read"
        grep -q 'step: read' bug.yaml
    done
    harms applies-retries-twice REG-3 "was applied twice"
}

@test "bug: the answer names the rule, the harm, and what the rule would have given" {
    run -1 "$REHOME" sim --raft --bug votes-twice
    [[ "$output" == *"section 5.2"*"one vote in a term"*"raft_bug: votes-twice"*"two leaders in term"*"Step by step"* ]]
    [[ "$output" == *"With the rule on"*": pass"*"Step by step"*"watch it:"*"votes-twice.yaml" ]]
}

@test "find: goals of elections" {
    reaches split-vote '.elections | group_by(.term) | any(length > 1 and all(.won | not))'
    reaches two-leaders '[.elections[] | select(.won) | .candidate] | unique | length > 1'
    reaches shorter-log-wins '[.elections[] | select(.won)] | length > 1'
}

@test "find: goals of logs" {
    reaches overwritten-entry 'any(.logs[]; .overwritten != [])'
    reaches overwritten-on-majority 'any(.logs[]; .overwritten != []) and ([.elections[] | select(.won)] | length > 2)'
    reaches snapshot-installed '.logs != []'
    "$REHOME" events --run latest --kind raft_snapshot | grep -q installed
}

@test "find: goals of clients" {
    reaches stale-read 'any(.operations[]; .stale)'
    grep -q 'read: local' goal.yaml
    reaches unanswered-write-survives 'any(.operations[]; .outcome == "unknown")'
}

@test "find: other words are evidence, and all given seeds count" {
    run -0 --separate-stderr "$REHOME" sim --raft --find "S1 has a majority | S1 drops" --seeds 101..200 --json
    jq_true '.trials == 100 and .seed > 100 and .seed <= 200 and (.raft.logs[0].overwritten | length > 0)' <<<"$output"

    run -1 --separate-stderr "$REHOME" sim --raft --find split-vot --seeds 1..20 --json
    jq_true '.trials == 20 and .reached == 0 and .seed == null and .file == null' <<<"$output"
    [[ "$stderr" == *"never happened"*"--find split-vote"* ]]
}

@test "find: it can be combined with a bug, and the file does not depend on the jobs" {
    run -1 --separate-stderr "$REHOME" sim --raft --bug applies-retries-twice --find overwritten-entry --print --jobs 1
    printf '%s\n' "$output" >one.yaml
    run -1 --separate-stderr "$REHOME" sim --raft --bug applies-retries-twice --find overwritten-entry --print --jobs 3
    [ "$output" = "$(<one.yaml)" ]

    run -1 --separate-stderr play ./one.yaml
    jq_true 'any(.checks[]; .id == "REG-3" and .verdict == "fail") and any(.raft.logs[]; .overwritten != [])' <<<"$output"
}

@test "bug: seeds in which it does no harm give no file" {
    run -0 --separate-stderr "$REHOME" sim --raft --bug counts-old-terms --seeds 7 --print
    [ "$output" = "" ]
    [[ "$stderr" == *"In 1 trial, it never happened that an acknowledged write is lost"* ]]
}

@test "list: each name has a sentence" {
    run -0 "$REHOME" sim --raft --bug list
    [ "${#lines[@]}" = 10 ]
    [[ "${lines[0]}" == "votes-twice "*"one vote in a term"* ]]
    run -0 --separate-stderr "$REHOME" sim --raft --find list --json
    jq_true '.goals | length == 8 and .[0].name == "split-vote" and all(.sentence != "")' <<<"$output"
}

@test "bug and find: wrong command lines are refused" {
    run -64 "$REHOME" sim --raft --bug vote-twice
    [[ "$output" == *"votes-twice"* ]]
    run -64 "$REHOME" sim --bug votes-twice
    [[ "$output" == *"need --raft"* ]]
    run -64 "$REHOME" sim --raft --find split-vote --shrink 7
    run -64 "$REHOME" sim --raft --find split-vote --print --json
    run -64 "$REHOME" sim --raft --find ""
    run -64 "$REHOME" sim --raft --find split-vote --faults crash
}
