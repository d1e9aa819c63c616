#!/usr/bin/env bats
# Damaged state files of a cluster: `up` names the file and the damage, exits with the documented code, and leaves
# nothing running. After a repair the cluster starts again.

bats_require_minimum_version 1.5.0
load helper

setup_file() {
    rehome_find
    rehome_daemons
    export REHOME_HOME="$BATS_FILE_TMPDIR/home"
    # A node that is stopped on a busy disk leaves its segment open, and closes it at the next start.
    for _ in 1 2 3; do
        "$REHOME" up --topology small --quiet
        "$REHOME" down --no-report --quiet
        ! compgen -G "$REHOME_HOME/clusters/small/proc/sub1/raft/0000000000000002-*" >/dev/null || break
    done
    cp -a "$REHOME_HOME/clusters/small" "$BATS_FILE_TMPDIR/whole"
}

setup() {
    rehome_find
    cluster="$REHOME_HOME/clusters/small"
    mkdir -p "$REHOME_HOME/clusters"
    mend
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

mend() {
    rm -rf "$cluster"
    cp -a "$BATS_FILE_TMPDIR/whole" "$cluster"
}

# overwrite FILE OFFSET BYTES: BYTES are octal escapes, as for printf.
overwrite() {
    # shellcheck disable=SC2059 # the bytes are the format
    printf "$3" | dd of="$cluster/$1" bs=1 seek="$2" conv=notrunc status=none
}

has_records() { # has_records N: the controller has written so many rows
    [ "$(sqlite3 "$cluster/proc/icma/icm.db" 'SELECT count(*) FROM Termination_Call_Detail')" -ge "$1" ]
}

# refused CODE FILE WORDS: `up` must exit with CODE, print FILE and WORDS on one line, and leave nothing running.
refused() {
    run --separate-stderr timeout 60 "$REHOME" up --topology small
    echo "$stderr"
    [ "$status" = "$1" ]
    [ -z "$output" ]
    grep -F "$cluster/$2" <<<"$stderr" | grep -qF "$3"
    [[ "$stderr" == *$'\n  next:  '* ]]
    run processes_of "$REHOME_HOME"
    [ -z "$output" ]
}

# Run the command that the error advises, unchanged; the cluster must become healthy.
the_advice_helps() {
    local advice
    advice=$(grep '^  next:  ' <<<"$stderr" | tail -n 1)
    advice=${advice#  next:  }
    echo "$advice"
    [[ "$advice" != *--destroy* ]]
    rehome() { "$REHOME" "$@"; }
    eval "$advice"
    eventually 20 "$REHOME" status
}

@test "a cluster with undamaged state starts" {
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
}

# -- The log of Raft. --

segment() {
    (cd "$cluster" && ls proc/sub1/raft/0000000000000002-*)
}

@test "up exits 65 for a Raft log with a flipped byte, and succeeds once the byte is restored" {
    overwrite "$(segment)" 300 '\377'
    refused 65 "$(segment)" "is damaged or truncated at byte"
    the_advice_helps
    run "$REHOME" down --no-report
    mend
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
}

@test "up exits 65 for a truncated Raft log" {
    truncate -s 700 "$cluster/$(segment)"
    refused 65 "$(segment)" "is damaged or truncated at byte"
}

@test "up exits 65 for a Raft log with a missing segment" {
    rm "$cluster"/proc/sub1/raft/0000000000000001-*
    refused 65 "$(segment)" "has a gap before it"
}

@test "up exits 65 if a node that has voted lost its Raft log, until that is put back" {
    rm -r "$cluster/proc/sub1/raft"
    refused 65 proc/sub1/raft "the log is gone"

    # That try has left the mark of the folder as it was, so the log is still its own.
    cp -a "$BATS_FILE_TMPDIR/whole/proc/sub1/raft" "$cluster/proc/sub1"
    run -0 "$REHOME" up --topology small
    [[ "$output" != *lost* ]]
}

@test "up exits 65 for truncated Raft metadata (term and vote)" {
    truncate -s 10 "$cluster/proc/sub1/raft/metadata1" "$cluster/proc/sub1/raft/metadata2"
    refused 65 proc/sub1/raft/metadata1 "is missing or cut short"
}

@test "up exits 65 for an impossibly high Raft term" {
    overwrite proc/sub1/raft/metadata1 22 '\377'
    overwrite proc/sub1/raft/metadata2 22 '\377'
    refused 65 proc/sub1/raft/metadata "an impossibly high term"
}

@test "up exits 65 for a corrupt Raft snapshot" {
    head -c 100 /dev/zero >"$cluster/proc/sub1/raft/snapshot-2-9-12345"
    head -c 100 /dev/zero >"$cluster/proc/sub1/raft/snapshot-2-9-12345.meta"
    refused 65 proc/sub1/raft/snapshot-2-9-12345.meta "is damaged"
}

@test "up exits 65 for a corrupt mark file of the Raft log" {
    overwrite proc/sub1/raft/mark 9 '\377'
    refused 65 proc/sub1/raft/mark "is damaged"
}

@test "up exits 74 if the folder of the Raft log is a file" {
    rm -r "$cluster/proc/sub1/raft"
    touch "$cluster/proc/sub1/raft"
    refused 74 proc/sub1/raft "cannot be listed"
}

# -- Databases. --

@test "up exits 65 for an outbox that is not a database" {
    head -c 9000 /dev/zero >"$cluster/proc/pga/outbox.db"
    refused 65 proc/pga/outbox.db "file is not a database"
    the_advice_helps
}

@test "up exits 65 for an outbox with torn pages" {
    overwrite proc/pga/outbox.db 4096 '\377\377\377\377\377\377\377\377'
    overwrite proc/pga/outbox.db 8192 '\377\377\377\377\377\377\377\377'
    refused 65 proc/pga/outbox.db "its pages contradict each other"
}

@test "up exits 65 for a truncated outbox" {
    truncate -s 5000 "$cluster/proc/pga/outbox.db"
    refused 65 proc/pga/outbox.db "malformed"
}

@test "start exits 65 for call records with a torn page, and the advised repair keeps the readable rows" {
    "$REHOME" up --topology small --quiet --calls-per-second 10
    eventually 60 has_records 50
    "$REHOME" kill icma --quiet
    local db="$cluster/proc/icma/icm.db" before
    before=$(sqlite3 "$db" 'PRAGMA wal_checkpoint(TRUNCATE); SELECT count(*) FROM Termination_Call_Detail' | tail -n 1)
    overwrite proc/icma/icm.db $((4096 * ($(sqlite3 "$db" 'PRAGMA page_count') / 2))) '\377\377\377\377\377\377\377\377'
    run --separate-stderr timeout 60 "$REHOME" start icma
    echo "$stderr"
    [ "$status" = 65 ]
    the_advice_helps
    [ "$(sqlite3 "$db" 'SELECT count(*) FROM Termination_Call_Detail')" -ge $((before / 2)) ]
}

same_records() { # of both controller sides, and some
    local a b
    a=$(sqlite3 "$cluster/proc/icma/icm.db" 'SELECT count(*), total(RecoveryKey) FROM Termination_Call_Detail')
    b=$(sqlite3 "$cluster/proc/icmb/icm.db" 'SELECT count(*), total(RecoveryKey) FROM Termination_Call_Detail')
    [[ "$a" == "$b" && "${a%%|*}" -ge "$1" ]]
}

@test "start exits 65 for damaged call records of one controller side, and the other side restores the rows" {
    cluster="$REHOME_HOME/clusters/duplex-icm"
    "$REHOME" up --topology duplex-icm --phones 60 --agents 20 --calls-per-second 10 --quiet
    eventually 60 same_records 50
    "$REHOME" kill icmb --quiet
    sqlite3 "$cluster/proc/icmb/icm.db" 'PRAGMA wal_checkpoint(TRUNCATE)'
    overwrite proc/icmb/icm.db 8192 '\377\377\377\377\377\377\377\377'
    run --separate-stderr timeout 60 "$REHOME" start icmb
    echo "$stderr"
    [ "$status" = 65 ]
    the_advice_helps
    "$REHOME" traffic off --quiet
    eventually 60 same_records 50
}

@test "start exits 75 for a locked database, reports no damage, and succeeds once the lock is released" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill icma --quiet
    local db="$cluster/proc/icma/icm.db"
    mkfifo "$BATS_TEST_TMPDIR/hold"
    sqlite3 "$db" <"$BATS_TEST_TMPDIR/hold" >"$BATS_TEST_TMPDIR/held" 3>&- &
    local holder=$!
    exec 4>"$BATS_TEST_TMPDIR/hold"
    echo "PRAGMA locking_mode=EXCLUSIVE; BEGIN EXCLUSIVE; SELECT 'held';" >&4
    eventually 10 grep -q held "$BATS_TEST_TMPDIR/held"
    run --separate-stderr timeout 60 "$REHOME" start icma
    exec 4>&-
    wait "$holder" || true
    echo "$stderr"
    [ "$status" = 75 ]
    [[ "$stderr" == *"database is locked"* ]]
    [[ "$stderr" != *damaged* ]]
    [[ "$stderr" != *--destroy* ]]
    run "$REHOME" start icma
    [ "$status" = 0 ]
}

@test "up exits 65 if the logger's database belongs to another program" {
    rm "$cluster/proc/icma/icm.db"
    sqlite3 "$cluster/proc/icma/icm.db" "CREATE TABLE theirs(something)"
    refused 65 proc/icma/icm.db "another program or version"
}

@test "up exits 65 for a run file that is not a database" {
    echo "this is no database, however one looks at it" >"$cluster/proc/recorder/run.db"
    refused 65 proc/recorder/run.db "damaged"
    the_advice_helps
}

# -- Small files. --

@test "up exits 65 for an incarnation file that holds no number" {
    echo many >"$cluster/proc/sub1/incarnation"
    refused 65 proc/sub1/incarnation "cannot be read as a count of starts"
    the_advice_helps
}

@test "up exits 65 for a secret key file that is not a certificate" {
    echo hello >"$cluster/keys/sub1.cert_secret"
    refused 65 keys/sub1.cert_secret "no certificate"
}

@test "up exits 65 for the secret key of another process" {
    cp "$cluster/keys/sub2.cert_secret" "$cluster/keys/sub1.cert_secret"
    refused 65 keys/sub1.cert_secret "no secret key that matches"
    the_advice_helps
}

@test "up regenerates empty key files, and rebuilds a damaged public key from its secret key" {
    : >"$cluster/keys/sub2.cert"
    : >"$cluster/keys/sub2.cert_secret"
    echo hello >"$cluster/keys/sub1.cert"
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
    cmp "$cluster/keys/sub1.cert" "$BATS_FILE_TMPDIR/whole/keys/sub1.cert" ||
        diff <(grep public-key "$cluster/keys/sub1.cert") <(grep public-key "$BATS_FILE_TMPDIR/whole/keys/sub1.cert")
}

@test "up exits 78 for a secret key that others can read, and advises chmod 600" {
    chmod 644 "$cluster/keys/sub1.cert_secret"
    refused 78 keys/sub1.cert_secret "chmod 600"
    mend
    chmod 640 "$cluster/keys/operator.cert_secret"
    refused 78 keys/operator.cert_secret "chmod 600"
}

@test "up tolerates a truncated last line in an event file, and stale or invalid pid files" {
    printf '{"at_us":' >>"$cluster/proc/sub1/events.jsonl"
    echo "1 1" >"$cluster/proc/sub1/pid"
    echo "what?" >"$cluster/proc/sub2/pid"
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
    run "$REHOME" status
    [ "$status" = 0 ]
}

# -- A cluster that runs. --

@test "start reports a Raft log that was damaged while its node was down, and the other nodes keep running" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub2 --quiet
    overwrite proc/sub2/raft/mark 9 '\377'
    run --separate-stderr timeout 60 "$REHOME" start sub2
    echo "$stderr"
    [ "$status" = 65 ]
    grep -F "$cluster/proc/sub2/raft/mark" <<<"$stderr" | grep -qF "is damaged"
    run --separate-stderr "$REHOME" status --json
    [ "$status" = 1 ]
    [ "$(jq -r '[.nodes[] | select(.state == "up")] | length' <<<"$output")" = 2 ]
    # After the advised repair the node has no log. The leader must send the whole log, despite its old match index.
    run --separate-stderr timeout 60 "$REHOME" start sub2
    the_advice_helps
}

@test "a node that lost all its state restarts with a higher incarnation than its peers remember" {
    "$REHOME" up --topology small --quiet
    for _ in 1 2; do
        "$REHOME" kill sub2 --quiet
        "$REHOME" start sub2 --quiet
    done
    "$REHOME" kill sub2 --quiet
    before=$(cat "$cluster/proc/sub2/incarnation")
    rm -r "$cluster/proc/sub2" "$cluster/events.jsonl.sub2" # so the command cannot tell it of the loss
    "$REHOME" start sub2 --quiet
    has_outlived() { [ "$(cat "$cluster/proc/sub2/incarnation")" -gt "$before" ]; }
    eventually 20 has_outlived
    eventually 20 "$REHOME" status
}

calls_of_sub1() {
    "$REHOME" events --kind call_begin | grep how=dialled | grep -o 'call=02[0-9a-f]*'
}

sub1_made_over() {
    [ "$(calls_of_sub1 | wc -l)" -gt "$1" ]
}

# wipe_sub1 POLICY [NODE...]: sub1 loses its folder in its first life, and returns while the NODEs are down.
wipe_sub1() {
    rm -r "$cluster"
    { cat deploy/topologies/small.yaml && echo "policies: {partition: $1}"; } >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    eventually 30 sub1_made_over 5
    for node in sub1 "${@:2}"; do
        "$REHOME" kill "$node" --no-wait --quiet
    done
    rm -r "$cluster/proc/sub1" "$cluster/events.jsonl.sub1" # so the command cannot tell it of the loss
    before=$(calls_of_sub1 | wc -l)
    "$REHOME" start sub1 --quiet
    eventually 60 sub1_made_over $((before + 5))
}

@test "a node that lost all its state in its first life repeats no incarnation and no call id" {
    for policy in refuse islands; do
        wipe_sub1 "$policy"
        [ -z "$(calls_of_sub1 | sort | uniq -d)" ]
        [ "$(cat "$cluster/proc/sub1/incarnation")" = 2 ]
        "$REHOME" down --no-report --quiet
    done
}

@test "a node that lost all its state, and serves as an island, repeats no call id" {
    wipe_sub1 islands pub sub2
    [ -z "$(calls_of_sub1 | sort | uniq -d)" ]
}

@test "a node whose disk fails exits and logs the reason, status reports the exit, and the other nodes keep running" {
    command -v cc >/dev/null || skip "no compiler"
    cc -shared -fPIC -x c -o "$BATS_TEST_TMPDIR/disk.so" - -ldl <<<'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>
#define BREAKS(name) int name(int fd) { \
    if (access(getenv("BROKEN"), F_OK) == 0) { errno = EIO; return -1; } \
    return ((int (*)(int))dlsym(RTLD_NEXT, #name))(fd); }
BREAKS(fsync)
BREAKS(fdatasync)'
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --quiet
    BROKEN="$BATS_TEST_TMPDIR/broken" LD_PRELOAD="$BATS_TEST_TMPDIR/disk.so" "$REHOME" start sub1 --quiet
    touch "$BATS_TEST_TMPDIR/broken"
    # Another leader means another term, which goes to disk.
    for node in pub sub2; do
        "$REHOME" kill "$node" --quiet
        "$REHOME" start "$node" --quiet
    done
    eventually 20 sh -c '[ "$("$REHOME" status --json | jq ".gone | length")" = 1 ]'
    run --separate-stderr "$REHOME" status
    echo "$output"
    [[ "$output" == *"gone   sub1 ended by itself: input or output failed "*"start sub1"* ]]
    grep -F "event=raft_failed" "$cluster/proc/sub1/log" | grep -F "i/o error"
    "$REHOME" start sub1 --quiet
    eventually 30 "$REHOME" status
}

@test "status exits 78 if the topology file changed under a running cluster, and down still stops the cluster" {
    "$REHOME" up --topology small --quiet
    sed -i 's/^name: .*/&\n# changed/; s/count: 60/count: 50/' "$cluster/topology.yaml"
    run -1 cmp "$cluster/topology.yaml" "$BATS_FILE_TMPDIR/whole/topology.yaml"
    run "$REHOME" status
    echo "$output"
    [ "$status" = 78 ]
    [[ "$output" == *"$cluster/topology.yaml"* ]]
    echo "{" >"$cluster/topology.yaml"
    run "$REHOME" down --no-report
    echo "$output"
    [ "$status" = 78 ]
    run processes_of "$REHOME_HOME"
    [ -z "$output" ]
}

@test "up refuses an edit while the kept topology is damaged or missing, and the last topology repairs it" {
    spoil() { echo "{" >>"$1"; }

    for harm in spoil rm; do
        mend
        "$harm" "$cluster/topology.yaml"
        "$REHOME" down --no-report --quiet || true # it writes cluster.json again
        before=$(cat "$cluster/topology.yaml" 2>&1 || true)

        run -78 "$REHOME" up --topology small --phones 70
        [ "$(cat "$cluster/topology.yaml" 2>&1)" = "$before" ]
        [[ "$output" == *"$cluster/topology.yaml is missing or damaged"* ]]

        "$REHOME" up --topology small --quiet
        cmp "$cluster/topology.yaml" "$BATS_FILE_TMPDIR/whole/topology.yaml"
        "$REHOME" down --no-report --quiet
    done
}

@test "status exits 65 for a corrupt cluster.json, and down still stops the cluster" {
    "$REHOME" up --topology small --quiet
    echo "{" >"$cluster/cluster.json"
    run "$REHOME" status
    [ "$status" = 65 ]
    [[ "$output" == *"$cluster/cluster.json:"* ]]
    run "$REHOME" down --no-report
    run processes_of "$REHOME_HOME"
    [ -z "$output" ]
    run "$REHOME" up --topology small --quiet
    echo "$output"
    [ "$status" = 0 ]
    echo "{" >"$cluster/cluster.json"
    run "$REHOME" down --destroy --no-report
    [ "$status" = 0 ]
    [ ! -e "$cluster" ]
}
