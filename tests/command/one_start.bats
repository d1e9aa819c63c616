#!/usr/bin/env bats
# Commands that start or stop processes exclude each other, and each start passes the same test.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    procs=$cluster/proc
    said=$BATS_TEST_TMPDIR/said
    first=
}

teardown() {
    [ -z "$first" ] || kill -CONT "$first" 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 "$@"; }
down() { rehome down --no-report --quiet; }
has_write() { rehome forward --json | jq_true '.forwards["1040"] == "1041"'; }
is_locked() { ! flock --nonblock --shared "$cluster/lock" true; }

up_with_a_write() {
    up --quiet
    rehome forward 1040 1041 --quiet
}

starts_whole() {
    run -0 up
    [[ "$output" != *lost* ]]
    has_write
}

# overlap FIRST SECOND: the first command is paused while it holds the lock, until the second waits for it. Sets their exit codes.
overlap() {
    # shellcheck disable=SC2086 # several words
    "$REHOME" $1 >/dev/null 2>&1 3>&- &
    first=$!
    holds_lock() { kill -STOP "$first" && { is_locked || ! kill -CONT "$first"; }; }
    as_soon_as "$first" holds_lock

    # shellcheck disable=SC2086
    "$REHOME" $2 >"$said" 2>&1 3>&- &
    local second=$!
    as_soon_as "$second" grep -q 'waiting for it' "$said"
    kill -CONT "$first"

    local of_first=0 of_second=0
    wait "$first" || of_first=$?
    wait "$second" || of_second=$?
    codes="$of_first $of_second"
}

@test "down waits for an up that is under way, and then stops all that it has started" {
    up_with_a_write
    down

    overlap "up --topology small --calls-per-second 0" "down --no-report"
    [ "$codes" = "0 0" ]
    [ -z "$(processes_of "$REHOME_HOME")" ]
    starts_whole
}

@test "up waits for the verdict of a down, and a second up finds the cluster up" {
    up_with_a_write
    overlap "down --verdict" "up --topology small --calls-per-second 0 --cluster small"
    [[ "$codes" == [03]" 0" ]]
    has_write

    down
    overlap "up --topology small --calls-per-second 0" "up --topology small --calls-per-second 0 --cluster small"
    [ "$codes" = "0 73" ]
    has_write
}

@test "a restore that has waited for an up does not take the cluster for stopped" {
    up --quiet
    rehome raft backup "$BATS_TEST_TMPDIR/backup" --quiet
    rehome forward 1040 1041 --quiet
    down

    overlap "up --topology small --calls-per-second 0" "raft restore $BATS_TEST_TMPDIR/backup --yes"
    [ "$codes" = "0 69" ]
    grep -q 'meanwhile' "$said"
    down
    starts_whole
}

@test "a scenario starts no majority without its folders, which still count when they return" {
    cat >"$BATS_TEST_TMPDIR/both.yaml" <<END
topology: small
when:
  - {step: break, target: sub1, how: crash, text: sub1 fails}
  - {step: break, target: sub2, how: crash, text: sub2 fails}
  - {step: look_on, within: 5s, text: their folders are taken away}
  - {step: heal, text: both return}
then: [{step: look_on, within: 1s, text: wait}]
finally: [{step: look_on, within: 1s, text: wait}]
END
    up_with_a_write
    "$REHOME" scenario run "$BATS_TEST_TMPDIR/both.yaml" --here >"$said" 2>&1 3>&- &
    first=$!
    rehome wait 'nodes[2].state == down' --quiet
    mv "$procs"/{sub1,sub2} "$BATS_TEST_TMPDIR"
    wait "$first" || code=$?
    [ "$code" = 69 ]
    grep -q 'no majority of the voters' "$said"

    down
    rm -r "$procs"/{sub1,sub2}
    mv "$BATS_TEST_TMPDIR"/{sub1,sub2} "$procs"
    starts_whole
}

@test "a log that heal will mend is part of the majority, so no recovery is advised" {
    up_with_a_write
    rehome disk sub1 --rot --no-wait --quiet
    rehome kill pub sub2 --no-wait --quiet
    rm -r "$procs/pub"

    rehome heal --quiet
    eventually 30 has_write
}

@test "copies beside the folders, or inside them, are no part of the run" {
    up --quiet
    rehome kill sub1 --no-wait --quiet
    cp -a "$procs/sub1" "$procs/sub1.bak"
    cp -a "$procs/sub1.bak" "$procs/sub1/before"
    eventually 10 cp -aT "$procs" "$cluster/proc.bak"
    eventually 10 cp -aT "$procs/icma" "$procs/icma.bak"
    rehome start sub1 --quiet
    rehome wait healthy --quiet

    rehome down --json | jq_true '.verdict != "fail"'
    [ "$(rehome events --run latest --kind process_start --node sub1 --json | jq '.events | length')" = 2 ]
    [ "$(sqlite3 "$REHOME_HOME/runs/latest/run.db" "SELECT value FROM meta WHERE key = 'loggers'")" = 1 ]
    [ -e "$procs/icma.bak/pid" ]
}

@test "a node that loses its disk after the cluster has lost its id joins as itself" {
    up --quiet
    rehome kill sub2 --no-wait --quiet
    rm -r "$cluster/cluster.id" "$procs/sub2"
    rehome start sub2 --quiet
    rehome wait healthy --quiet

    run ! grep folder_foreign "$procs/sub2/log"
    [[ "$(rehome events --kind abstains --node sub2)" == *"it has the log again"* ]]
}
