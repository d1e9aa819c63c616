#!/usr/bin/env bats
# An agent at a real baresip who cannot answer (docs/development/protocol/sip-edge.md#agents).

bats_require_minimum_version 1.5.0
load helper
load sip

setup() {
    sip_setup
    sip_up
}

teardown() { sip_teardown; }

agent_is() { "$REHOME" agents --json | jq_true "any(.agents[]; .agent == 5101 and .state == \"$1\")"; }
is_queued() { "$REHOME" calls --json | jq_true "any(.calls[]; .from == \"$1\" and .state == \"queued\")"; }
dispositions_are() { "$REHOME" tcd --json | jq_true "[.rows[].CallDisposition] == $1"; }

# agt_2_passes TEXT: in the verdict of the whole run.
agt_2_passes() {
    "$REHOME" down --quiet || true
    run --separate-stderr "$REHOME" check "$REHOME_HOME/runs/latest" --json
    jq_true ".verdict != \"fail\" and any(.checks[]; .id == \"AGT-2\" and .verdict == \"pass\" and (.observed | contains(\"$1\")))" <<<"$output"
}

@test "baresip gets no new call while its call is preserved, and the waiting caller once it has hung up" {
    phone_start 7105 600
    eventually "$SIP_WAIT_S" agent_is ready
    "$REHOME" phone 1011 dial 80002 --quiet
    eventually "$SIP_WAIT_S" agent_is talking

    "$REHOME" kill sub1 --quiet
    eventually "$SIP_WAIT_S" sip_is_on 7105 sub2
    "$REHOME" phone 1012 dial 80002 --quiet
    phone_says 7105 '^INFO ' $(($(grep -ac '^INFO ' "$PHONES/7105/log") + 2))
    phone_hears 7105 400
    is_queued 1012
    agent_is logged_off
    run ! grep -a 'sip:1012@' "$PHONES/7105/log"

    phone_press 7105 hangup
    phone_says 7105 'Call established.*1012'
    eventually "$SIP_WAIT_S" agent_is talking
    agt_2_passes "1 call during which"
}

@test "an agent who rejects a call is not ready, and the caller waits until the agent is" {
    phone_start 7105 600 manual
    eventually "$SIP_WAIT_S" agent_is ready
    "$REHOME" phone 1011 dial 80002 --quiet
    phone_says 7105 '^SIP/2.0 180'

    phone_press 7105 hangup
    eventually "$SIP_WAIT_S" dispositions_are '[19]'
    is_queued 1011
    agent_is not_ready

    "$REHOME" agent 5101 ready --quiet
    phone_says 7105 '^SIP/2.0 180' 2
    phone_press 7105 accept
    eventually "$SIP_WAIT_S" agent_is talking
    "$REHOME" phone 1011 hangup --quiet
    eventually "$SIP_WAIT_S" dispositions_are '[19, 13]'
    agt_2_passes "1 return"
}
