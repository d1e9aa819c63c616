#!/usr/bin/env bats
# The example of docs/reference/clients.md: the naive wallboard fails its run, and the correct one passes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    example=deploy/examples/wallboard
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }

# switch CLIENT: kill the active PG side while calls are up that last for many seconds more.
switch() {
    "$REHOME" scenario run "./$example/switch.yaml" --topology "$example/site.yaml" --with "$example/$1" --judge "$example/check" \
        --at-most client_back_ms=60000 --report "$BATS_TEST_TMPDIR/out" --json
}

@test "the naive wallboard loses calls at the switch, and only its judge says so" {
    run -1 --separate-stderr switch naive.py
    is '[.checks[] | select(.verdict == "fail") | .id] == ["USER-1"]'
    is '.checks[] | select(.id == "USER-1") | .observed | test("^exit 1: the board lost [1-9]")'
}

@test "the correct wallboard passes, and the report has its way to the other side" {
    run -0 --separate-stderr switch wallboard.py
    is '.checks[] | select(.id == "USER-1") | .observed | test("^exit 0: the board showed all [1-9]")'
    is '.clients | length == 1 and .[0].client == "wallboard" and .[0].version == 24'
    is '.clients[0].absences[0] | .from != .to and .noticed_ms <= .back_ms and .snapshots == 0'
    is '.timings.client_back_ms == .clients[0].back_ms and .timings.client_back_ms > 0'
    grep -q 'CTI clients, as the PG sides saw them.*wallboard' "$BATS_TEST_TMPDIR/out/report.html"
}

# bats test_tags=long
@test "a side that hangs costs the wallboard its three heartbeats" {
    run -0 --separate-stderr "$REHOME" scenario run "$example/hang.yaml" --with "$example/wallboard.py" --json
    is '.clients[0].absences[0] | .from != .to and .back_ms > 10000'
}

# bats test_tags=no-program
@test "the judge excuses only the last board of a lost session" {
    judge() {
        printf '%s\n' 'board 2026-01-01T00:00:05+00:00 1 calls: 7' 'board 2026-01-01T00:00:10+00:00 0 calls:' "$@" >"$BATS_TEST_TMPDIR/with-1.log"
        printf '%s\n' call,cti_call,agent,answer,end,preserved,moved_from a,7,5001,2026-01-01T00:00:00Z,2026-01-01T00:01:00Z,false, |
            REHOME_RUN=$BATS_TEST_TMPDIR python3 "$example/judge.py"
    }

    run -0 judge 'no service at 127.0.0.21:42027: status 15'
    run -1 judge 'board 2026-01-01T00:00:11+00:00 1 calls: 7' 'no service at 127.0.0.21:42027: status 15'
    [[ "$output" == *"the board lost 1 of 1 calls"* ]]
}

# bats test_tags=no-program
@test "the two wallboards differ in one line" {
    [ "$(diff "$example/naive.py" "$example/wallboard.py" | grep -c '^[<>]')" = 2 ]
}
