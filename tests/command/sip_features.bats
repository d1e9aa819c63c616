#!/usr/bin/env bats
# What people try first with real softphones: codecs, DTMF, an attended transfer, and a restart (docs/reference/sip.md).

bats_require_minimum_version 1.5.0
load helper
load sip

setup() {
    sip_setup
    sip_up
}

teardown() {
    sip_teardown
}

# phone_with NUMBER HZ CODECS: start a baresip with only these codecs, and one server by UDP.
phone_with() {
    phone_write "$1" "$2"
    sed -i "s/;sipnat=.*;answermode/;outbound=\"sip:$(sip_server "$1" 0);transport=udp\";audio_codecs=$3;answermode/" "$PHONES/$1/accounts"
    sed -i '/g711.so/a module gsm.so' "$PHONES/$1/config"

    softphone_start "$PHONES/$1"
    phone_says "$1" 'UDP.*200 OK'
}

calls_have() { "$REHOME" calls --json | jq_true ".calls | $1"; }
records_have() { "$REHOME" tcd --json | jq_true ".rows | $1"; }
agent_is() { "$REHOME" agents --json | jq_true "any(.agents[]; .agent == $1 and .state == \"$2\")"; }

# digit_arrives FROM TO DIGIT
digit_arrives() {
    phone_press "$1" sndcode "$3"
    softphone_said "$PHONES/$2" "received (in-band DTMF )?event: '$3'"
}

# header_of NUMBER NAME: that header of the last ACK in the phone's log.
header_of() {
    tr -d '\r' <"$PHONES/$1/log" | sed -n "/^ACK /,/^\$/s/^$2: //p" | tail -n 1
}

@test "softphones on two nodes talk in the codec that they share and send DTMF, and a simulated phone speaks PCMA" {
    phone_with 7101 500 PCMA,GSM
    phone_with 7201 700 PCMU,GSM
    phone_with 7102 900 PCMU

    phone_call 7101 7201
    phone_says 7101 'Set audio decoder: GSM'
    phone_hears 7101 700
    eventually "$SIP_WAIT_S" digit_arrives 7101 7201 5
    "$REHOME" phone 7101 hangup
    phone_says 7101 '^BYE '
    phone_says 7201 '^BYE '
    run -1 "$REHOME" phone 7101 hangup

    phone_press 7101 dial 7102
    phone_says 7101 '^Warning: 305 .*share no codec'

    phone_call 7101 1011
    phone_says 7101 'Set audio decoder: PCMA'
    phone_hears 7101 400
}

@test "an agent's softphone consults and makes an attended transfer, DTMF follows, and the record shows it" {
    phone_start 7201 500
    phone_start 7105 700
    phone_start 7102 900
    eventually "$SIP_WAIT_S" agent_is 5101 ready
    phone_call 7201 80002

    # baresip 1.0 may drop all of a new sender's packets if the last one sent too few to fill its jitter buffer.
    phone_hears 7201 700
    phone_press 7105 hold
    phone_says 7201 '^a=recvonly'
    phone_call 7105 7102
    phone_hears 7102 700

    # baresip 1.0 has no command for this transfer, but sends any URI.
    phone_says 7105 '^ACK sip:rehome' 2
    to=$(header_of 7105 To) from=$(header_of 7105 From)
    replaces="$(header_of 7105 Call-ID)%3Bto-tag%3D${to##*tag=}%3Bfrom-tag%3D${from##*tag=}"
    phone_press 7105 line 1
    phone_press 7105 transfer "<sip:7102@rehome.test?Replaces=$replaces>"
    phone_says 7105 '^Refer-To: .*Replaces='
    phone_says 7105 'Call with .* terminated' 2

    eventually "$SIP_WAIT_S" calls_have 'length == 2 and all(.[]; .state == "connected") and .[0].call == .[1].call'
    eventually "$SIP_WAIT_S" digit_arrives 7201 7102 7
    eventually "$SIP_WAIT_S" digit_arrives 7102 7201 3
    phone_press 7201 hangup
    phone_says 7102 '^BYE '
    eventually "$SIP_WAIT_S" agent_is 5101 ready
    eventually "$SIP_WAIT_S" records_have 'any(.[]; .AgentPeripheralNumber == "5101" and .ANI == "7201" and .CallDisposition == 29)'
    "$REHOME" down --quiet
    "$REHOME" tcd --run latest --check --json | jq_true '.ledger.calls == 2 and .ledger.ok == 2'
    jq_true 'any(.checks[]; .id == "TCD-1" and .verdict == "pass") and all(.checks[]; .verdict != "fail")' <"$REHOME_HOME/runs/latest/verdict.json"
}

@test "a softphone is told that its preserved call cannot be held, consulted about or transferred" {
    phone_start 7201 700
    phone_call 7201 1012
    "$REHOME" kill sub1 --quiet

    eventually "$SIP_WAIT_S" calls_have 'length == 2 and all(.[]; .preserved)'
    phone_press 7201 hold
    phone_says 7201 '^Warning: .*the call is preserved'
    phone_press 7201 dial 1011
    phone_says 7201 '^Warning: .*your other call is preserved'

    # This comes last, because baresip 1.0 hangs up when a transfer fails.
    phone_press 7201 line 1
    phone_press 7201 transfer 1011
    phone_says 7201 '^Warning: .*the call is preserved' 2
}

@test "a softphone that is killed in a call can call again as soon as it is back" {
    phone_with 7101 500 PCMU
    phone_call 7101 80001

    kill -KILL "$(pgrep --parent "$(<"$PHONES/7101/pid")" --exact baresip)"
    phone_stop 7101
    phone_with 7101 500 PCMU
    phone_says 7101 '^SIP/2.0 481'
    phone_call 7101 1011
}
