#!/usr/bin/env bats
# WAN links and branches with SRST: in rehome impact, and on real processes.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    site=$BATS_TEST_TMPDIR/site.yaml
    json=$BATS_TEST_TMPDIR/out.json
    sed 's/count: 80/count: 4/' docs/example-branches.yaml >"$site"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

impact() { "$REHOME" impact --quiet --json --quick "$@" >"$json"; }
holds() { jq -en "input | ($1)" "$json" >/dev/null || { echo "not so: $1"; jq -c '.findings, .losses[0].account' "$json"; return 1; }; }
figures() { holds ".losses[0].figures | map_values(.median) | $1"; }

# bats test_tags=computes
@test "the first sheet says of no loss that recovers that calls stop, and owns up to the loss of a whole network" {
    impact tests/sim/published/designs/remote-agents.yaml
    holds '.findings == [] and any(.losses[]; .loss == "visible:North" and .figures.agents_stranded.median > 0)'
    page=$(jq -r .page "$json")

    grep -q 'or when a whole network between data centres is lost' "$page"
    rows=$(tr -d '\n' <"$page" | sed 's/<tr/\n&/g' | sed 's/<\/table>.*//' | grep '^<tr.*everything in South.*recovers')
    [[ "$rows" != *stops* ]]

    # A gateway that is only cut off still takes calls, and fails them.
    grep -q "the link to Hill</a>.*part down</span><td data-l='No routing'>part stops" "$page"
}

# bats test_tags=computes
@test "each link is lost once, one branch stands for its equals, and a link without a backup is mended" {
    impact "$site"
    holds '[.losses[] | select(.kind == "link" and .same_as == null) | .loss] | sort ==
        ["link:dark-fibre", "link:metro", "link:shop1-East", "link:shop1-West", "link:town-east"]'
    holds '[.losses[] | select(.same_as != null) | [.loss, .same_as]] == [["wan:Town", "link:town-east"]]'
    holds '.losses[] | select(.loss == "wan:shop1") | .stands_for == 4'
    holds '.findings[] | select(.loss == "link:metro") | .kind == "link_without_backup" and (.lines | test("metro-2"))'

    impact "$(jq -r .mended "$json")" --loss link:metro
    holds '.losses[0].effect == "none"'
}

@test "a branch with two links moves to the other data centre, and one with a single link falls with its data centre" {
    impact "$site" --loss link:shop3-East
    holds '.losses[0] | .effect == "recovers" and .phones_move_to == {sub2: 25}'

    for loss in place:East wan:East; do
        impact "$site" --loss "$loss"
        figures '.phones_srst == 20 and .agents_stranded == 10'
    done
}

@test "phones in SRST call but serve no agent, and return after the connection monitor's time" {
    impact "$site" --loss wan:Town
    figures '.phones_srst == 20 and .phones_stranded == 0 and .calls_srst > 0 and .agents_stranded == 10 and .back_works_ms >= 300000'
    holds '.timers[] | select(.key == "branches: connection_monitor") | .value == "5 min" and .source == "set here"'

    sed -i '/name: Town, srst/d' "$site"
    impact "$site" --loss wan:Town
    figures '.phones_srst == 0 and .phones_stranded == 20 and .calls_srst == 0 and .back_works_ms < 120000'
    holds '.timers[] | select(.key == "branches: connection_monitor") | .value == "120 s" and .source == "Cisco default"'
}

@test "on real processes, the phones of a cut branch use their router, and no agent can log in there" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    command -v nft >/dev/null || skip "nft is not installed"
    rehome_daemons
    sed -i '/^traffic:/d' "$site"
    "$REHOME" up --topology "$site" --backend netns --calls-per-second 0 --quiet

    "$REHOME" partition "town / rest" --no-wait --quiet
    "$REHOME" wait 'devices.srst == 20' --timeout 60s
    "$REHOME" wait 'agents.logged_in == 10' --timeout 60s
    "$REHOME" phone 1011 dial 1012
    "$REHOME" phone 1013 dial 015550100
    run ! "$REHOME" phone 1014 dial 2001
    run ! "$REHOME" agent 100 login
    "$REHOME" phone 1011 hangup
    "$REHOME" phone 1013 hangup

    "$REHOME" heal --quiet
    "$REHOME" wait 'devices.srst == 0' --timeout 60s
    "$REHOME" wait 'agents.logged_in == 20' --timeout 60s
    "$REHOME" down --quiet

    # Without customers, the judges of calls and records are inconclusive.
    run --separate-stderr "$REHOME" check latest --json
    jq_true 'all(.checks[]; .verdict != "fail") and any(.checks[]; .id == "SRST-1" and .verdict == "pass")' <<<"$output"
}

# bats test_tags=long
@test "impact --confirm finds that real processes agree on a branch in SRST" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    rehome_daemons
    sed -i 's/talk: 45s/talk: 3s/' "$site"
    "$REHOME" impact "$site" --profile lab --backend netns --confirm wan:Town --quiet --json >"$json" || { jq -c .confirm "$json"; false; }
    holds '.confirm | .agrees and .figures.phones_srst.measured == 20'
}
