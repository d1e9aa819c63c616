#!/usr/bin/env bats
# A folder says whose it is. That of another cluster is set aside, and counts as a lost disk (wiped.bats). So does a copy of another
# process's folder; folders.bats has the cases in which that is no mere copy.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    procs=$cluster/proc
    copies=$BATS_TEST_TMPDIR/copies
    by_hand=
}

teardown() {
    [ -z "$by_hand" ] || kill "$by_hand" || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 "$@"; }
healthy() { rehome wait healthy --timeout 60s --quiet; }
ends_well() { rehome down --json | jq_true '.verdict != "fail"'; }
replace() { rm -r "${procs:?}/$1" && cp -a "$2" "$procs/$1"; }
reads() { rehome forward --node "$1" --read linearizable --json | jq_true ".forwards[\"1040\"] == \"$2\""; }

all_read() {
    local name
    for name in pub sub1 sub2; do eventually 30 reads "$name" "$1"; done
}

# The earlier cluster has started more often, and has a later term and another forward.
begin_after_another_cluster() {
    up --quiet
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    up --quiet
    rehome down --no-report --quiet
    cp -a "$procs" "$copies"
    rehome down --destroy --no-report --quiet

    up --quiet
    rehome forward 1040 1050 --quiet
}

# As systemd does it, with the command line of the process.
restart_by_hand_with() {
    local words
    mapfile -d '' words <"/proc/$(cut -d ' ' -f 1 "$procs/sub1/pid")/cmdline"
    rehome kill sub1 --no-wait --quiet
    replace sub1 "$1"

    "${words[@]}" >"$BATS_TEST_TMPDIR/journal" 2>&1 3>&- &
    by_hand=$!
}

has_own_log_again() { rehome events --kind abstains --node sub1 | grep -q 'it has the log again'; }

@test "the folder of an earlier cluster is set aside whole, and no node takes its forward" {
    begin_after_another_cluster
    rehome kill sub1 --no-wait --quiet
    replace sub1 "$copies/sub1"

    run -0 rehome start sub1
    [[ "$output" == *"is that of sub1 in another cluster"*".foreign-sub1-"* ]]
    diff -r "$copies/sub1/raft" "$procs"/sub1/.foreign-sub1-*/raft
    cmp "$copies/sub1/events.jsonl" "$procs"/sub1/.foreign-sub1-*/events.jsonl.foreign
    healthy
    all_read 1050

    [[ "$(rehome events --kind abstains)" == *"its folder was foreign"*"it has the log again"* ]]
    ends_well
}

@test "a node that starts without the command sets such a folder aside by itself" {
    begin_after_another_cluster
    restart_by_hand_with "$copies/sub1"

    eventually 30 has_own_log_again
    grep 'event=folder_foreign of="sub1 in another cluster' "$BATS_TEST_TMPDIR/journal"
    diff -r "$copies/sub1/raft" "$procs"/sub1/.foreign-sub1-*/raft
    reads pub 1050
}

@test "on a host without the cluster's id, the greetings of the other nodes tell it" {
    begin_after_another_cluster
    rm "$cluster/cluster.id"
    restart_by_hand_with "$copies/sub1"

    eventually 30 has_own_log_again
    grep 'event=raft_other_cluster peer=pub' "$BATS_TEST_TMPDIR/journal"
    [ "$(cut -d ' ' -f 2 "$procs"/{pub,sub1}/identity | uniq | wc -l)" = 1 ]
    reads pub 1050
}

@test "a neighbour's folder, or its log alone, gives no vote to a log that lacks a write" {
    up --quiet
    for part in "" /raft; do
        rehome forward 1040 off --quiet
        rehome kill sub2 --no-wait --quiet
        eventually 30 rehome forward 1040 1041 --quiet
        rehome kill pub sub1 --no-wait --quiet
        replace "sub1$part" "$procs/sub2$part"

        run -0 rehome start sub1 sub2 --no-wait
        [[ "$output" == *"of sub1 is that of sub2"*"waits for pub"* ]]
        rehome start pub --quiet
        healthy
        all_read 1041
    done
    ends_well
}

@test "the events in the folder of a neighbour that runs are not judged, also if it is copied over the files" {
    up --quiet
    rehome kill sub1 --no-wait --quiet
    eventually 10 cp -a "$procs/pub/." "$procs/sub1"
    rehome check --json | jq_true 'all(.checks[]; .id != "PROC-1" or .verdict == "pass")'

    rehome start sub1 --quiet
    healthy
    ends_well
}

@test "if a neighbour's log is all that is left, it must go back to its place, and a recovery then uses it" {
    up --quiet
    rehome forward 1040 1041 --node sub2 --quiet
    rehome kill pub sub1 sub2 --no-wait --quiet
    replace sub1 "$procs/sub2"
    rm -r "$procs"/{pub,sub2}

    run -65 rehome raft recover sub1 --yes
    [[ "$output" == *"$procs/sub1 belongs at $procs/sub2"* ]]
    run -65 rehome start sub1 --no-wait
    mv "$procs/sub1" "$procs/sub2"
    rehome raft recover sub2 --yes --quiet
    eventually 30 reads sub2 1041
}

@test "a node that starts without the command refuses a neighbour's folder, and moves nothing" {
    up --quiet
    rehome kill sub2 --no-wait --quiet
    restart_by_hand_with "$procs/sub2"

    wait "$by_hand" || code=$?
    by_hand=
    [ "$code" = 65 ]
    grep 'it holds the state of sub2' "$BATS_TEST_TMPDIR/journal"
    diff -r "$procs/sub2" "$procs/sub1"
}

@test "a folder without a stamp is a stranger's where there was one" {
    begin_after_another_cluster
    rehome kill sub1 --no-wait --quiet
    rm "$copies"/sub1/{,raft/}{identity,start-mark}
    replace sub1 "$copies/sub1"

    run -0 rehome start sub1
    [[ "$output" == *"not from this cluster's history"* ]]
    healthy
    all_read 1050
    ends_well
}

@test "the folders of an earlier cluster go on if all are put back, and so do those of a cluster that has lost its id" {
    begin_after_another_cluster
    rehome down --no-report --quiet
    for name in pub sub1 sub2 pga pgb icma; do replace "$name" "$copies/$name"; done

    run -0 up
    [[ "$output" == *"those of another cluster"* && "$output" != *"lost"* ]]
    all_read 1041

    rehome down --no-report --quiet
    rm -r "$cluster"/{cluster.id,keys}
    run -0 up
    [[ "$output" != *"lost"* ]]
    all_read 1041
}

@test "the folders of its nodes alone go on only when those of today's sides are out of the way" {
    begin_after_another_cluster
    rehome down --no-report --quiet
    for name in pub sub1 sub2; do replace "$name" "$copies/$name"; done

    run -69 up
    [[ "$output" == *"pub: its folder is that of another cluster"* ]]
    mv "$procs"/{pga,pgb,icma} "$BATS_TEST_TMPDIR"
    run -0 up
    [[ "$output" == *"those of another cluster"* ]]
    all_read 1041
    ends_well
}

# As when a cluster of 1.4 runs, and only its fleet is started again by this release.
@test "a cluster without an id takes that of a fleet, if no other folder has one" {
    up --quiet
    rehome down --no-report --quiet
    rm "$cluster"/{cluster.id,marks.json} "$procs"/{pub,sub1,sub2,pga,pgb,icma,*/raft}/{identity,start-mark}

    run -0 up
    [[ "$output" != *"another cluster"* ]]
}

# bats test_tags=long
@test "a controller side with its partner's folder, or without its database, gets every record back" {
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    more_records() { rehome wait "icm[1].tcd_rows >= $(rehome status --json | jq '.icm[0].tcd_rows + 3')" --timeout 60s --quiet; }

    more_records
    rehome kill icmb --how stop --no-wait --quiet
    rm "$procs"/icmb/icm.db*
    rehome start icmb --quiet
    more_records
    rehome check --json | jq_true '.verdict != "fail" and (.summary | contains("icmb came back with an incomplete disk"))'

    rehome kill icmb --how stop --no-wait --quiet
    eventually 10 replace icmb "$procs/icma"
    run -0 rehome start icmb
    [[ "$output" == *"of icmb is that of icma"* ]]
    more_records
    healthy
    rehome down --verdict
}
