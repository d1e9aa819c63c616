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

# bats test_tags=long,longest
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

# bats test_tags=long
@test "a refusal advises no recovery from an abandoned future, and such a recovery says what it is" {
    make_history
    go_back_to own
    give sub1 later
    give sub2 empty

    # The future's log has the latest term that pub knows, or a later one.
    run -69 up
    [[ "$output" == *"rehome raft recover pub"* ]]
    run -0 rehome raft recover sub1 --yes
    [[ "$output" == *"from a time that this one abandoned"*"1 of them is different"* ]]
}

@test "a damaged or missing log is no part of the majority that lets an empty node start" {
    up --calls-per-second 0 --quiet
    stop
    save own
    for harm in "truncate --size 10 metadata*" "rm *"; do
        give sub1 own
        (cd "$(folder_of sub1)/raft" && eval "$harm")
        give sub2 empty
        run -69 up --calls-per-second 0
        [[ "$output" == *"sub1: its log is "[dg]* && ! -e "$(folder_of sub2)" ]]
    done

    give sub2 own
    rm -r "$(folder_of sub2)/raft"
    run -69 up --calls-per-second 0
}

@test "a copy from the last start is noticed after a signal from outside, and the right folder is still right after down" {
    up --calls-per-second 0 --quiet
    mkdir "$BATS_TEST_TMPDIR"/{own,older}
    for name in sub1 sub2; do eventually 10 cp -a "$(folder_of $name)" "$BATS_TEST_TMPDIR/older"; done
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1041 --node sub1 --quiet
    for name in sub1 sub2; do kill -KILL "$(cut -d ' ' -f 1 "$(folder_of $name)/pid")"; done
    is_down() { { rehome status --json || true; } | jq_true 'all(.nodes[]; .state == "down")'; }
    eventually 30 is_down
    for name in sub1 sub2; do
        mv "$(folder_of $name)" "$BATS_TEST_TMPDIR/own"
        give $name older
    done

    run -69 rehome start pub sub1 sub2
    stop
    run -69 up --calls-per-second 0
    for name in sub1 sub2; do give $name own; done
    run -0 up --calls-per-second 0
    [[ "$output" != *lost* ]]
    has_write pub
}

@test "a folder that is moved into the one that down has made for its events is not taken for lost" {
    up --calls-per-second 0 --quiet
    rehome kill pga --no-wait --quiet
    mv "$(folder_of pga)" "$BATS_TEST_TMPDIR"
    stop
    mv "$BATS_TEST_TMPDIR/pga" "$(folder_of pga)"

    run -65 up --calls-per-second 0
    [[ "$output" == *"lies inside it, at $cluster/proc/pga/pga"* ]]
}
