#!/usr/bin/env bats
# A command that fails has changed nothing, and its advice is safe (docs/reference/failing.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    checkout=$PWD
    cluster=$REHOME_HOME/clusters/small
    cd "$BATS_TEST_TMPDIR" || return 1
}

teardown() {
    for name in small "it's b"; do "$REHOME" down --cluster "$name" --destroy --no-report >/dev/null 2>&1 || true; done
    [ -z "${mounted:-}" ] || umount -l "$mounted"
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 --quiet "$@"; }
down() { rehome down --no-report --quiet "$@"; }
sums() { (cd "$cluster" && find . -type f -exec sha256sum {} + | sort); }
registry() { rehome raft backup now.backup --quiet && jq_true "$@" now.backup; }

# type_in LABEL: type what the last `run` printed after this label.
type_in() {
    [[ "$output" == *"$1"* ]]
    eval "$(sed -n "s/.*$1 *//p" <<<"$output")"
}

harm() {
    strace -o /dev/null true || skip "strace cannot trace here"
    "$checkout/tests/system/harm/run.py" "$REHOME" "$@" --sample 1
}

small_disk() {
    mkdir "$REHOME_HOME"
    mount -t tmpfs -o size=160m none "$REHOME_HOME" 2>/dev/null || skip "only root can make a small disk"
    mounted=$REHOME_HOME
}

# leave KB: fill the disk but for this much.
leave() {
    cat /dev/zero >>"$REHOME_HOME/filler" 2>/dev/null || true
    truncate -s "-$1K" "$REHOME_HOME/filler"
}

@test "the registry's commands may fail or be killed around their commit" { harm backup restore recover restore-running; }
@test "the cluster's commands may fail or be killed around their commit" { harm edit up down destroy trim kill heal; }
@test "the commands that write files may fail or be killed around their commit" { harm prune check report campaign new import import-again keys; }

@test "on a full disk, sound logs are not called lost, and a restore either saves them or changes nothing" {
    small_disk
    up
    rehome raft backup old.backup --quiet
    rehome forward 1007 1008 --quiet
    rehome raft demote pub --quiet
    down
    before=$(sums)

    for ((free = 0; free < 1000; free += 4)); do
        leave "$free"
        registry '.forwards == {"1007": "1008"}'
        run rehome raft restore old.backup --yes
        [ "$status" != 0 ] || break
        [[ "$status $output" == 74*"next:  make room"* ]]
        [ "$(sums)" = "$before" ]
    done
    ((free > 12))

    rm "$REHOME_HOME/filler"
    type_in undo:
    up
    registry '.forwards == {"1007": "1008"}'
    rehome raft members | grep '^pub *standby'

    # A running cluster can still be saved, and is not stopped in vain.
    leave 0
    registry '.forwards == {"1007": "1008"}'
    run -74 rehome raft restore old.backup --yes
    [[ "$output" == *"Nothing was changed"* ]]
}

@test "the commands that make room work on a full disk" {
    small_disk
    up && down
    up --budget 16MB && down
    head -c 14M /dev/zero >"$cluster/proc/pub/sip.jsonl"

    leave 0
    rehome runs trim
    [ -s "$cluster/proc/trimmed.jsonl" ]
    leave 0
    down --destroy
    [ ! -e "$cluster" ]
}

@test "logs that cannot be read are neither called lost nor replaced" {
    strace -o /dev/null true || skip "strace cannot trace here"
    up
    rehome raft backup old.backup --quiet
    down
    before=$(sums)

    for words in "raft backup new.backup" "raft restore old.backup --yes" "raft recover pub" "up --topology small --phones 50"; do
        # shellcheck disable=SC2086
        run -74 strace -o /dev/null "-P$cluster"/proc/{pub,sub1,sub2}/raft/stamp -e inject=openat:error=EIO "$REHOME" $words
        [[ "$output" == *"may be sound"*"Input/output error"*"make it readable"* ]]
        [ "$(sums)" = "$before" ]
    done
}

@test "a busy port or block, or a wrong option for machines, is refused before an edit is made" {
    up && down
    before=$(sums)
    other=$(up --cluster "it's b" --listen 0 --json)
    port=$(jq -r '.page | capture(":(?<port>[0-9]+)/").port' <<<"$other")

    run -73 up --cluster small --phones 50 --listen "$port"
    run -73 up --cluster small --phones 50 --block "$(jq -r .block <<<"$other")"
    if command -v ssh; then
        { cat "$checkout/deploy/topologies/small.yaml"; echo 'networks: {visible: 127.9.1.0/24, private: 127.9.2.0/24}'; } >far.yaml
        run -64 rehome up --cluster small --topology far.yaml --backend ssh --ssh-config missing
    fi
    [ "$(sums)" = "$before" ]
}

@test "the undo of an edit takes back a new voter, and brings back a forward" {
    up
    rehome forward 1060 1001 --quiet
    down
    before=$(cat "$cluster/topology.yaml")
    sed 's/^nodes:/&\n  - {name: sub0, role: subscriber, host: 9, services: [callmanager]}/' "$checkout/deploy/topologies/small.yaml" >more.yaml

    run -0 rehome up --topology more.yaml --phones 50 --calls-per-second 0
    type_in "undo the edit:"
    [ "$(cat "$cluster/topology.yaml")" = "$before" ]
    registry '.forwards == {"1060": "1001"}'
}

@test "a pasted undo brings back any text, and runs none of it" {
    sed 's/name: gw1/name: "gw one"/' "$checkout/deploy/topologies/small.yaml" >site.yaml
    rehome up --topology site.yaml --calls-per-second 0 --quiet
    # shellcheck disable=SC2016
    for text in 'a; touch ran' '$(touch ran)' "it's \"so\"" '* #' '-x' 'a  rehome up'; do
        rehome config set "note.a=$text" --quiet
        eval "$(rehome config set note.a=other --json | jq -r .undo)"
        rehome forward --quiet -- 1005 "$text"
        run -0 rehome forward 1005 1006
        type_in undo:
        TEXT=$text registry '.settings["note.a"] == env.TEXT and .forwards["1005"] == env.TEXT'
    done
    [ ! -e ran ]

    run -0 rehome kill "gw one" --no-wait
    type_in undo:
    rehome faults --json | jq_true '.faults == []'
}

@test "a pasted undo leads to the state before, in the cluster that was meant" {
    up
    run -0 rehome up --topology small --calls-per-second 0 --cluster "it's b"
    up --cluster small || true # it is up already, but a command without --cluster now takes it
    type_in undo:
    run -69 rehome status --cluster "it's b"
    [[ "$output" == *"next:  rehome up --topology small --calls-per-second 0 --cluster 'it'"* ]]

    rehome raft demote pub --quiet
    run -0 rehome raft remove pub --cluster small
    type_in undo:
    rehome raft members | grep '^pub *standby'

    rehome kill sub2 --service ctimanager --how stop --no-wait --quiet
    run -0 rehome start sub2
    type_in undo:
    rehome faults --json | jq_true '[.faults[] | [.service, .how]] == [["ctimanager", "stop"]]'
}
