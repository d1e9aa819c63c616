#!/usr/bin/env bats
# An order that may have taken effect is reported as in doubt, and one that was never sent is not.

bats_require_minimum_version 1.5.0
load helper

DOUBT="it is unknown whether it was done"

setup() {
    rehome_find
    rehome_daemons
    stopped=()
}

teardown() {
    [ "${#stopped[@]}" = 0 ] || kill -CONT "${stopped[@]}" 2>/dev/null || true
    "$REHOME" down --destroy --no-report --quiet >/dev/null 2>&1 || true
}

pid_of() { "$REHOME" status --json | jq_true ".nodes[] | select(.name == \"$1\").pid"; }

# has_event PROCESS KIND
has_event() { "$REHOME" events --node "$1" --kind "$2" --json | jq_true '.events != []'; }

# has_pressed KEY
has_pressed() { "$REHOME" events --node fleet --kind key_pressed --json | jq_true "any(.events[]; .key == \"$1\")"; }

# Plain signals, because `rehome kill` would wait for the effects.
freeze() {
    stopped+=("$@")
    kill -STOP "$@"
}

@test "a write is in doubt if its node dies before the answer, and refused if it was dead before" {
    "$REHOME" up --topology classroom --profile slow --calls-per-second 0 --quiet
    "$REHOME" raft transfer pub || [ $? = 73 ] # 73: pub leads already
    leader=$(pid_of pub)
    freeze "$(pid_of sub1)" "$(pid_of sub2)"

    "$REHOME" forward 1001 1002 --node pub 2>"$BATS_TEST_TMPDIR/said" &
    writer=$!
    as_soon_as "$writer" has_event pub forward_asked
    kill -KILL "$leader"
    wait "$writer" || code=$?
    cat "$BATS_TEST_TMPDIR/said"
    [ "$code" = 69 ]
    grep "$DOUBT" "$BATS_TEST_TMPDIR/said"

    kill -CONT "${stopped[@]}"
    run -69 "$REHOME" forward 1001 1003 --node pub
    [[ "$output" == *"pub does not run"* && "$output" != *"$DOUBT"* ]]
}

@test "a key is in doubt if the phone's node is lost before the answer, and refused after that" {
    "$REHOME" up --topology small --profile slow --calls-per-second 0 --quiet
    "$REHOME" phone 1050 dial 1051 --stay --quiet
    "$REHOME" phone 1051 answer --quiet
    node=$(pid_of sub1)
    freeze "$node"

    "$REHOME" phone 1050 hold 2>"$BATS_TEST_TMPDIR/said" &
    presser=$!
    as_soon_as "$presser" has_pressed hold
    kill -KILL "$node"
    wait "$presser" || true
    cat "$BATS_TEST_TMPDIR/said"
    grep "$DOUBT" "$BATS_TEST_TMPDIR/said"

    eventually 30 has_event fleet call_preserved
    run -1 "$REHOME" phone 1050 hold
    [[ "$output" == *"(preserved)"* && "$output" != *"$DOUBT"* ]]
}
