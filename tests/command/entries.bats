#!/usr/bin/env bats
# Trunks, CVP servers and lost entries: on real processes, in chaos runs, and in rehome impact.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cvp=deploy/topologies/cvp.yaml
    site=$BATS_TEST_TMPDIR/site.yaml
    json=$BATS_TEST_TMPDIR/out.json
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

impact() { "$REHOME" impact --quiet --json --quick --profile lab "$@" >"$json"; }
holds() { jq -en "input | ($1)" "$json" >/dev/null || { echo "not so: $1"; jq -c '.findings, .losses[0]' "$json"; return 1; }; }
closed() { [ "$("$REHOME" events --kind gateway_open | grep -c "device=$1\$")" = "$2" ]; }

@test "kill takes the power from a gateway or a CVP server, and start brings it back" {
    rehome_daemons
    sed '/phone_calls_per_second/d' "$cvp" >"$site"
    "$REHOME" up --topology "$site" --quiet
    "$REHOME" wait 'calls.media_flowing >= 4' --timeout 60s

    run -0 "$REHOME" kill cvp1 --no-wait
    [[ "$output" == *"The CVP server cvp1 loses its power."*"rehome start cvp1"* ]]
    run -73 "$REHOME" kill cvp1
    run -64 "$REHOME" kill cube1 --how hang
    "$REHOME" kill cvp2 --no-wait --quiet
    eventually 20 closed cube2 1
    run -1 "$REHOME" status
    [[ "$output" == *"callers have no service (a gateway or its CVP servers are lost)"* ]]
    "$REHOME" wait 'calls.active == 0' --timeout 60s

    "$REHOME" kill cube1 --no-wait --quiet
    "$REHOME" start cvp1 --json | jq_true '.started'
    "$REHOME" faults --json | jq_true '.faults | map(.entry) == ["cvp2", "cube1"]'
    "$REHOME" wait 'calls.media_flowing >= 2' --timeout 60s
    "$REHOME" heal --all --quiet
    "$REHOME" tcd --check --json | jq_true '.ledger | .calls > 0 and .lost + .duplicate + .unexplained == 0'
}

@test "status says that a gateway is lost, and not that it has yet to register" {
    rehome_daemons
    "$REHOME" up --topology small --quiet
    "$REHOME" kill gw1 --no-wait --quiet
    eventually 20 closed gw1 1

    run -1 "$REHOME" status
    [[ "$output" == *"some callers have no service (a gateway or its CVP servers are lost)"* ]]
}

@test "a fleet that restarts has its entries again, and their faults end" {
    rehome_daemons
    "$REHOME" up --topology "$cvp" --quiet
    "$REHOME" kill cube1 --no-wait --quiet
    "$REHOME" kill fleet --for 1ms --no-wait --quiet
    "$REHOME" faults --json | jq_true '.faults == []'
}

@test "chaos loses entries among other faults, and every judge passes" {
    for seed in 1 2 3; do
        "$REHOME" chaos --backend sim --topology cvp --seed "$seed" --faults entry,crash,hang --quiet --json >"$json"
        holds '.verdict == "pass" and any(.faults[]; .fault == "entry")'
    done
}

@test "the status of a recorded run names the lost gateway or CVP server" {
    local folder=$BATS_TEST_TMPDIR/run
    "$REHOME" chaos --backend sim --topology cvp --seed 1 --faults entry --duration 10s --report "$folder" --quiet --json >"$json"
    run --separate-stderr "$REHOME" status --run "$folder" --at fault+0.01s --json
    jq_true '.faults[0].entry | test("^(cvp|cube)[12]$")' <<<"$output"

    name=$(jq -r '.faults[0].entry' <<<"$output")
    run "$REHOME" status --run "$folder" --at fault+0.01s
    [[ "$output" == *"fault  kill $name (entry)"* ]]
}

@test "a scenario that names no gateway or CVP server for the fault entry is refused" {
    "$REHOME" chaos --backend sim --topology cvp --seed 1 --faults entry --print | sed -E 's/target: "?(cvp|cube)[12]"?/target: sub1/' >"$site"
    run -78 "$REHOME" sim --scenario "$site" --seeds 1
    [[ "$output" == *"there is no gateway or CVP server 'sub1'"* ]]
}

@test "behind CVP, the loss of a whole agent PG leaves the calls to the agents of the other" {
    impact cvp --loss pg1a+pg1b
    holds '.losses[0] | .effect == "partial_outage" and .figures.agents_stranded.median == 10 and .figures.numbers_stranded.median == 0'
    holds '.losses[0].figures.routing_gap_ms.median != null'

    sed 's/skill: sales, pair: 5002/skill: sales, pair: 5000/' "$cvp" >"$site"
    run -0 "$REHOME" topology check "$site"
    [[ "$output" == *"80001 stops with the agent PG 5000"* ]]
    impact "$site" --loss pg1a+pg1b
    holds '.losses[0].effect == "outage"'
}

@test "a lone gateway and a lone CVP server are findings, and the mended site has neither" {
    sed '/cube2/d; s/cvp1, cvp2/cvp1/' "$cvp" >"$site"
    impact "$site"
    holds '.findings | map([.kind, .loss]) == [["one_cvp", "cvp:cvp1"], ["one_gateway", "gateway:cube1"]]'
    holds 'all(.findings[]; .after | test("affects only calls in progress"))'
    run -1 grep -F "survives the loss of any" "$(jq -r .page "$json")"

    impact "$(jq -r .mended "$json")" --loss gateway:cube1
    holds '.losses[0] | .effect == "recovers" and any(.account[]; .text | test("sends new calls to 1 other gateway"))'
}

@test "--loss takes every gateway and CVP server, also one that is like another" {
    for loss in gateway:cube2 cvp:cvp2; do
        impact cvp --loss "$loss"
        holds ".losses[0] | .loss == \"$loss\" and .effect == \"recovers\""
    done
    for loss in gateway:cvp2 cvp:cube2 gateway:cube3 gateway:; do
        run -64 "$REHOME" impact cvp --loss "$loss"
    done
}

@test "too few channels until the repair are a partial outage and a finding, unless they are guessed" {
    # The remedy makes the two gateways alike, so that the first stands for the lost one.
    sed '/cube1/s/channels: 30/channels: 5/; /cube2/s/channels: 30/channels: 8/' "$cvp" >"$site"
    impact "$site"
    holds '.losses[] | select(.loss == "gateway:cube2") | .effect == "partial_outage" and
        (.summary | endswith("leaves only 5 of the 12 needed channels until the repair.")) and
        any(.account[]; .text | test("1 other gateway, with 5 channels. The traffic needs 12"))'
    holds '.findings | map([.kind, .change]) == [["too_few_channels", "Give cube1 at least 12 channels. Give cube2 at least 12 channels."]]'
    holds '.findings[0].after | test("until") | not'

    sed -i '1i guessed: [channels]' "$site"
    impact "$site" --loss gateway:cube2
    holds '.losses[0].effect == "recovers"'
}

@test "a gateway that is moved to another place gets CVP servers of its own" {
    sed -E '/name: gw[1-4]/s/fleet: [a-z]+/fleet: edge, cvp: [cvp1, cvp2]/; s/^fleets:/fleets:\n  - {name: edge, host: 49, place: East}/' \
        tests/sim/impact/two-places.yaml >"$site"
    impact "$site"
    holds '.findings | map(.kind) == ["gateways_in_one_place"] and (.[0].lines | test("cvp1-2"))'
}

# bats test_tags=long
@test "impact --confirm finds that real processes agree on a lost CVP server" {
    rehome_daemons
    "$REHOME" impact cvp --profile lab --confirm cvp:cvp1 --quiet --json >"$json" || { jq -c .confirm "$json"; false; }
    holds '.confirm | .agrees and .figures.calls_preserved.measured > 0'
}

@test "callers who wait at a gateway when it fails do not count against the calm before" {
    cd "$BATS_TEST_TMPDIR"
    sed 's/agent_calls_per_second: .*/agent_calls_per_second: 6/' "$BATS_TEST_DIRNAME/../../deploy/topologies/cvp.yaml" >busy.yaml
    cat >mine.yaml <<'END'
name: mine
title: A gateway fails while callers wait
topology: busy.yaml
faults:
  - {at: 5s, for: 8s, fault: crash, target: sub1}
  - {at: 20s, for: 5s, fault: entry, target: cube1}
END
    run -0 --separate-stderr "$REHOME" scenario run ./mine.yaml --backend sim --json --quiet
    jq_true '.checks[] | select(.id == "CALL-4") | .verdict == "pass"' <<<"$output"
}
