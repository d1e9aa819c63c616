#!/usr/bin/env bats
# Runs in a folder that a virtual machine shares with its host, as on macOS. Such a file system may refuse to map a file as shared
# memory, which SQLite wants for a write-ahead log.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    strace -o /dev/null true || skip "strace cannot trace here"
    refusing=(strace -f -o "$BATS_TEST_TMPDIR/trace" -e trace=mmap -e inject=mmap:error=ENODEV)
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# strace needs whole paths, and the folder of a run is named after the time and the pid of the command. With -D, the command
# keeps the pid of this subshell.
down_without_shared_memory() (
    local paths=() second
    for second in {0..120}; do
        paths+=(-P "$REHOME_HOME/runs/$(TZ=UTC printf '%(%Y%m%dT%H%M%SZ)T' $((EPOCHSECONDS + second)))-small-$BASHPID/run.db-shm")
    done
    exec "${refusing[@]}" -D "${paths[@]}" "$REHOME" down
)

# is_whole FOLDER: the mapping was refused, and yet the run is one file that can be judged.
is_whole() {
    grep -q INJECTED "$BATS_TEST_TMPDIR/trace"
    [ "$(cd "$1" && echo run.db*)" = run.db ]
    "${refusing[@]}" -P "$1/run.db-shm" "$REHOME" check "$1" --json |
        jq_true '.checks | map(.verdict) | index("pass") and (index("fail") | not)'
}

@test "a simulated run is written without shared memory" {
    local folder=$BATS_TEST_TMPDIR/run
    "${refusing[@]}" -P "$folder/run.db-shm" "$REHOME" sim --scenario subscriber-fails --seeds 1 --profile lab --report "$folder"
    is_whole "$folder"
}

@test "the run of real processes is written without shared memory" {
    rehome_daemons
    "$REHOME" up --topology small --quiet
    down_without_shared_memory
    is_whole "$(readlink -f "$REHOME_HOME/runs/latest")"
}
