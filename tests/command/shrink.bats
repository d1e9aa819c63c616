#!/usr/bin/env bats
# From a red run to its cause: bounds in files, the fault behind a missed bound, and `rehome shrink`. tests/sim/shrink has larger runs.
# shellcheck disable=SC2154  # bats sets $stderr

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy >/dev/null 2>&1 || true; }

# three [LINE...]: only the crash of icma keeps callers out for 2 s, and only the hang of pga makes the other side take over.
three() {
    printf '%s\n' 'topology: small' "$@" 'faults:' \
        '  - {at: 2s, for: 1s, fault: clock, target: pub, skew: 3s}' \
        '  - {at: 3s, for: 4s, fault: crash, target: icma}' \
        '  - {at: 9s, for: 2s, fault: hang, target: pga}' >mine.yaml
}

play() { "$REHOME" scenario run ./mine.yaml --backend sim --report red --quiet "$@"; }
is() { jq_true "$1" <<<"$output"; }
faults_of() { sed -e '1,/^faults:/d' -e 's/.*fault: //' "$1"; }

# fails_again: the file that `shrink --json` has named in $output fails its check, with its backend and seed.
fails_again() {
    local check file backend seed
    read -r check file backend seed < <(jq -r '"\(.check) \(.file) \(.backend) \(.seed)"' <<<"$output")
    run -1 --separate-stderr "$REHOME" scenario run "$file" --backend "$backend" --seed "$seed" --json --quiet
    is "any(.checks[]; .id == \"$check\" and .verdict == \"fail\")"
}

# bats test_tags=computes
@test "a file has bounds, the option wins over them, and played.yaml keeps them for sim" {
    three 'at_most: {callers_cost_ms: 2000, pg_active_ms: 0}'
    run -1 --separate-stderr play --at-most pg_active_ms=9000 --json
    is '[.checks[] | select(.id == "AT-MOST") | [.title, .verdict]] ==
        [["pg_active_ms is 9000 at most", "pass"], ["callers_cost_ms is 2000 at most", "fail"]]'
    grep -qx 'at_most: {pg_active_ms: 9000, callers_cost_ms: 2000}' red/played.yaml

    run -1 --separate-stderr "$REHOME" sim --scenario red/played.yaml --seeds 1 --json
    is '.failures[0].check == "AT-MOST"'

    run -1 --separate-stderr play
    [[ "$output" == *"AT-MOST: Your bound was missed"* && "$output" != *--at-most* ]]

    three 'at_most: {callers_cost_ms: 2s}'
    run -78 play
    [[ "$output" == *"mine.yaml:2:"*"whole number of milliseconds"* ]]
    three 'at_most: {caller_cost_ms: 2}'
    run -78 play
    [[ "$output" == *"callers_cost_ms"* ]]
}

# bats test_tags=computes
@test "a missed bound names its fault, at the time that the table and played.yaml give it" {
    three
    run -1 --separate-stderr "$REHOME" scenario run ./mine.yaml --backend sim --report red --at-most callers_cost_ms=2000,pg_active_ms=1
    [[ "$output" == *"may be 2000; the cause is fault 2, at 1.0 s: icma was killed."* ]]
    [[ "$output" == *"may be 1; the cause is fault 3, at 7.0 s: pga was made to hang."* ]]
    grep -E '^ +7s hang ' <<<"$stderr"
    grep -E '{at: (6\.9|7\.0).s, for: 2s, fault: hang' red/played.yaml
    [[ "$output" == *"shrink it: rehome shrink $REHOME_HOME/runs/"* ]]
}

# bats test_tags=computes
@test "a bound whose event never came names its fault too" {
    printf '%s\n' 'topology: small' 'finally: [{step: look_on, within: 1s, text: nothing is healed}]' \
        'then: [{step: look_on, within: 3s, text: it lasts}]' 'when:' '  - {step: break, target: pgb}' \
        '  - {step: look_on, within: 3s, text: a pause}' '  - {step: break, target: pga}' >mine.yaml
    run -1 --separate-stderr play --at-most pg_active_ms=9000
    [[ "$output" == *"still due when the run ended; the cause is fault 2, at "*": pga was killed."* ]]
}

# bats test_tags=computes
@test "shrink keeps to the bound that is named, or else to the first reason" {
    three
    run -1 play --at-most callers_cost_ms=2000,pg_active_ms=1
    latest=$(readlink "$REHOME_HOME/runs/latest")

    run -0 --separate-stderr "$REHOME" shrink red --check pg_active_ms
    [ "$(faults_of red/least.yaml)" = "hang, target: pga}" ]
    [ "${lines[0]}" = "AT-MOST fails with 1 of the run's 3 faults, in the simulation." ]
    [ "${lines[1]}" = "  at 0.0 s, for 2.00 s: pga was made to hang" ]
    [[ "${lines[-1]}" == "again:  rehome scenario run "*"/red/least.yaml --backend sim" ]]
    [ -s red/least/report.html ]
    [ "$(readlink "$REHOME_HOME/runs/latest")" = "$latest" ]

    # A folder that was copied elsewhere needs nothing of its first home.
    rm -r "$REHOME_HOME"
    mv red moved
    run -0 --separate-stderr "$REHOME" shrink moved --json
    is '.schema == 1 and .check == "AT-MOST" and .backend == "sim" and .faults_before == 3 and .faults == 1'
    [ "$(faults_of moved/least.yaml)" = "crash, target: icma}" ]
    fails_again
}

# bats test_tags=computes
@test "sim --shrink keeps to the bound that failed first" {
    three 'at_most: {pg_active_ms: 1, callers_cost_ms: 2000}'
    run -1 --separate-stderr "$REHOME" sim --scenario ./mine.yaml --shrink 1 --json
    is '.check == "AT-MOST" and (.observed | startswith("pg_active_ms")) and [.faults[].target] == ["pga"]'

    three 'at_most: {callers_cost_ms: 2000, elect_ms: 0}'
    sed -i 's/target: pga/target: leader/' mine.yaml
    run -1 --separate-stderr "$REHOME" sim --scenario ./mine.yaml --shrink 1 --json
    is '(.observed | startswith("elect_ms")) and [.faults[].target] == ["leader"]'
}

# bats test_tags=computes
@test "shrink leaves out steps that break, and plays the run's trigger and topology" {
    printf '%s\n' 'topology: default' 'triggers: [{name: crash, how: crash, text: it dies}, {name: hang, how: hang, text: it hangs}]' \
        'when:' '  - {step: break, target: sub2, how: crash}' '  - {step: heal}' '  - {step: break, target: sub1}' \
        '  - {step: look_on, within: 2s, text: it lasts}' >mine.yaml
    run -1 play --topology small --trigger hang --at-most phones_cost_ms=1000
    run -0 --separate-stderr "$REHOME" shrink red --json
    is '.faults_before == 2 and .faults == 1'
    fails_again
    is '.site == "small" and [.faults[] | [.fault, .target]] == [["hang", "sub1"]]'
}

# forget KEY...: the run in `red` has not stored these of its steps.
forget() { sqlite3 red/run.db "UPDATE meta SET value = json_remove(value$(printf ", '\$.%s'" "$@")) WHERE key = 'steps'"; }

# bats test_tags=computes
@test "a run without a scenario is repeated from its events, with the amounts of its faults" {
    printf '%s\n' 'topology: small' 'faults:' '  - {at: 0s, for: 1s, fault: service_stop, target: sub2, service: ctimanager}' \
        '  - {at: 2s, for: 1s, fault: clock, target: pub, skew: -1h}' \
        '  - {at: 4s, for: 4s, fault: slow, sides: icma / rest, latency: 3s, loss: 1%}' >mine.yaml
    run -1 play --at-most callers_cost_ms=2000
    forget scenario_file
    rm red/played*.yaml

    run -0 --separate-stderr "$REHOME" shrink red --json
    [ "$(faults_of red/least.yaml)" = "slow, sides: icma / rest, latency: 3s, loss: 1%}" ]
    fails_again
}

# bats test_tags=computes
@test "faults that were never undone stay in place in the result" {
    printf '%s\n' 'topology: small' 'actions:' '  - {step: break, target: pgb, at: 4s}' '  - {step: heal, at: 5s}' \
        '  - {step: break, target: sub1, at: 8s}' '  - {step: break, target: pub, at: 9s}' '  - {step: end, at: 30s}' >mine.yaml
    run -1 play
    forget scenario_file
    run -0 --separate-stderr "$REHOME" shrink red
    [[ "$output" == "LIVE-1 fails with 2 of the run's 3 faults"*"until the end: sub1 was killed"*"until the end: pub was killed"* ]]
}

# bats test_tags=computes
@test "shrink exits with 64 without that failure, and with 3 if it does not come again" {
    printf '%s\n' 'topology: small' 'faults: [{at: 0s, for: 1s, fault: crash, target: sub1}]' >mine.yaml
    run -0 play
    [[ "$output" != *shrink\ it* ]]
    run -64 "$REHOME" shrink red
    [[ "$output" == *"the verdict of this run is 'pass'"* ]]
    run -64 "$REHOME" shrink 42
    [[ "$output" == *"no run '42'"*"sim --shrink"* ]]

    sqlite3 red/run.db "UPDATE event SET value2 = 7 WHERE rowid = (SELECT max(rowid) FROM event WHERE kind = 'state_hash')"
    run -64 "$REHOME" shrink red --check TCD-1
    [[ "$output" == *"did not fail the check 'TCD-1'; it failed REG-4"* ]]
    run -3 "$REHOME" shrink red
    [[ "$output" == *"REG-4 did not fail again in 8 simulated tries"* ]]
    [ ! -e red/least.yaml ]
}

# A judge that fails every run in which pgb was broken. It keeps the runs short, too.
short_real_run() {
    printf '%s\n' 'topology: small' 'given: [{step: healthy, within: 30s, text: it is up}]' 'then: [{step: traffic_off, within: 5s, text: no calls}]' \
        'finally: [{step: healthy, within: 30s, text: it is well}]' 'faults:' '  - {at: 0s, for: 300ms, fault: crash, target: sub2}' \
        '  - {at: 1s, for: 300ms, fault: crash, target: pgb}' >mine.yaml
    judge="! '$REHOME' events --run \"\$REHOME_RUN\" --kind fault | grep -q pgb"
    run -1 "$REHOME" scenario run ./mine.yaml --backend local --judge "$judge" --report red --quiet
}

# bats test_tags=long
@test "shrink takes real processes for a judge, which it must be given again, and counts its tries" {
    short_real_run
    run -64 "$REHOME" shrink red --check USER-1
    [[ "$output" == *"--judge"* ]]

    run -0 --separate-stderr "$REHOME" shrink red --check USER-1 --judge "$judge" --json
    is '.backend == "local" and .faults == 1 and .tries == 4 and .tries_failed == 4'
    [ "$(faults_of red/least.yaml)" = "crash, target: pgb}" ]
    [[ "$stderr" == *"try 2, with "*" left"* ]]
    [ -z "$(processes_of "$REHOME_HOME")" ]
}

# bats test_tags=full
@test "an interrupted shrink keeps its best file, and leaves no cluster" {
    short_real_run
    "$REHOME" shrink red --check USER-1 --judge "$judge" 2>said 3>&- &
    eventually 90 grep -q 'try 2' said
    kill -TERM $!
    code=0
    wait $! || code=$?

    [ "$code" = 130 ]
    grep 'the smallest file so far has 1 fault' said
    [ "$(faults_of red/least.yaml)" = "crash, target: pgb}" ]
    [ ! -e red/least.try ]
    [ -z "$(processes_of "$REHOME_HOME")" ]
}
