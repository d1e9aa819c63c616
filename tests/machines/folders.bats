#!/usr/bin/env bats
# Folders that are put back on other machines. tests/command/old_folder.bats has the cases on this one.

bats_require_minimum_version 1.5.0
load ../command/helper
load machines

setup() {
    machines_setup
    state=$MACHINES/there/var/lib/rehome
    machines_up
    rehome "${up[@]}" --calls-per-second 0 --quiet
}
teardown() { machines_teardown; }

forwards_to() { rehome forward --node "$1" --read linearizable --json | jq_true ".forwards[\"1040\"] == \"$2\""; }

@test "with two machines off, a recovery uses the log of a folder that was put back" {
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

@test "a neighbour's folder is set aside, and its events are not fetched" {
    rehome forward 1040 1041 --quiet
    rehome kill sub1 --no-wait --quiet
    rm -r "$MACHINES/disk/sub1/var/lib/rehome/sub1"
    eventually 10 cp -aT "$MACHINES/disk/pub/var/lib/rehome/pub" "$MACHINES/disk/sub1/var/lib/rehome/sub1"
    [ "$(rehome events --kind process_start --node pub | grep -c process_start)" = 1 ]

    run -0 rehome start sub1
    [[ "$output" == *"the folder of sub1 is that of pub"* ]]
    on sub1 "grep -q ' pub ' $state/sub1/.foreign-pub-*/identity && test -d $state/sub1/raft.old-copy"
    rehome wait healthy --timeout 60s
    forwards_to sub1 1041
    rehome down --json | jq_true '.verdict != "fail"'
}

@test "all folders go on from a copy, also after a recovery, and in a cluster that was made anew" {
    each() { while read -r name _; do on "$name" "${1//NAME/$name}"; done <"$MACHINES/list"; }
    go_back() {
        rehome down --no-report --quiet
        each "rm -r $state/NAME && cp -a $state/../copy $state/NAME"
        rehome "${up[@]}" --calls-per-second 0 --quiet
        forwards_to sub1 1041
        rehome raft --json | jq_true 'all(.nodes[]; .member == "voter")'
    }
    rehome forward 1040 1041 --quiet
    rehome down --no-report --quiet
    each "cp -a $state/NAME $state/../copy"

    rehome "${up[@]}" --calls-per-second 0 --quiet
    rehome forward 1040 1042 --node sub2 --quiet
    rehome kill pub sub1 --no-wait --quiet
    rehome raft recover sub2 --yes --quiet
    go_back

    rehome down --destroy --no-report --quiet
    rehome "${up[@]}" --calls-per-second 0 --quiet
    go_back
    rehome down --json | jq_true '.verdict != "fail"'
}
