#!/usr/bin/env bats
# What happens in a failover, and what CTI clients hear, as text in tests/command/transcripts (docs/development/hacking.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    export PYTHONDONTWRITEBYTECODE=1
    now=$BATS_TEST_TMPDIR/now
    mkdir "$now"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# same_as FOLDER: compare the new transcripts with those in the repository, or renew those.
same_as() {
    if [ -n "${REHOME_WRITE:-}" ]; then
        rm -rf "$1"
        cp -r "$now" "$1"
    fi
    diff -ruN "$1" "$now" || { echo "if this change is meant: REHOME_WRITE=1 bats tests/command/transcripts.bats" && false; }
}

@test "the four basic failovers and an election go as their transcripts say" {
    tests/command/transcripts/failover.py 1 "$now"

    same_as tests/command/transcripts/failover
}

@test "a bridge and the desktops hear each kind of call as its transcript says" {
    rehome_daemons
    "$REHOME" up --backend local --topology tests/command/transcripts/cti.yaml --quiet

    tests/command/transcripts/cti.py "$("$REHOME" status --json | jq_true -r '.pg[0].cti')" "$now"

    same_as tests/command/transcripts/cti
    "$REHOME" down --quiet
}
