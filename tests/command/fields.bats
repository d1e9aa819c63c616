#!/usr/bin/env bats
# Optional fields in virtual time: a 0 is a value, and fickle people fail no supplied scenario.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    DEPLOY=$BATS_TEST_DIRNAME/../../deploy
}

# fickle_site PERCENT: write site.yaml.
fickle_site() {
    sed "s/^traffic:$/&\n  fickle_percent: $1/" "$DEPLOY/topologies/small.yaml" >site.yaml
}

# scenario LINE...: write mine.yaml, a short one with those lines.
scenario() {
    printf '%s\n' 'name: mine' 'title: Zeros' 'faults: [{at: 0s, for: 1s, fault: hang, target: pub}]' "$@" >mine.yaml
}

digest() {
    "$REHOME" sim --scenario ./mine.yaml --jobs 1 --quiet --seeds "$1" | grep -o 'digest [0-9a-f]*'
}

# events KIND: how many the folder `run` has.
events() {
    "$REHOME" events --run run --kind "$1" --json | jq '.events | length'
}

@test "fields: a scenario's fickle_percent of 0 replaces the topology's, and gives way to --vary" {
    scenario 'topology: ./site.yaml'
    fickle_site 0
    obliging=$(digest 1)
    fickle_site 50
    fickle=$(digest 1)
    [ "$fickle" != "$obliging" ]

    echo 'fickle_percent: 0' >>mine.yaml
    [ "$(digest 1)" = "$obliging" ]

    "$REHOME" sweep ./mine.yaml --vary traffic.fickle_percent=0,50 --seeds 1 --jobs 1 --quiet --json >rows.json
    jq_true '.rows[0].figures != .rows[1].figures' <rows.json
}

@test "fields: a traffic_seed of 0 is that seed, and not the run's" {
    site='profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 10, agents: 4, gateways: 1,
          agent_calls_per_second: 1, phone_calls_per_second: 1'
    scenario "site: {$site}"
    own=$(digest 5)

    scenario "site: {$site, traffic_seed: 5}"
    [ "$(digest 5)" = "$own" ]
    scenario "site: {$site, traffic_seed: 0}"
    zero=$(digest 5)
    [ "$zero" != "$own" ]
}

@test "fields: zeros switch the clients off, also in the run's copy of the file" {
    scenario 'topology: small' 'writes: 0' 'reads: 0' 'lookups: 0' 'fickle_percent: 0' \
        'given: [{step: healthy, within: 30s, text: healthy}, {step: rest, count: 0, within: 1s, text: nobody rests},' \
        '        {step: look_on, within: 3s, by: 0s, text: calls begin}]'
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    [ "$(events write_asked)" = 0 ]
    [ "$(events lookup_asked)" = 0 ]

    [ "$(grep -c -E '^(writes|lookups|fickle_percent): 0$' run/played.yaml)" = 3 ]
    "$REHOME" scenario run run/played.yaml --backend sim --quiet
}

@test "fields: supplied scenarios pass on a fickle site" {
    passes() { "$REHOME" sim --scenario "$1" --topology site.yaml --seeds "$2" --quiet --json | jq_true '.verdict == "pass"'; }

    fickle_site 50
    passes callmanager-fails 2

    fickle_site 100
    passes subscriber-fails 1
    passes visible-cut 1
}

@test "fields: a step that cannot succeed still fails on a fickle site" {
    fickle_site 50
    scenario 'topology: ./site.yaml' \
        'then: [{step: break, target: icma}, {step: look_on, within: 1s, text: a moment}, {step: routed, within: 1s, text: calls are routed},' \
        '       {step: traffic_off, within: 1s, text: no new calls}, {step: healthy, within: 1s, text: all is well}, {step: heal}]'

    run -1 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"FAIL  calls are routed"*"FAIL  all is well"* ]]
}
