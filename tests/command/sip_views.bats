#!/usr/bin/env bats
# What the command shows of real SIP phones: status, lists, the story of a call, the report and the capture.

bats_require_minimum_version 1.5.0
load helper
load sip

teardown() {
    sip_teardown
}

status_has() { "$REHOME" status --json "${@:2}" | jq_true "$1"; }

# The id of the call that a phone is in.
call_of() {
    "$REHOME" calls --json | jq_true --raw-output --arg number "$1" 'first(.calls[] | select(.from == $number and .state == "connected")).call'
}

@test "a cluster is healthy without its SIP phones, and names its SIP ports" {
    sip_setup
    sip_up
    status_has '.healthy and .devices.sip == {total: 7, registered: 0} and all(.nodes[]; .sip | test("^127[.0-9]+:5060$"))'
    "$REHOME" registrations --json | jq_true '[.registrations[] | select(.sip)] | length == 7'

    run -64 "$REHOME" phone 7101 dial 1011
    [[ "$output" == *"7101 is a SIP phone"* ]]
    run -1 "$REHOME" pcap -o "$BATS_TEST_TMPDIR/none.pcap"
    [ ! -e "$BATS_TEST_TMPDIR/none.pcap" ]
}

@test "a call of two SIP phones is in the status, the lists, the story and the report, also once it is recorded" {
    local call at
    sip_setup
    sip_up
    phone_start 7101 300
    phone_start 7201 500
    phone_call 7101 7201

    eventually 30 call_of 7101
    call=$(call_of 7101)
    status_has '.healthy and .devices.sip.registered == 2 and .calls.active == 1'
    [[ "$("$REHOME" status)" == *"SIP    2 of 7 devices registered"* ]]
    at=$(date -u +%Y-%m-%dT%H:%M:%S.%6NZ)

    phone_press 7201 hangup
    eventually 30 status_has '.calls.active == 0'
    "$REHOME" down --quiet || [ $? = 3 ]

    "$REHOME" calls --run latest --at "$at" --json | jq_true '[.calls[] | .other != "-"] == [true, true]'
    status_has '.devices.sip.registered == 2 and .calls.active == 1' --run latest --at "$at"
    run -0 "$REHOME" tcd --run latest --call "$call"
    [[ "$output" == *"SIP from 7101 to sub1: INVITE"*"7101 dials 7201"*"SIP from sub2 to 7201: INVITE"*"SIP from 7201 to sub2: BYE"* ]]
    grep -Eq '<tr><td>7201<td>127[.0-9:]+ by TCP<td>sub2<td class=n>1<' "$REHOME_HOME/runs/latest/report.html"
}

@test "tshark and sngrep read the capture, which outlives a killed node and has no digest response" {
    local live=$BATS_TEST_TMPDIR/live.pcap past=$BATS_TEST_TMPDIR/past.pcap response
    sip_setup tshark sngrep
    sip_up
    phone_start 7101 300
    phone_call 7101 1011
    phone_hears 7101 400
    phone_press 7101 hangup
    eventually 30 status_has '.calls.active == 0'
    "$REHOME" kill sub1 --quiet

    run -0 "$REHOME" pcap -o "$live" --json
    [ "$(tshark -r "$live" -Y 'sip && !_ws.malformed && !tcp.analysis.flags' 2>/dev/null | wc -l)" = "$(jq .messages <<<"$output")" ]
    [ "$(tshark -r "$live" -Y 'sip.Status-Code == 200 && sdp' -T fields -e sdp.media.port 2>/dev/null)" = 16384 ]
    sngrep -N -q -F -c -I "$live" -O "$BATS_TEST_TMPDIR/calls.pcap"
    grep -aq '^BYE sip:' <(tshark -r "$BATS_TEST_TMPDIR/calls.pcap" -T fields -e sip.Request-Line 2>/dev/null)

    "$REHOME" down --quiet || [ $? = 3 ]
    "$REHOME" pcap latest -o "$past" --quiet
    grep -aq 'response="x\{32\}"' "$past"
    response=$(grep -ao 'response="[0-9a-f]\{32\}"' "$PHONES/7101/log")
    [ -n "$response" ]
    run -1 grep -ralF "$response" "$past" "$REHOME_HOME"
}

@test "a simulated phone ends a preserved call when its SIP peer falls silent, and that is no gap" {
    sip_setup
    sip_up
    phone_start 7101 300
    phone_call 7101 1011
    "$REHOME" kill sub1 --quiet
    phone_hears 7101 400
    status_has '.calls.preserved == 1'

    phone_press 7101 hangup
    eventually 30 status_has '.calls.active == 0'
    "$REHOME" down --quiet || [ $? = 3 ]
    jq_true '.reason == "media_lost" and .media.received > 25 and .media.gap_ms == 0' <"$REHOME_HOME/clusters/sip/proc/fleet/calls.log"
}

@test "the steps of a scenario do not wait for SIP phones" {
    rehome_find
    sed '/^phones:/a\  - {first: 7101, count: 3, group: home, sip: {}}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/mixed.yaml"

    run "$REHOME" sim --scenario subscriber-fails --topology "$BATS_TEST_TMPDIR/mixed.yaml" --seeds 1 --report "$BATS_TEST_TMPDIR/run"
    jq_true '(.checks | length > 10) and all(.checks[]; .id != "STEP")' <"$BATS_TEST_TMPDIR/run/verdict.json"
}

@test "two SIP phones whose node dies in their call are in the narration, the figures and the checks" {
    sip_setup
    sip_up
    phone_start 7101 300
    phone_start 7102 500
    phone_call 7101 7102
    call=$(call_of 7101)

    run -0 "$REHOME" kill sub1
    [[ "$output" == *"2 were in a call"* && "$output" == *" of 2 SIP phones in service again"* ]]
    said_ms=$(awk '/ s  phones  2 of 2 SIP/ { printf "%d", $1 * 1000 }' <<<"$output")
    [ "$("$REHOME" calls 2>&1)" = "no running process knows of a call" ]
    eventually 30 sip_is_on 7101 sub2
    eventually 30 sip_is_on 7102 sub2
    "$REHOME" down --quiet || [ $? = 3 ]

    jq_true '.devices.out_of_service == 23 and .devices.kept_in_call == 2 and .calls.preserved == 2 and
        [.checks[] | select(.id == "CALL-2" or .id == "TCD-1").verdict] == ["pass", "does not apply"]' <"$REHOME_HOME/runs/latest/verdict.json"

    run -0 "$REHOME" tcd --run latest --call "$call"
    [[ "$output" == *"fault: crash at sub1"*"7101 is now served by sub2"* && "$output" == *"7102 is now served by sub2"* ]]

    # `kill` dates the return of the last phone by its event. It gives no time if it stopped waiting before that.
    "$REHOME" events --run latest --json | jq_true --argjson said "${said_ms:-0}" 'first(.events[] | select(.kind == "fault")).at_us as $fault |
        $said <= ([.events[] | select(.kind == "register_acked" and .at_us > $fault)][-1].at_us - $fault) / 1000 + 50'
}
