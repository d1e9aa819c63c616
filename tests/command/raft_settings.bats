#!/usr/bin/env bats
# The key `raft` of a topology: what it changes, what is refused, and what gets a warning.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# site NODES SETTINGS: write site.yaml.
site() {
    {
        printf 'name: site\nraft: {%s}\nnodes:\n' "$2"
        echo "  - {name: n1, role: publisher, host: 1, services: [callmanager]}"
        for i in $(seq 2 "$1"); do
            echo "  - {name: n$i, role: subscriber, host: $i, services: [callmanager]}"
        done
        echo "fleets: [{name: fleet, host: 41}]"
        echo "recorders: [{name: recorder, host: 51}]"
        echo "groups: [{name: home, members: [n1, n2]}]"
        echo "phones: [{first: 1001, count: 4, group: home}]"
    } >site.yaml
}

# play FAULT [LINE]: simulate a fault on that site, which must pass, and keep the run in ./run.
play() {
    printf 'name: mine\ntitle: Mine\ntopology: ./site.yaml\nfaults: [{at: 0s, %s}]\n%s\n' "$1" "${2:-}" >mine.yaml
    rm -rf run
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
}

holds() { [ "$(jq "$1" "${2:-/dev/stdin}")" = true ]; }

@test "followers draw their timeouts from the site's range" {
    # libraft has a special case for a timeout of 150 ms with a heartbeat of 15 ms.
    for times in "150 150 15" "400 40 30" "100 900 20"; do
        read -r least spread heartbeat <<<"$times"
        site 5 "election_timeout: ${least}ms, election_spread: ${spread}ms, heartbeat: ${heartbeat}ms"
        play 'for: 5s, fault: partition, sides: "leader / rest"' 'raft_trace: true'

        timers="SELECT json_group_array(value / 1000) FROM event WHERE kind = 'raft_timer' AND value > 0"
        sqlite3 run/run.db "$timers" | holds "unique | min >= $least - 5 and max <= $least + $spread and max - min > $spread / 2"
    done
}

@test "without fast failover, the followers of a crashed leader wait for their timeout" {
    site 3 "election_timeout: 1s"
    play 'for: 8s, fault: crash, target: leader'
    holds '.timings.elect_ms | . != null and . < 500' run/verdict.json

    site 3 "election_timeout: 1s, fast_failover: false"
    play 'for: 8s, fault: crash, target: leader'
    holds '.timings.elect_ms > 900' run/verdict.json
}

@test "without pre-votes, a follower that was cut off raises the term" {
    term() { "$REHOME" raft --run run --at "fault+$1" --json | jq .term; }
    site 3 "pre_vote: true"
    play 'for: 3s, fault: partition, sides: "follower / rest"'
    [ "$(term 10s)" -eq "$(term 0s)" ]

    site 3 "pre_vote: false"
    play 'for: 3s, fault: partition, sides: "follower / rest"'
    [ "$(term 10s)" -gt $(($(term 0s) + 5)) ]
}

@test "a longer timeout keeps the phones in service on a slow network" {
    site 3 "election_timeout: 2s"
    play 'for: 20s, fault: slow, sides: "leader / rest", latency: 300ms'
    holds '.devices.out_of_service == 0 and .timings.elect_ms == null' run/verdict.json
}

@test "the bounds of the checks allow for a long election, also when the run is judged again" {
    for settings in "election_timeout: 20s" "election_spread: 40s"; do
        site 3 "$settings"
        play 'for: 100s, fault: hang, target: leader'
        "$REHOME" check run --json | holds '.verdict == "pass" and .timings.elect_ms > 1000'
    done
}

@test "supplied scenarios pass with a long election timeout" {
    cp "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" site.yaml
    echo "raft: {election_timeout: 3s, fast_failover: false}" >>site.yaml
    for scenario in subscriber-fails leader-replaced; do
        "$REHOME" sim --scenario "$scenario" --topology ./site.yaml --seeds 1..3 --json | holds '.seeds == 3 and .failed == []'
    done
}

@test "five nodes vote, unless the site allows another number" {
    for voters in "" 3 7; do
        site 8 "${voters:+voters: $voters}"
        play 'for: 1s, fault: crash, target: leader'
        "$REHOME" raft --run run --json | holds "[.nodes[] | select(.member == \"voter\")] | length == ${voters:-5}"
    done
}

@test "real nodes follow the settings, and keep their votes when the limit is raised" {
    rehome_daemons
    site 7 "voters: 6, election_timeout: 600ms, fast_failover: false"
    run -0 "$REHOME" up --topology ./site.yaml
    [[ "$output" == *"warning: raft.voters is even"* ]]
    run -1 "$REHOME" raft promote n7
    [[ "$output" == *"raft.voters allows no further voter"* ]]
    "$REHOME" down --no-report --quiet

    site 7 "voters: 7, election_timeout: 600ms, fast_failover: false"
    "$REHOME" up --topology ./site.yaml --quiet
    "$REHOME" raft --json | holds '.nodes[6].member == "standby" and all(.nodes[]; .snapshot > 0)'
    "$REHOME" raft promote n7 --json | holds '.voters == 7'
}

# bats test_tags=full
@test "raft_batch reaches the nodes of a real run, and a running cluster says that it keeps its own" {
    site 3 "commands_per_entry: 1"
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: ./site.yaml' 'raft_batch: 2' 'faults: [{at: 0s, for: 100ms, fault: hang, target: follower}]' >mine.yaml
    "$REHOME" scenario run ./mine.yaml --backend local --report run --quiet
    grep -qa 'entries_in_flight: 2' run/run.db

    "$REHOME" up --topology site.yaml --quiet
    run -0 "$REHOME" scenario run ./mine.yaml --here
    [[ "$output" == *"raft_batch: 2 has no effect"*"which is 32"* ]]
}

@test "an unsafe or impossible setting is refused with its reason" {
    while IFS='|' read -r settings reason; do
        site 3 "$settings"
        echo "srnd_timers: {node_down_after: 1s}" >>site.yaml
        run -78 "$REHOME" topology check site.yaml
        [[ "$output" == *site.yaml:*"$reason"* ]]
    done <<'END'
voters: 0|no leader
voters: 1|the loss of one disk
voters: 8|at most 7
election_timeout: 0ms|from 1ms to 60s
election_timeout: 2m|from 1ms to 60s
election_spread: soon|from 0ms to 60s
heartbeat: 30|has no unit
heartbeat: 1.5ms|whole milliseconds
election_timeout: 600ms|node_down_after must be at least 2400ms
END
}

@test "an unwise setting gets a warning, and the defaults get none" {
    for settings in "election_timeout: 12ms" "election_spread: 0ms" "heartbeat: 200ms" "pre_vote: false" "voters: 2" "voters: 7"; do
        site 3 "$settings"
        "$REHOME" topology check site.yaml --json | holds ".warnings | length == 1 and (.[0] | startswith(\"raft.${settings%:*} \"))"
    done

    site 3 "election_timeout: 150ms, election_spread: 150ms, heartbeat: 30ms, pre_vote: true, fast_failover: true, voters: 5"
    "$REHOME" topology check site.yaml --json | holds '.warnings == []'
}

@test "a run warns once of timers that its profile ignores" {
    site 3 ""
    echo "srnd_timers: {phone_keepalive: 10s}" >>site.yaml
    play 'for: 1s, fault: crash, target: n3'

    run -0 "$REHOME" sim --scenario ./mine.yaml --seeds 1..2
    [ "$(grep -c 'warning: the profile lab ignores srnd_timers' <<<"$output")" = 1 ]
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"ignores srnd_timers"* ]]
    run "$REHOME" sim --scenario ./mine.yaml --profile srnd
    [[ "$output" != *"ignores"* ]]
}
