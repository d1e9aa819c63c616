#!/usr/bin/env bats
# The exit codes that scripts rely on: a command provokes each code, and `explain` lists no other.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup_file() {
    rehome_find
    rehome_daemons
    export REHOME_HOME="$BATS_FILE_TMPDIR/home"
    "$REHOME" up --topology small --quiet
}

teardown_file() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

setup() {
    cd "$BATS_TEST_DIRNAME/../.." || return 1
}

# ends CODE COMMAND...: the command must exit with CODE. Unless CODE is 0 or a verdict, stdout must be empty and stderr
# must hold an error.
ends() {
    local code=$1
    shift
    run --separate-stderr timeout 60 "$@"
    echo "$status: $*: $stderr"
    [ "$status" = "$code" ]
    case "$code" in
        0 | 1 | 3) ;;
        *)
            [ -z "$output" ]
            [[ "$stderr" == "rehome"* ]]
            ;;
    esac
}

@test "explain lists exactly the documented exit codes" {
    listed=$("$REHOME" explain | sed -n 's/^\([0-9]*\) (exit code)$/\1/p' | paste -sd' ')
    echo "$listed"
    [ "$listed" = "0 1 3 64 65 69 70 73 74 75 77 78 130" ]
    "$REHOME" explain | grep -Fx 'REG-1 (check)'
    [[ "$("$REHOME" explain 75)" == "75 (exit code): "* ]]
}

@test "status of a healthy cluster exits 0" {
    ends 0 "$REHOME" status
    [[ "$output" == "small  healthy"* ]]
}

@test "check exits 3 for a run that is too short to judge" {
    ends 3 "$REHOME" check
    [ -n "$output" ]
}

@test "an unknown node, phone, run, cluster, event kind or profile exits 64" {
    ends 64 "$REHOME" kill sub9
    ends 64 "$REHOME" registrations --node sub9
    ends 64 "$REHOME" phone 4711 hangup
    ends 64 "$REHOME" check nowhere
    ends 64 "$REHOME" status --cluster smal
    ends 64 "$REHOME" events --kind call_beginn
    ends 64 "$REHOME" scenario run 1 --profile lap
}

@test "kill with impossible options exits 64 before announcing a fault" {
    for how in hang power unplug; do
        ends 64 "$REHOME" kill sub1 --service callmanager --how "$how"
        [[ "$stderr" == "rehome: --how $how breaks a whole process, not a single service"* ]]
    done
    for time in 0s 0ms; do
        ends 64 "$REHOME" kill sub1 --how hang --for "$time"
        [[ "$stderr" == "rehome: --for '$time' is not a valid time"* ]]
    done
    ends 0 "$REHOME" status
}

@test "up of a running cluster and a transfer to the current leader exit 73" {
    ends 73 "$REHOME" up --topology small
    leader=$("$REHOME" status --json | jq -r '.nodes[] | select(.raft.state == "leader") | .name')
    ends 73 "$REHOME" raft transfer "$leader"
}

@test "check exits 74 if the run file is a folder" {
    mkdir -p "$REHOME_HOME/runs/broken/run.db"
    cp "$REHOME_HOME/clusters/small/topology.yaml" "$REHOME_HOME/runs/broken/"
    ends 74 "$REHOME" check "$REHOME_HOME/runs/broken"
}

@test "check exits 65 for a run file that is damaged or of another version" {
    mkdir -p "$REHOME_HOME/runs/damaged" "$REHOME_HOME/runs/foreign"
    cp "$REHOME_HOME/clusters/small/topology.yaml" "$REHOME_HOME/runs/damaged/"
    cp "$REHOME_HOME/clusters/small/topology.yaml" "$REHOME_HOME/runs/foreign/"
    head -c 5000 /dev/zero >"$REHOME_HOME/runs/damaged/run.db"
    ends 65 "$REHOME" check "$REHOME_HOME/runs/damaged"
    sqlite3 "$REHOME_HOME/runs/foreign/run.db" 'PRAGMA user_version = 99'
    ends 65 "$REHOME" check "$REHOME_HOME/runs/foreign"
}

# lost COMMAND...: with stdout on a full disk, the command must exit 74 and report the write error.
lost() {
    local status=0
    timeout 20 "$REHOME" "$@" >/dev/full 2>"$BATS_TEST_TMPDIR/said" || status=$?
    echo "$status: $*: $(cat "$BATS_TEST_TMPDIR/said")"
    [ "$status" = 74 ]
    grep -q '^rehome: cannot write to standard output' "$BATS_TEST_TMPDIR/said"
}

# bats test_tags=full
@test "every command exits 74 if its output cannot be written, whether long or short" {
    lost --help
    lost --version
    for command in $("$REHOME" --help | awk '/^  [a-z]/ {print $1}'); do
        lost "$command" --help
    done
    has_records() { [ -n "$("$REHOME" tcd)" ]; }
    eventually 60 has_records
    for command in status registrations raft pg tcd events "scenario list" "scenario show 1" "explain 75"; do
        # shellcheck disable=SC2086
        lost $command
        # shellcheck disable=SC2086
        lost $command --json
    done
    lost logs pub
    lost events --follow
    lost logs pub --follow
}

@test "a broken pipe ends a command silently, and a closed stdout fails only commands that print" {
    run python3 -c '
import os, subprocess, sys
reader, writer = os.pipe()
os.close(reader)
ended = subprocess.run(sys.argv[1:], stdout=writer, stderr=subprocess.PIPE)
print(ended.returncode, ended.stderr)' "$REHOME" status --json
    echo "$output"
    [ "$output" = "-13 b''" ]
    run bash -c '"$1" status >&-' _ "$REHOME"
    [ "$status" = 74 ]
    run bash -c '"$1" traffic on <&- >&- 2>&-' _ "$REHOME"
    [ "$status" = 0 ]
}

@test "a query to a hung node times out and exits 75" {
    "$REHOME" kill sub2 --how hang --quiet
    ends 75 "$REHOME" registrations --node sub2
    ends 73 "$REHOME" kill sub2 --how hang
    [[ "$stderr" == "rehome: sub2 is hung already"* ]]
    [ "$("$REHOME" faults --json | jq '.faults | length')" = 1 ]
    "$REHOME" start sub2 --quiet
    "$REHOME" kill sub2 --service ctimanager --quiet
    ends 73 "$REHOME" kill sub2 --service ctimanager --how stop
    "$REHOME" start sub2 --quiet
    eventually 20 "$REHOME" status
}

@test "topology check exits 78 for invalid YAML" {
    echo "{" >"$BATS_TEST_TMPDIR/bad.yaml"
    run "$REHOME" topology check "$BATS_TEST_TMPDIR/bad.yaml"
    [ "$status" = 78 ]
    [[ "$output" == "$BATS_TEST_TMPDIR/bad.yaml:"[0-9]* ]]
}

# bats test_tags=full
@test "an interrupted scenario run all exits 130, marks the remaining scenarios as not run, and reports no failure" {
    REHOME_HOME="$BATS_TEST_TMPDIR/home" run timeout --preserve-status --signal INT 12 "$REHOME" scenario run all -t small
    echo "$output"
    [ "$status" = 130 ]
    [[ "$output" == *"subscriber-fails "*" interrupted "* ]]
    [ "$(grep -c ' not run ' <<<"$output")" = $(($("$REHOME" scenario list --json | jq '.scenarios | length') - 1)) ]
    [[ "$output" != *"could not be run"* ]]
    [[ "$output" != *"did not answer"* ]]
    [[ "$output" != *"REG-3"* ]]
}

@test "an interrupted scenario exits 130, stops its cluster and records no run" {
    # Run in the foreground: a shell makes its background jobs ignore SIGINT.
    REHOME_HOME="$BATS_TEST_TMPDIR/home" run timeout --preserve-status --signal INT 2 "$REHOME" scenario run 1
    echo "$output"
    [ "$status" = 130 ]
    run processes_of "$BATS_TEST_TMPDIR/home"
    [ -z "$output" ]
    run find "$BATS_TEST_TMPDIR/home/runs" "$BATS_TEST_TMPDIR/home/clusters" -mindepth 1
    echo "$output"
    [ "$status" = 0 ]
    [ -z "$output" ]
}

# bats test_tags=full
@test "an unhealthy status exits 1; a request without a quorum, a leader or a running target exits 69" {
    "$REHOME" kill pub --quiet
    ends 1 "$REHOME" status
    ends 73 "$REHOME" kill pub
    ends 69 "$REHOME" registrations --node pub
    "$REHOME" kill sub2 --quiet
    ends 69 "$REHOME" registrations --read linearizable
    [[ "$stderr" == *"--read local"* ]]
    ends 69 "$REHOME" raft transfer sub1
    ends 69 "$REHOME" forward 1001 1002
    [[ "$stderr" == *"no_quorum"* ]]
    ends 0 "$REHOME" registrations --read local
}

@test "tcd --check exits 3 after the fleet, the only witness of the calls, was killed" {
    "$REHOME" kill fleet --no-wait --quiet
    ends 3 "$REHOME" tcd --check
    [[ "$stderr" == "inconclusive: the fleet was killed"* ]]
    ends 3 "$REHOME" tcd --check --json
    [ "$(jq -r '.ledger.inconclusive' <<<"$output")" = "the fleet was killed, and it is the only witness" ]
}

@test "status exits 69 when no cluster exists" {
    "$REHOME" down --destroy --no-report --quiet
    ends 69 "$REHOME" status
    [[ "$stderr" == *"rehome up"* ]]
}
