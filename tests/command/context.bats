#!/usr/bin/env bats
# A command acts only on the cluster that the user means (docs/reference/clusters.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    clusters=$REHOME_HOME/clusters
    sed 's/^name:.*/name: other/' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/other.yaml"
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() {
    for folder in "$clusters"/*; do
        "$REHOME" down --cluster "${folder##*/}" --destroy --no-report >/dev/null 2>&1 || true
    done
}

rehome() { "$REHOME" "$@"; }
up() { rehome up --topology small --calls-per-second 0 --quiet "$@"; }
up_other() { rehome up --topology other.yaml --calls-per-second 0 --quiet "$@"; }
down() { rehome down --no-report --quiet "$@"; }
meant() { rehome down --no-report --json | jq -r .cluster; }
sums() { (cd "$clusters/$1" && find . -type f -exec sha256sum {} + | sort); }

# commands: those in the output of the last `run`, one a line.
commands() { sed -E 's/ {2,}|; | && /\n/g' <<<"$output" | grep -oE '(^| |`)rehome [a-z]+[^`]*' | sed -E 's/^[ `]//'; }

@test "a repeated down or down --destroy does not go on to another cluster" {
    up_other
    up --cluster small
    touch -d '1 hour' "$clusters/other/cluster.json"
    down
    run -0 rehome down
    [[ "$output" == *"'small' is down already"*"rehome status --cluster other"* ]]

    # Nor do the commands that can do without a cluster.
    run -64 rehome check
    run -69 rehome open --print
    down --destroy
    run -69 rehome down --destroy
    [[ "$output" == *"no cluster 'small'"*"next:  rehome status --cluster other" ]]
    rehome status --cluster other

    run -73 rehome up --cluster other
    rehome status --json | jq_true '.cluster == "other"'
}

@test "after an up that failed, down --destroy spares the cluster of the up before it" {
    up
    run -73 up_other
    [[ "$output" == *"next:  rehome status --cluster small      rehome down --cluster small" ]]
    run -64 rehome down --destroy
    [ "$(meant)" = small ]
    run -64 up_other --block nowhere
    run -69 rehome down --destroy
    before=$(sums small)

    echo 'nodes: [' >broken.yaml
    for wrong in "--topology broken.yaml" "--topology missing.yaml" --no-such-option "--phones many"; do
        echo small >"$REHOME_HOME/context"
        rm -f "$REHOME_HOME/context.doubt"
        # shellcheck disable=SC2086
        run ! rehome up $wrong
        run -64 rehome down --destroy
        [[ "$output" == *"next:  rehome down --cluster small --destroy" ]]
    done

    run -78 rehome up --topology broken.yaml --cluster third
    run -69 rehome down --destroy
    [ "$(sums small)" = "$before" ]

    up
    rehome up --help
    down --destroy
}

@test "an up that cannot note its cluster on a full disk starts nothing, and exposes no other cluster" {
    mkdir "$REHOME_HOME"
    mount -t tmpfs -o size=160m none "$REHOME_HOME" 2>/dev/null || skip "only root can make a small disk"
    (
        trap 'down --destroy --cluster small || true; umount -l "$REHOME_HOME"' EXIT
        up
        down
        cat /dev/zero >"$REHOME_HOME/filler" || true
        run -73 up_other
        run -64 rehome down --destroy --no-report
        eval "${output##*next:}"
        [ ! -e "$clusters/small" ]
    )
}

@test "without a record, the only cluster is meant and stays so, and none of several is" {
    up
    down
    rm "$REHOME_HOME/context"
    touch "$clusters/small.tar"
    [ "$(meant)" = small ]
    cp -r "$clusters/small" "$clusters/copy"
    [ "$(meant)" = small ]

    rm "$REHOME_HOME/context"
    run -64 rehome down --destroy
    [[ "$output" == *"'copy' (down), 'small' (down)"*"next:  rehome status --cluster copy" ]]
    down --destroy --cluster copy
    run -64 rehome down --destroy
    up
    [ "$(meant)" = small ]
}

@test "commands for a copy that was taken from a running cluster do not reach that cluster" {
    up --cluster small
    rehome kill sub2 --no-wait --quiet
    mkdir "$clusters/backups"
    cp -a "$clusters/small" "$clusters/small.bak" || true # files come and go
    cp -a "$clusters/small.bak" "$clusters/backups/"
    pids=$(rehome status --json | jq -c '[.nodes[].pid]')

    for words in status "forward 1005 1006" "kill sub1" "start sub2" heal "wait healthy" "scenario run 1 --here" "chaos --here"; do
        # shellcheck disable=SC2086
        run -69 rehome $words --cluster small.bak
        [[ "$output" == *"next:  rehome up --topology small --calls-per-second 0 --cluster small.bak" ]]
    done
    down --destroy --cluster small.bak

    # The copy of a cluster on other machines would reach those by ssh.
    mkdir "$clusters/far"
    cp "$clusters/small/topology.yaml" "$clusters/far"
    jq '.backend = "ssh"' "$clusters/small/cluster.json" >"$clusters/far/cluster.json"
    run -64 rehome down --destroy --cluster far
    [[ "$output" == *"'far' is a copy of cluster 'small'"* ]]

    rehome status --json | jq_true "[.nodes[].pid] == $pids"
    rehome forward --json | jq_true '.forwards == {}'
    [ -e "$clusters/backups/small.bak/cluster.json" ]
}

@test "the cluster of a run is meant by the run's programs only, and by down once the run is killed" {
    up
    down
    before=$(sums small)
    "$REHOME" chaos --topology small --backend local --duration 60s --seed 2 --quiet \
        --with "'$REHOME' status --json >seen; true" >/dev/null 2>&1 3>&- &
    as_soon_as $! grep -qs "}$" seen
    jq_true ".cluster == \"run-$!\"" seen
    run -69 rehome status
    [ "$(meant)" = small ]
    run -64 rehome down --destroy

    kill -KILL $!
    run -73 rehome scenario run 1
    [[ "$output" == *"next:  rehome down --cluster run-$! "* ]]
    [ "$(meant)" = "run-$!" ]
    run -64 rehome down --destroy
    eval "${output##*next:} --no-report"
    [ "$(ls "$clusters")" = small ]
    [ "$(sums small)" = "$before" ]
    [ "$(meant)" = small ]
}

@test "check takes a stopped cluster's own run if it is named" {
    up
    ours=$(rehome down --json | jq -r .run)
    up_other
    run --separate-stderr rehome check --cluster small --json
    jq_true ".run == \"$ours\"" <<<"$output"
    run -64 rehome check --cluster smal
}

# provoke WORD...: the command gives advice, which names `small`. Paste all of it while `other` is meant.
provoke() {
    local advice command
    run -73 rehome up --cluster small
    run rehome "$@"
    echo "$output"
    [[ "$output" != "{"* ]] || output=$(jq -r '.. | .undo? // empty' <<<"$output")
    advice=$(commands)
    [ -n "$advice" ]

    run -73 rehome up --cluster other
    while read -r command; do
        [[ "$command" == *" --cluster small"* ]]
        run eval "$command" </dev/null
        [ "$status" != 64 ]
    done <<<"$advice"
}

@test "advice that is pasted after another up acts on its own cluster" {
    up_other
    rehome forward 1005 1007 --quiet
    life() { rehome status --cluster other --json | jq -c '[.. | .pid? // empty], .faults'; }
    before=$(life)
    up --cluster small
    down
    cp -a "$clusters/small" "$clusters/small.bak"
    copy=$(sums small.bak)
    up --cluster small

    provoke up --cluster small --topology small --calls-per-second 0 # its `down` is pasted
    up --cluster small
    provoke forward 1005 1006
    provoke forward 1005 1006 --json
    provoke config set note.a=b
    provoke traffic off
    provoke traffic off --json
    provoke phone 1001 dial 1002
    provoke kill sub2 --no-wait
    provoke kill pgb --no-wait --json
    provoke kill sub2 --service ctimanager --no-wait
    provoke wait 'devices.total == 0' --timeout 1ms
    provoke raft demote pub
    provoke pcap
    for look in status faults; do
        rehome kill pgb --cluster small --no-wait --quiet
        provoke "$look"
    done
    provoke down --no-report

    # The last resort after a refused start.
    down --cluster small
    rm -r "$clusters"/small/proc/sub[12]
    run -69 up --cluster small
    last=$(commands | grep -e --destroy)
    run -69 rehome status
    [[ "$output" == *"next:  rehome up --topology small --calls-per-second 0 --cluster small" ]]
    run -73 rehome up --cluster other
    eval "$last"

    [ "$(ls "$clusters" | xargs)" = "other small.bak" ]
    [ "$(sums small.bak)" = "$copy" ]
    [ "$(life)" = "$before" ]
    rehome forward --json | jq_true '.forwards == {"1005": "1007"}'
    rehome events --json | jq_true '[.events[].kind | select(test("^(fault|call_|traffic)"))] == []'
    rehome raft members | grep '^pub *voter'
}
