#!/usr/bin/env bats
# Calls to numbers that are forwarded, among other calls and faults.

bats_require_minimum_version 1.5.0
load helper

setup() { rehome_find; }

teardown() { "$REHOME" down --destroy --no-report --quiet >/dev/null 2>&1 || true; }

# has_event DEVICE FILTER: an event at this phone satisfies the filter.
has_event() { "$REHOME" events --device "$1" --json | jq_true "any(.events[]; $2)"; }

@test "an agent whose phone is forwarded gets routed calls, and no forward fails the verdict" {
    rehome_daemons
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --quiet
    "$REHOME" forward 1007 1007 --quiet
    "$REHOME" forward 1008 999 --quiet
    "$REHOME" forward 80003 80002 --quiet
    "$REHOME" forward 80004 1050 --quiet
    for phone in 1051 1052 1053 1054; do
        "$REHOME" forward "$phone" 80001 --quiet
    done

    since=$("$REHOME" events --last 1 --json | jq '.events[0].at_us')
    for phone in 1005 1007 1008; do
        eventually 60 has_event "$phone" ".kind == \"call_begin\" and .how == \"rang\" and .at_us > $since"
    done
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    "$REHOME" wait healthy --timeout 60s

    "$REHOME" down --verdict
    "$REHOME" events --run latest --kind call_forwarded --json | jq_true '.events != []'
}

@test "no forward of any number to any target fails a simulated run" {
    tests/sim/forwards/run.py 1..12
}
