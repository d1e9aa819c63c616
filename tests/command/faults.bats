#!/usr/bin/env bats
# Recording, injecting and undoing a fault are atomic, despite interrupts and concurrent commands.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

NOBODY=65534

setup() {
    rehome_find
    rehome_daemons
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# state NAME: the state letter of the process in /proc; X if the process does not exist.
state() {
    local pid
    read -r pid _ <"$REHOME_HOME/clusters/small/proc/$1/pid"
    awk '/^State/ { print $2 }' "/proc/$pid/status" 2>/dev/null || echo X
}

faults_n() {
    "$REHOME" faults --json | jq '.faults | length'
}

# open_in_spine NAME HOW: the number of fault events minus heal events for NAME in the operator's event file.
open_in_spine() {
    jq -s "map(select(.peer == \"$1\" and .text == \"$2\")) | map(if .kind == \"fault\" then 1 else -1 end) | add // 0" \
        "$REHOME_HOME/clusters/small/proc/operator/events.jsonl"
}

# bats test_tags=full
@test "^C during kill --for undoes the fault in the process, the fault list and the events" {
    "$REHOME" up --topology small --quiet
    # Run in the foreground: a shell makes its background jobs ignore SIGINT.
    run -130 timeout --foreground --preserve-status --signal INT 3 "$REHOME" kill sub1 --how hang --for 60s --quiet
    [[ "$output" == *"the target was brought back early"* ]]
    [[ "$(state sub1)" == [SRD] ]] # not stopped; a busy machine may show it at work
    [ "$(faults_n)" = 0 ]
    [ "$(open_in_spine sub1 hang)" = 0 ]
    eventually 20 "$REHOME" status

    run -130 timeout --foreground --preserve-status --signal INT 3 "$REHOME" kill sub2 --service ctimanager --for 60s --quiet
    [ "$(faults_n)" = 0 ]
    eventually 20 "$REHOME" status
}

# bats test_tags=full
@test "kill and start complete even if their output pipe closes after the first line" {
    "$REHOME" up --topology small --quiet
    for _ in 1 2 3; do
        "$REHOME" kill sub1 2>&1 | head -1
        [ "$(faults_n)" = 1 ]
        run "$REHOME" kill sub1
        [ "$status" = 73 ]
        "$REHOME" start sub1 2>&1 | head -1
        [ "$(faults_n)" = 0 ]
        [ "$(open_in_spine sub1 crash)" = 0 ]
    done
}

@test "of two concurrent kills of one process, one succeeds and the other exits 73" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --no-wait --quiet 2>"$BATS_TEST_TMPDIR/one" 3>&- &
    one=$!
    first=0 second=0
    "$REHOME" kill sub1 --no-wait --quiet 2>"$BATS_TEST_TMPDIR/two" || second=$?
    wait "$one" || first=$?
    echo "$first $second"
    cat "$BATS_TEST_TMPDIR/one" "$BATS_TEST_TMPDIR/two"
    [ "$(sort -n <<<"$first"$'\n'"$second" | paste -sd' ')" = "0 73" ]
    [ "$(faults_n)" = 1 ]
    [ "$(open_in_spine sub1 crash)" = 1 ]
}

# bats test_tags=full
@test "healing one of two faults on a process leaves the other fault active" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --service ctimanager --no-wait --quiet
    "$REHOME" kill sub1 --how hang --no-wait --quiet
    "$REHOME" heal 2 --quiet
    [[ "$(state sub1)" == [SRD] ]] # not stopped; a busy machine may show it at work
    [ "$("$REHOME" faults --json | jq -c '[.faults[].id]')" = "[1]" ]
    "$REHOME" heal --quiet
    [ "$(faults_n)" = 0 ]
    eventually 20 "$REHOME" status
    # Fault numbers are never reused, not even after a down.
    "$REHOME" down --quiet --no-report
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --no-wait --quiet
    [ "$("$REHOME" faults --json | jq -c '[.faults[].id]')" = "[3]" ]
}

# bats test_tags=full
@test "processes and files that root creates in a user's cluster belong to that user" {
    [ "$(id -u)" = 0 ] || skip "only root can be somebody else"
    mkdir -m 700 "$REHOME_HOME"
    chown "$NOBODY:$NOBODY" "$REHOME_HOME"
    chmod a+rx "$BATS_RUN_TMPDIR" "$BATS_TEST_TMPDIR" "$(dirname "$BATS_TEST_TMPDIR")"
    nobody=(setpriv --reuid="$NOBODY" --regid="$NOBODY" --clear-groups env REHOME_HOME="$REHOME_HOME")
    "${nobody[@]}" "$REHOME" --help >/dev/null 2>&1 || skip "another user cannot run $REHOME"
    "${nobody[@]}" "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    "$REHOME" check >/dev/null || true
    run find "$REHOME_HOME" ! -user "$NOBODY"
    echo "$output"
    [ -z "$output" ]
    read -r pid _ <"$REHOME_HOME/clusters/small/proc/sub1/pid"
    [ "$(stat -c %u "/proc/$pid")" = "$NOBODY" ]
    [ "$("${nobody[@]}" "$REHOME" status --json | jq -r '.nodes[] | select(.name == "sub1") | .state')" = up ]
    "${nobody[@]}" "$REHOME" down --destroy --quiet
    run processes_of "$REHOME_HOME"
    [ -z "$output" ]
}

@test "status and heal report processes that were killed or terminated from outside, and start restarts them" {
    "$REHOME" up --topology small --quiet
    read -r pid _ <"$REHOME_HOME/clusters/small/proc/pga/pid"
    kill -KILL "$pid"
    read -r pid _ <"$REHOME_HOME/clusters/small/proc/sub2/pid"
    kill -TERM "$pid"
    eventually 10 sh -c '[ "$("$REHOME" status --json | jq ".gone | length")" = 2 ]'
    run --separate-stderr "$REHOME" status
    echo "$output"
    [[ "$output" == *"gone   pga was killed, or crashed, not by rehome"*"start pga"* ]]
    [[ "$output" == *"gone   sub2 was told to end, not by rehome"*"start sub2"* ]]
    run "$REHOME" heal
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == "0 faults undone"*"pga was killed"*"start pga"* ]]
    "$REHOME" start pga --quiet
    "$REHOME" start sub2 --quiet
    [ "$("$REHOME" status --json | jq -c .gone)" = "[]" ]
    # A process that `rehome kill` ended is not listed as gone.
    "$REHOME" kill pgb --no-wait --quiet
    [ "$("$REHOME" status --json | jq -c .gone)" = "[]" ]
}

@test "kill reports when its fault costs the quorum" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill pub --quiet
    run "$REHOME" kill sub2
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"no quorum: 1 of 3 nodes runs"*"heal" ]]
    run "$REHOME" kill fleet --quiet
    [ -z "$output" ]
}

@test "kill says why agents have no service, and what to type in place of 'random' and 'all'" {
    "$REHOME" up --topology small --quiet
    run -64 "$REHOME" kill random
    [[ "$output" == *"'any:subscriber'"* ]]
    run -64 "$REHOME" kill all
    [[ "$output" == *"rehome kill pub sub1 sub2" ]]
    run -64 "$REHOME" start all
    [[ "$output" == *"rehome heal" ]]

    run -0 "$REHOME" kill pga pgb
    [[ "$output" == *"no service ("*"no PG side is active"* ]]
}

@test "a node takes no more memory after its CallManager was restarted" {
    "$REHOME" up --topology "$BATS_TEST_DIRNAME/../system/soak/site.yaml" --listen 0 --quiet
    pid=$("$REHOME" status --json | jq '.nodes[] | select(.name == "sub1") | .pid')
    memory_kb() { awk '/^(RssAnon|VmSwap):/ { sum += $2 } END { print sum }' "/proc/$pid/status"; }
    before=$(memory_kb)

    for _ in 1 2 3 4; do
        "$REHOME" kill sub1 --service callmanager --no-wait --quiet
        "$REHOME" heal --no-wait --quiet
    done
    # Its largest table has 16 MB.
    [ "$(memory_kb)" -lt $((before + 10000)) ]
}

@test "kill and start take several targets, and a refused one spares the others" {
    "$REHOME" up --topology small --quiet
    run -0 "$REHOME" kill sub2 pgb sub2 --no-wait
    [[ "$output" == "sub2 "*$'\npgb '*"rehome start sub2 pgb" ]]
    [[ "$(state sub2)$(state pgb)" == [XZ][XZ] ]]

    run -73 "$REHOME" kill sub1 pgb
    run -64 "$REHOME" kill sub1 sub9
    run -64 "$REHOME" kill sub1 pga --service ctimanager
    [ "$(faults_n)" = 2 ]

    "$REHOME" start sub2 pub pgb --json |
        jq_true '.targets | map([.target, .started]) == [["sub2", true], ["pub", false], ["pgb", true]]'
    "$REHOME" start pub --json | jq_true '. == {schema: 1, target: "pub", state: "up", started: false}'

    eventually 20 "$REHOME" status
    "$REHOME" kill any:subscriber any:subscriber --how hang --for 100ms --json |
        jq_true '.targets | map(.target) | sort == ["sub1", "sub2"]'
    [ "$(faults_n)" = 0 ]
    [[ "$(state sub1)$(state sub2)" == [SRD][SRD] ]]
}

@test "the copy of a process's or a cluster's folder leads to no signal, and a moved cluster can be stopped" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill pub --no-wait
    cp "$REHOME_HOME"/clusters/small/proc/{sub2,pub}/pid
    run -73 "$REHOME" kill pub

    cp -a "$REHOME_HOME" "$BATS_TEST_TMPDIR/copy" || true # files come and go meanwhile
    REHOME_HOME=$BATS_TEST_TMPDIR/copy "$REHOME" down --destroy --no-report
    [[ "$(state sub2)" == [SRD] ]]

    mv "$REHOME_HOME" "$BATS_TEST_TMPDIR/moved"
    REHOME_HOME=$BATS_TEST_TMPDIR/moved "$REHOME" down --destroy --no-report
    [ -z "$(processes_of "$REHOME_HOME")" ]
}
