#!/usr/bin/env bats
# A controller side without its disk gives out no epoch and no call key a second time.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    procs=$REHOME_HOME/clusters/small/proc
    duplexed=$BATS_TEST_TMPDIR/site.yaml
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$duplexed"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology "$1" --calls-per-second 10 --quiet; }
healthy() { rehome wait healthy --timeout 60s --quiet; }
epoch() { rehome status --json | jq '[.pg[] | select(.active) | .epoch] | max'; }
more_records() { rehome wait "icm[0].tcd_rows >= $(rehome status --json | jq "[.icm[].tcd_rows] | max + 3")" --timeout 60s --quiet; }
sql() { sqlite3 "$procs/icma/icm.db" "$1"; }

# icma returns without its disk while icmb is down, and no PG side remembers an epoch.
lose_icma() {
    before=$(epoch)
    rehome kill icma icmb pga pgb --no-wait --quiet
    rm -r "$procs/icma"
    run -0 rehome start icma pga pgb --no-wait
}

@test "an empty side waits for its partner, says so, and loses no record" {
    up "$duplexed"
    more_records
    lose_icma
    [[ "$output" == *"icma lost its disk, and waits for icmb"*"rehome start icmb"* ]]

    # A restart does not end the wait.
    rehome kill icma --no-wait --quiet
    rehome start icma --no-wait --quiet
    run -75 rehome wait 'icm[0].mds != isolated_disabled' --timeout 3s
    run -1 rehome status
    [[ "$output" == *"waits for icmb"* ]]
    grep -q 'waits for icmb' "$procs/icma/log"

    rehome start icmb --quiet
    healthy
    more_records
    [ "$(epoch)" -gt "$before" ]
    [ ! -e "$procs/icma/abstains" ]

    # At this rate nearly all phones are in a call, and HOME-1 judges idle ones.
    rehome traffic off --quiet
    rehome down --verdict
}

@test "an empty side serves alone when its partner is given up as advised" {
    rehome up --topology "$duplexed" --calls-per-second 0 --quiet
    lose_icma
    eval "$(sed -n 's/.*for good: //p' <<<"$output")"

    rehome wait 'pg[0].active == true' --timeout 60s --quiet
    [ "$(epoch)" -gt "$before" ]
    rehome start icmb --quiet
    healthy
}

@test "up starts a controller with one lost database, with both folders lost, and with a new side" {
    local change
    rehome up --topology small --calls-per-second 0 --quiet
    for change in true 'rm icma/icm.db*' 'rm -r icma icmb'; do
        before=$(epoch)
        rehome down --no-report --quiet
        (cd "$procs" && eval "$change")
        rehome up --topology "$duplexed" --calls-per-second 0 --quiet
        [ "$(epoch)" -ge $((before + 100)) ]
        eventually 20 test ! -e "$procs/icma/abstains" -a ! -e "$procs/icmb/abstains"
    done
}

# bats test_tags=long
@test "a single controller without its disk stores the records of the outbox beside new ones" {
    up small
    more_records
    before=$(epoch)
    rehome kill icma --no-wait --quiet
    rehome wait 'pg[0].outbox >= 30' --timeout 60s --quiet
    rehome kill pga pgb --no-wait --quiet
    rm -r "$procs/icma"
    rehome start icma pga pgb --quiet
    healthy

    newer="FROM Termination_Call_Detail WHERE RouterCallKey > 0 AND ICRCallKey >> 20 > $before"
    older="FROM Termination_Call_Detail WHERE RouterCallKey > 0 AND ICRCallKey >> 20 <= $before"
    keys_rise() { [ "$(sql "SELECT (SELECT min(RouterCallKey) $newer) > (SELECT max(RouterCallKey) $older)")" = 1 ]; }
    eventually 60 keys_rise
}

# bats test_tags=long
@test "the records that a side stored alone go with its disk, and the verdict blames the disk" {
    up "$duplexed"
    rehome kill icmb --no-wait --quiet
    more_records
    more_records
    rehome kill icma --no-wait --quiet
    rm -r "$procs/icma"
    rehome start icma icmb --quiet
    healthy

    run -1 rehome down --verdict
    [[ "$output" == *"A disk with call records was lost"* && "$output" != *"report a bug"* ]]
}
