#!/usr/bin/env bats
# The verdict on a failover under real SIP trunks. No fleet logs their callers, and those have no number.

bats_require_minimum_version 1.5.0
load helper

WAIT_S=30

# Trunk N calls the number 8000N, whose two agents have the phones 10N1 and 10N2. They answer only when told to.
write_site() {
    local n
    sed -e '/^phones:/,$d' deploy/topologies/sip.yaml
    echo "phones: [{first: 1011, count: 32, group: home}]"
    echo "traffic: {agent_calls_per_second: 0, phone_calls_per_second: 0, ring: 300s, talk: 300s, wrapup: 1s}"
    echo "gateways:"
    for n in 1 2 3 4; do echo "  - {name: carrier$n, channels: 4, group: home, sip: {address: \"$TRUNK:507$n\"}}"; done
    echo "skills:"
    for n in 1 2 3 4; do echo "  - {name: skill$n, number: $n}"; done
    echo "dialled:"
    for n in 1 2 3 4; do echo "  - {number: \"8000$n\", group: home, skill: skill$n, pair: 5000}"; done
    echo "agents:"
    for n in 1 2 3 4; do echo "  - {first: 50${n}1, count: 2, phone: 10${n}1, skill: skill$n, pair: 5000}"; done
}

setup() {
    rehome_find
    rehome_daemons
    command -v sipp >/dev/null || skip "sipp is not installed"

    # Other tests run at the same time, so the trunks get an address of their own.
    TRUNK=127.251.$((RANDOM % 250 + 1)).$((RANDOM % 250 + 1))
    write_site >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet
}

teardown() {
    for pid in ${trunks:-}; do kill -KILL "$pid" 2>/dev/null || true; done
    "$REHOME" down --destroy --no-report --quiet >/dev/null 2>&1 || true
}

# trunk_calls N NODE OPTION...: three callers of sipp, who would talk for minutes.
trunk_calls() {
    local server
    server=$("$REHOME" status --json | jq_true --raw-output ".nodes[] | select(.name == \"$2\").sip")

    sipp "$server" "${@:3}" -s "8000$1" -m 3 -d 300000 -i "$TRUNK" -p "507$1" -mi "$TRUNK" -ci "$TRUNK" -oocsn ooc_default -nostdin \
        >/dev/null 2>&1 3>&- &
    trunks="${trunks:-} $!"
    disown
}

agents_are() { "$REHOME" agents --json | jq_true "[.agents[] | select(.state == \"$2\")] | length == $1"; }
calls_are() { "$REHOME" calls --json | jq_true "[.calls[] | select(.state == \"$2\")] | length == $1"; }
records_have() { "$REHOME" tcd --json | jq_true ".rows | $1"; }

# Each node gets sipp's own caller, who is named `sipp`, and one who withholds the number. Each trunk then has a caller who talks, one
# whose agent's phone rings, and one in the queue.
callers_arrive() {
    local anonymous=$BATS_TEST_TMPDIR/anonymous.xml n
    { sipp -sd uac || true; } | sed 's/From: .*;tag=/From: "Anonymous" <sip:anonymous@anonymous.invalid>;tag=/' >"$anonymous"
    grep -q anonymous.invalid "$anonymous"
    eventually "$WAIT_S" agents_are 8 ready

    trunk_calls 1 sub1 -sn uac
    trunk_calls 2 sub2 -sn uac
    trunk_calls 3 sub1 -sf "$anonymous" -rtp_echo
    trunk_calls 4 sub2 -sf "$anonymous" -rtp_echo
    eventually "$WAIT_S" calls_are 8 ringing
    eventually "$WAIT_S" calls_are 4 queued

    for n in 1 2 3 4; do "$REHOME" phone "10${n}1" answer --quiet; done
    eventually "$WAIT_S" agents_are 4 talking
}

# A record is judged only when it is due.
records_are_due() { { "$REHOME" check --json || true; } | jq_true 'any(.checks[]; .id == "TCD-4" and .cases.judged > 0)'; }

# The run passes, and the checks of records have judged some.
verdict_is_pass() {
    "$REHOME" wait healthy --quiet
    eventually "$WAIT_S" records_have 'map(select(.Partial == "Y" and .AgentPeripheralNumber != "")) | length >= 4'
    records_have 'all(.ANI == "" or .ANI == null)'
    eventually "$WAIT_S" records_are_due

    "$REHOME" down
    "$REHOME" check latest --json | jq_true '[.checks[] | select(.verdict == "pass").id] | contains(["TCD-1", "TCD-4"])'
}

@test "a run passes in which the node of the agents dies under callers without a number" {
    callers_arrive

    "$REHOME" kill sub1 --quiet
    for n in 3 4; do "$REHOME" phone "10${n}1" hangup --quiet; done # the other two hear nothing, and give up
    "$REHOME" start sub1 --quiet
    verdict_is_pass
}

@test "a run passes in which the active PG side dies under callers without a number" {
    callers_arrive

    "$REHOME" kill pg:active --for 1s --quiet
    "$REHOME" wait healthy --quiet
    for n in 1 2 3 4; do "$REHOME" phone "10${n}1" hangup --quiet; done
    verdict_is_pass
}
