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
