#!/usr/bin/env bats
# The figures of a run on real processes, against a count of their own (tests/truth).

bats_require_minimum_version 1.5.0
load helper

@test "a paused process is named as a stall, and is no cost of the crash before it" {
    rehome_find
    rehome_daemons

    run tests/truth/paused.py
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"the machine stalled"* ]]
}
