#!/usr/bin/env bats
# Obstacles to starting a cluster, and file ownership. Each failure gives one message and its exit code, and leaves
# nothing half-started.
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

nothing_runs() {
    run processes_of "$REHOME_HOME"
    echo "$output"
    [ -z "$output" ]
}

# nobody COMMAND...: as a user who owns nothing here.
nobody() {
    setpriv --reuid="$NOBODY" --regid="$NOBODY" --clear-groups env REHOME_HOME="$REHOME_HOME" "$@"
}

# Skip unless the test can switch to the user nobody: that needs root, and nobody must reach the programs and the test's
# folder.
as_nobody_or_skip() {
    [ "$(id -u)" = 0 ] || skip "only root can be somebody else"
    chmod a+rx "$BATS_RUN_TMPDIR" "$BATS_TEST_TMPDIR" "$(dirname "$BATS_TEST_TMPDIR")"
    nobody "$REHOME" --help >/dev/null 2>&1 || skip "another user cannot run $REHOME"
    nobody ls "$BATS_TEST_TMPDIR" >/dev/null 2>&1 || skip "another user cannot see $BATS_TEST_TMPDIR"
}

@test "daemons do not notify the service manager that started the command" {
    coproc MANAGER { exec python3 -c '
import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
s.setblocking(False)
print("listening", flush=True)
sys.stdin.readline()
try:
    print(s.recv(4096), flush=True)
except BlockingIOError:
    print("nothing", flush=True)' "$BATS_TEST_TMPDIR/notify" 3>&-; }
    read -r -u "${MANAGER[0]}" line
    [ "$line" = listening ]
    NOTIFY_SOCKET=$BATS_TEST_TMPDIR/notify WATCHDOG_USEC=1000000 "$REHOME" up --topology small --quiet
    [ -n "$(processes_of "$REHOME_HOME")" ]
    "$REHOME" down --quiet

    # Bash closes the descriptors of a coprocess as soon as that has ended, so the answer is read from a copy.
    exec {answer}<&"${MANAGER[0]}"
    echo >&"${MANAGER[1]}"
    read -r -u "$answer" line
    echo "$line"
    [ "$line" = nothing ]
}

@test "a kernel or sandbox without close_range starts a cluster as well" {
    command -v cc >/dev/null || skip "no compiler"
    cc -shared -fPIC -x c -o "$BATS_TEST_TMPDIR/old.so" - <<<'
#include <errno.h>
int close_range(unsigned a, unsigned b, int c) { (void)a; (void)b; (void)c; errno = ENOSYS; return -1; }'
    run env LD_PRELOAD="$BATS_TEST_TMPDIR/old.so" "$REHOME" up --topology small --quiet
    echo "$output"
    [ "$status" = 0 ]
    # The daemon inherits none of this shell's open files.
    exec 9<"$BATS_TEST_TMPDIR/old.so"
    "$REHOME" kill pub --quiet
    env LD_PRELOAD="$BATS_TEST_TMPDIR/old.so" "$REHOME" start pub --quiet
    exec 9<&-
    pid=$(cut -d' ' -f1 "$REHOME_HOME/clusters/small/proc/pub/pid")
    [ -z "$(find "/proc/$pid/fd" -lname "*/old.so")" ]
}

@test "up exits 73 for a port in use, names the port, and creates nothing" {
    coproc HOLDER { exec python3 -c '
import socket, sys
s = socket.create_server(("127.77.9.2", 8600))
print("listening", flush=True)
sys.stdin.read()' 3>&-; }
    holder=$HOLDER_PID
    read -r -u "${HOLDER[0]}" line
    [ "$line" = listening ]
    run "$REHOME" up --topology small --block 127.77.9
    kill "$holder"
    echo "$output"
    [ "$status" = 73 ]
    [[ "$output" == *"127.77.9.2:8600 is in use"* ]]
    [ ! -e "$REHOME_HOME/clusters/small" ]
    nothing_runs
}

# bats test_tags=full
@test "start exits 73 for a port that was taken while the process was down, and shows how to find the owner" {
    "$REHOME" up --topology small --quiet
    block=$(jq -r .block "$REHOME_HOME/clusters/small/cluster.json")
    for taken in icma:31:9000 icma:31:40007 sub1:2:8600 fleet:41:16384; do
        IFS=: read -r name host port <<<"$taken"
        "$REHOME" kill "$name" --quiet
        coproc HOLDER { exec python3 -c '
import socket, sys
port = int(sys.argv[2])
s = socket.socket(type=socket.SOCK_DGRAM if port == 16384 else socket.SOCK_STREAM)
s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, port != 16384)
s.bind((sys.argv[1], port))
port == 16384 or s.listen()
print("listening", flush=True)
sys.stdin.read()' "$block.$host" "$port" 3>&-; }
        holder=$HOLDER_PID
        read -r -u "${HOLDER[0]}" line
        [ "$line" = listening ]
        run "$REHOME" start "$name"
        kill "$holder"
        wait "$holder" || true
        echo "$output"
        [ "$status" = 73 ]
        [[ "$output" == *"$block.$host:$port"* ]]
        [[ "${lines[-1]}" == *"next:"*"ss -ltunp 'sport = :$port'; "*"rehome start $name" ]]
        "$REHOME" start "$name" --quiet
    done
}

@test "up exits 73 for a wildcard listener on a needed port, shows how to find the owner, and advises netns" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    # shellcheck disable=SC2016 # for the shell in there
    run unshare --net bash -c '
        ip link set lo up
        exec {holder}< <(exec python3 -c "
import socket, signal
s = socket.create_server((\"\", 9000))
print(\"listening\", flush=True)
signal.pause()" 3>&-)
        pid=$!
        read -r -u "$holder" line
        "$REHOME" up --topology small
        code=$?
        kill "$pid"
        exit "$code"'
    echo "$output"
    [ "$status" = 73 ]
    [[ "${lines[0]}" == "rehome: port 9000 is taken at every address"* ]]
    [[ "${lines[1]}" == *"ss -ltunp 'sport = :9000'"*"rehome up --topology small --backend netns" ]]
    [ ! -e "$REHOME_HOME/clusters/small" ]
    nothing_runs
}

@test "up starts a cluster with stdin, stdout and stderr closed" {
    status=0
    "$REHOME" up --topology small <&- >&- 2>&- || status=$?
    [ "$status" = 0 ]
    "$REHOME" status
    # A command that must print to the closed stdout still fails.
    status=0
    "$REHOME" status >&- || status=$?
    echo "$status"
    [ "$status" = 74 ]
}

@test "a process of a cluster that a background job started still ends at SIGQUIT" {
    (ulimit -c 0 && trap '' INT QUIT && exec "$REHOME" up --topology small --phones 10 --agents 5 --quiet)
    kill -QUIT "$("$REHOME" status --json | jq '.nodes[] | select(.name == "sub1") | .pid')"
    "$REHOME" wait 'nodes.sub1.state == down' --timeout 5s
}

@test "a cluster that restarts at other addresses is healthy and keeps its Raft log" {
    "$REHOME" up --topology small --phones 10 --agents 5 --block 127.201.1 --quiet
    "$REHOME" forward 1005 1006
    "$REHOME" down --no-report --quiet
    timeout 30 "$REHOME" up --topology small --phones 10 --agents 5 --block 127.201.2 --quiet
    run "$REHOME" raft log --json
    "$REHOME" down --destroy --no-report --quiet
    [[ "$output" == *1006* ]]
}

@test "up exits 64 for an invalid address block" {
    run "$REHOME" up --topology small --block 10.0.0
    [ "$status" = 64 ]
    [[ "$output" == *"127.7.3"* ]]
    [ ! -e "$REHOME_HOME/clusters/small" ]
}

@test "up exits 73 on a disk that is too small, prints the space needed, and creates nothing" {
    mkdir "$BATS_TEST_TMPDIR/disk"
    unshare -m mount -t tmpfs -o size=3m none "$BATS_TEST_TMPDIR/disk" 2>/dev/null || skip "nothing can be mounted here"
    run unshare -m sh -c '
        mount -t tmpfs -o size=3m none "$1"/disk
        REHOME_HOME="$1"/disk/home timeout 60 "$REHOME" up --topology small
        code=$?
        find "$1"/disk/home -type f -size +0
        exit $code' sh "$BATS_TEST_TMPDIR"
    echo "$output"
    [ "$status" = 73 ]
    [[ "${lines[0]}" == *"room for "?" MiB, and this cluster needs "* ]]
    [[ "${lines[1]}" == *"next:"* ]]
    [ "${#lines[@]}" = 2 ]
    nothing_runs
}

# The error must name the folder of the Raft log, and why its file system is unsupported.
unfit() { # unfit WHY
    echo "$output"
    [ "$status" = 74 ]
    [[ "$output" == *"/clusters/small/proc/pub/raft: "*"unsupported file system: $1"* ]]
    [[ "${lines[-1]}" == *"next:"*"set REHOME_HOME to a folder on another disk"* ]]
    nothing_runs
}

@test "up exits 74 with the reason on ramfs, which reports no free space and cannot hold the Raft log" {
    mkdir "$BATS_TEST_TMPDIR/disk"
    unshare -m mount -t ramfs none "$BATS_TEST_TMPDIR/disk" 2>/dev/null || skip "nothing can be mounted here"
    run unshare -m sh -c '
        mount -t ramfs none "$1"/disk
        REHOME_HOME="$1"/disk/home timeout 60 "$REHOME" up --topology small' sh "$BATS_TEST_TMPDIR"
    unfit 858458f6
}

@test "up exits 74 with the reason on a file system without O_TMPFILE, which snapshots need" {
    command -v cc >/dev/null || skip "no compiler"
    cc -shared -fPIC -x c -o "$BATS_TEST_TMPDIR/nfs.so" - -ldl <<<'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#define LIKE_NFS(name) int name(const char *path, int flags, ...) { \
    va_list a; va_start(a, flags); int mode = flags & (O_CREAT | __O_TMPFILE) ? va_arg(a, int) : 0; va_end(a); \
    if ((flags & O_TMPFILE) == O_TMPFILE) { errno = EOPNOTSUPP; return -1; } \
    return ((int (*)(const char *, int, ...))dlsym(RTLD_NEXT, #name))(path, flags, mode); }
LIKE_NFS(open)
LIKE_NFS(open64)'
    run env LD_PRELOAD="$BATS_TEST_TMPDIR/nfs.so" "$REHOME" up --topology small
    unfit "no files without a name (O_TMPFILE)"

    # A cluster that already has state on such a file system still starts, and logs a warning.
    "$REHOME" down --destroy --quiet --no-report
    "$REHOME" up --topology small --quiet
    "$REHOME" down --quiet --no-report
    LD_PRELOAD="$BATS_TEST_TMPDIR/nfs.so" "$REHOME" up --topology small --quiet
    grep -F "no snapshot can be stored" "$REHOME_HOME/clusters/small/proc/pub/log"
}

@test "of two concurrent up commands, one starts the cluster and the other exits 73" {
    "$REHOME" up --topology small --quiet 2>"$BATS_TEST_TMPDIR/first" 3>&- &
    first=$!
    run "$REHOME" up --topology small --quiet
    second=$status
    status=0
    wait "$first" || status=$?
    echo "$status $second $output $(cat "$BATS_TEST_TMPDIR/first")"
    [ "$((status + second))" = 73 ]
    run "$REHOME" status
    [ "$status" = 0 ]
}

@test "up exits 69 if the daemons are missing, and creates nothing" {
    mkdir "$BATS_TEST_TMPDIR/bin"
    REHOME_BIN="$BATS_TEST_TMPDIR/bin" run "$REHOME" up --topology small
    echo "$output"
    [ "$status" = 69 ]
    [[ "$output" == *rehome-node* ]]
    [ ! -e "$REHOME_HOME" ]
}

@test "up says so if a node of an earlier release does not know a field of the topology" {
    local bin=$BATS_TEST_TMPDIR/bin site=$BATS_TEST_TMPDIR/index.yaml
    mkdir "$bin"
    ln -s "$PWD"/build/release/node/main/rehome-* "$bin"
    rm "$bin/rehome-node"
    printf '%s\n' '#!/bin/sh' "echo \"topology.yaml:113:3: unknown field 'reads'; known here: election_timeout\" >&2" 'exit 78' >"$bin/rehome-node"
    chmod +x "$bin/rehome-node"
    { cat deploy/topologies/small.yaml && echo 'raft: {reads: index}'; } >"$site"

    REHOME_BIN=$bin run -78 "$REHOME" up --topology "$site"
    [[ "$output" == *" is of an earlier release, which does not know the field 'reads'"*"upgrade all hosts"* ]]
    run -69 "$REHOME" status
}

@test "up exits 73 if REHOME_HOME is not writable" {
    as_nobody_or_skip
    mkdir -m 755 "$REHOME_HOME"
    run nobody "$REHOME" up --topology small
    echo "$output"
    [ "$status" = 73 ]
    [[ "$output" == *"Permission denied"* ]]
    [[ "$output" == *"REHOME_HOME"* ]]
}

@test "commands on another user's cluster exit 77, and the cluster keeps running" {
    as_nobody_or_skip
    "$REHOME" up --topology small --quiet
    chmod 755 "$REHOME_HOME"
    for command in status down "kill sub1" calls; do
        # shellcheck disable=SC2086 # a command and its arguments
        run nobody "$REHOME" $command
        echo "$command: $output"
        [ "$status" = 77 ]
        [[ "$output" == *"$REHOME_HOME/clusters: Permission denied"* ]]
    done
    chmod 755 "$REHOME_HOME/clusters" "$REHOME_HOME/clusters/small"
    for command in status down "kill sub1" calls; do
        # shellcheck disable=SC2086
        run nobody "$REHOME" $command
        echo "$command: $output"
        [ "$status" = 77 ]
        [[ "$output" == *"'small'"*"belongs to user $(id -u)"* ]]
    done
    run "$REHOME" status
    [ "$status" = 0 ]
}

@test "up exits 69 if a daemon is killed while starting, prints the daemon's log, and leaves no process" {
    mkdir "$BATS_TEST_TMPDIR/bin"
    for program in node pg icm fleet recorder; do
        ln -s "$(readlink -f "$(dirname "$REHOME")/../../node/main/rehome-$program")" "$BATS_TEST_TMPDIR/bin/"
    done
    rm "$BATS_TEST_TMPDIR/bin/rehome-pg"
    printf '#!/bin/sh\necho these are my last words >&2\nkill -KILL $$\n' >"$BATS_TEST_TMPDIR/bin/rehome-pg"
    chmod +x "$BATS_TEST_TMPDIR/bin/rehome-pg"
    REHOME_BIN="$BATS_TEST_TMPDIR/bin" run timeout 60 "$REHOME" up --topology small --quiet
    echo "$output"
    [ "$status" = 69 ]
    [[ "$output" == *"these are my last words"* ]]
    nothing_runs
}

@test "up exits 70 if a daemon aborts" {
    mkdir "$BATS_TEST_TMPDIR/bin"
    for program in node pg icm fleet recorder; do
        ln -s "$(readlink -f "$(dirname "$REHOME")/../../node/main/rehome-$program")" "$BATS_TEST_TMPDIR/bin/"
    done
    rm "$BATS_TEST_TMPDIR/bin/rehome-icm"
    printf '#!/bin/sh\nulimit -c 0\nkill -ABRT $$\n' >"$BATS_TEST_TMPDIR/bin/rehome-icm"
    chmod +x "$BATS_TEST_TMPDIR/bin/rehome-icm"
    REHOME_BIN="$BATS_TEST_TMPDIR/bin" run timeout 60 "$REHOME" up --topology small --quiet
    echo "$output"
    [ "$status" = 70 ]
    [[ "$output" == *"icma ended"* ]]
    nothing_runs
}

@test "a read-only run of another user can be inspected, judged and reported" {
    as_nobody_or_skip
    "$REHOME" up --topology small --quiet
    "$REHOME" down --quiet
    run_folder=$(readlink -f "$REHOME_HOME/runs/latest")
    theirs="$BATS_TEST_TMPDIR/theirs/$(basename "$run_folder")"
    mkdir -p "$BATS_TEST_TMPDIR/theirs" "$BATS_TEST_TMPDIR/mine"
    cp -r "$run_folder" "$theirs"
    # Like a copy from a running cluster: the newest data is in the SQLite WAL file.
    python3 - "$theirs/run.db" <<'END'
import os, shutil, sqlite3, sys
path = sys.argv[1]
shutil.copy(path, path + ".living")
living = sqlite3.connect(path + ".living")
living.execute("PRAGMA journal_mode = WAL")
living.execute("INSERT OR REPLACE INTO meta VALUES ('title', 'in the log')")
living.commit()
shutil.copy(path + ".living", path)
shutil.copy(path + ".living-wal", path + "-wal")
living.close()
os.remove(path + ".living")
END
    chmod -R a+rX,a-w "$theirs"
    chown "$NOBODY" "$BATS_TEST_TMPDIR/mine"
    before=$(ls "$theirs")
    REHOME_HOME="$BATS_TEST_TMPDIR/mine"
    run nobody "$REHOME" events --run "$theirs" --kind pg_active
    [ "$status" = 0 ]
    run nobody "$REHOME" check "$theirs" --json
    echo "$output"
    [ "$status" = 0 ] || [ "$status" = 3 ]
    report=$(jq -r .report <<<"$output")
    [ "$report" = "$BATS_TEST_TMPDIR/mine/reports/$(basename "$theirs").html" ]
    grep -q 'in the log' "$report"
    run nobody "$REHOME" report "$theirs" -o "$BATS_TEST_TMPDIR/mine/own.html"
    [ "$output" = "$BATS_TEST_TMPDIR/mine/own.html" ]
    grep -q 'in the log' "$output"
    [ "$(ls "$theirs")" = "$before" ]
    # Without any writable folder, check still gives the verdict.
    chown 0 "$BATS_TEST_TMPDIR/mine"
    run nobody "$REHOME" check "$theirs"
    [ "$status" = 0 ] || [ "$status" = 3 ]
    run nobody "$REHOME" report "$theirs"
    echo "$output"
    [ "$status" = 73 ]
    [[ "$output" == *"rehome report -o FILE" ]]
}

@test "the progress columns of up stay aligned and within the screen, even with long names" {
    sed -e 's/sub\([12]\)/CUCM-BERLIN-SUB\1/g' -e 's/\bpub\b/CUCM-BERLIN-PUB/' -e 's/pg\([ab]\)/UCCE-BERLIN-PG\1/' \
        "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >"$BATS_TEST_TMPDIR/site.yaml"
    run -0 "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml"
    echo "$output"
    [[ "$output" == *"CUCM-BERLIN-PUB and 2 more "* ]]
    run awk '/^  .* s$/ { print match($0, /callmanager|leader|side|60 phones/), match($0, /[0-9.]+ s$/) }' <<<"$output"
    [ "${#lines[@]}" = 4 ]
    [ "$(sort -u <<<"$output")" = "37 71" ]
}

@test "a run is judged in a state folder that begins with two slashes, as with HOME=/" {
    REHOME_HOME=/$REHOME_HOME "$REHOME" chaos --backend sim --topology small --seed 1 --duration 5s --json | jq_true '.verdict == "pass"'
}
