#!/usr/bin/env bats
# `rehome sweep`: its figures, its files, and what it refuses.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    cat >mine.yaml <<'END'
name: mine
title: "A <b>leader</b> hangs"
topology: lesson-three
exact: true
faults: [{at: 0s, for: 2s, fault: hang, target: leader}]
given:
  - {step: healthy, within: 60s, text: healthy}
  - {step: look_on, within: 100ms, by: 100ms, text: a random time}
then: [{step: look_on, within: 1s, text: it follows}]
when: [{step: faults, within: 1ms, text: it hangs}]
finally: [{step: healthy, within: 60s, text: healthy}]
END
}

teardown() {
    [ -z "${background:-}" ] || kill "$background" 2>/dev/null || true
}

# other_worker PID: the sweep in the background has a worker that has used processor time, and is not PID.
other_worker() {
    worker=$(pgrep -P "$background") && [ "$worker" != "$1" ] && [ "$(cut -d ' ' -f 14 "/proc/$worker/stat")" -ge 80 ]
}

# holds FILTER: the JSON of the last `run` satisfies it.
holds() {
    [ "$(jq "$1" <<<"$output")" = true ]
}

# cells COLUMN: that column of out/trials.csv, on one line.
cells() {
    python3 -c 'import csv, sys; print(*(row[sys.argv[1]] for row in csv.DictReader(open("out/trials.csv"))))' "$1"
}

# refused TEXT ARGUMENT...: a usage error with that text, before anything is written.
refused() {
    run -64 "$REHOME" sweep "${@:2}" --report out
    [[ "$output" == *"$1"* ]]
    [ ! -e out ]
}

@test "sweep: each combination has a row, whose statistics are those of its trials" {
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --vary raft.election_timeout=150ms,600ms --vary hang.for=3s,4s \
        --seeds 11..15 --report out --json
    holds '.schema == 1 and .complete and (.rows | length == 4 and all(.backend == "sim" and .trials == 5 and .failed == 0))'
    holds '.rows[1].settings == {"raft.election_timeout": "600ms", "hang.for": "3s"}'
    holds '[.rows[].figures.elect_ms] | .[0].p50 < 310 and .[1].min > 500'

    [[ "$(cells seed)" == "11 12 13 14 15 11 "* ]]
    times=$(cells elect_ms | jq -cs '.[5:10] | sort')
    holds ".rows[1].figures.elect_ms | [.n, .mean, .p50, .p99, .max] == ($times | [5, add / 5, .[2], .[4], .[4]])"
}

@test "sweep: a trial has the figures of the same seed played alone, whatever the number of jobs" {
    "$REHOME" sweep ./mine.yaml --vary link_latency=10ms --seeds 1..6 --jobs 3 --report three
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --vary link_latency=10ms --seeds 1..6 --jobs 1 --report out --json
    cmp three/trials.csv out/trials.csv

    "$REHOME" scenario run out/variants/1.yaml --backend sim --seed 6 --json >alone.json
    for key in $(jq -r '.timings | keys[]' alone.json); do
        [ "$(cells "$key" | cut -d ' ' -f 6)" = "$(jq -r ".timings.$key // \"\"" alone.json)" ]
        holds ".rows[0].figures | has(\"$key\")"
    done
    [ "$(cells commit_p50_ms | cut -d ' ' -f 6)" = "$(jq '.replication.commit_p50_us / 1000' alone.json)" ]
}

@test "sweep: the command of the slowest trial opens that very run in the classroom" {
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 2..9 --json
    read -ra words < <(jq -r '.rows[0].slowest.command' <<<"$output")
    "$REHOME" "${words[@]:1}" --listen 0 --json >page.json 3>&- &
    background=$!
    as_soon_as "$background" test -s page.json

    curl -fsS -H "Authorization: Bearer $(jq -r .token page.json)" --noproxy '*' -d '{}' \
        "$(jq -r '.page | sub("/?[#?].*"; "")' page.json)/api/v1/sim/save"
    holds ".rows[0].figures.elect_ms.max == $(jq .timings.elect_ms "$REHOME_HOME/runs/latest/verdict.json")"
}

@test "sweep: trials that fail or never elect are counted and shown" {
    sed -i 's/^then:.*/then: [{step: no_quorum, within: 1s, text: never true}]/' mine.yaml
    run -1 --separate-stderr "$REHOME" sweep ./mine.yaml --vary faults.1.for=10ms,2s --seeds 1..3 --report out
    [[ "$output" =~ 10ms\ +3\ +3\ +3\ +-\ +- ]]
    [[ "$output" =~ 2s\ +3\ +3\ +0\ +[0-9]+ ]]
    [[ "$output" == *"6 trials: 0 passed, 6 failed"*"seed 1: STEP: never true"* ]]
    [ "$(cells verdict)" = "fail fail fail fail fail fail" ]
    grep -q '10ms (3 never): no line' out/sweep.html
    grep -q '<td>10ms<td class=n>- <small class=never>3 never' out/sweep.html
    run -1 grep -q '>0 never' out/sweep.html
    grep -q '<th class=setting>[^<]*<wbr>' out/sweep.html

    echo 'sweep: {trials: 2, parts: [{fails: [STEP]}]}' >>mine.yaml
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --json
    holds '.rows[0].failed == 2'
    sed -i 's/STEP/HOME-1/' mine.yaml
    run -1 "$REHOME" sweep ./mine.yaml
}

@test "sweep: a row that could not be played is counted apart, and makes the sweep inconclusive" {
    run -3 --separate-stderr "$REHOME" sweep ./mine.yaml --vary given.1.within=1ms,9s --seeds 1..2 --json
    holds '[.rows[] | [.inconclusive, .trials_unplayed, .figures.elections.n]] == [[2, 2, 0], [0, 0, 2]]'

    run -3 "$REHOME" sweep ./mine.yaml --vary given.1.within=1ms,9s --seeds 1..2 --figures elect_ms --report out
    [[ "$output" =~ UNPLAYED\ NEVER.*1ms\ +2\ +0\ +2\ +0\ +- ]]
    [ "$(cells unplayed)" = "true true false false" ]
    run -1 grep -q 'never)' out/sweep.html
}

@test "sweep: a mean has Student's interval, and a p99 needs a hundred trials" {
    for trials in 4 30; do
        run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds "1..$trials" --report out --json
        margin=$(cells elect_ms | jq -s '(add / length) as $mean | (map(pow(. - $mean; 2)) | add) / (length - 1) / length
            | sqrt * {"4": 3.1824, "30": 2.0452}[$n]' --arg n "$trials")
        holds ".rows[0].figures.elect_ms | [.mean_ci95[0] - .mean + $margin, .mean_ci95[1] - .mean - $margin] | all(fabs < 0.05)"
    done

    run -0 "$REHOME" sweep ./mine.yaml --seeds 1..99 --figures elect_ms
    [[ "$output" =~ \+-[0-9.]+\ +[0-9]+\ +-\ +[0-9]+ ]]
    run -0 "$REHOME" sweep ./mine.yaml --seeds 1..100 --figures elect_ms
    [[ "$output" =~ \+-[0-9.]+\ +[0-9]+\ +[0-9]+\ +[0-9]+ ]]

    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 100 --json
    holds '.rows[0].figures.elect_ms | .n == 1 and .p99 == .max and (has("mean_ci95") | not)'
    [[ "$stderr" == *"write 1..100"* ]]
}

@test "sweep: a formula is shown only where a leader lasts and votes seldom split" {
    run --separate-stderr "$REHOME" sweep election-timeout --vary raft.voters=2,5 --vary raft.election_spread=5ms,150ms \
        --vary given.1.within=1s --vary then.1.within=1s --seeds 1 --report out --json
    holds '[.rows[].figures.elect_ms.formula_holds] == [false, false, false, true]'

    run "$REHOME" sweep election-timeout --vary raft.voters=2,5 --vary then.1.within=1s --seeds 1
    [[ "$output" =~ $'\n'2\ [-0-9\ ]*-$'\n'5\ [-0-9\ ]*180$'\n' ]]
}

@test "sweep: a fault that was put off is named in the row, the ending, the JSON and the report" {
    cat >both.yaml <<'END'
name: both
title: Two of three servers die together
topology: lesson-three
faults:
  - {at: 0s, for: 2s, fault: crash, target: S1}
  - {at: 0s, for: 2s, fault: crash, target: S2}
END
    told="The fault 'crash' of S2 at 0s was put off until 2."
    run -0 "$REHOME" scenario run ./both.yaml --backend sim --quiet
    [[ "$output" == *"$told"*"lose_quorum: true"* ]]
    [[ "$(jq -r .put_off "$REHOME_HOME/runs/latest/verdict.json")" == "$told"* ]]
    grep -q 'was put off until' "$REHOME_HOME/runs/latest/report.html"

    run -0 --separate-stderr "$REHOME" sweep ./both.yaml --vary faults.2.at=0s,4s --seeds 1..2 --report out --json
    holds '[.rows[].trials_put_off] == [2, 0] and (.rows[0].put_off | test("lose_quorum: true"))'
    grep -q 'Not as written' out/sweep.html
    run -0 "$REHOME" sweep ./both.yaml --seeds 1
    [[ "$output" == *PUT_OFF*"not as written: "*"$told"* ]]

    echo 'lose_quorum: true' >>both.yaml
    run -0 --separate-stderr "$REHOME" scenario run ./both.yaml --backend sim --json
    holds '.put_off == "" and .faults[1].at_ms < 100'
}

@test "sweep: all:nodes slows every disk, and each link once" {
    run -0 --separate-stderr "$REHOME" sweep slow-disks --vary disk_slow.latency=20ms --vary topology=seven --seeds 1 --report out --json
    holds '.rows[0].figures.commit_p50_ms.mean > 20'
    run -0 --separate-stderr "$REHOME" scenario run out/variants/1.yaml --backend sim --json
    holds '[.faults[].target] == ["S1", "S2", "S3", "S4", "S5", "S6", "S7"]'

    run -0 --separate-stderr "$REHOME" sweep packet-loss --vary slow.loss=0% --vary raft.heartbeat=30ms \
        --vary raft.election_timeout=150ms --seeds 1..6 --json
    holds '.rows[0].figures.commit_p50_ms | .min > 10 and .max < 12'
}

@test "sweep: a writer's wait shows a slow time that has few commits" {
    cat >slow.yaml <<'END'
name: slow
title: All disks are slow most of the time
topology: lesson-three
faults:
  - {at: 2s, for: 10s, fault: disk_slow, target: "all:nodes", latency: 1s}
END
    run -0 --separate-stderr "$REHOME" sweep ./slow.yaml --seeds 1..2 --json
    holds '.rows[0].figures | .write_p50_ms.min > 1000 and .write_max_ms.min >= .write_p99_ms.min'

    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 1 --json
    holds '.rows[0].figures.write_p50_ms.n == 0'
}

@test "sweep: a label is the value as it was understood, and a value without an effect gets a warning" {
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --vary 'hang.for=1,500 MS' --vary lookups=1,2 --seeds 1
    [[ "$output" == *$'\n1s '*$'\n500ms '* ]]
    [ "$(grep warning <<<"$stderr")" = "warning: hang.for=1 has no unit, so it means seconds; give each value its unit" ]

    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --vary raft.voters=3,5 --seeds 1..2 --report out --quiet
    [[ "$output" == *"5 (plays 3)"* ]]
    [[ "$stderr" == *"raft.voters=5 is played as 3"*"raft.voters=5 gave the same figures as 3"* ]]
    grep -q 'gave the same figures' out/sweep.html

    echo 'sweep: {parts: [{vary: ["hang.for=1s,2s", "target=leader,follower"], fails: [STEP, LIVE-1, NOPE]}]}' >>mine.yaml
    run -0 --separate-stderr "$REHOME" sweep ./mine.yaml --seeds 1 --json
    holds '.warnings | length == 2 and (.[0] | startswith("target=follower gave the same")) and (.[1] | test("NOPE"))'
}

@test "sweep: a supplied experiment warns only of the user's own settings" {
    run -0 --separate-stderr "$REHOME" sweep election-timeout --vary raft.voters=3,5,7 --seeds 57..59 --quiet
    [[ -z "$stderr" && "$output" == *"9 trials: 9 passed"$'\n'* ]]

    run -0 --separate-stderr "$REHOME" sweep election-timeout --vary raft.voters=5,6 --seeds 1 --quiet
    [[ "$stderr" == "warning: raft.voters is even"* ]]
}

@test "sweep: each chart is saved as the SVG that the page shows, and a user's text stays text" {
    echo 'sweep: {figures: [elect_ms], parts: [{vary: ["raft.pre_vote=true,false"], labels: ["<i>&", b]}]}' >>mine.yaml
    run -0 "$REHOME" sweep ./mine.yaml --seeds 1..3 --report out
    [[ "$output" == *"warning"*"raft.pre_vote is off"* ]]

    python3 - <<'END'
import re, urllib.parse, xml.etree.ElementTree as tree
page = open("out/sweep.html", encoding="utf-8").read()
saved = [urllib.parse.unquote(link) for link in re.findall(r'href="data:image/svg\+xml,([^"]*)"', page)]
assert len(saved) == 2
for svg in saved:
    assert svg in page and "<i>&" in tree.fromstring(svg).itertext() and not re.search("nan|inf", svg)
assert "<b>leader" not in page and "<script" not in page
assert "raft.heartbeat <b>30ms" in page and "raft.pre_vote <b>" not in page
END
}

@test "sweep: what cannot be meant is refused before any trial" {
    refused "did you mean 'election_timeout'" ./mine.yaml --vary raft.election_timeot=1s,2s
    refused "raft.voters=9" ./mine.yaml --vary raft.voters=3,9
    refused "cannot have raft.voters=9: " election-timeout --vary raft.voters=9
    refused "none of that kind" ./mine.yaml --vary slow.latency=1ms
    refused "no such entry" ./mine.yaml --vary faults.2.for=1s
    refused "not a duration" ./mine.yaml --vary hang.for=long
    refused "no such trigger" subscriber-fails --vary trigger=nod
    refused "in lower case" ./mine.yaml --vary Raft.Voters=3,5
    refused "did you mean 'raft.voters'" ./mine.yaml --vary voters=3,5
    refused "has no unit" ./mine.yaml --vary raft.election_timeout=150
    refused "the units are ms, s" ./mine.yaml --vary link_latency=500us
    refused "SETTING=VALUE" ./mine.yaml --vary raft.voters
    refused "at most 32 values" ./mine.yaml --vary "lookups=$(seq -s , 33)"
    refused "at most 256" ./mine.yaml --vary "lookups=$(seq -s , 20)" --vary "hang.for=$(seq -s , 20)"
    refused "twice" ./mine.yaml --vary lookups=1 --vary lookups=2
    refused "at most two" ./mine.yaml --vary lookups=1,2 --vary hang.for=1,2 --vary hang.at=1,2
    refused "--seeds 1..50000" ./mine.yaml --vary lookups=1,2 --seeds 1..50001
    refused "elect_ms" ./mine.yaml --figures elect
    refused "election-timeout" election-timeot

    run -64 "$REHOME" sweep commit-latency --backend local
    [[ "$output" == *"--backend netns"* ]]
    echo 'sweep: {parts: [{vary: ["lookups=1,2"], along: [hang.for=1s]}]}' >>mine.yaml
    run -78 "$REHOME" sweep ./mine.yaml
    [[ "$output" == *"mine.yaml:12:"*"needs 2 values"* ]]
}

@test "sweep: it goes on after a worker dies, and an interrupt keeps what is done" {
    "$REHOME" sweep ./mine.yaml --vary lookups=1,2 --seeds 1..50000 --jobs 1 --report out --json >sweep.json 3>&- &
    background=$!
    as_soon_as "$background" other_worker 0
    kill -KILL "$worker" || true # its round may just have ended
    as_soon_as "$background" other_worker "$worker"

    kill -INT "$background"
    code=0
    wait "$background" || code=$?
    [ "$code" = 130 ]

    # No trial is missing before the last one, not even that of the dead worker, and none has failed.
    run cat sweep.json
    holds 'all(.rows[]; .failed == 0)'
    holds ".complete == false and ([.rows[].trials] | add) == $(cells seed | wc -w)"
    [ "$(cells seed)" = "$(jq '.rows[] | range(.trials) + 1' sweep.json | paste -sd ' ')" ]
    grep -q 'Stopped after' out/sweep.html
}

@test "sweep: the supplied experiments show what their pages say" {
    run -0 --separate-stderr "$REHOME" sweep election-timeout --seeds 1..2 --report out --json
    holds '.rows | length == 12 and .[4].figures.elect_ms.formula == 157.5'
    grep -q 'published median: 287' out/sweep.html

    run -0 --separate-stderr "$REHOME" sweep commit-latency --seeds 1 --json
    holds '.rows | length == 15 and all(.figures.commit_p50_ms | .mean > .formula and .mean < .formula + 2)'

    run -0 --separate-stderr "$REHOME" sweep slow-follower --seeds 1 --json
    holds '[.rows[].figures] | .[0].lag_max.max < 10 and .[0].snapshots_installed.max == 0 and .[5].snapshots_installed.max > 0'
    holds '.rows[0].figures.elections.max == 0' # the step `lead` only sets the trial up

    run -0 --separate-stderr "$REHOME" sweep pre-vote --vary partition.for=2s --seeds 1..3 --json
    holds '[.rows[].figures.elections] | length == 2 and .[0].max == 0 and .[1].min > 0'

    run -0 --separate-stderr "$REHOME" sweep keepalive --vary srnd_timers.phone_keepalive=10s --seeds 1 --report out --json
    holds '.rows[0].figures.last_rehome_ms.max | . > 20000 and . < 31000'
    run -1 grep -q 'published worst' out/sweep.html
}

@test "sweep: the supplied experiments on disks, loss and handovers show what their pages say" {
    run -0 --separate-stderr "$REHOME" sweep election-disks --seeds 1..3 --json
    holds '.warnings == [] and ([.rows[].figures.elect_ms] | .[0].p50 > 1000 and .[3].p50 < 400)'

    run -0 --separate-stderr "$REHOME" sweep slow-disks --seeds 1..2 --json
    holds '[.rows[].figures.write_p50_ms] | .[0].min > 5 and .[0].max < 10 and .[4].min > 400'

    run -0 --separate-stderr "$REHOME" sweep packet-loss --seeds 1..2 --json
    holds '[.rows[].figures.elections] | .[0].max == 0 and .[4].min > 0 and (.[11:] | all(.max == 0))'

    run -0 --separate-stderr "$REHOME" sweep handover --seeds 1..3 --json
    holds '[.rows[].figures.write_max_ms] | .[0].min > 120 and (.[1:] | all(.max < 100))'
}

@test "sweep: the progress tells the intended failures from the others" {
    sed -i 's/^then:.*/then: [{step: no_quorum, within: 1s, text: never true}]/' mine.yaml
    run -1 script -qec "'$REHOME' sweep ./mine.yaml --seeds 1..200" /dev/null
    [[ "$output" =~ of\ 200,\ [0-9]+\ failed,\ [0-9]+\ s\ left ]]

    echo 'sweep: {parts: [{fails: [STEP]}]}' >>mine.yaml
    run -0 script -qec "'$REHOME' sweep ./mine.yaml --seeds 1..200" /dev/null
    [[ "$output" =~ of\ 200,\ [0-9]+\ failed\ as\ intended,\ [0-9]+\ s\ left ]]
}

@test "sweep: the help names every supplied experiment" {
    local file
    run -0 "$REHOME" sweep --help
    for file in "$BATS_TEST_DIRNAME"/../../deploy/experiments/*.yaml; do
        grep -qw -- "$(basename "$file" .yaml)" <<<"$output"
    done
}

@test "sweep: long headings take two lines, so that the tables fit 80 columns" {
    run -0 --separate-stderr "$REHOME" sweep slow-follower --seeds 1..2
    [[ "$output" == *$'\nDISK_SLOW. SNAPSHOT_\nLATENCY    KEEPS     TRIALS '* ]]

    run -0 --separate-stderr "$REHOME" sweep election-timeout --seeds 1..3
    [[ "$output" == *$'\nELECTION_\nSPREAD    TRIALS '* ]]
    [ -z "$(awk '/ TRIALS |^[0-9]+ms / && length > 80' <<<"$output")" ]
}

@test "sweep: trials on real processes stand beside the simulated ones" {
    rehome_daemons
    run --separate-stderr "$REHOME" sweep ./mine.yaml --vary hang.for=4s --seeds 1..3 --backend local --real-trials 1 --report out --json
    [[ "$status" == [03] ]] # a busy machine can leave the real trial inconclusive
    holds '[.rows[] | [.backend, .trials]] == [["sim", 3], ["local", 1]]'
    holds ".rows[1].figures.elect_ms.max == $(jq .timings.elect_ms "$REHOME_HOME/runs/latest/verdict.json")"
    grep -q 'a trial on real processes' out/sweep.html
    [ -z "$(processes_of "$REHOME_HOME")" ]
}

@test "sweep: a row loses its label if the command line sets what that label names" {
    run -0 "$REHOME" sweep reads --vary raft.reads=index --seeds 1 --jobs 1 --quiet
    [[ "$output" == *"The three ways"* && "$output" != *$'\n'"entry "* ]]
}

@test "sweep: a value for the file's fault leaves out the parts that play another fault" {
    run -0 --separate-stderr "$REHOME" sweep reads --vary slow.latency=5ms --seeds 1 --jobs 1 --quiet
    [[ "$output" == *"Slow links, at a follower"* && "$output" != *"Slow disks"* ]]
    [[ "$stderr" == *"part 5 is left out, because it replaces the fault of slow.latency"* ]]
}

@test "sweep: so does a field of the fault by its number" {
    run -0 --separate-stderr "$REHOME" sweep reads --vary faults.1.net=private --seeds 1 --jobs 1 --quiet
    [[ "$stderr" == *"part 5 is left out, because it replaces the fault of faults.1.net"* ]]
}

@test "sweep: the CSV of an exercise has no column of the telephone" {
    "$REHOME" sweep ./mine.yaml --seeds 1 --report out --quiet
    all=$(head -n 1 out/trials.csv)

    printf '%s\n' 'servers: 3' 'faults: [{at: 0s, for: 2s, fault: crash, target: leader}]' >exercise.yaml
    "$REHOME" sweep ./exercise.yaml --seeds 1 --report out --quiet
    [[ "$all" == *,first_rehome_ms,*,pg_active_ms,*,client_back_ms,* ]]
    [ "$(head -n 1 out/trials.csv)" = "$(sed -E 's/,\w*(rehome|pg|phones|agents|callers|client)_\w*//g' <<<"$all")" ]
    [[ "$(cells elect_ms)" -gt 0 && "$(cells verdict)" = pass ]]
}

@test "sweep: trials that do not pass with timers too short for their network get a warning" {
    run -3 --separate-stderr "$REHOME" sweep ./mine.yaml --vary raft_latency=10ms,200ms --seeds 1..2 --report out --json
    holds '.warnings | length == 1 and (.[0] | test("^raft_latency 200ms: The timers are too short.*raft.election_timeout` to 1000ms"))'
}

# as_predicted FIGURE ROWS: the formula holds for so many rows of the last JSON, and is within a tenth of each.
as_predicted() {
    holds "[.rows[].figures.$1 | select(.formula_holds)] | length == $2 and all((.mean - .formula | fabs) <= 0.1 * .formula)"
}

# bats test_tags=full
@test "sweep: throughput has its knee where the formula says, and charts the wait against the rate" {
    run -0 --separate-stderr "$REHOME" sweep throughput --seeds 1 --report out --json
    as_predicted writes_per_s 18
    as_predicted write_p50_ms 14
    holds '.warnings == [] and (.rows[5].figures | .writes_per_s.formula == 800 and .write_p50_ms.mean > 300)'
    grep -q 'writes acknowledged a second.*mean by the formula' out/throughput-1-write_p50_ms-by-rate.svg

    "$REHOME" report out --against out -o both.html
    grep -q 'against the rate' both.html
}

@test "sweep: batching reaches the rates and waits of its formula" {
    run -0 --separate-stderr "$REHOME" sweep batching --seeds 1 --json
    as_predicted writes_per_s 23
    as_predicted write_p50_ms 19
    holds '.warnings == [] and ([.rows[3, 7].figures.commands_per_entry.mean] == [1, 10])'
}

@test "sweep: catch-up grows with the entries by the log, and not by a snapshot" {
    run -0 --separate-stderr "$REHOME" sweep catch-up --vary entries.count=800 --vary writes=400 --seeds 1..3 --json
    as_predicted catch_up_ms 1
    holds '[.rows[].figures] | .[0].snapshots_installed.max == 0 and .[1].snapshots_installed.min > 0'
    holds '[.rows[].figures.catch_up_ms] | .[0].min > 1000 and .[1].max < 700'

    refused 'has no step' ./mine.yaml --vary entries.count=5
}

@test "sweep: a load that no link or disk bounds is outside what the simulation can know" {
    run -0 --separate-stderr "$REHOME" sweep batching --vary writes=200 --vary link_latency=0ms,10ms --vary disk_slow.latency=1ms --seeds 1 --json
    holds '.warnings | length == 1 and (.[0] | startswith("link_latency 0ms: this is outside what the simulation can know"))'
    holds '[.rows[].figures.writes_per_s] | map(.formula_holds) == [false, true] and all(.mean > 190 and .mean < 210)'
}

@test "sweep: the worst and slowest trial of a rate is that with the lowest" {
    run -0 "$REHOME" sweep batching --vary clients=10,100 --figures writes_per_s --seeds 1..3 --report out
    lowest=$(jq '.rows[0].figures.writes_per_s | select(.min + 1 < .max) | .min' out/sweep.json | xargs -r printf %.3g)
    [[ -n "$lowest" && "$output" =~ $'\n'10\ [^$'\n']*-\ +$lowest\ +100$'\n' && "$output" == *"slowest: clients 10, "*"is $lowest"$'\n'* ]]
}
