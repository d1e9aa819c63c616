#!/usr/bin/env bats
# Foreign clients in a run: a CTI desktop, a client that is cut off, and a SIP phone (docs/reference/clients.md).
# shellcheck disable=SC2016  # the commands expand their variables themselves

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    example=deploy/examples/wallboard site=$BATS_TEST_TMPDIR/site.yaml
}

teardown() {
    [ -z "${desktop:-}" ] || kill "$desktop" 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }
needs_namespaces() { { unshare --net true && command -v nft; } >/dev/null 2>&1 || skip "network namespaces are for root, and cuts need nft"; }

# driven_site AGENTS TALK: the wallboard's site, whose first agent a client drives.
driven_site() {
    sed -e 's/^cti_server: {}/cti_server: {drives: [{first: 5001, count: 1}]}/' -e "s/first: 5001, count: 20/first: 5001, count: $1/" \
        -e "s/talk: .*/talk: $2/" -e 's/phone_calls_per_second: .*/phone_calls_per_second: 0/' -e 's/ring: .*/ring: 500ms/' \
        -e 's/patience: .*/patience: 10s/' -e 's/_percent: .*/_percent: 0/' "$example/site.yaml" >"$site"
}

# scenario FAULT...: a file with this list of faults, on the test's site.
scenario() {
    printf '%s\n' 'name: mine' 'title: Faults under a client' "topology: $site" 'faults:' "${@/#/  - }" >"$BATS_TEST_TMPDIR/mine.yaml"
    echo "$BATS_TEST_TMPDIR/mine.yaml"
}

@test "a foreign desktop answers a call, controls it, and finds its variables at the other side" {
    driven_site 1 10m
    "$REHOME" up --backend local --topology "$site" --quiet
    REHOME_CTI=$("$REHOME" status --json | jq_true -r '[.pg[].cti] | join(" ")') tests/command/cti_desktop.py work >"$BATS_TEST_TMPDIR/said" 3>&- &
    desktop=$!
    as_soon_as "$desktop" grep -qs waiting "$BATS_TEST_TMPDIR/said"

    "$REHOME" kill pg:active --quiet
    eventually 60 grep -q "done" "$BATS_TEST_TMPDIR/said"

    "$REHOME" heal --quiet
    "$REHOME" down --quiet
    "$REHOME" check latest --json | jq_true '.checks[] | select(.id == "CLI-1") | .verdict == "pass" and (.observed | test(" [1-9][0-9]* sets of variables"))'
}

@test "a desktop that never ends its wrap-up does not fail the run" {
    driven_site 2 1s
    sed -e 's/^target: .*/target: pub/' -e '/pg_moved/d' -e 's/quiet, within: 120s/quiet, within: 40s/' "$example/switch.yaml" >"$BATS_TEST_TMPDIR/mine.yaml"

    run -0 --separate-stderr "$REHOME" scenario run "$BATS_TEST_TMPDIR/mine.yaml" --backend local --topology "$site" --json \
        --with 'tests/command/cti_desktop.py stall' --judge '"$REHOME" events --run "$REHOME_RUN" --kind agent_logout | grep 5001'
    is '.programs[0].last_line == "answered" and .ledger.lost == 0'
}

@test "a driven agent whom its desktop does not log in again is named, and is still out at the end" {
    driven_site 1 1s
    "$REHOME" up --backend local --topology "$site" --quiet
    REHOME_CTI=$("$REHOME" status --json | jq_true -r '[.pg[].cti] | join(" ")') tests/command/cti_desktop.py stall >"$BATS_TEST_TMPDIR/said" 3>&- &
    desktop=$!
    as_soon_as "$desktop" grep -qs answered "$BATS_TEST_TMPDIR/said"

    "$REHOME" wait 'agents.logged_in == 1' --timeout 60s
    "$REHOME" kill sub1 --quiet
    "$REHOME" wait 'agents.logged_in == 0' --timeout 60s
    "$REHOME" wait 'devices.by_node.sub2 == 64' --timeout 60s
    "$REHOME" down --quiet || [ $? = 3 ]

    run --separate-stderr "$REHOME" check latest --json
    is '.agents.logged_out == 1 and .agents.still_out == 1 and [.clients[].agent] == [{id: 5001, logged_out: true, still_out: true}]'
    is '.ending | tostring | contains("Its agent 5001 was logged out, and never came back")'
}

@test "off the loopback a CTI Server needs a password" {
    needs_namespaces

    run -78 "$REHOME" up --backend netns --topology "$example/site.yaml"
    [[ "$output" == *"needs a password"*"cti_server: {password"* ]]
    run -69 "$REHOME" status
}

@test "with namespaces a cut hits only the client, and the report has its absence" {
    needs_namespaces
    sed -e 's/^cti_server: {}/cti_server: {password: s3cret}/' -e 's/talk: .*/talk: 8s/' "$example/site.yaml" >"$site"

    run -0 --separate-stderr "$REHOME" scenario run "$(scenario '{at: 14s, for: 18s, fault: partition, sides: client / rest}')" \
        --backend netns --json --with "CTI_PASSWORD=s3cret $example/wallboard.py" \
        --judge 'grep "three heartbeats got no answer" "$REHOME_RUN/with-1.log"' --judge '[ "$(grep -c ^connected "$REHOME_RUN/with-1.log")" -ge 2 ]'
    is '.clients[0] | .client == "wallboard" and .back_ms >= 17000 and .absences[0].missed_call_events > 0'
    is '(.summary | contains("No phone was out of service")) and any(.checks[]; .id == "CLI-1" and .verdict == "pass")'
}

# sip_run BACKEND FAULT: baresip is phone 7101, whose first node is sub1. The judge demands that it registered at sub2 as well.
sip_run() {
    command -v baresip >/dev/null || skip "baresip is not installed"
    sed -e 's/agent_calls_per_second: .*/agent_calls_per_second: 1/' -e 's/talk: .*/talk: 1s/' -e '/first: 5101/d' -e '/80002/d' \
        -e 's/^fleets:/&\n  - {name: client, host: 42}/' deploy/topologies/sip.yaml >"$site"

    PHONE=$BATS_TEST_TMPDIR/phone run -0 --separate-stderr "$REHOME" scenario run "$(scenario "$2")" --backend "$1" --json \
        --with 'echo "$REHOME_SIP"' --with '"$REHOME" phone 7101 account --baresip "$PHONE" --tone 440 && exec "$PHONE/start"' \
        --judge '"$REHOME" registrations --run "$REHOME_RUN" 7101 | grep "sub2 *register_acked"'
    is '.programs[0].last_line | test("^([0-9.]+:5060 ?){3}$")'
}

@test "a SIP phone runs beside the cluster, and a judge sees it move" {
    sip_run local '{at: 5s, for: 15s, fault: crash, target: sub1}'
}

@test "with namespaces a SIP phone is cut off from its node, and moves" {
    needs_namespaces
    sip_run netns '{at: 5s, for: 30s, fault: partition, sides: client / sub1}'
}

# A client may still show a preserved call of an earlier life.
@test "calls keep distinct ConnectionCallIDs when a node restarts, and then its CallManager" {
    local here=$BATS_TEST_TMPDIR
    cat >"$here/mine.yaml" <<'EOF'
name: mine
title: Two restarts
topology: tests/command/transcripts/failover.yaml
faults:
  - {at: 40s, for: 1s, fault: crash, target: sub1}
  - {at: 45s, for: 1s, fault: service_crash, target: sub1, service: callmanager}
  - {at: 120s, for: 1s, fault: crash, target: pub}
EOF
    "$REHOME" sim --scenario "$here/mine.yaml" --seeds 1 --report "$here/run"
    "$REHOME" calls --run "$here/run" --csv | cut -d, -f1,2 | grep '^02' | sort -u >"$here/calls"

    # Node 2 in the incarnations 1001 and 2002.
    grep '^0203e9' "$here/calls"
    grep '^0207d2' "$here/calls"
    [ -z "$(cut -d, -f2 "$here/calls" | sort | uniq -d)" ]
}
