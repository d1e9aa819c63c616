#!/usr/bin/env bats
# The supplied scenarios with `--here`, on a small cluster that has run for minutes and has had faults. Its agents are nearly
# always busy, so callers queue, and some calls last half a minute.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# age OPTION...: start the cluster, break it, and wait for two minutes' worth of call records.
age() {
    "$REHOME" up --topology small --quiet "$@"
    for target in sub1 pg:active; do
        "$REHOME" kill "$target" --for 2s --quiet
    done
    "$REHOME" wait 'icm.0.tcd_rows >= 240' --timeout 10m
}

# passes SCENARIO: play it, and say how it ended.
passes() {
    run "$REHOME" scenario run "$1" --here
    echo "# $(grep -m 1 "^$1: " <<<"$output")" >&3
    [ "$status" = 0 ] || { echo "$output" && false; }
}

# bats test_tags=long
@test "every supplied scenario that applies passes on an aged cluster" {
    local names backend=local failed=()
    [ "$(id -u)" != 0 ] || backend=netns
    age --backend "$backend"

    names=$("$REHOME" scenario list --here --json |
        jq -r --arg backend "$backend" '.scenarios[] | select(.does_not_apply == null and any(.backends[]; . == $backend)) | .name')
    [ "$(wc -l <<<"$names")" -ge 12 ]
    for name in $names; do
        passes "$name" || failed+=("$name")
    done
    [ "${failed[*]}" = "" ]
}

# bats test_tags=long
@test "subscriber-fails passes twenty times in a row on one aged cluster" {
    age
    passes pg-side-fails
    for _ in {1..20}; do
        passes subscriber-fails
    done
}
