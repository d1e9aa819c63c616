#!/usr/bin/env bats
# A folder that is put back from a copy counts as a lost disk (wiped.bats), unless all are put back together.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    procs=$REHOME_HOME/clusters/small/proc
    copies=$BATS_TEST_TMPDIR/copies
    mkdir "$copies"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 "$@"; }
healthy() { rehome wait healthy --timeout 60s --quiet; }
forwards_to() { [[ "$(rehome forward 1040 1049 2>&1)" == *"forward 1040 $1"* ]]; }

# The files of a running process come and go.
copy() {
    local name
    for name; do eventually 10 cp -a "$procs/$name" "$copies/"; done
}

put_back() {
    local name
    for name; do
        rm -r "${procs:?}/$name"
        cp -a "$copies/$name" "$procs/"
    done
}

# Only pub and sub1 get a forward, and then no node runs.
write_without_sub2() {
    rehome kill sub2 --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --quiet
    rehome kill pub sub1 --no-wait --quiet
}

waits_for_pub() {
    run -0 rehome start sub1 sub2 --no-wait
    [[ "$output" == *"of sub1 is an old copy"*"waits for pub"* ]]
    run -75 rehome wait 'nodes[2].raft.state == leader' --timeout "$1"

    rehome start pub --quiet
    healthy
    forwards_to 1041
}

@test "a node from an earlier start waits for the others, and no check blames the wait" {
    up --quiet
    rehome kill sub1 --how stop --no-wait --quiet
    copy sub1
    rehome start sub1 --quiet
    write_without_sub2
    put_back sub1

    waits_for_pub 12s # longer than the bound of LIVE-2
    [ -d "$procs/sub1/raft.old-copy" ]
    rehome check --json | jq_true '.verdict != "fail" and (.summary | contains("sub1 came back with an old disk"))'
}

@test "a copy from earlier in the last start is old too, even after a look at the run" {
    up --quiet
    copy sub1
    write_without_sub2
    put_back sub1
    rehome check >/dev/null || true
    waits_for_pub 2s
}

@test "a copy over the files of the folder is old too" {
    up --quiet
    rehome kill sub1 --no-wait --quiet
    copy sub1
    rehome start sub1 --quiet
    write_without_sub2
    cp -a "$copies/sub1/." "$procs/sub1"
    waits_for_pub 2s
}

@test "so is one from while the node ran, and its log alone" {
    up --quiet
    for part in . raft; do
        rehome forward 1040 off --quiet
        copy sub1
        write_without_sub2
        cp -a "$copies/sub1/$part/." "$procs/sub1/$part"
        waits_for_pub 1s
        eventually 30 test ! -e "$procs/sub1/abstains"
        rm -r "$copies/sub1"
    done
}

@test "a node that starts without the command refuses an old log" {
    up --quiet
    copy sub1
    mapfile -d '' words <"/proc/$(cut -d ' ' -f 1 "$procs/sub1/pid")/cmdline"
    rehome kill sub1 --no-wait --quiet
    rm -r "$procs/sub1/raft"
    cp -a "$copies/sub1/raft" "$procs/sub1"

    run -65 timeout 30 "${words[@]}"
    [[ "$output" == *"is not the log that the node last left"* ]]
    diff -r "$copies/sub1/raft" "$procs/sub1/raft"
}

@test "a start that is killed before its first event leaves no old folder" {
    up --quiet
    rehome kill sub1 --no-wait --quiet
    echo 2 >"$procs/sub1/incarnation"

    run -0 rehome start sub1
    [[ "$output" != *"old copy"* && ! -e "$procs/sub1/raft.old-copy" ]]
}

@test "all folders start together with what they held, but those of the nodes alone need a recovery" {
    up --quiet
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    copy pub sub1 sub2 pga pgb icma fleet recorder
    up --quiet
    forwards_to 1041
    rehome down --no-report --quiet

    put_back pub sub1 sub2 pga pgb icma fleet recorder
    run -0 up
    [[ "$output" == *"every folder is an old copy"* && "$output" != *"lost"* ]]
    [ "$(cat "$procs/pga/incarnation")" -gt 2 ]
    forwards_to 1041

    rehome kill pub sub1 sub2 --no-wait --quiet
    put_back pub sub1 sub2
    run -69 rehome heal
    [[ "$output" == *"sub2: its folder is an old copy"* ]]
    eval "$(sed -n 's/.* lacks: //p' <<<"$output") --yes"
    rehome heal --quiet
    healthy
    forwards_to 1041
}

ALL=(pub sub1 sub2 pga pgb icma fleet recorder)

copy_all_with_a_forward() {
    up --quiet
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    copy "${ALL[@]}"
}

@test "all folders go on from a copy that is older than a recovery, unless a restore follows it" {
    copy_all_with_a_forward
    up --quiet
    rehome forward 1040 1042 --node sub2 --quiet
    rehome kill pub sub1 --no-wait --quiet
    rehome raft recover sub2 --yes --quiet
    rehome raft backup "$BATS_TEST_TMPDIR/backup" --quiet
    rehome down --no-report --quiet

    put_back "${ALL[@]}"
    run -0 up
    [[ "$output" == *"carried.abandoned"* ]]
    forwards_to 1041
    rehome raft --json | jq_true 'all(.nodes[]; .member == "voter")'
    rehome down --no-report --quiet

    put_back "${ALL[@]}"
    rehome raft restore "$BATS_TEST_TMPDIR/backup" --yes --quiet
    up --quiet
    forwards_to 1042
}

@test "a copy from before an edit is refused, until it has the topology of that time" {
    copy_all_with_a_forward
    cp "$procs/../topology.yaml" "$copies"
    up --phones 62 --quiet
    rehome forward 1040 1042 --quiet
    rehome down --no-report --quiet
    put_back "${ALL[@]}"

    run -78 up --phones 62
    run -78 up
    [[ "$output" == *"before its last edit"*"topology.yaml"* ]]
    diff -r "$copies/sub1/raft" "$procs/sub1/raft"

    cp "$copies/topology.yaml" "$procs/.."
    rm "$procs/../carried"
    up --quiet
    forwards_to 1041
}

@test "an old log in which a node is the only voter does not let it lead" {
    up --quiet
    rehome kill pub sub1 --no-wait --quiet
    rehome raft recover sub2 --yes --quiet
    rehome kill sub2 --how stop --no-wait --quiet
    copy sub2
    rehome start sub2 pub sub1 --quiet
    rehome raft promote pub --quiet
    rehome raft promote sub1 --quiet
    rehome forward 1040 1041 --node pub --quiet

    # The command cannot know the age of this copy, so only the user's marker tells of the loss.
    rehome kill sub2 --no-wait --quiet
    cp "$procs/sub2/start-mark" "$copies/sub2/raft"
    rm -r "$procs"/sub2/{raft,reached}
    cp -a "$copies/sub2/raft" "$procs/sub2"
    touch "$procs/sub2/abstains"
    rehome start sub2 --no-wait --quiet
    grep 'event=raft_old_log' "$procs/sub2/log"
    healthy
    [[ "$(rehome forward 1040 1042 --node sub2 2>&1)" == *"forward 1040 1041"* ]]
}

@test "a spare that was emptied is no reason to keep an old log" {
    sed '/name: sub2, role/a\  - {name: sub3, role: subscriber, host: 4, services: [callmanager], member: false}' \
        deploy/topologies/small.yaml >"$copies/site.yaml"
    rehome up --topology "$copies/site.yaml" --calls-per-second 0 --quiet
    rehome kill sub1 sub3 --how stop --no-wait --quiet
    copy sub1
    rm -r "$procs/sub3"
    rehome start sub1 sub3 --quiet
    rehome kill sub1 --no-wait --quiet
    put_back sub1

    run -0 rehome start sub1
    [[ "$output" == *"raft.old-copy"* ]]
}

@test "a recovery keeps the log of a survivor whose folder is old" {
    up --quiet
    rehome forward 1040 1041 --node sub2 --quiet
    rehome kill sub2 --how stop --no-wait --quiet
    copy sub2
    rehome start sub2 --quiet
    rehome kill pub sub1 sub2 --no-wait --quiet
    put_back sub2

    rehome raft recover sub2 --yes --quiet
    rehome start pub sub1 --quiet
    healthy
    forwards_to 1041
}

# The copy of sub2 has a forward. It starts while pub and sub1 are down, and so sets its log aside.
start_old_sub2_alone() {
    up --quiet
    rehome forward 1040 1041 --node sub2 --quiet
    rehome kill sub2 --how stop --no-wait --quiet
    copy sub2
    rehome start sub2 --quiet
    rehome kill pub sub1 sub2 --no-wait --quiet
    put_back sub2

    run -0 rehome start sub2 --no-wait
    [[ "$output" == *"raft.old-copy"* ]]
}

@test "a backup and a recovery use the log that was set aside" {
    start_old_sub2_alone
    rm -r "$procs"/{pub,sub1}
    run -69 rehome raft backup "$BATS_TEST_TMPDIR/backup" --quiet
    jq_true '.complete == false and .forwards["1040"] == "1041"' <"$BATS_TEST_TMPDIR/backup"

    run -0 rehome raft recover sub2 --yes
    [[ "$output" == *"1 forward"*"raft.old-copy"* ]]
    forwards_to 1041
}

@test "a stopped cluster is recovered from that log too, even if no new one is in its place" {
    start_old_sub2_alone
    rehome down --no-report --quiet
    rm -r "$procs"/{pub,sub1} "$procs"/sub2/{raft,joined}

    rehome raft recover sub2 --yes --quiet
    up --no-wait --quiet
    eventually 30 forwards_to 1041
}

@test "empty nodes begin no new log while an old one is set aside, and none of them is a survivor" {
    start_old_sub2_alone
    rm -r "$procs"/{pub,sub1}
    run -69 rehome start pub sub1 --no-wait
    [[ "$output" == *"sub2: it has not got the log back"*"rehome raft recover sub2"* ]]

    run -65 rehome raft recover pub --yes
    [[ "$output" == *"sub2 has the log of an old copy"*"rehome raft recover sub2" ]]
    rehome raft recover sub2 --yes --quiet
    forwards_to 1041
}

@test "a log that was set aside before an edit is not offered for a recovery, and the edit's state is no log either" {
    start_old_sub2_alone
    rehome start pub sub1 --quiet
    healthy
    rehome down --no-report --quiet
    up --phones 62 --quiet
    rehome down --no-report --quiet
    rm -r "$procs"/{pub,sub1,sub2}/{raft,joined}

    run -69 up --phones 62
    [[ "$output" == *"rehome raft restore FILE"* && "$output" != *"raft recover"* ]]
    [ -d "$procs/sub2/raft.old-copy" ]
}

# bats test_tags=long
@test "an old PG side and an old controller side lose no record, and repeat no epoch" {
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    more_records() { rehome wait "icm[0].tcd_rows >= $(rehome status --json | jq '.icm[1].tcd_rows + 5')" --timeout 60s --quiet; }

    for name in pga icma; do
        more_records
        copy "$name"
        rehome kill pg:active --for 1s --quiet
        more_records
        rehome kill icma icmb pga pgb --no-wait --quiet
        put_back "$name"

        run -0 rehome start icma pga pgb --no-wait
        [[ "$output" == *"$name is an old copy"* ]]
        rehome start icmb --quiet
        healthy
    done

    more_records
    rehome down --verdict
}

@test "the records of an old controller side are not judged until it has started again" {
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
    tcd_2() { { rehome check --json || true; } | jq -r '.checks[] | select(.id == "TCD-2").verdict'; }

    rehome kill icma --how stop --no-wait --quiet
    copy icma
    rehome start icma --quiet
    rehome wait "icm[0].tcd_rows >= $(rehome status --json | jq '.icm[0].tcd_rows + 3')" --timeout 60s --quiet
    rehome kill icma --how stop --no-wait --quiet
    put_back icma
    [ "$(tcd_2)" = inconclusive ]

    rehome start icma --quiet
    healthy
    records_pass() { [ "$(tcd_2)" = pass ]; }
    eventually 30 records_pass
}
