#!/usr/bin/env bats
# A PG or controller side whose disk stays slow goes on serving. The simulation has no SQLite, and cannot show that.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    unshare --mount true 2>/dev/null || skip "only root can mount the disks"
    [ -w /dev/fuse ] || skip "there is no /dev/fuse"
    sed '/name: icma/a\  - {name: icmb, side: B, host: 32}' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --disks --quiet
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

routed() { "$REHOME" events --kind routed | wc -l; }
routed_over() { [ "$(routed)" -gt "$1" ]; }
routing_goes_on() { eventually 40 routed_over $(($(routed) + 15)); }

@test "a controller side with a slow disk routes in a pair and alone, and gives its partner the missed records" {
    "$REHOME" disk icma --slow 600ms --no-wait
    routing_goes_on
    "$REHOME" kill icmb --no-wait
    routing_goes_on

    rows=$("$REHOME" status --json | jq '.icm[0].tcd_rows')
    "$REHOME" start icmb
    "$REHOME" wait "icm.icmb.tcd_rows > $rows"
    "$REHOME" wait 'healthy == true'
}

@test "a PG side with a slow disk takes over from its partner" {
    "$REHOME" disk pgb --slow 2s --no-wait
    "$REHOME" kill pga --no-wait
    routing_goes_on
    "$REHOME" wait 'agents.logged_in == 20'
}
