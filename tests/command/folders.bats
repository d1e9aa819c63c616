#!/usr/bin/env bats
# `up` goes on only if nothing can be lost. tests/machines/folders.bats plays such cases on other machines.

bats_require_minimum_version 1.5.0
load helper
load folder_cases

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology "$BATS_TEST_TMPDIR/site.yaml" "$@"; }
folder_of() { echo "$cluster/proc/$1"; }

@test "whatever the folders are, up keeps every write and record, or refuses and changes none" {
    make_history
    play 65 "of sub1 is that of sub2: */proc/sub1 belongs at */proc/sub2" sub1=sub2 sub2=sub1
    play 65 "of pga is that of pgb*of icmb is that of icma" pga=pgb pgb=pga icma=empty icmb=icma
    play 65 "folder of icma * abandoned" icma=later
    play 69 "sub1: its log is an old copy*put the folders back*recover pub*restore FILE*down --destroy" sub1=old-log sub2=empty
    play 0 "of sub1 is not from this cluster's history" sub1=later icmb=older
}

# bats test_tags=long
@test "so it does in more cases" {
    make_history
    play 69 "no majority" pub=older sub1=older sub2=older
    play 69 "no majority" pub=stranger sub1=stranger sub2=stranger
    play 69 "no majority" sub1=later sub2=later
    play 65 "of pub is that of sub1" pub=sub1 sub1=older
    play 65 "of icma is that of icmb" icma=icmb icmb=icma
    play 65 "folder of pga * abandoned" pga=later
    play 0 "log of sub2 is an old copy" sub2=old-log icmb=stranger
    play 0 "of sub1 is that of pub" sub1=pub icmb=icma
    play 0 "sub2 has lost its disk" sub2=empty icmb=empty
}

@test "start and heal refuse swapped folders too, and a look at the run does not spoil the way back" {
    swap() { mv "$cluster/proc/$1" "$cluster/x" && mv "$cluster/proc/$2" "$cluster/proc/$1" && mv "$cluster/x" "$cluster/proc/$2"; }
    up --calls-per-second 0 --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    rehome kill sub1 sub2 --no-wait --quiet
    swap sub1 sub2

    run -65 rehome start sub1
    run -65 rehome heal
    run -65 rehome raft recover pub --yes
    [[ "$output" == *"/proc/sub2 belongs at "*"/proc/sub1"* ]]
    rehome check >/dev/null || true

    swap sub1 sub2
    run -0 rehome heal
    [[ "$output" != *lost* ]]
    eventually 30 has_write pub
    rehome wait healthy --timeout 60s --quiet
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "a damaged list of marks stops every start, until the user has removed it" {
    up --calls-per-second 0 --quiet
    rehome kill sub1 --no-wait --quiet
    truncate --size 20 "$cluster/marks.json"
    run -65 rehome start sub1
    stop

    run -65 up --calls-per-second 0
    eval "${output##*next:}"
    up --calls-per-second 0 --quiet
}
