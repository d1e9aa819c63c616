#!/usr/bin/env bats
# A command that follows a cluster goes on when that is restarted, or ends and says why (docs/reference/clusters.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    cd "$BATS_TEST_TMPDIR" || return
    declare -gA pid=()
}

teardown() {
    kill -CONT "${pid[@]}" 2>/dev/null || true
    kill "${pid[@]}" 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

up() { "$REHOME" up --topology small --calls-per-second 0 --quiet "$@"; }
down() { "$REHOME" down --no-report --quiet "$@"; }
shows() { eventually 20 grep -q -e "$2" "$1"; }

# begin NAME COMMAND...: in the background, with its output in the file NAME.
begin() {
    "${@:2}" >"$1" 2>&1 3>&- &
    pid[$1]=$!
}

follow() {
    begin events "$REHOME" events --follow
    begin logs "$REHOME" logs sub1 --follow
    shows events process_start
    shows logs sub1
}

# ends NAME TEXT: it says that, and exits with 69.
ends() {
    local code=0
    shows "$1" "$2"
    wait "${pid[$1]}" || code=$?
    unset "pid[$1]"
    [ "$code" = 69 ]
}

# unseen COMMAND...: the followers look again only when all of it is done.
unseen() {
    kill -STOP "${pid[@]}"
    "$@"
    kill -CONT "${pid[@]}"
}

@test "events and logs go on after down and up, and after a process has got a new folder" {
    up
    follow
    down
    shows events "'small' is down"
    shows logs "'small' is down"
    up
    shows logs "'small' is up again"

    wipe() {
        "$REHOME" kill sub1 --no-wait --quiet
        rm -r "$cluster/proc/sub1"
        "$REHOME" start sub1 --quiet
    }
    unseen wipe
    "$REHOME" forward 1005 1006 --quiet
    shows events 'sub1 .*1005=1006'
    shows logs 'the log of sub1 was replaced'
    [ "$(grep -c 'sub1 .*process_start' events)" = 3 ]
}

@test "events and logs end if the cluster is destroyed, replaced by a copy, or edited" {
    put_back() { down && cp -a "$cluster" copy && rm -r "$cluster" && cp -a copy "$cluster" && up; }
    edit() { down && up --phones 50; }

    up
    follow
    unseen put_back
    ends events "was replaced"
    ends logs "was replaced"

    follow
    unseen edit
    ends events "another topology"
    ends logs "another topology"

    follow
    down --destroy
    ends events "was destroyed"
    ends logs "was destroyed"
}

@test "logs names the end of its cluster, also if that comes just before it opens the log" {
    strace -o /dev/null true || skip "strace cannot trace here"
    up
    down
    begin logs strace -o trace -P "$cluster/proc/sub1/log" -e trace=openat -e inject=openat:delay_enter=3s:when=2 "$REHOME" logs sub1 --follow
    is_opening() { [ "$(grep -c openat trace)" = 2 ]; }
    eventually 20 is_opening

    down --destroy
    ends logs "was destroyed"
}

@test "watch and open end when the cluster is taken down" {
    up
    mkfifo keys
    exec 4<>keys
    begin watch env TERM=xterm LC_ALL=C.UTF-8 sh -c "exec script -qefc \"stty cols 100 rows 30; '$REHOME' watch\" /dev/null <keys"
    begin open "$REHOME" open --listen 0 --print
    shows watch sub1
    shows open Serving

    down
    ends watch "taken down meanwhile"
    ends open "taken down meanwhile"
}
