#!/usr/bin/env bats
# The command, with processes of a later release (docs/development/mixed-versions.md).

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
