#!/usr/bin/env bats
# `rehome watch`, on a pseudo-terminal from script(1).
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup_file() {
    export BATS_TEST_TMPDIR="$BATS_FILE_TMPDIR"
    rehome_find
    rehome_daemons
    "$REHOME" up --topology small --quiet
}

teardown_file() {
    "$REHOME" down --destroy >/dev/null 2>&1 || true
}

setup() {
    rehome_find
    export REHOME_HOME="$BATS_FILE_TMPDIR/home"
    screen="$BATS_TEST_TMPDIR/screen"
    keys="$BATS_TEST_TMPDIR/keys"
}

teardown() {
    [ -n "${watching:-}" ] || return 0
    exec 4>&-
    kill "$watching" 2>/dev/null || true
    wait "$watching" || true
}

# watch_begin ARG...: start watch in the background; its output goes to $screen, and it reads keys from $keys.
watch_begin() {
    mkfifo "$keys"
    TERM=xterm LC_ALL=C.UTF-8 script -qefc "$REHOME watch $*" "$screen" <"$keys" >/dev/null 3>&- &
    watching=$!
    exec 4>"$keys"
}

was_drawn() {
    local text
    text=$(sed -e 's/\x1b\[[0-9;?]*[A-Za-z]//g' "$screen")
    grep -q -- "$1" <<<"$text" || { tail -n 24 <<<"$text" && false; }
}

# drawn TEXT: wait until TEXT has appeared on the screen.
drawn() {
    eventually 10 was_drawn "$1"
}

# press KEY: send KEY to watch.
press() {
    printf '%s' "$1" >&4
}

@test "watch without a terminal exits 64 and suggests status --json" {
    run --separate-stderr "$REHOME" watch
    [ "$status" = 64 ]
    [ -z "$output" ]
    [[ "$stderr" == *"watch needs a terminal"*"rehome status --json"* ]]
    run "$REHOME" watch --speed 2
    [ "$status" = 64 ]
    run "$REHOME" watch --run latest --speed 0
    [ "$status" = 64 ]
}

@test "watch draws the cluster before reading the earlier events, and shows a loading notice" {
    watch_begin
    drawn "e events"
    first=$(sed -e 's/\x1b\[[0-9;?]*[A-Za-z]//g' "$screen" | sed '/reading the earlier events/q')
    [[ "$first" == *"small  healthy"*"reading the earlier events"* ]]
    [[ "$first" != *"e events"* ]]
}

# conforms: 57
@test "watch draws a running cluster, shows a node's crash, and restores the terminal on exit" {
    watch_begin
    drawn "small  healthy"
    drawn "sub1     up .* 64"
    drawn "pga      up       active"
    run "$REHOME" kill sub1 --quiet
    [ "$status" = 0 ]
    drawn "small  DEGRADED"
    drawn "fault: kill sub1 (crash)"
    drawn "sub1     down"
    drawn "pgb      up       active"
    press e
    drawn "pga lost its CTI Manager on sub1"
    drawn "phones moved to the backup sub2"
    run "$REHOME" start sub1 --quiet
    press q
    wait "$watching"
    # watch switches to the alternate screen and hides the cursor, then restores both.
    grep -q $'\x1b\[?1049h\x1b\[?25l' "$screen"
    grep -q $'\x1b\[?25h\x1b\[?1049l' "$screen"
    # 24 lines and no more: nothing ever scrolls.
    most=$(awk -v RS='\033\\[H' '{if (last > most) most = last; last = gsub(/\n/, "")} END {print most}' "$screen")
    [ "$most" -ge 10 ]
    [ "$most" -lt 24 ]
}

# shown: print the last complete frame.
shown() { awk -v RS='\033\\[H' '{ whole = last; last = $0 } END { print whole }' "$screen" | sed -e 's/\x1b\[[0-9;?]*[A-Za-z]//g'; }
shows() { shown | grep -- "$1"; }

@test "in watch, letters select a view, a filter narrows the view, Enter opens an item and Esc goes back" {
    watch_begin
    press '?'
    drawn "Go into the process or call"
    press $'p/pgq\177b\n'
    eventually 10 shows '^/pgb  *Esc'
    shows "> pgb  *active  *since .*: pga lost its CTI Manager"
    run -1 shows "^  sub2"
    press $'\n'
    eventually 10 shows "The last events of this process"
    shows "pgb is now the active PG side"
    run -1 shows "phones moved"
    press $'\e'
    eventually 10 shows "^> pub"
    press $'\e[B'
    eventually 10 shows "^> sub1"
    press r
    drawn "starts as a follower"
    press $'c/connected\n'
    eventually 20 shows "^> .*connected"
    press $'\n'
    drawn "This call, until"
    # The view shows the end of the call's history, which is longer than the screen if the call survived a fault.
    press $'/dials\n'
    drawn "[0-9] [^ ]* dials "
    press q
    wait "$watching"
}

@test "watch --run replays a recorded run, and can pause and jump to the fault" {
    local recorded="$REHOME_HOME/clusters/small/proc/recorder/run.db"
    healed() { "$REHOME" events --run "$recorded" --kind heal --json | jq_true '.events | length >= 1'; }
    eventually 20 healed
    watch_begin --run "$recorded" --at fault-0.1s --speed 0.2
    drawn "small  healthy .*(fault - "
    drawn "small  DEGRADED .*(fault + "
    drawn "pgb      up       active"
    press ' '
    drawn "paused"
    press f
    drawn "(fault + 0.000 s)  paused"
    press $'\e[D'
    drawn "small  healthy .*(fault - 1.000 s)  paused"
    press ' '
    press q
    wait "$watching"
    run "$REHOME" watch --run nothing
    [ "$status" = 64 ]
}
