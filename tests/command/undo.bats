#!/usr/bin/env bats
# `heal` and `up` undo whatever a killed run has left. The same on ssh hosts is in tests/machines/undo.bats.

bats_require_minimum_version 1.5.0
load helper
load undo

setup() {
    rehome_find
    rehome_daemons
    COMMAND=("$REHOME")
    HOSTS=(sub2 pgb _switch)
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

in_host() { nsenter --net="$(echo /run/netns/rehome-undo-*-"$1")" sh -c "$2"; }
folder_of() { echo "$REHOME_HOME"/clusters/*/proc/"$1"; }
on_disk() { folder_of "$1"; }

@test "heal restores the namespaces and the registry after each kind of fault of a killed run" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
    [ -w /sys/fs/cgroup ] || skip "control groups cannot be made"
    "$REHOME" up --topology small --cluster undo --backend netns --disks --calls-per-second 0 --quiet
    note_state

    for kind in $(all_kinds); do heal_undoes "$kind"; done
    heal_undoes clock 'link_latency: 2ms'
    "$REHOME" check --json | jq_true '.checks[] | select(.id == "REG-3") | .verdict == "pass"'
}

@test "heal succeeds while the publisher is no member, and says how to delete the settings of a killed run" {
    rehome() { "$REHOME" "$@"; }
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    "$REHOME" config set note.rehome-trial-4=1 --quiet
    "$REHOME" raft remove pub --quiet

    run -0 "$REHOME" heal
    [[ "$output" == *"to delete them: rehome raft add pub && rehome heal"* ]]
    eval "$(sed -n 's/^to delete them: //p' <<<"$output")"
    eventually 20 registry_is ""
}

@test "the keys of a killed run stay out of backups, and up deletes them" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1060 1059
    "$REHOME" chaos --here --duration 1m --faults clock --seed 1 --quiet 3>&- &
    eventually 60 has_keys
    kill -KILL $!

    "$REHOME" raft backup file --quiet
    jq_true '.forwards == {"1060": "1059"} and .settings == {}' file

    "$REHOME" down --no-report --quiet
    "$REHOME" up --topology small --quiet
    eventually 20 registry_is 1060=1059
}

@test "the workload ends at its deadline if its run does not end it" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    "$REHOME" chaos --topology small --duration 2s --faults clock --seed 1 --print | sed '/step: faults/s/15s/1s/' >short.yaml
    "$REHOME" scenario run ./short.yaml --here --quiet 3>&- &
    eventually 60 has_keys
    kill -KILL $!

    eventually 60 eval '! has_keys'
}

@test "heal leaves the workload of a living run alone, and ends that of a killed one" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology small --quiet
    "$REHOME" chaos --here --duration 1m --faults clock --seed 1 --quiet 3>&- &
    eventually 60 has_keys
    "$REHOME" heal --quiet
    has_keys

    # A run switches the traffic off near its end.
    "$REHOME" traffic off --quiet
    kill -KILL $!
    wait $! || [ $? = 137 ]
    "$REHOME" heal --quiet
    eventually 20 eval '! has_keys'

    offered() { "$REHOME" events --kind call_begin --json | jq '.events | length'; }
    eventually 60 eval "[ \$(offered) -gt $(($(offered) + 4)) ]"
}

@test "heal undoes a fault that a later one was in the way of" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill gw1 --no-wait --quiet
    "$REHOME" kill fleet --how hang --no-wait --quiet

    "$REHOME" heal
    "$REHOME" faults --json | jq_true '.faults == []'
}

@test "heal and start say which faults they have undone, if they fail" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill pga sub1 --no-wait --quiet
    rm -r "$(folder_of sub1)/raft"
    run ! "$REHOME" heal
    [[ "$output" == *"fault 1 was still undone: kill pga"* ]]

    "$REHOME" kill pgb --no-wait --quiet
    run ! "$REHOME" start pgb sub1 --quiet
    [[ "$output" == *"fault 3 was still undone: kill pgb"* ]]
}

# A scenario in members.yaml that writes, removes sub2 and adds sub3, and then waits for $1.
write_members_scenario() {
    cat >members.yaml <<YAML
name: members
number: 0
title: Writes, and changes of members
topology: classroom
backends: [local]
target: pub
triggers: [{name: crash, how: crash, text: unused}]
given: [{step: quorum, within: 20s, text: a quorum}]
when:
  - {step: accepted, write: config, within: 20s, text: a setting is accepted}
  - {step: add, target: sub3, within: 20s, text: sub3 joins}
  - {step: remove, target: sub2, within: 20s, text: sub2 leaves}
then: [{step: look_on, within: $1, text: time passes}]
finally: [{step: quorum, within: 20s, text: a quorum}]
YAML
}

voters_are() { [ "$("$REHOME" raft --json | jq -r '[.nodes[] | select(.member == "voter") | .name] | join(" ")')" = "$1" ]; }

kill_members_scenario() {
    write_members_scenario 2m
    "$REHOME" scenario run ./members.yaml --here --quiet 3>&- &
    eventually 60 voters_are "pub sub1 sub3"
    kill -KILL $!
    wait $! || [ $? = 137 ]
}

@test "heal and up bring back the members from before a killed scenario, except one that the user has changed since" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology classroom --quiet
    kill_members_scenario
    run -0 "$REHOME" heal
    [[ "$output" == *"sub2 is a voter again"*"sub3 is a spare again"* ]]
    voters_are "pub sub1 sub2"
    eventually 20 registry_is ""

    kill_members_scenario
    "$REHOME" down --no-report --quiet
    "$REHOME" up --topology classroom --quiet
    voters_are "pub sub1 sub2"

    kill_members_scenario
    "$REHOME" raft demote sub3 --quiet
    "$REHOME" heal --quiet
    voters_are "pub sub1 sub2"
    "$REHOME" raft members | grep "^sub3 *standby"
}

@test "a scenario that ends leaves no setting, and heal keeps the members that it has chosen" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology classroom --quiet
    write_members_scenario 100ms
    "$REHOME" scenario run ./members.yaml --here --quiet || [ $? = 3 ]
    "$REHOME" raft backup file --quiet
    jq_true '.settings == {}' file

    "$REHOME" heal --quiet
    voters_are "pub sub1 sub3"
}
