#!/usr/bin/env bats
# Where a run ends. On a terminal, `down` waits for a recovery that is under way.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

# down_on_terminal: it reads keys from stdin, and draws into the file `screen`.
down_on_terminal() { script -qefc "stty cols 80; exec '$REHOME' down" screen >/dev/null; }

# slow_to_return: start a cluster whose phones go home only after half a minute, and send them away.
slow_to_return() {
    "$REHOME" up --topology small --profile slow --quiet
    "$REHOME" kill sub1 --no-wait --quiet
    "$REHOME" wait 'nodes.sub2.phones > 20' --timeout 60s --quiet
    "$REHOME" start sub1 --no-wait --quiet
}

@test "down on a terminal waits until the phones are home" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --no-wait --quiet
    down_on_terminal </dev/null
    "$REHOME" status --run latest --json | jq_true '.devices.by_node.sub1 > 20'
}

@test "^C ends the wait, and down goes on to its verdict" {
    slow_to_return
    { eventually 30 grep -qs 'on the way' screen >&2 && printf '\003' && eventually 60 grep -qs 'is down' screen >&2; } | down_on_terminal

    grep -q 'verdict: ' screen
    run ! grep -q 'waiting up to 1 s' screen
    run -69 "$REHOME" status
}

@test "down does not wait for what cannot recover" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill pub --no-wait --quiet
    "$REHOME" kill sub1 --no-wait --quiet
    "$REHOME" wait 'nodes.sub2.raft.state != leader' --quiet
    down_on_terminal </dev/null

    grep -q 'total outage' screen
    run ! grep -q 'waiting up to 1 s' screen
}

# bats test_tags=long
@test "down gives up the wait after fifteen seconds" {
    slow_to_return
    down_on_terminal </dev/null
    grep -q 'waiting up to [0-9]* s for the recovery' screen
    grep -q 'verdict: ' screen
    "$REHOME" status --run latest --json | jq_true '.devices.by_node.sub2 > 20'
}

@test "a scenario ends when its phones stop, although some logs are read later than others" {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: small' 'faults: [{at: 0s, for: 200ms, fault: crash, target: pub}]' \
        'then: [{step: healthy, within: 20s, text: it is back}]' 'finally: [{step: look_on, within: 1s, text: calls go on}]' >mine.yaml
    run "$REHOME" scenario run ./mine.yaml --backend local --quiet --report run
    before=$(jq -c '[.verdict, .span, .checks]' run/verdict.json)

    # As if sub1's log had been read a minute after the others: it has a commit that they lack, and a late event.
    for later in 5 60; do
        sqlite3 run/run.db "CREATE TEMP TABLE late AS SELECT * FROM event WHERE process = 'sub1' AND kind = 'owner_changed' ORDER BY seq DESC LIMIT 1;
            UPDATE late SET id = NULL, value = value + 1000, seq = (SELECT max(seq) + 1 FROM event WHERE process = 'sub1'),
                at_us = (SELECT max(at_us) + $later * 1000000 FROM event), wall_us = (SELECT max(wall_us) + $later * 1000000 FROM event);
            INSERT INTO event SELECT * FROM late"
    done

    run --separate-stderr "$REHOME" check run --json
    [ "$(jq -c '[.verdict, .span, .checks]' <<<"$output")" = "$before" ]
    jq_true '.checks[] | select(.id == "REG-1").verdict == "pass"' <<<"$output"
}
