#!/usr/bin/env bats
# The classroom without a browser: `rehome open --sim`, lessons, actions, replay files, and the same orders on real processes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    body=$BATS_TEST_TMPDIR/body
    file=$BATS_TEST_TMPDIR/mine.yaml
    folder=$BATS_TEST_TMPDIR/run
    sanitized=$(dirname "$REHOME")/../../../dev/cluster/command/rehome
}

teardown() {
    [ -z "${server:-}" ] || kill "$server" 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# serve WORD...: start `rehome open WORD...`, and set `url`, `base` and `bearer`.
serve() {
    : >"$BATS_TEST_TMPDIR/url" # the address of an earlier server
    "$REHOME" open --print --listen 0 "$@" >"$BATS_TEST_TMPDIR/url" 2>/dev/null 3>&- &
    server=$!
    as_soon_as "$server" grep -q token= "$BATS_TEST_TMPDIR/url"
    url=$(cat "$BATS_TEST_TMPDIR/url")
    base=${url%/#*} bearer=${url#*token=}
    bearer="Authorization: Bearer ${bearer%%&*}"
}

# answers STATUS PATH [OPTION OF CURL...]
answers() { [ "$(curl --noproxy '*' -s -m 60 -o "$body" -w '%{http_code}' -H "$bearer" "${@:3}" "$base/api/v1/$2")" = "$1" ] || { cat "$body"; return 1; }; }
# orders STATUS ORDER BODY
orders() { answers "$1" "sim/$2" -d "$3"; }

# bats test_tags=computes
@test "every lesson plays to its end with one digest in both builds, and only the planted bug fails a check" {
    for lesson in deploy/lessons/*.yaml; do
        name=$(basename "$lesson" .yaml)
        run --separate-stderr "$REHOME" sim --scenario "$name" --json --quiet
        expected='.failed == [] and .verdict == "pass"'
        [ "$name" != figure-8-bug ] || expected='.failures[0] | .check == "LEADER-COMPLETENESS" and (.observed | test("^S2 became leader without entry 5 of term 2[^;]*; RAFT-3, too; STATE-MACHINE-SAFETY, too$"))'
        jq_true "$expected" <<<"$output"
        [ "$("$sanitized" sim --scenario "$name" --json --quiet 2>/dev/null | jq .digest)" = "$(jq .digest <<<"$output")" ]
    done
}

# bats test_tags=computes
@test "a lesson ends where something that it waits for does not happen, and shows no later text" {
    sed 's/S3 has a majority/S4 has a majority/' deploy/lessons/election.yaml >"$file"
    run -3 "$REHOME" sim --scenario "$file" --report "$folder" --quiet
    [[ "$output" == *"S4 has a majority: it cannot be done: no sentence of the Raft view said so"* ]]

    "$REHOME" report "$folder" --replay
    unpacked "$folder/replay.html" >"$body"
    grep -q "S3 says no" "$body"
    run -1 grep -q "Two votes of three" "$body"
}

# bats test_tags=computes
@test "the banner of a lesson's report has its checks, and says that the failure is intended" {
    run -1 "$REHOME" sim --scenario figure-8-bug --report "$folder" --quiet
    banner=$(grep -oP '<section class="banner.*?</section>' "$folder/report.html" | sed 's/<[^>]*>//g')
    [[ "$banner" == *"fail: Leader Completeness"*"The lesson intends this failure."* ]]
}

# bats test_tags=computes
@test "a lesson ends with its claim and Raft's properties, and says what a recovery gave up" {
    run -0 "$REHOME" sim --scenario election --quiet
    [[ "$output" == *"pass: The server that lacked"*"pass: Election Safety"*"pass: Leader Completeness"*"6 of 6 checks passed."* ]]
    run -1 "$REHOME" sim --scenario figure-8-bug --quiet
    [[ "$output" == *"fail: Leader Completeness"*"fail: State Machine Safety"*"The lesson intends this failure."* ]]

    "$REHOME" sim --scenario worst-day --report "$folder" --quiet
    run -0 "$REHOME" check "$folder"
    [[ "$output" == *"1 committed entry was given up by the recovery"* && "$output" != *"Leader Completeness"* ]]
    jq_true '.checks[] | select(.id == "RAFT-3") | .observed | startswith("1 committed entry was given up")' "$folder/verdict.json"
}

# bats test_tags=computes
@test "a claim fails if its evidence is missing, out of order or ruled out, and mistakes in a lesson are named" {
    spoiled() { # spoiled STATUS EDIT TEXT
        sed "$2" deploy/lessons/election.yaml >"$file"
        run "-$1" "$REHOME" sim --scenario "$file" --quiet
        [[ "$output" == *"$3"* ]]
    }
    spoiled 1 's/not S2 has/S2 has/' 'CLAIM: the run lacks "S2 has a majority"'
    spoiled 1 's/not S2 has a majority/S1 commits/' 'CLAIM: the run lacks "S1 commits"'
    spoiled 1 's/not S2 has a majority/not S3 asks/' 'which the claim rules out'
    spoiled 0 '1a branch: 2' 'pass: The server that had the committed entry'
    spoiled 78 '1a branch: 3' 'no step choose has a choice 3'
    spoiled 78 's/branch: 2/branch: 3/' 'no step choose before this one has a choice 3'
    spoiled 78 's/show: servers/show: server/' "cannot show 'server'"
    spoiled 78 '1a partition: [refuse, islands]' 'branches only once'
}

# bats test_tags=computes
@test "the course is written only if every branch ends as it intends" {
    "$REHOME" report --lessons -o "$body"
    grep -q 'id=index-0/figure-8/2>' "$body"
    [ "$(unpacked "$body" | grep -cF -e "$BATS_TEST_TMPDIR" -e "$PWD/")" = 0 ]
    run -64 "$REHOME" report latest --lessons

    mkdir -p "$folder/lessons"
    sed '/fails:/s/LEADER-COMPLETENESS//' deploy/lessons/figure-8-bug.yaml >"$folder/lessons/figure-8-bug.yaml"
    REHOME_SHARE=$folder run -1 "$REHOME" report --lessons -o "$file"
    [[ "$output" == *"figure-8-bug does not end as it intends"* && ! -e "$file" ]]
}

# bats test_tags=no-program,docs
@test "the file of the course is as new as the lessons and the page, and has at most 3 MB" {
    tests/system/browser/course --check
    [ "$(stat -c %s docs/classroom.html)" -le 3000000 ]

    mkdir "$folder"
    cp -r --parents tests/system/browser/course docs/classroom.html deploy/{lessons,topologies} cluster/web/live/live.js "$folder"
    "$folder/tests/system/browser/course" --check
    echo '# changed' >>"$folder/deploy/lessons/election.yaml"
    run -1 "$folder/tests/system/browser/course" --check
}

# bats test_tags=computes
@test "a run with dropped messages does not say that nothing was broken" {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: lesson-three' 'lesson: 1' 'when:' '  - {step: say, text: Look.}' \
        '  - {step: until, within: 1s, text: sends}' '  - {step: write, target: leader}' '  - {step: drop, sides: "leader / rest"}' >"$file"
    run -0 "$REHOME" sim --scenario "$file" --quiet
    [[ "$output" == *"Raft messages were dropped"* && "$output" != *"No fault was made"* ]]
}

# bats test_tags=computes
@test "sessions of random actions keep their past, stay safe, and are saved as files with the same digest" {
    tests/command/classroom/random_user.py "$REHOME" 1..6
    tests/command/classroom/random_user.py "$REHOME" 7..12 classroom
    tests/command/classroom/random_user.py "$REHOME" 1..2 small --scenario subscriber-fails
    tests/command/classroom/random_user.py "$sanitized" 13..14
    tests/command/classroom/random_user.py "$sanitized" 15..16 --scenario figure-8-bug
}

# bats test_tags=computes
@test "the simulation moves only for its token, refuses bad orders with a reason, and runs no command" {
    serve --sim
    answers 200 frame
    now=$(jq .at_us "$body")
    bearer='Authorization: none' answers 401 sim/run -d '{"to": "message"}'
    answers 404 commands -d '["kill", "sub1", "--how", "crash", "--no-wait"]'

    refused() { orders 400 "$1" "$2" && jq_true ".error | contains(\"$3\")" "$body"; }
    refused run '{' "give until_us"
    refused open '{"lesson": "../scenarios/split-vote"}' "no such lesson"
    refused open '{"bug": "votes-thrice"}' "no such bug"
    refused open '{"lesson": "election", "bug": "votes-twice"}' "not both"
    answers 400 'sim/review?at_us=soon'
    refused act '{"after_us": 99000000, "action": {"step": "heal"}}' "a moment that the simulation has reached"
    refused act '{"after_us": 5, "action": {"step": "healthy"}}' "takes time"
    refused act '{"after_us": 5, "action": {"step": "delay", "message": 1}}' "needs by"
    refused act '{"after_us": 5, "action": {"step": "drop", "message": 99999}}' "not in flight"
    refused act '{"after_us": 5, "action": {"step": "break", "target": "sub9"}}' "sub9"
    answers 400 'messages?from_us=0&until_us=99000000'
    answers 400 'stop?kind=call&after_us=0'

    answers 200 frame
    jq_true ".at_us == $now" "$body"
    orders 200 run '{"to": "election"}'
    jq_true ".found == false and .frame.at_us > $now" "$body"
    kill "$server" && wait "$server"

    serve --sim --read-only
    orders 403 run '{"to": "message"}'
}

# bats test_tags=computes
@test "a scenario that is opened and saved untouched keeps its name and its promises" {
    serve --sim --scenario split-vote
    orders 200 save '{}'
    jq_true '.verdict == "pass" and any(.checks[]; .id == "S18-SPLIT" and .verdict == "pass")' "$body"
    [ "$(readlink "$REHOME_HOME/runs/latest")" = "$(jq -r .run "$body")" ]
    [ "$("$REHOME" sim --scenario "$REHOME_HOME/runs/latest/scenario.yaml" --json --quiet | jq .digest)" = "$(jq .digest "$body")" ]
}

# bats test_tags=computes
@test "an exercise opens in the classroom, and is saved with what was done to it" {
    serve --sim tests/sim/exercises/figure-7.yaml
    orders 200 act '{"after_us": 300000, "action": {"step": "write", "target": "b"}}'
    orders 200 save '{}'
    jq_true '.verdict == "pass" and any(.ending.raft[0].rows[]; .text | test("term 8  f loses"))' "$body"

    grep -q 'step: write' "$REHOME_HOME/runs/latest/scenario.yaml"
    [ "$("$REHOME" sim --scenario "$REHOME_HOME/runs/latest/scenario.yaml" --json --quiet | jq .digest)" = "$(jq .digest "$body")" ]
}

# bats test_tags=computes
@test "a review has a broken rule from its moment on, for each kind of harm, and so has the run that is kept" {
    reviewed() { # reviewed BUG CHECK TEXT STEP...
        printf '%s\n' 'servers: 3' "raft_bug: $1" 'when:' >"$file"
        printf '  - {%s}\n' "${@:4}" >>"$file"
        serve --sim "$file"
        answers 200 sim/review
        jq_true ".breaches[0] | .check == \"$2\" and (.text | contains(\"$3\"))" "$body"
        first=$(jq -c '.breaches[0]' "$body")

        answers 200 "sim/review?at_us=$(jq '.at_us - 1' <<<"$first")"
        jq_true '.breaches == []' "$body"
        orders 200 save '{}'
        answers 200 "site?run=$(jq -r .run "$body")"
        jq_true ".breaches[0] == $first" "$body"
        kill "$server" && wait "$server"
    }
    reviewed votes-twice RAFT-1 'S3 and S1. S2 voted for both' 'at: 10ms, step: time_out, target: S3' 'at: 20ms, step: time_out, target: S1'
    reviewed votes-for-any-log LEADER-COMPLETENESS 'S1 became leader without entry 3' 'at: 10ms, step: time_out, target: S2' \
        'at: 60ms, step: cut, sides: "S1 / S2,S3"' 'at: 70ms, step: write, target: S2' 'at: 80ms, step: heal' \
        'at: 100ms, step: break, target: S2' 'at: 130ms, step: time_out, target: S1'
    reviewed reads-before-first-commit REG-3 'read at S2 found nothing' 'at: 10ms, step: time_out, target: S3' \
        'at: 80ms, step: write, target: S3' 'at: 100ms, step: cut, sides: "S3 / S1,S2"' 'at: 110ms, step: time_out, target: S2' \
        'at: 150ms, step: read, target: S2'
    reviewed applies-retries-twice REG-3 'applied twice' 'at: 10ms, step: time_out, target: S1' 'at: 50ms, step: write, target: S2' \
        'at: 80ms, step: break, target: S1' 'at: 110ms, step: time_out, target: S2'
}

# bats test_tags=computes
@test "mistakes in the options and in a file of actions are named" {
    run -64 "$REHOME" open --scenario figure-8
    [[ "$output" == *"needs --sim"* ]]
    run -64 "$REHOME" open --sim --scenario figure8
    [[ "$output" == *"figure-8"* ]]
    run -64 "$REHOME" scenario run figure-8
    [[ "$output" == *"only in the simulation"*"sim --scenario figure-8"* ]]

    printf '%s\n' 'name: mine' 'title: Mine' 'topology: classroom' 'backends: [local]' 'actions:' \
        '  - {at: 2s, step: drop}' '  - {at: 1s, step: write}' '  - {at: 2h, step: end}' >"$file"
    run -78 "$REHOME" sim --scenario "$file" --seeds 1
    for said in "needs either message or sides" "earlier than the action before" "write needs target" "within the first hour" \
        "the backend local cannot play"; do
        [[ "$output" == *"$said"* ]]
    done
}

# bats test_tags=computes
@test "a replay of a minute takes at most 2 MB, and a longer run needs a window" {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: tests/data/topologies/nine.yaml' 'seed: 1' 'exact: true' 'raft_trace: true' 'actions:' \
        '  - {at: 20s, step: break, target: leader}' '  - {at: 30s, step: heal}' '  - {at: 60s, step: end}' >"$file"
    "$REHOME" sim --scenario "$file" --report "$folder" --quiet
    [ "$(stat -c %s "$("$REHOME" report "$folder" --replay)")" -le 2000000 ]

    sed -i 's/at: 60s/at: 301s/; s|tests/data/topologies/nine.yaml|classroom|' "$file"
    "$REHOME" sim --scenario "$file" --report "$folder" --quiet
    run -64 "$REHOME" report "$folder" --replay
    [[ "$output" == *"at most 5 minutes"*"--fault 1"* ]]
    run -64 "$REHOME" report "$folder" --replay --fault 2
    [[ "$output" == *"the run has 1 fault"* ]]

    unpacked "$("$REHOME" report "$folder" --replay --fault 1)" | grep -q '"from_us":18000000,"until_us":4000[0-9]\{4\}\b'
    unpacked "$("$REHOME" report "$folder" --replay --from fault --until fault+1s)" | grep -q '"from_us":20000000,"until_us":21000000'
}

# bats test_tags=computes
@test "a run that ends at its fault does not claim that the cluster has recovered" {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: classroom' 'seed: 1' 'exact: true' 'actions:' \
        '  - {at: 2s, step: break, target: sub1}' '  - {at: 2s, step: end}' >"$file"
    "$REHOME" sim --scenario "$file" --report "$folder" --quiet
    jq_true '.checks[] | select(.id == "LIVE-1") | .verdict == "inconclusive"' "$folder/verdict.json"
    jq_true '.summary | contains("still out") and (contains("only during a call") | not)' "$folder/verdict.json"
}

# bats test_tags=computes
@test "a replay shows a message as dropped that was dropped when it was sent" {
    "$REHOME" sim --scenario figure-8 --report "$folder" --quiet
    drops=$(sqlite3 "$folder/run.db" "SELECT count(*) FROM event WHERE kind = 'raft_tampered'")
    [ "$drops" -ge 4 ]
    [ "$(unpacked "$("$REHOME" report "$folder" --replay)" | grep -oE '"number":[0-9]+,[^{}]*"dropped_us"' | sort -u | wc -l)" = "$drops" ]
}

# bats test_tags=computes
@test "open shows the run of any folder" {
    "$REHOME" sim --scenario subscriber-fails --topology small --seeds 1 --report "$folder" --quiet
    serve "$folder"
    answers 200 "site?run=${url##*run=}"
    jq_true '.name == "small"' "$body"
    answers 200 commands -d "[\"tcd\", \"--tail\", \"1\", \"--check\", \"--run\", \"${url##*run=}\"]"
    jq_true '.output.ledger.ok > 0' "$body"
}

@test "real processes obey the orders of a scenario, and its replay holds no token, key or path" {
    rehome_daemons
    cat >"$file" <<END
name: orders
number: 100
title: Orders
backends: [local]
topology: classroom
target: sub2
triggers: [{name: crash, how: crash, text: it dies}]
given: [{step: healthy, within: 20s, text: healthy}, {step: lead, target: pub, within: 5s, text: pub leads}]
when:
  - {step: quorum, within: 5s, text: all have a lease}
  - {step: register}
  - {step: write, target: sub1}
  - {step: time_out, target: sub2}
  - {step: snapshot, target: sub1}
  - {step: add, target: sub3}
  - {step: break}
then: [{step: heal}]
finally: [{step: healthy, within: 20s, text: healthy}, {step: settled, within: 10s, text: settled}]
END
    token=$("$REHOME" up --topology classroom --listen 0 --json --quiet | jq -r '.page | sub(".*token="; "")')
    run --separate-stderr "$REHOME" scenario run "$file" --here --json --quiet
    jq_true 'all(.checks[]; .verdict != "fail" and .id != "STEP")' <<<"$output"
    "$REHOME" raft log pub --tail 1000 --json | jq_true 'any(.entries[].commands[]; .number == "1012")'
    "$REHOME" raft --json | jq_true '.nodes[1].snapshot > 0 and .nodes[3].member == "voter"'
    "$REHOME" raft trace | grep -q "sub2 times out, by order"

    run -1 "$REHOME" raft timeout leader
    [[ "$output" == *"no election timer"* ]]

    unpacked "$("$REHOME" report --replay -o "$BATS_TEST_TMPDIR/replay.html")" >"$body"
    grep -q "sub2 was killed" "$body"
    keys=$(find "$REHOME_HOME/clusters" -path '*key*' -type f -exec cat {} + | grep -oE '[^ "]{40}')
    [[ -n "$keys" && "${#token}" = 32 ]]
    run -1 grep -cF -e "$token" -e "$keys" -e "$BATS_TEST_TMPDIR" -e "$PWD/" "$body"
}

@test "a lesson is refused on a topology that lacks its servers, and plays on one that has them" {
    run -64 "$REHOME" sim --scenario election --topology classroom
    [[ "$output" == *"election cannot be played on the topology 'classroom'"*"leave --topology or --here out"* ]]
    run -0 "$REHOME" sim --scenario election --topology lesson-three
}
