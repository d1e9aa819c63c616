#!/usr/bin/env bats
# `rehome sim`: ranges of seeds, and runs that open like recorded ones.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
}

@test "sim: a range of seeds passes and reports its totals" {
    run --separate-stderr "$REHOME" sim --seeds 1..6 --faults none --profile lab --json
    [ "$status" -eq 0 ]
    [ "$(jq '.schema' <<<"$output")" = 1 ]
    [ "$(jq '.seeds' <<<"$output")" = 6 ]
    [ "$(jq '.failed | length' <<<"$output")" = 0 ]
    [ "$(jq '.events > 0 and .legs > 0 and .virtual_s > 300' <<<"$output")" = true ]
}

# conforms: 58
@test "sim: the same seeds give the same digest, other seeds another one, whatever the number of jobs" {
    one=$("$REHOME" sim --seeds 3..5 --profile lab --json --jobs 1 2>/dev/null | jq -r .digest) || true
    two=$("$REHOME" sim --seeds 3..5 --profile lab --json --jobs 3 2>/dev/null | jq -r .digest) || true
    other=$("$REHOME" sim --seeds 4..6 --profile lab --json 2>/dev/null | jq -r .digest) || true
    [ -n "$one" ]
    [ "$one" = "$two" ]
    [ "$one" != "$other" ]
}

@test "sim: a seed writes and reads, and changes its members unless --faults names the kinds" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" sim --seeds 1 --traffic 10 --report run --quiet
    "$REHOME" check --json run | jq_true '.checks[] | select(.id == "REG-3") | .observed | test("[1-9][0-9]+ writes")'
    "$REHOME" events --run run --kind raft_members --json | jq_true '.events | length > 0'

    "$REHOME" sim --seeds 1 --print | grep -q 'fault: remove, target: leader'
    [[ "$("$REHOME" sim --seeds 1 --faults crash --print)" != *"fault: remove"* ]]
}

@test "sim: a kept run opens like a recorded one, with the same verdict" {
    dir="$BATS_TEST_TMPDIR/kept"
    run --separate-stderr "$REHOME" sim --seeds 42 --faults crash --faults-max 1 --profile lab --report "$dir"
    [ "$status" -eq 0 ]
    [ -s "$dir/report.html" ]
    run --separate-stderr "$REHOME" check "$dir" --json
    [ "$status" -eq 0 ]
    [ "$(jq -r .verdict <<<"$output")" = pass ]
    [ "$(jq -r .seed <<<"$output")" = 42 ]
    target=$(jq -r '.faults[0].target' <<<"$output")
    run --separate-stderr "$REHOME" events --run "$dir" --kind fault --json
    [ "$status" -eq 0 ]
    [ "$(jq '.events | length' <<<"$output")" = 1 ]
    run --separate-stderr "$REHOME" status --run "$dir" --at fault+0.1s --json
    [ "$(jq -r '.nodes[], .pg[], .icm[] | select(.state == "down") | .name' <<<"$output")" = "$target" ]
}

@test "sim: a seed is printed as a scenario file, which plays the same history" {
    cd "$BATS_TEST_TMPDIR"
    words=(--seeds 42 --profile lab --faults-max 3 --traffic 50)
    "$REHOME" sim "${words[@]}" --print >seed.yaml
    [ "$(grep -c '^  - {at: ' seed.yaml)" = 3 ]
    drawn=$("$REHOME" sim "${words[@]}" --json | jq_true -r .digest)
    [ "$("$REHOME" sim --scenario seed.yaml --json | jq -r .digest)" = "$drawn" ]
    diff seed.yaml <("$REHOME" sim --scenario seed.yaml --print)

    run -64 "$REHOME" sim --seeds 1..2 --print
    run -64 "$REHOME" sim --seeds 1 --print --json
    run -64 "$REHOME" sim
}

# exact FAULT...: an exact scenario on a small site, whose list begins at 5 s.
exact() {
    "$REHOME" sim --seeds 1 --profile lab --faults none --print | sed -E -e 's/(nodes|phones|agents): [0-9]+/\1: <\1>/g' \
        -e 's/<nodes>/3/; s/<phones>/10/; s/<agents>/4/; s/^backends: .*/backends: [sim]/; s/within: [13]0.00s/within: 5s/'
    echo "faults:"
    printf '  - {%s}\n' "$@"
}

@test "sim: an exact scenario keeps its times, lets cuts overlap, and skips a second fault of a process" {
    cd "$BATS_TEST_TMPDIR"
    exact "at: 1000.001ms, for: 1500.002ms, fault: crash, target: sub1" "at: 2s, for: 1s, fault: hang, target: sub1" \
        "at: 2s, for: 1s, fault: partition, sides: sub1 / rest" "at: 3s, for: 1s, fault: slow, target: pga, latency: 5ms" >exact.yaml
    run -0 --separate-stderr "$REHOME" sim --scenario exact.yaml --report run --json
    [ "$(jq -c '.faults | [.crash, .hang, .partition, .slow]' <<<"$output")" = "[1,0,1,1]" ]
    [ "$(sqlite3 run/run.db "SELECT group_concat(at_us, ' ') FROM event WHERE text = 'crash'")" = "6000001 7500003" ]

    # A regression case must not lose a fault unnoticed.
    run -1 "$BATS_TEST_DIRNAME/../sim/regress/run" exact.yaml
    [[ "$output" == *"not all of its 4 faults were made"*"0 passed, 1 failed" ]]
    sed -i '/fault: hang/d' exact.yaml
    run -0 "$BATS_TEST_DIRNAME/../sim/regress/run" exact.yaml
}

@test "sim: an error in the site of a scenario file is reported with its line number" {
    cd "$BATS_TEST_TMPDIR"
    exact "at: 1s, for: 1s, fault: crash, target: sub2" >good.yaml
    while IFS='|' read -r change words; do
        sed -E "$change" good.yaml >wrong.yaml
        run -78 "$REHOME" sim --scenario wrong.yaml
        echo "$output"
        [[ "$output" == *"wrong.yaml:"[0-9]*"$words"* ]]
    done <<'END'
s/nodes: 3/nodes: 0/|nodes must be from 3 to 7
s/agents: 4/agents: 11/|agents must be from
s/profile: lab/profile: fast/|profile 'fast' is not one of
s/phone_calls_per_second: [0-9.]+/phone_calls_per_second: many/|is not a number from 0 to 100
s/^seed: 1/topology: small/|has both 'topology' and 'site'
/^site:/,/}$/d|has no 'topology'
s/^seed: 1/seed: -1/|is not a whole number
s/^lookups: 4/lookups: 101/|lookups must be from 0 to 100
s/target: sub2/target: sub3/|no process or role 'sub3'
s/fault: crash/fault: slow, latency: 1ms, sides: pub \/ rest/|takes no field 'target'
END
}

@test "sim: a kept run in which processes stop and start at the same instant has its verdict and title" {
    dir="$BATS_TEST_TMPDIR/kept"
    run --separate-stderr "$REHOME" sim --scenario rolling-restart --seeds 5 --quiet --report "$dir"
    [ "$status" -eq 0 ]
    [ "$(jq -r .verdict "$dir/verdict.json")" = pass ]
    grep -q "<h1>Every server is restarted, one after the other, under traffic</h1>" "$dir/report.html"
}

@test "sim: an invalid command line is refused, with the nearest valid name" {
    run --separate-stderr "$REHOME" sim
    [ "$status" -eq 64 ]
    run --separate-stderr "$REHOME" sim --seeds 5..3
    [ "$status" -eq 64 ]
    run --separate-stderr "$REHOME" sim --seeds 1 --faults hnag
    [ "$status" -eq 64 ]
    [[ "$stderr" == *"hang"* ]]
    run --separate-stderr "$REHOME" sim --seeds 1 --profile slwo
    [ "$status" -eq 64 ]
}

@test "sim: a seed that JSON cannot hold is refused, and the largest one is printed as it was typed" {
    local most=9223372036854775807 more=9223372036854775808
    run -0 --separate-stderr "$REHOME" sim --raft --seeds $most --jobs 1 --json
    [[ "$output" == *'"first":'*$most* ]]

    for command in "sim --seeds" "sim --raft --seeds" "sim --shrink" "sweep subscriber-fails --seeds"; do
        run -64 "$REHOME" $command $more
        [[ "$output" == *"$most at most"* ]]
    done
    printf 'servers: 3\nseed: %s\nwhen: [{step: time_out, target: S1}]\n' $more >"$BATS_TEST_TMPDIR/mine.yaml"
    run -78 "$REHOME" scenario run "$BATS_TEST_TMPDIR/mine.yaml" --backend sim
    [[ "$output" == *"mine.yaml:2:"*"from 0 to $most"* ]]
}

@test "sim: --faults-max, --only and --traffic reduce the faults and the traffic of a seed" {
    some=$("$REHOME" sim --seeds 42 --profile lab --faults-max 2 --json 2>/dev/null | jq -r .digest) || true
    same=$("$REHOME" sim --seeds 42 --profile lab --only 1,2 --json 2>/dev/null | jq -r .digest) || true
    other=$("$REHOME" sim --seeds 42 --profile lab --only 1 --json 2>/dev/null | jq -r .digest) || true
    [ "$some" = "$same" ]
    [ "$some" != "$other" ]
    none=$("$REHOME" sim --seeds 42 --profile lab --only 1 --traffic 0 --json 2>/dev/null | jq -r .legs) || true
    [ "$none" = 0 ]
}

@test "sim: the command that a failing seed prints reproduces the failure, including the planted bug" {
    dev=$PWD/build/dev/cluster/command/rehome
    "$dev" sim --help 2>/dev/null | grep -q -- --plant
    run --separate-stderr "$dev" sim --seeds 68 --profile lab --faults crash --plant no-watch --quiet
    [ "$status" != 0 ]
    first=$stderr
    [[ "$first" == "seed 68: HOME-2: "* ]]
    [[ "$first" == *"shrink it:  rehome sim --shrink 68 --profile lab --faults crash --plant no-watch" ]]
    line=$(sed -n 's/^  again:  rehome //p' <<<"$first")
    # shellcheck disable=SC2086 # it is words
    run --separate-stderr "$dev" $line --quiet
    [ "$status" != 0 ]
    [ "$stderr" = "$first" ]
}

@test "sim: a failing seed shrinks to fewer faults and less traffic, and the shrunk scenario still fails" {
    dev=$PWD/build/dev/cluster/command/rehome
    run -1 --separate-stderr "$dev" sim --shrink 68 --profile lab --faults crash --faults-max 3 --plant no-watch --json
    jq_true '.check == "HOME-2" and .drawn == 3 and .left == 1 and .traffic_percent < 100' <<<"$output"
    jq_true '.faults[0] | .kind == "crash" and .at_s >= 10 and .until_s > .at_s' <<<"$output"

    read -ra words < <(jq -r '.rerun | ltrimstr("rehome ")' <<<"$output")
    "$dev" "${words[@]}" --print >"$BATS_TEST_TMPDIR/least.yaml"
    [ "$(grep -c '^  - {at: ' "$BATS_TEST_TMPDIR/least.yaml")" = 1 ]
    run -1 "$dev" sim --scenario "$BATS_TEST_TMPDIR/least.yaml" --plant no-watch --quiet
    [[ "$output" == "seed 68: HOME-2: "* ]]
}

@test "sim: --shrink reports a seed that does not fail, and refuses a range" {
    run --separate-stderr "$REHOME" sim --shrink 42 --faults none
    [ "$status" = 0 ]
    [[ "$stderr" == *"does not fail"* ]]
    run --separate-stderr "$REHOME" sim --shrink 1..2
    [ "$status" = 64 ]
}

# passes SCENARIO [OPTION...]: the scenario must pass in virtual time, with more than 100 legs.
passes() {
    echo "$*"
    run --separate-stderr "$REHOME" sim --scenario "$@" --seeds 1 --quiet --json
    [ "$status" = 0 ]
    [ "$(jq -c .failed <<<"$output")" = "[]" ]
    [ "$(jq .legs <<<"$output")" -gt 100 ]
}

@test "sim: every scenario passes in virtual time, with each of its triggers" {
    played=0
    # The lessons about Raft have hardly any calls; sites.bats plays them.
    for scenario in $("$REHOME" scenario list --json | jq -r '.scenarios[] | select(.number < 18 or .number > 22) | .name'); do
        for trigger in $("$REHOME" scenario show "$scenario" --json | jq -r '.triggers[].name'); do
            passes "$scenario" --trigger "$trigger"
            played=$((played + 1))
        done
    done
    [ "$played" -gt 16 ]
}

@test "sim: a scenario derives its expected outcome from the topology" {
    passes callmanager-fails --topology default
    passes ctimanager-fails --topology default
}

@test "sim: a scenario waits as long as the profile needs" {
    run --separate-stderr "$REHOME" sim --scenario pg-side-fails --profile srnd --seeds 1 --quiet --json
    echo "$stderr"
    [ "$status" = 0 ]
    [ "$(jq -c .failed <<<"$output")" = "[]" ]
}

@test "sim: records that are cut reach the controller under the policy cut_row: partial" {
    site=$BATS_TEST_TMPDIR/site.yaml
    { cat deploy/topologies/default.yaml; echo "policies: {cut_row: partial}"; } >"$site"
    "$REHOME" sim --scenario subscriber-fails --topology "$site" --seeds 1 --quiet --json | jq_true '.failed == [] and .records > 0'
}

@test "sim: the scenario seeds that once found bugs pass" {
    replayed=0
    while read -r scenario trigger seed; do
        run --separate-stderr "$REHOME" sim --scenario "$scenario" --trigger "$trigger" --seeds "$seed" --quiet --json
        echo "$scenario $trigger $seed: $stderr"
        [ "$status" = 0 ]
        jq_true '.failed == [] and .legs > 0' <<<"$output"
        replayed=$((replayed + 1))
    done < <(grep -v -e '^#' -e '^$' tests/sim/regress/scenarios.txt)
    [ "$replayed" -ge 4 ]
}

@test "sim: the build for development and the one for release have the same history" {
    dev=$(dirname "$BATS_TEST_FILENAME")/../../build/dev/cluster/command/rehome
    [ -x "$dev" ] || skip "no build/dev"
    # Seed 13 has the profile srnd.
    one=$("$REHOME" sim --seeds 11..16 --json 2>/dev/null | jq -r .digest) || true
    two=$("$dev" sim --seeds 11..16 --json 2>/dev/null | jq -r .digest) || true
    [ -n "$one" ]
    [ "$one" = "$two" ]
}

@test "sim: the error for an unknown fault lists the known faults" {
    run "$REHOME" sim --seeds 1 --faults crush
    echo "$output"
    [ "$status" = 64 ]
    [[ "${lines[0]}" == "rehome: there is no fault 'crush'; there are crash, "*"disk_full"* ]]
    [[ "${lines[1]}" == "  next:  rehome sim --seeds 1..100 --faults crash" ]]
}

@test "sim: the outage of callers and agents is measured from the moment their server stops responding" {
    "$REHOME" sim --scenario subscriber-fails --topology small --trigger network --seeds 1 --report "$BATS_TEST_TMPDIR/run"
    run jq -r '.summary, .agents.longest_out_ms > .timings.last_rehome_ms' "$BATS_TEST_TMPDIR/run/verdict.json"
    [[ "$output" == *"For "[23].??" s no caller reached an agent"*true ]]
}

@test "sim: the summary does not say that callers got through while they waited for resting agents" {
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: own' 'title: All rest' 'topology: small' 'faults: [{at: 0s, for: 2s, fault: crash, target: pub}]' \
        'given: [{step: healthy, within: 20s, text: healthy}]' \
        'when: [{step: faults, within: 5s, text: broken}, {step: look_on, within: 20s, text: calls}]' \
        'then: [{step: rest, count: 20, within: 60s, text: nobody works}, {step: look_on, within: 40s, text: callers wait}]' \
        'finally: [{step: look_on, within: 1s, text: they still wait}]' >own.yaml
    "$REHOME" sim --scenario own.yaml --report run

    [ "$(jq '.timings | .callers_out_ms > 30000 and .callers_cost_ms == 0' run/verdict.json)" = true ]
    run jq -r .summary run/verdict.json
    [[ "$output" == *"No fault kept callers from the agents."* ]]
}

@test "sim: a later fault does not shorten the longest routing pause" {
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: own' 'title: All rest' 'topology: small' \
        'faults: [{at: 0s, for: 2s, fault: crash, target: pub}]' \
        'given: [{step: healthy, within: 20s, text: healthy}]' \
        'when: [{step: faults, within: 5s, text: broken}, {step: look_on, within: 20s, text: calls}]' \
        'then: [{step: rest, count: 20, within: 60s, text: nobody works}, {step: look_on, within: 40s, text: callers wait},' \
        '       {step: break, target: pub, how: crash, within: 5s, text: broken again},' \
        '       {step: heal, target: pub, within: 5s, text: back}]' \
        'finally: [{step: look_on, within: 1s, text: they still wait}]' >own.yaml
    "$REHOME" sim --scenario own.yaml --report run

    [ "$(jq '.timings | .callers_out_ms > 30000 and .callers_cost_ms == 0' run/verdict.json)" = true ]
}

@test "sim: the seed decides which server any:subscriber is" {
    file=$BATS_TEST_TMPDIR/any.yaml
    echo '{name: any, title: Any, topology: small, faults: [{at: 0s, for: 2s, fault: crash, target: "any:subscriber"}]}' >"$file"

    hit() {
        for seed in 1 2 3 4 5 6 7 8; do
            "$REHOME" scenario run "$file" --backend sim --seed "$seed" 2>/dev/null | grep -o '^sub[12] was killed'
        done
    }
    first=$(hit)
    [ "$(sort -u <<<"$first" | wc -l)" = 2 ]
    [ "$(hit)" = "$first" ]
}

@test "sim: a run goes on after the restart of a node that is replaced" {
    file=$BATS_TEST_TMPDIR/replace.yaml
    cat >"$file" <<END
name: replace
title: Replace
topology: small
faults:
  - {at: 0s, for: 2s, fault: replace, target: pub}
  - {at: 8s, for: 2s, fault: crash, target: sub1}
END
    "$REHOME" sim --scenario "$file" --report "$BATS_TEST_TMPDIR/run"
    "$REHOME" events --run "$BATS_TEST_TMPDIR/run" --kind fault | grep 'peer=sub1 .*crash'
    jq_true '.agents.longest_out_ms > 0' "$BATS_TEST_TMPDIR/run/verdict.json"
}

@test "sim: --shrink prints the same times as text and as JSON" {
    cd "$BATS_TEST_TMPDIR"
    cat >never.yaml <<END
name: never
title: Never in time
topology: small
exact: true
given: [{step: look_on, within: 5s, text: it has started}]
faults: [{at: 1s, for: 3500ms, fault: crash, target: sub1}]
promises: [{id: MY, judge: idle_phones_rehome, must: true, at_most: 1ms, text: at once}]
END
    run -1 --separate-stderr "$REHOME" sim --scenario never.yaml --shrink 1 --json
    jq_true '.faults[0] | .at_s == 6 and .until_s == 9.5' <<<"$output"
    run -1 "$REHOME" sim --scenario never.yaml --shrink 1
    [[ "$output" == *"  at 6s for 3500ms: crash of sub1"* ]]
}

@test "sim: a clock that jumps dates the call records of a running PG side, and the run is judged by the true time" {
    cd "$BATS_TEST_TMPDIR"
    cat >clock.yaml <<'END'
name: clock
title: Clocks jump
topology: small
faults:
  - {at: 10s, for: 10s, fault: clock, target: "pg:active", skew: +1h}
  - {at: 25s, for: 10s, fault: clock, target: "pg:active", skew: -7s}
  - {at: 36s, for: 10s, fault: clock, target: icma, skew: +72h}
END
    "$REHOME" scenario run ./clock.yaml --backend sim --report run --quiet
    "$REHOME" tcd --run run --json >rows.json
    jq_true '[.rows[].SkewUs] | unique == [-7e6, 0, 3600e6]' <rows.json
    jq_true '[.rows[].WallUs] | max - min > 3600e6' <rows.json
    jq_true '[.rows[] | .WallUs - .SkewUs] | max - min < 120e6' <rows.json
    jq_true '[.rows[].RouterCallKeyDay | values] | max - min == 3' <rows.json
    [ "$(jq '.rows | length' rows.json)" = "$(sqlite3 run/run.db 'SELECT count(*) FROM tcd')" ]
}

@test "sim: a run on a given topology gets the audit's safety rules, and every run says how far it was audited" {
    cd "$BATS_TEST_TMPDIR"
    audit() { "$REHOME" check --json "$1" | jq -r '.checks[] | select(.id == "STATE-SIM") | "\(.verdict): \(.observed)"'; }

    "$REHOME" chaos --backend sim --topology small --duration 10s --seed 1 --report chaos --quiet
    [[ "$(audit chaos)" == "pass: no safety rule was broken"*"were not applied" ]]
    "$REHOME" sim --scenario subscriber-fails --topology small --seeds 1 --report own --quiet
    [[ "$(audit own)" == "pass: no safety rule was broken"* ]]
    "$REHOME" sim --scenario snapshot-installed --seeds 1 --report supplied --quiet
    [[ "$(audit supplied)" == "pass: no rule was broken"* ]]
    run "$REHOME" sim --scenario figure-8-bug --report broken --quiet
    [[ "$(audit broken)" == "does not apply: not audited, because raft_bug"* ]]
}

@test "sim: ^C does not report the seeds that were running as crashes" {
    "$REHOME" sim --seeds 1..100000 --jobs 2 >"$BATS_TEST_TMPDIR/said" 2>&1 &
    sim=$!
    eventually 30 pgrep --parent "$sim"
    kill -INT "$sim"

    code=0
    wait "$sim" || code=$?
    [ "$code" = 130 ]
    [[ "$(<"$BATS_TEST_TMPDIR/said")" != *crash* ]]
}
