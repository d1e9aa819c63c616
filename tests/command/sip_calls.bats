#!/usr/bin/env bats
# Calls of real SIP devices against real processes: sipp as a trunk, and baresip as phones (docs/development/protocol/sip-edge.md).

bats_require_minimum_version 1.5.0
load helper
load sip

setup() {
    sip_setup sipp

    # Other tests run at the same time, so the trunk gets an address of its own.
    TRUNK=127.250.$((RANDOM % 250 + 1)).$((RANDOM % 250 + 1))
    sed "/^gateways:/a\\  - {name: carrier, channels: 4, group: home, sip: {address: \"$TRUNK:5070\"}}" \
        deploy/topologies/sip.yaml >"$BATS_TEST_TMPDIR/trunk.yaml"
    sip_up --topology "$BATS_TEST_TMPDIR/trunk.yaml"
}

teardown() {
    for pid in ${trunks:-}; do kill "$pid" 2>/dev/null || true; done
    tail -n 60 "$BATS_TEST_TMPDIR"/sipp-*.log 2>/dev/null || true
    sip_teardown
}

# trunk_start N u1|t1 SCENARIO NUMBER [OPTION...]: sipp calls through the Nth node of the group, by UDP or TCP. It sends no audio.
trunk_start() {
    local server
    server=$(sip_server 7101 "$1")
    [ -n "$server" ] || return 1

    sipp "$server" -t "$2" -sf "tests/command/sipp/$3.xml" -s "$4" -i "$TRUNK" -p 5070 -mi "$TRUNK" -ci "$TRUNK" \
        -m 1 -oocsn ooc_default -nostdin -timeout 90s -timeout_error -trace_msg -message_file "$BATS_TEST_TMPDIR/sipp-$2.log" "${@:5}" \
        >/dev/null 3>&- &
    trunk=$! trunks="${trunks:-} $!"
}

# The same, until sipp has ended. It fails unless every call went as the scenario says.
trunk_run() {
    trunk_start "$@" && wait "$trunk"
}

# calls_have FILTER: about the list of calls that are up.
calls_have() { "$REHOME" calls --json | jq_true ".calls | $1"; }
records_have() { "$REHOME" tcd --json | jq_true "$1"; }
events_have() { "$REHOME" events --json | jq_true "any(.events[]; $1)"; }
agent_is() { "$REHOME" agents --json | jq_true "any(.agents[]; .agent == $1 and .state == \"$2\")"; }

# event_of NUMBER FILTER: whether that phone has such an event.
event_of() {
    local device
    device=$("$REHOME" registrations --json | jq_true --raw-output --arg number "$1" '.registrations[] | select(.number == $number).device')
    events_have ".device == \"$device\" and $2"
}

@test "a trunk calls agents through both nodes at once, answers OPTIONS, and each call gets its record" {
    trunk_start 0 u1 trunk-call 80001 -m 3 -d 6000
    by_udp=$trunk
    trunk_start 1 t1 trunk-call 80001 -m 3 -d 6000
    eventually "$SIP_WAIT_S" events_have '.kind == "sip_trunk" and .device == "carrier" and .value == 1'

    wait "$by_udp"
    wait "$trunk"
    eventually "$SIP_WAIT_S" records_have '[.rows[] | select(.ANI == "4930123" and .TalkTime >= 5)] | length == 6'
    "$REHOME" tcd --check
}

@test "the records of callers who give up pass the ledger, and the status misses no trunk" {
    trunk_run 0 u1 trunk-cancel 80002 -m 3

    eventually "$SIP_WAIT_S" records_have '.rows | length == 3'
    trunk_run 1 u1 trunk-call 80001 -d 500
    eventually "$SIP_WAIT_S" records_have '.rows | length == 4'
    "$REHOME" tcd --check
    "$REHOME" status | grep -F '0 of 7 devices registered; 1 trunk needs no registration'
    screen=$BATS_TEST_TMPDIR/screen
    { eventually 10 grep -qs ' registered' "$screen" >&2; printf q; } | TERM=xterm script -qefc "$REHOME watch" "$screen" >/dev/null
    grep -qF ' 0 of 7 registered' "$screen"
    "$REHOME" registrations | grep -E '^carrier +gateway .* trunk '
    "$REHOME" registrations carrier | grep -F 'a trunk, which needs no registration'
    "$REHOME" registrations --json | jq_true '[.registrations[] | select(.trunk).device] == ["carrier"]'
}

@test "a trunk gives up while the phone rings" {
    phone_start 7101 600 manual

    trunk_run 1 u1 trunk-cancel 7101
    eventually "$SIP_WAIT_S" event_of 7101 '.kind == "call_end" and .reason == "abandoned"'
    phone_says 7101 '^CANCEL '
}

@test "sipp holds a softphone and transfers it by REFER, and it then hears the target" {
    phone_start 7101 600
    phone_start 7201 800

    trunk_run 0 u1 trunk-refer 7101 -key target 7201
    phone_hears 7201 600
}

@test "a softphone transfers a trunk's call to a dialled number, and an agent takes it" {
    phone_start 7201 800
    trunk_start 0 u1 trunk-wait 7201
    phone_says 7201 'Call established'

    phone_press 7201 transfer 80001
    eventually "$SIP_WAIT_S" event_of 7201 '.kind == "call_end" and .reason == "transferred"'
    eventually "$SIP_WAIT_S" calls_have 'any(.[]; .other == "carrier" and .state == "connected" and (.to | startswith("10")))'

    "$REHOME" phone "$("$REHOME" calls --json | jq_true --raw-output 'first(.calls[] | select(.other == "carrier")).to')" hangup
    wait "$trunk"
}

@test "a softphone gets busy, unknown and unregistered numbers as such" {
    phone_start 7101 600
    "$REHOME" phone 1011 dial 1012

    phone_press 7101 dial 1011
    phone_says 7101 'session closed: 486'
    phone_press 7101 dial 9999
    phone_says 7101 'session closed: 404'
    phone_press 7101 dial 7102
    phone_says 7101 'session closed: 480'
}

@test "an agent with a SIP phone logs in when it registers, is sent a call, and gets a record" {
    agent_is 5101 logged_off
    phone_start 7105 600
    eventually "$SIP_WAIT_S" agent_is 5101 ready

    trunk_run 1 u1 trunk-call 80002 -d 1000
    eventually "$SIP_WAIT_S" records_have 'any(.rows[]; .AgentPeripheralNumber == "5101" and .ANI == "4930123" and .Partial == "N")'
    eventually "$SIP_WAIT_S" agent_is 5101 ready
    "$REHOME" agent 5101 notready
    "$REHOME" tcd --check
    "$REHOME" tcd --check --json | jq_true '.ledger.calls == 1 and .ledger.ok == 1'
}

@test "the death of an agent's node cuts the record, and the trunk on another node gets no BYE" {
    phone_start 7105 600
    eventually "$SIP_WAIT_S" agent_is 5101 ready
    trunk_start 1 u1 trunk-wait 80002
    eventually "$SIP_WAIT_S" agent_is 5101 talking

    "$REHOME" kill sub1 --quiet
    eventually "$SIP_WAIT_S" records_have 'any(.rows[]; .AgentPeripheralNumber == "5101" and .Partial == "Y")'
    eventually "$SIP_WAIT_S" sip_is_on 7105 sub2
    events_have '.kind == "call_preserved" and .device == "carrier"'
    run ! grep -a '^BYE ' "$BATS_TEST_TMPDIR/sipp-u1.log" "$PHONES/7105/log"
}

# Nobody answers 80002, since the phone of its agent is off.
callers_wait() {
    trunk_start 0 "$1" trunk-refused 80002 -m 3
    eventually "$SIP_WAIT_S" has_rung "$1"
}

has_rung() { [ "$(grep -ac '^SIP/2.0 180' "$BATS_TEST_TMPDIR/sipp-$1.log")" -ge 3 ]; }

@test "the queued callers of a trunk are in the status, and after the death of their node in the narration, the verdict and the report" {
    callers_wait u1
    "$REHOME" status | grep '^calls  3 up'

    run -0 "$REHOME" kill sub1
    [[ "$output" == *" 3 legs in setup were dropped"*" 3 callers were disconnected"* ]]

    run --separate-stderr "$REHOME" check --json
    jq_true '.calls.callers_disconnected == 3 and .calls.dropped_in_setup == 3 and (.ending.lines.callers | startswith("3 disconnected"))' <<<"$output"
    grep -q '<dt>disconnected<dd>3<' "$(jq -r .report <<<"$output")"
}

@test "a clean stop of the CallManager, or of its node, answers each queued caller with 503" {
    callers_wait u1
    "$REHOME" kill sub1 --service callmanager --how stop --quiet
    wait "$trunk"

    "$REHOME" heal --quiet
    "$REHOME" wait healthy --quiet
    callers_wait t1
    "$REHOME" kill sub1 --how stop --quiet
    wait "$trunk"

    run --separate-stderr "$REHOME" check --json
    jq_true '.verdict != "fail" and .calls.callers_disconnected == 6' <<<"$output"
}
