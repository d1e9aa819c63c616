#!/usr/bin/env bats
# A process notices by itself that its folder, its log or its database is not the one that it left. It is started here as systemd starts it.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    procs=$cluster/proc
    copy=$BATS_TEST_TMPDIR/copy
    by_hand=()
}

teardown() {
    [ ${#by_hand[@]} = 0 ] || kill "${by_hand[@]}" || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 "$@"; }
down() { rehome down --no-report --quiet; }
has_write() { rehome forward --json | jq_true '.forwards["1040"] == "1041"'; }

# daemon KIND NAME
daemon() {
    exec timeout 60 "$(dirname "$REHOME")/../../node/main/rehome-$1" --name "$2" --topology "$cluster/topology.yaml" \
        --state "$procs/$2" --keys "$cluster/keys" --block "$(jq -r .block "$cluster/cluster.json")"
}

start_by_hand() {
    daemon "$@" >"$BATS_TEST_TMPDIR/$2.journal" 2>&1 3>&- &
    by_hand+=($!)
}

# The command marks a folder after its own kill, but knows nothing of this one.
crash() {
    local name pid
    for name; do
        pid=$(cut -d ' ' -f 1 "$procs/$name/pid")
        kill -KILL "$pid"
        eventually 20 test ! -e "/proc/$pid/exe"
    done
}

put_log_back() { rm -r "$procs/$1/raft" && cp -a "$2" "$procs/$1/raft"; }

# -- An empty folder. --

@test "a node with an empty folder gives no vote to a log that lacks a write" {
    up --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    rehome kill sub1 sub2 --no-wait --quiet
    rehome start pub --no-wait --quiet
    rm -r "$procs/sub1"

    start_by_hand node sub1
    eventually 30 grep -q '"kind":"abstains".*its folder was empty' "$procs/sub1/events.jsonl"
    run -75 rehome wait 'nodes[0].raft.state == leader' --timeout 2s
    rehome start sub2 --no-wait --quiet
    eventually 30 has_write
    eventually 30 test ! -e "$procs/sub1/abstains"
}

@test "empty folders begin a new cluster if they are told of its first start, and only once" {
    up --quiet
    down
    rm -r "$procs"/{pub,sub1,sub2}
    for name in pub sub1; do
        mkdir "$procs/$name"
        touch "$procs/$name/first-start"
        start_by_hand node $name
    done

    eventually 30 grep -q '"kind":"raft_serving"' "$procs"/{pub,sub1}/events.jsonl
    [[ ! -e "$procs/pub/first-start" && ! -e "$procs/sub1/first-start" ]]
    [[ ! -e "$procs/pub/abstains" && ! -e "$procs/sub1/abstains" ]]
}

@test "the only node of a cluster begins no new log unasked" {
    sed -e '/name: sub[12], role/d' -e 's/\[sub1, sub2\]/[pub]/; s/sub[12]/pub/g' deploy/topologies/small.yaml >"$copy.yaml"
    rehome up --topology "$copy.yaml" --calls-per-second 0 --quiet
    down
    rm -r "$procs/pub"

    run -65 daemon node pub
    eval "${output##*next:}"
    start_by_hand node pub
    eventually 30 grep -q '"kind":"raft_serving"' "$procs/pub/events.jsonl"
}

@test "a controller side with an empty folder waits for its partner" {
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$copy.yaml"
    rehome up --topology "$copy.yaml" --calls-per-second 0 --quiet
    run ! ls "$procs"/*/first-start
    down
    rm -r "$procs/icma"

    start_by_hand icm icma
    eventually 30 grep -q 'waits for icmb' "$BATS_TEST_TMPDIR/icma.journal"
}

# -- An old log. --

@test "a log from earlier in the last start is old, however the node ended" {
    up --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1042 --node sub1 --quiet
    eventually 10 cp -aT "$procs/sub1/raft" "$copy"
    rehome forward 1040 1041 --node sub1 --quiet
    crash sub1 sub2
    put_log_back sub1 "$copy"

    run -65 daemon node sub1
    [[ "$output" == *"is not the log that the node last left"* ]]
    diff -r "$copy" "$procs/sub1/raft"

    run -0 rehome start pub sub1 --no-wait
    [[ "$output" == *"log of sub1 is an old copy"*"waits for sub2"* ]]
    rehome start sub2 --quiet
    eventually 30 has_write
}

@test "two such logs are no majority, and the right ones still count when they return" {
    up --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1042 --node sub1 --quiet
    for name in sub1 sub2; do eventually 10 cp -aT "$procs/$name/raft" "$copy.old.$name"; done
    rehome forward 1040 1041 --node sub1 --quiet
    crash sub1 sub2
    for name in sub1 sub2; do
        cp -a "$procs/$name/raft" "$copy.own.$name"
        put_log_back $name "$copy.old.$name"
    done

    run -69 rehome heal
    down
    run -69 up
    [[ "$output" == *"sub1: its log is an old copy"*"sub2: its log is an old copy"* ]]

    for name in sub1 sub2; do put_log_back $name "$copy.own.$name"; done
    run -0 up
    [[ "$output" != *lost* ]]
    has_write
}

# -- An old database. --

# refuses NAME FILE: `up` refuses the copy of that database and leaves it alone, and accepts the right one.
refuses() {
    mkdir "$copy.own"
    mv "$procs/$1/$2"* "$copy.own"
    cp "$copy" "$procs/$1/$2"
    run -65 up
    [[ "$output" == *"$2"*"is not the database that the process last left"* ]]
    cmp "$copy" "$procs/$1/$2"

    rm "$procs/$1/$2"*
    mv "$copy.own"/* "$procs/$1"
    rmdir "$copy.own"
    up --quiet
    down
}

@test "a database from an earlier start is refused, and so is that of another side" {
    up --quiet
    down
    cp "$procs/icma/icm.db" "$copy"
    cp "$procs/pga/outbox.db" "$copy.outbox"
    up --quiet
    down
    refuses icma icm.db

    cp "$copy.outbox" "$copy"
    refuses pga outbox.db
    cp "$procs/pgb/outbox.db" "$copy"
    refuses pga outbox.db
}

@test "a database from earlier in the last start is refused, and the way out uses no epoch again" {
    epoch() { rehome status --json | jq '[.pg[] | select(.active) | .epoch] | max'; }
    up --quiet
    sqlite3 "$procs/icma/icm.db" ".backup '$copy'"
    rehome pg switch --quiet
    before=$(epoch)
    crash icma
    down
    rm "$procs"/icma/icm.db*
    cp "$copy" "$procs/icma/icm.db"

    run -65 up
    eval "$(grep -o "touch [^;]*" <<<"$output")"
    up --quiet
    [ "$(epoch)" -ge $((before + 100)) ]
    [[ "$(rehome events --kind process_start --node icma)" == *"old copy"* ]]
}

# -- A folder that goes while its process runs. --

none_runs() { [ -z "$(processes_of "$REHOME_HOME")" ]; }

@test "the daemons end when their folders are replaced, and leave the copy alone" {
    up --quiet
    rehome forward 1040 1041 --quiet
    down
    cp -a "$cluster" "$copy"

    for away in "rm -r $cluster" "mv $cluster $copy.moved"; do
        up --quiet
        eventually 10 $away
        cp -a "$copy" "$cluster"
        eventually 20 none_runs
        diff -r "$copy/proc" "$procs"
    done

    up --quiet
    has_write
}
