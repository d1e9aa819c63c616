#!/usr/bin/env bats
# Desktop servers, the planned switch of a PG side, and the timers of the field, on real processes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    site=$BATS_TEST_TMPDIR/site.yaml
    cat deploy/topologies/small.yaml - >"$site" <<'YAML'
desktop_servers:
  - {name: fina, host: 61, pair: 5000}
  - {name: finb, host: 62, pair: 5000}
admin_servers:
  - {name: aw, host: 63}
YAML
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# counts KIND FILTER N: at least N events of that kind pass the filter of jq.
counts() { "$REHOME" events --kind "$1" --json | jq_true "[.events[] | select($2)] | length >= $3" >/dev/null; }

@test "the page and a replay know desktop servers and administration servers" {
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" sim --scenario subscriber-fails --topology "$site" --report run --quiet
    "$REHOME" report run --replay

    unpacked run/replay.html >body
    grep -qE '"name": ?"finb", ?"kind": ?"desktop_server"' body
    grep -qE '"name": ?"aw", ?"kind": ?"admin_server"' body
}

@test "agents sign in at the other desktop server, and need an administration server" {
    "$REHOME" up --topology "$site"
    "$REHOME" status --json | jq_true '[.others[] | select(.state == "up") | .kind] | index("desktop_server") and index("admin_server")'

    "$REHOME" kill fina
    eventually 20 counts desktop_open '.peer == "finb"' 20
    "$REHOME" agent 5001 notready

    "$REHOME" kill aw
    eventually 20 counts desktop_server '.reason == "peer_lost"' 1
    run ! "$REHOME" agent 5001 ready
    "$REHOME" start aw
    eventually 20 counts desktop_open '.peer == "finb"' 40
    "$REHOME" agent 5001 ready
}

@test "a planned switch logs nobody out and satisfies the judges; a fail-over is reported as a logout" {
    "$REHOME" up --topology "$site"
    "$REHOME" wait 'calls.active >= 5'

    run -0 "$REHOME" pg switch
    [[ $output == *"pgb is active."*"rehome pg switch pgb"* ]]
    run ! "$REHOME" pg switch pga
    [[ $output == *"not active"* ]]
    run ! counts agent_logout true 1
    run ! counts desktop_open true 21

    "$REHOME" kill pgb
    eventually 20 counts agent_logout '.value2 == 50002' 20
    run ! "$REHOME" pg switch pga
    "$REHOME" start pgb
    "$REHOME" wait 'healthy == true'
    run "$REHOME" down
    "$REHOME" check latest --json | jq_true '.checks[] | select(.id == "PG-2") | .verdict == "pass"'
}

# lose HOW: sub1 is lost under timers by which only the TCP retries can move a phone within a minute.
lose() {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    command -v nft >/dev/null || skip "nft is not installed"
    cat deploy/topologies/small.yaml - >"$site" <<<'srnd_timers: {phone_keepalive: 2s, phone_misses: 10, tcp_retries: 1s}'
    "$REHOME" up --topology "$site" --profile srnd --backend netns --calls-per-second 0
    began=$SECONDS
    "$REHOME" kill sub1 --how "$1" --no-wait
    "$REHOME" wait 'devices.by_node.sub2 >= 40' --timeout 60s
    "$REHOME" registrations --json | jq_true '[.registrations[] | select(.kind == "phone" and .node == "sub2")] | length > 0'
}

@test "phones give up an unplugged server after the TCP retries" {
    lose unplug
    ((SECONDS - began < 15))
}

# bats test_tags=long
@test "phones give up a hung server only after their missed keepalives" {
    lose hang
    ((SECONDS - began >= 16))
}
