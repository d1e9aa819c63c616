#!/usr/bin/env bats
# Scenario files. An invalid file is refused with line and column before anything is started.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    export REHOME_SHARE=$BATS_TEST_TMPDIR/share
    mkdir -p "$REHOME_SHARE/scenarios"
    FILE=$REHOME_SHARE/scenarios/mine.yaml
    cat >"$FILE" <<'EOF'
name: mine
number: 99
title: Mine
backends: [netns, sim]
topology: default
target: sub1
triggers:
  - {name: crash, how: crash, text: it dies}
table:
  - {test: a, action: b, expected: c, result: HOME-1}
given:
  - {step: healthy, within: 20s, text: healthy}
when:
  - {step: break, target: sub1, how: crash, service: none, within: 5s, text: it breaks}
  - {step: cut, sides: pga / pgb, net: private, within: 5s, text: it is cut}
  - {step: flap, sides: pga / sub1, reject: true, count: 3, within: 6s, text: it flaps}
then:
  - {step: refused, write: config, within: 5s, text: refused}
finally:
  - {step: heal, target: sub1, within: 5s, text: it is back}
EOF
}

# refuses LINE:COLUMN OLD NEW WORDS: with OLD replaced by NEW the file is refused at that place, with these words.
refuses() {
    sed -i "s|$2|$3|" "$FILE"
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 78 ]
    [[ "$stderr" == *"mine.yaml:$1: "*"$4"* ]]
}

@test "a file with every field is accepted" {
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 0 ]
    [[ "$output" == *" mine "* ]]
}

@test "a break with a service and no how breaks that service as the trigger says" {
    sed -i 's/how: crash, service: none/service: ctimanager/; /step: \(cut\|flap\|refused\)/d; s/^then:/&\n  - {step: look_on, within: 5s, text: on}/' "$FILE"
    run --separate-stderr "$REHOME" sim --scenario "$FILE" --report "$BATS_TEST_TMPDIR/run" --quiet
    run -0 "$REHOME" events --run "$BATS_TEST_TMPDIR/run" --kind fault
    [[ "$output" == *"crash ctimanager" ]]
}

@test "an unknown step is refused" {
    refuses 14:12 "step: break" "step: brake" "did you mean 'break'?"
}

@test "an unknown value of how is refused, in a step and in a trigger" {
    refuses 14:38 "how: crash, service" "how: crush, service" "did you mean 'crash'?"
    refuses 8:24 "how: crash, text" "how: hangs, text" "did you mean 'hang'?"
}

@test "an unknown service is refused" {
    refuses 14:54 "service: none" "service: ctimanger" "did you mean 'ctimanager'?"
}

@test "an unknown network is refused" {
    refuses 15:40 "net: private" "net: privat" "did you mean 'private'?"
}

@test "an unknown value of write is refused" {
    refuses 18:28 "write: config" "write: konfig" "did you mean 'config'?"
}

@test "a cut without sides is refused" {
    refuses 15:5 "sides: pga / pgb, " "" "the step cut needs sides"
}

@test "a flap step without a positive count, or with a non-boolean reject, is refused" {
    refuses 16:45 "reject: true" "reject: perhaps" "reject"
    refuses 16:58 "reject: perhaps, count: 3" "reject: true, count: 0" "at least 1"
    refuses 16:5 "reject: true, count: 0, " "" "the step flap needs count"
}

@test "the step named refused needs the field write" {
    refuses 18:5 "write: config, " "" "the step refused needs write"
}

@test "a field that the step does not have is refused" {
    refuses 12:57 "text: healthy" "text: healthy, target: sub1" "the step healthy takes no field 'target'"
    refuses 20:39 "target: sub1, within: 5s, text: it is back" "target: sub1, count: 3, within: 5s, text: it is back" "the step heal takes no field 'count'"
}

@test "a within that is not a duration is refused" {
    refuses 12:29 "within: 20s" "within: soon" "within 'soon' is not a duration"
}

@test "an unknown backend is refused, and so is the backend local in a scenario with cuts" {
    refuses 4:12 "backends: \[netns" "backends: [nets" "backend 'nets' is not one of"
    refuses 4:12 "backends: \[nets" "backends: [local" "no networks that could be cut"
}

@test "a within of zero is refused" {
    refuses 12:29 "within: 20s" "within: 0s" "within '0s' leaves no time"
}

@test "an unknown or invalid topology is refused" {
    refuses 5:11 "topology: default" "topology: defualt" "did you mean 'default'?"
    printf 'name: [\n' >"$BATS_TEST_TMPDIR/bad.yaml"
    refuses 5:11 "topology: defualt" "topology: $BATS_TEST_TMPDIR/bad.yaml" "is itself invalid"
    [[ "$stderr" == *"$BATS_TEST_TMPDIR/bad.yaml:"*": not YAML"* ]]
}

@test "a target that is no process of the topology and no role is refused" {
    refuses 6:9 "^target: sub1" "target: sub9" "there is no process or role 'sub9' in the topology 'default'"
    sed -i 's/^target: sub9/target: phones:callmanager/' "$FILE"
    refuses 14:27 "step: break, target: sub1" "step: break, target: pg:activ" "did you mean 'pg:active'?"
    sed -i 's/target: pg:activ,/target: sub1,/' "$FILE"
    refuses 20:26 "step: heal, target: sub1" "step: heal, target: icmb" "no process or role 'icmb'"
}

@test "the sides of a cut are refused unless they are two, known and disjoint" {
    refuses 15:24 "sides: pga / pgb" "sides: pga pgb" "needs two sides separated by /"
    refuses 15:24 "sides: pga pgb" "sides: pga / pgx" "there is no process or role 'pgx'"
    refuses 15:24 "sides: pga / pgx" "sides: pga / pga" "a process on both sides"
    refuses 15:24 "sides: pga / pga" "sides: pga /" "needs two sides"
}

@test "a result that names an unknown check is refused" {
    refuses 10:47 "result: HOME-1" "result: HOME-77" "there is no check 'HOME-77'"
    [[ "$stderr" == *"did you mean 'HOME-1'?"* ]]
    refuses 10:47 "result: HOME-77" "result: \"HOME-1, S2-PONES\"" "there is no check 'S2-PONES'"
}

@test "a promise with an unknown judge, a reserved id, or an invalid bound or condition is refused" {
    printf 'promises:\n  - {id: MINE, judge: idle_phones_rehome, text: they move}\n' >>"$FILE"
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 0 ]
    refuses 22:23 "judge: idle_phones_rehome" "judge: idle_phones_rehomed" "there is no rule 'idle_phones_rehomed'"
    [[ "$stderr" == *"did you mean 'idle_phones_rehome'?"* ]]
    refuses 22:10 "id: MINE, judge: idle_phones_rehomed" "id: HOME-1, judge: idle_phones_rehome" "every run has a check 'HOME-1'"
    refuses 22:69 "id: HOME-1, judge: idle_phones_rehome, text: they move" "id: MINE, judge: idle_phones_rehome, text: they move, at_most: soon" "at_most 'soon' is not a time"
    refuses 22:66 "at_most: soon" "when: pg_lots" "there is no condition 'pg_lots'"
}

# bats test_tags=full
@test "the bounds and conditions of custom promises decide their verdicts, and check prints them" {
    unset REHOME_SHARE
    sed '/^promises:/,$d; s/^name: .*/name: mine/; s/^number: .*/number: 99/' deploy/scenarios/subscriber-fails.yaml >"$BATS_TEST_TMPDIR/mine.yaml"
    cat >>"$BATS_TEST_TMPDIR/mine.yaml" <<EOF
promises:
  - {id: MY-PHONES, judge: idle_phones_rehome, must: true, at_most: 1ms, text: they are back at once}
  - {id: MY-MOST, judge: idle_phones_rehome, at_most: 20s, at_least: 90%, text: most are back}
  - {id: MY-SIDE, judge: pg_switches, must: true, when: pg_lost, text: the other side takes over}
  - {id: MY-LEDGER, judge: TCD-1, text: the ledger is clean}
EOF
    run --separate-stderr "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/mine.yaml" --seeds 1 --report "$BATS_TEST_TMPDIR/run"
    [ "$status" = 1 ]
    run --separate-stderr "$REHOME" check "$BATS_TEST_TMPDIR/run" --all-checks
    [ "$status" = 1 ]
    grep -E '^fail +MY-PHONES .*wanted: at most 1ms' <<<"$output"
    grep -E '^pass +MY-MOST ' <<<"$output"
    grep -E '^does not apply +MY-SIDE +this check applies when the fault takes the active PG side' <<<"$output"
    [ "$(grep -c "legs: " <<<"$output")" = 1 ]
    grep -E '^pass +TCD-1, MY-LEDGER +' <<<"$output"
    grep -q 'TCD-1<br>MY-LEDGER' "$BATS_TEST_TMPDIR/run/report.html"
}

# bats test_tags=full
@test "a custom scenario is judged by its own promises, even after its file is deleted" {
    unset REHOME_SHARE
    sed 's/^name: .*/name: mine/; s/^number: .*/number: 99/; s/S1-/MY-/' deploy/scenarios/subscriber-fails.yaml >"$BATS_TEST_TMPDIR/mine.yaml"
    "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/mine.yaml" --seeds 1 --report "$BATS_TEST_TMPDIR/run" --quiet
    rm "$BATS_TEST_TMPDIR/mine.yaml"
    "$REHOME" check "$BATS_TEST_TMPDIR/run" --json >"$BATS_TEST_TMPDIR/again"
    jq_true '.checks[] | select(.id == "MY-PHONES") | .verdict == "pass"' "$BATS_TEST_TMPDIR/again"
    [ "$(jq '[.checks[] | select(.id | startswith("MY-"))] | length' "$BATS_TEST_TMPDIR/again")" = 25 ]
}

@test "a file and its runs are judged by what it says, even under the name of a supplied scenario" {
    cd "$BATS_TEST_TMPDIR"
    checks() { jq -c '[.checks[].id]'; }
    for name in own pg-side-fails; do
        printf '%s\n' "name: $name" 'title: A side hangs' 'topology: small' \
            'faults: [{at: 0s, for: 5s, fault: hang, target: "pg:standby"}]' >file.yaml
        "$REHOME" scenario show ./file.yaml >"$name.shown"
        "$REHOME" scenario run ./file.yaml --backend sim --seed 1 --json --quiet | checks >"$name.played"
        "$REHOME" check latest --json | checks >"$name.again"
    done

    run -1 grep S2-PHONES pg-side-fails.shown
    grep -q REG-1 own.played
    cmp own.played pg-side-fails.played
    cmp own.played pg-side-fails.again
}

@test "a scenario name that looks like a number, a path or the word all is refused" {
    refuses 1:7 "name: mine" "name: 3" "name '3' must consist of lower-case letters, digits and dashes"
    refuses 1:7 "name: 3" "name: ../x y" "name '../x y' must consist of"
    refuses 1:7 "name: ../x y" "name: all" "the name 'all' means every scenario"
}

@test "a second file with the same name or number is refused, and both are named" {
    cp "$FILE" "${FILE%.yaml}-too.yaml"
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 78 ]
    [[ "$stderr" == *"mine-too.yaml:1:7: the name 'mine' is also used by $FILE"* ]]
    [[ "$stderr" == *"mine-too.yaml:2:9: the number 99 is also used by $FILE"* ]]
    [ "$(grep -c mine <<<"$output")" = 1 ]
}

@test "scenario list reports an invalid file and still lists the other files" {
    sed 's/name: mine/name: other/; s/99/98/' "$FILE" >"$REHOME_SHARE/scenarios/other.yaml"
    sed -i 's/step: break/step: brake/' "$FILE"
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 78 ]
    [[ "$output" == *"98"*"other"* ]]
    [[ "$stderr" == *"mine.yaml:14:12: "* ]]
    run --separate-stderr "$REHOME" scenario show 98
    [ "$status" = 0 ]
    [ -z "$stderr" ]
    run --separate-stderr "$REHOME" scenario show mine
    [ "$status" = 78 ]
    [[ "$stderr" == *"mine.yaml:14:12: "* ]]
}

@test "scenario run all starts no scenario while any file is invalid" {
    sed 's/name: mine/name: other/; s/99/98/' "$FILE" >"$REHOME_SHARE/scenarios/other.yaml"
    sed -i 's/step: break/step: brake/' "$FILE"
    run --separate-stderr "$REHOME" scenario run all
    [ "$status" = 78 ]
    [[ "$stderr" == *"mine.yaml:14:12: "*"so no scenario was run"* ]]
    [ ! -e "$REHOME_HOME/runs" ]
}

@test "a FIFO among the scenario files does not hang scenario list" {
    mkfifo "$REHOME_SHARE/scenarios/pipe.yaml"
    run --separate-stderr timeout 10 "$REHOME" scenario list
    [ "$status" = 78 ]
    [[ "$output" == *"mine"* ]]
    [[ "$stderr" == *"pipe.yaml: it is not a regular file"* ]]
}

@test "a scenario name with a slash or the suffix .yaml is read as a path" {
    mkdir "$BATS_TEST_TMPDIR/own"
    sed 's/name: mine/name: own/; s/topology: default/topology: deploy\/topologies\/small.yaml/; s/sub1/sub2/g' "$FILE" \
        >"$BATS_TEST_TMPDIR/own/own.yaml"
    run --separate-stderr "$REHOME" scenario show "$BATS_TEST_TMPDIR/own/own.yaml"
    [ "$status" = 0 ]
    [[ "$output" == *"99  own"* ]]
    run --separate-stderr "$REHOME" scenario show mine.yaml
    [ "$status" = 0 ]
    run --separate-stderr "$REHOME" scenario run nowhere.yaml
    [ "$status" = 64 ]
    [[ "$stderr" == *"there is no scenario file 'nowhere.yaml'"* ]]
    sed -i 's/^target: sub2/target: sub9/' "$BATS_TEST_TMPDIR/own/own.yaml"
    for command in "scenario run" "scenario show" "sim --seeds 1 --scenario"; do
        # shellcheck disable=SC2086
        run --separate-stderr "$REHOME" $command "$BATS_TEST_TMPDIR/own/own.yaml"
        [ "$status" = 78 ]
        [[ "$stderr" == *"own.yaml:6:9: there is no process or role 'sub9'"* ]]
    done
}

@test "scenario show explains the checks in the scenario's table" {
    run --separate-stderr "$REHOME" scenario show mine
    [ "$status" = 0 ]
    [[ "$output" == *"HOME-1"*"Every idle device finds the first living member of its group"* ]]
    [[ "$output" != *"not judged here"* ]]
    sed -i 's/result: HOME-1/result: S2-PHONES/' "$FILE"
    run --separate-stderr "$REHOME" scenario show mine
    [[ "$output" == *"S2-PHONES"*"(not judged here)"* ]]
}

@test "scenario list marks the scenarios that need netns" {
    unset REHOME_SHARE
    run --separate-stderr "$REHOME" scenario list
    [ "$status" = 0 ]
    [[ "$(grep link-flaps <<<"$output")" == *netns* ]]
    [[ "$(grep pg-side-fails <<<"$output")" != *netns* ]]
}

@test "a topology that lacks what a scenario needs is refused before anything is started" {
    unset REHOME_SHARE
    run --separate-stderr timeout 20 "$REHOME" scenario run controller-fails -t default
    [ "$status" = 64 ]
    [[ "$stderr" == *"controller-fails does not apply to the site 'default': the central controller has one side"* ]]
    run --separate-stderr timeout 20 "$REHOME" sim --seeds 1 --scenario controller-split -t default
    [ "$status" = 64 ]
    [[ "$stderr" == *"the central controller has one side"* ]]
    [ ! -e "$REHOME_HOME/clusters" ]
}

@test "an unknown name gets no suggestion if no known name is similar" {
    unset REHOME_SHARE
    for word in all 99; do
        run --separate-stderr "$REHOME" scenario show "$word"
        [ "$status" = 64 ]
        [[ "$stderr" == *"there is no scenario '$word'"*"rehome scenario list"* ]]
        [[ "$stderr" != *nearest* ]]
    done
    run --separate-stderr "$REHOME" scenario show subscriber
    [[ "$stderr" == *"the nearest name is 'subscriber-fails'"* ]]
    run --separate-stderr "$REHOME" explain hold-down
    [ "$status" = 64 ]
    [[ "$stderr" != *nearest* ]]
}

@test "an impossible step has the same message in the simulation and on real processes, where the run is inconclusive" {
    cat >"$BATS_TEST_TMPDIR/nobody.yaml" <<'END'
name: nobody
number: 102
title: both PG sides die, then the active one
backends: [local, sim]
topology: small
target: pga
triggers: [{name: crash, how: crash, text: by SIGKILL}]
table: [{test: all, action: kill, expected: nothing, result: TCD-1}]
given: [{step: healthy, within: 20s, text: healthy}]
when:
  - {step: break, target: pga, within: 5s, text: one}
  - {step: break, target: pgb, within: 5s, text: the other}
then: [{step: break, target: "pg:active", within: 5s, text: who is left}]
finally: [{step: heal, within: 5s, text: back}]
END
    why="it cannot be done: no process is pg:active at the moment"
    run "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/nobody.yaml" --seeds 1 --quiet
    echo "$output"
    [ "$status" = 3 ]
    [[ "${lines[0]}" == "seed 1: STEP: who is left: $why" ]]
    run --separate-stderr "$REHOME" scenario run "$BATS_TEST_TMPDIR/nobody.yaml" --json
    echo "$stderr"
    [ "$status" = 3 ]
    [ "$(jq -r '.checks[] | select(.id == "STEP") | .observed' <<<"$output")" = "$why" ]
}

@test "the runner of the scenarios leaves no process and no folder when it is stopped" {
    local homes=$BATS_TEST_TMPDIR/homes runner left
    mkdir "$homes"
    TMPDIR=$homes env -u REHOME_SHARE setsid "$BATS_TEST_DIRNAME/../system/scenario/run" >/dev/null 2>&1 3>&- &
    runner=$!
    as_soon_as "$runner" pgrep -f "rehome-fleet.*$homes"

    kill -TERM -- "-$runner"
    wait "$runner" || true

    left=$(processes_of "$homes")
    pkill -KILL -f "rehome-.*$homes" || true
    [ -z "$left" ]
    rmdir "$homes"
}

@test "a service with a how that breaks whole processes is refused, in a step and in a trigger" {
    refuses 14:38 "how: crash, service: none" "how: hang, service: callmanager" "hang breaks a whole process"
    refuses 8:24 "how: crash, text" "how: power, service: ctimanager, text" "power breaks a whole process"
}

@test "a step's service with a trigger that breaks whole processes is an impossible step" {
    sed -i 's/how: crash, service: none/service: callmanager/; s/how: crash, text/how: hang, text/' "$FILE"
    run -3 "$REHOME" sim --scenario "$FILE" --quiet
    [[ "$output" == *"it cannot be done: hang breaks a whole process"* ]]
}

@test "backup:target is refused everywhere but in the steps break and heal" {
    sed -i 's/target: sub1,/target: "backup:target",/' "$FILE"
    run -0 "$REHOME" scenario list
    refuses 18:26 "step: refused, write: config" 'step: lead, target: "backup:target"' "only the steps break and heal"
    refuses 6:9 "^target: sub1" 'target: "backup:target"' "only the steps break and heal"

    echo '{name: own, title: Own, topology: small, faults: [{at: 0s, for: 2s, fault: crash, target: "backup:target"}]}' >"$FILE"
    run -78 "$REHOME" scenario show "$FILE"
    [[ "$output" == *"only the steps break and heal"* ]]
}

@test "a one-way cut of the private network is one-way in the simulation" {
    cd "$BATS_TEST_TMPDIR"
    sed -i '/step: \(break\|flap\)/d; s/step: refused, write: config/step: look_on/; s/heal, target: sub1/heal/' "$FILE"
    sed -i 's/net: private/&, one_way: true/' "$FILE"
    run "$REHOME" sim --scenario "$FILE" --report run --quiet
    echo "$output"
    [ "$status" != 1 ]
    run -0 "$REHOME" events --run run --kind fault
    [[ "$output" == *"partition one-way private" ]]
}

@test "a refused run of several scenarios or policies leaves no old verdict in the report folder" {
    cd "$BATS_TEST_TMPDIR"
    old() {
        mkdir -p out/{mine,refuse,islands}
        touch out/{mine,refuse,islands}/verdict.json out/index.html
    }

    old
    run -64 "$REHOME" scenario run all --report out --profile slwo
    [ ! -e out/mine/verdict.json ]
    [ ! -e out/index.html ]

    echo "partition: [refuse, islands]" >>"$FILE"
    run -64 "$REHOME" scenario run mine --report out --target nobody
    [ ! -e out/refuse/verdict.json ]
    [ ! -e out/islands/verdict.json ]

    old
    sed -i 's/step: break/step: brake/' "$FILE"
    run -78 "$REHOME" scenario run all --report out --backend sim
    [ ! -e out/mine/verdict.json ]
}

@test "sim counts a seed as inconclusive whose failed steps end in an impossible one" {
    sed -i 's/step: refused, write: config/step: no_quorum/; s/step: heal, target: sub1/step: heal, target: sub2/' "$FILE"
    run -3 "$REHOME" sim --scenario "$FILE" --quiet
    echo "$output"
    [[ "$output" == "seed 1: "*"1 seed, 0 failed, 1 inconclusive with a failed step: "* ]]
}

@test "the step pg_moved fails after a list of faults that moved no PG side" {
    printf '%s\n' 'name: own' 'title: No switch' 'topology: small' 'faults: [{at: 0s, for: 2s, fault: crash, target: pub}]' \
        'given: [{step: healthy, within: 20s, text: healthy}]' 'when: [{step: faults, within: 5s, text: broken}]' \
        'then: [{step: pg_moved, within: 3s, text: switched}, {step: traffic_off, within: 5s, text: quiet}]' >"$BATS_TEST_TMPDIR/own.yaml"

    run -1 "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/own.yaml"
    [[ "$output" == *"the other PG side"* ]]
}

@test "a second step rest reaches as many agents as it names" {
    cd "$BATS_TEST_TMPDIR"
    printf '%s\n' 'name: own' 'title: Two pauses' 'topology: small' 'faults: [{at: 0s, for: 2s, fault: crash, target: pub}]' \
        'given: [{step: healthy, within: 20s, text: healthy}, {step: traffic_off, within: 5s, text: quiet}]' \
        'when: [{step: faults, within: 5s, text: broken}]' \
        'then: [{step: rest, count: 3, within: 2s, text: three}, {step: rest, count: 5, within: 2s, text: five}]' >own.yaml
    "$REHOME" sim --scenario own.yaml --report run

    # `value` is the agent, and `value2` its state, of which 2 is NOT_READY.
    "$REHOME" events --run run --kind agent_state --json >states
    [ "$(jq '.events | group_by(.value) | map(last | select(.value2 == 2)) | length' states)" = 5 ]
}

@test "the step register waits for a phone if all are in a call" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" topology new site.yaml --servers pub,sub1,sub2 --phones 4 --agents 4 --quiet </dev/null
    cat >busy.yaml <<'END'
topology: site.yaml
when:
  - {step: look_on, within: 10s, text: callers queue}
  - {step: register}
END
    sed -i -e '/^traffic:/,/^$/d' -e '$a traffic: {agent_calls_per_second: 5, talk: 1s, wrapup: 100ms, ring: 3s}' site.yaml
    run -0 "$REHOME" sim --scenario ./busy.yaml --seeds 1..5 --quiet
}

@test "a cut of the private network that parts no pair is no pass" {
    printf '%s\n' 'name: own' 'title: No cut' 'topology: small' >"$BATS_TEST_TMPDIR/own.yaml"
    echo 'faults: [{at: 0s, for: 3s, fault: private, sides: "sub1 / sub2"}]' >>"$BATS_TEST_TMPDIR/own.yaml"

    run -3 "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/own.yaml"
    [[ "$output" == *"parts no pair"* ]]

    sed -i 's|sub1 / sub2|pg:active / pg:ctimanager|' "$BATS_TEST_TMPDIR/own.yaml"
    run -3 "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/own.yaml"
    [[ "$output" == *"SKIPPED"*"parts no pair"* ]]
}
