#!/usr/bin/env bats
# Folders that are put back on other machines. tests/command/old_folder.bats has the cases on this one.

bats_require_minimum_version 1.5.0
load ../command/helper
load ../command/folder_cases
load machines

setup() {
    machines_setup '/name: icma/a\  - {name: icmb, side: B, host: 32}'
    state=$MACHINES/there/var/lib/rehome
    cluster=$REHOME_HOME/clusters/machines
    machines_up
}
teardown() { machines_teardown; }

up() { rehome "${up[@]}" "$@"; }
folder_of() { echo "$MACHINES/disk/$1/var/lib/rehome/$1"; }
forwards_to() { rehome forward --node "$1" --read linearizable --json | jq_true ".forwards[\"1040\"] == \"$2\""; }

@test "with two machines off, a recovery uses the log of a folder that was put back" {
    up --calls-per-second 0 --quiet
    rehome forward 1040 1041 --node sub2 --quiet
    rehome kill sub2 --how stop --no-wait --quiet
    on sub2 "cp -a $state/sub2 $state/../copy"
    rehome start sub2 --quiet
    rehome kill pub sub1 --how power --no-wait --quiet
    rehome kill sub2 --no-wait --quiet
    on sub2 "rm -r $state/sub2 && cp -a $state/../copy $state/sub2"

    run -0 rehome start sub2 --no-wait
    [[ "$output" == *"raft.old-copy"* ]]
    rehome raft recover sub2 --yes --quiet
    eventually 30 forwards_to sub2 1041
}

@test "a log from earlier in the last start is old after a power cut" {
    up --calls-per-second 0 --quiet
    rehome kill pub --no-wait --quiet
    eventually 30 rehome forward 1040 1042 --node sub1 --quiet
    eventually 10 cp -aT "$(folder_of sub1)/raft" "$BATS_TEST_TMPDIR/copy"
    rehome forward 1040 1041 --node sub1 --quiet
    eventually 10 cmp "$(folder_of sub1)"/{reached,raft/mark} # the node syncs both at its next turn
    rehome kill sub1 sub2 --how power --no-wait --quiet
    rm -r "$(folder_of sub1)/raft"
    cp -a "$BATS_TEST_TMPDIR/copy" "$(folder_of sub1)/raft"

    run -0 rehome start pub sub1 --no-wait
    [[ "$output" == *"the log of sub1 is an old copy"* ]]
    rehome heal --quiet
    eventually 30 forwards_to pub 1041
}

@test "a copy of a neighbour's folder is set aside, and its events are not fetched" {
    up --calls-per-second 0 --quiet
    rehome forward 1040 1041 --quiet
    rehome kill sub1 --no-wait --quiet
    rm -r "$MACHINES/disk/sub1/var/lib/rehome/sub1"
    eventually 10 cp -aT "$MACHINES/disk/pub/var/lib/rehome/pub" "$MACHINES/disk/sub1/var/lib/rehome/sub1"
    [ "$(rehome events --kind process_start --node pub | grep -c process_start)" = 1 ]

    run -0 rehome start sub1
    [[ "$output" == *"the folder of sub1 is that of pub"* ]]
    on sub1 "grep -q ' pub ' $state/sub1/.foreign-pub-*/identity"
    rehome wait healthy --timeout 60s
    forwards_to sub1 1041
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "all folders go on from a copy, also after a recovery, and in a cluster that was made anew" {
    each() { while read -r name _; do on "$name" "${1//NAME/$name}"; done <"$MACHINES/list"; }
    go_back() {
        rehome down --no-report --quiet
        each "rm -r $state/NAME && cp -a $state/../copy $state/NAME"
        up --calls-per-second 0 --quiet
        forwards_to sub1 1041
        rehome raft --json | jq_true 'all(.nodes[]; .member == "voter")'
    }
    up --calls-per-second 0 --quiet
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    each "cp -a $state/NAME $state/../copy"

    up --calls-per-second 0 --quiet
    rehome forward 1040 1042 --node sub2 --quiet
    rehome kill pub sub1 --no-wait --quiet
    rehome raft recover sub2 --yes --quiet
    go_back

    rehome down --destroy --no-report --quiet
    up --calls-per-second 0 --quiet
    go_back
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "whatever the folders are, up keeps every write and record, or refuses and changes none" {
    make_history
    play 65 "of sub1 is that of sub2: sub1:*/sub1 belongs at sub2:*/sub2" sub1=sub2 sub2=sub1
    play 65 "of pga is that of pgb" pga=pgb pgb=pga
    play 65 "folder of icma * abandoned" icma=later
    play 69 "no majority" sub1=old-log sub2=stranger
    play 0 "of sub1 is not from this cluster's history" sub1=later icmb=older
    play 0 "log of sub2 is an old copy" sub2=old-log icmb=empty
}
