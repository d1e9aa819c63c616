#!/usr/bin/env bats
# rehome's own CTI clients against the CTI Server, on real processes and in virtual time (docs/development/protocol/cti-server.md).

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() {
    "$REHOME" down --destroy >/dev/null 2>&1 || true
}

# site AGENTS TALK RATE: the site of tests/system/chaos/cti.yaml with so many agents, who all work at desktop clients.
site() {
    sed -e "s/count: [0-9]*\(.*\) # agents$/count: $1\1/" -e "s/talk: .*/talk: $2/" -e "s/agent_calls_per_second: .*/agent_calls_per_second: $3/" \
        -e 's/hold_percent: .*/hold_percent: 0/' tests/system/chaos/cti.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    echo "$BATS_TEST_TMPDIR/site.yaml"
}

# heard FILTER: FILTER holds for the events of the desktop, which is client 6, as one array.
heard() {
    "$REHOME" events --node fleet --json | jq_true ".events | map(select((.kind | startswith(\"own_client\")) and .value == 6)) | $1"
}

@test "our desktop logs an agent in, takes a call, and keeps it through a switch of sides" {
    "$REHOME" up --backend local --topology "$(site 1 50m 0.5)" --quiet
    talking='any(.kind == "own_client_knows" and .value2 == 4 and .epoch == 1)'
    eventually 60 heard "$talking"
    call=$("$REHOME" events --kind call_begin --node fleet --json | jq -r '.events | map(select(.device == "SEP000000000001")) | last.call')
    [ "$call" != null ]

    other=$("$REHOME" status --json | jq -r '.pg[] | select(.active | not) | .name')
    "$REHOME" kill pg:active --quiet
    eventually 60 heard ".[(map(.kind == \"own_client_session\" and .peer == \"$other\") | index(true) // length):] | $talking"

    "$REHOME" calls --json | grep -qF "$call"
    "$REHOME" agents --json | jq_true '.agents[0].state == "talking"'
}

@test "chaos on real processes judges what the clients were told" {
    "$REHOME" chaos --backend local --topology tests/system/chaos/cti.yaml --faults crash --seed 3 --duration 10s --json --quiet |
        jq_true '.verdict == "pass" and any(.checks[]; .id == "CLI-1" and .verdict == "pass")'
}

@test "sim --cti adds clients to a seed, the same ones each time" {
    digest() { "$REHOME" sim --seeds 1 --json "$@" | jq_true -r 'select(.failed == []) | .digest'; }
    with=$(digest --cti)

    [ "$with" = "$(digest --cti)" ]
    [ "$with" != "$(digest)" ]
    run -64 "$REHOME" sim --cti --scenario subscriber-fails --seeds 1
}

@test "bench clients measures the CTI Server" {
    "$REHOME" bench clients --agents 50 --duration 3s --json |
        jq_true '.agents == 50 and .calls > 0 and .events > 0 and .latency_us.p50 <= .latency_us.p99 and .sessions_back_ms >= 0'
}
