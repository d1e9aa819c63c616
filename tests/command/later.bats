#!/usr/bin/env bats
# The command, with processes of another release (docs/development/mixed-versions.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    local build later=tests/command/later/rehome-node
    rehome_find
    rehome_daemons
    build=$(realpath "$(dirname "$REHOME")/../..")
    export REHOME_BIN=$BATS_TEST_TMPDIR/bin
    mkdir "$REHOME_BIN"
    ln -s "$build"/node/main/rehome-* "$REHOME_BIN"

    # The release preset may have been built without tests.
    [ -x "$build/$later" ] || build=$build/../dev
    cp --remove-destination "$build/$later" "$REHOME_BIN"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

@test "nodes whose status has unknown fields, also in its parts, are up" {
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    "$REHOME" status --json | jq_true '.healthy and [.nodes[].state] == ["up", "up", "up"] and .devices.registered == 64'
}

# Releases before 2.0.0 wrote no version, and those before 1.5.0 gave a cluster no id.
@test "a cluster that 1.5.0 has started is served; that of an older release can only be stopped, and keeps its state" {
    local folder=$REHOME_HOME/clusters/small
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    jq 'del(.version)' "$folder/cluster.json" >"$folder/edited" && mv "$folder/edited" "$folder/cluster.json"
    "$REHOME" forward 1005 1006 --quiet

    rm "$folder/cluster.id"
    for command in status "kill sub1" "start sub1" "forward 1005 1007" "chaos --here"; do
        # shellcheck disable=SC2086 # a command and its arguments
        run -78 "$REHOME" $command
        [[ "$output" == *"started by a release before 1.5.0"*"stop the cluster"*"rehome down; "*"rehome up --topology small"* ]]
    done

    "$REHOME" down --no-report --quiet
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    "$REHOME" forward 1005 --json | jq_true '.forwards == {"1005": "1006"}'
}
