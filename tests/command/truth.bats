#!/usr/bin/env bats
# The figures of a run on real processes, against a count of their own (tests/sim/truth).

bats_require_minimum_version 1.5.0
load helper

by_hand() {
    rehome_find
    rehome_daemons
    run tests/sim/truth/by_hand.py "$@"
    echo "$output"
    [ "$status" = 0 ]
}

@test "all views agree in a total outage, and so do verdict and report after a down in it" {
    by_hand outage
    [[ "$output" == *"still out at the end"* ]]
}

# bats test_tags=long
@test "all views agree after several outages, a wiped folder and a trim" {
    by_hand outages quiet wiped trimmed-loss trimmed-outage
}

# bats test_tags=long,longest
@test "all views agree in random walks by hand" {
    by_hand 1..20
}

@test "a paused process is named as a stall, and is no cost of the crash before it" {
    rehome_find
    rehome_daemons

    run tests/sim/truth/paused.py
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"the machine stalled"* ]]
}
