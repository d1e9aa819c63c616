#!/usr/bin/env bats
# Commit latency and lag in the verdict, the report and `rehome raft`, and the comparison of two runs.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    grep -v '^raft:' "$BATS_TEST_DIRNAME/../../deploy/topologies/classroom.yaml" >site.yaml
}

# play RUN FAULT [LINE]: simulate a fault on site.yaml, and keep the run in that folder.
play() {
    printf 'name: mine\ntitle: Mine\ntopology: ./site.yaml\nfaults: [{at: 0s, %s}]\n%s\n' "$2" "${3:-}" >mine.yaml
    "$REHOME" scenario run ./mine.yaml --backend sim --report "$1" --quiet
}

holds() { [ "$(jq "$1" "${2:-/dev/stdin}")" = true ]; }

@test "a commit takes one round trip and a write" {
    play run 'for: 1s, fault: crash, target: follower' 'link_latency: 20ms'
    holds '.replication | .commits > 3 and .commit_p50_us > 40000 and .commit_p50_us < 43000' run/verdict.json
    grep -q 'median 4[0-2]\.[0-9] ms' run/report.html
}

@test "in an exact scenario the commit index rises, and a dead follower lags by what it then gets" {
    play run 'for: 30s, fault: crash, target: follower' $'exact: true\nwrites: 10'
    commit() { "$REHOME" raft --run run --at "fault+$1" | awk '$2 == "leader" { print $4 }'; }
    missed=$("$REHOME" events --run run --kind raft_caught_up --json | jq '[.. | .entries? // empty] | last')

    [ "$missed" -gt 100 ]
    [ $(($(commit 28s) - $(commit 5s))) -gt $((missed / 2)) ]
    holds ".replication | (.lag_max - $missed | fabs) <= 3 and .nodes[3].lag_max == null" run/verdict.json
    grep -q 'Lag of each follower' run/report.html
}

@test "a follower with a slow disk has applied entries that it has not stored" {
    play run 'for: 10s, fault: disk_slow, target: follower, latency: 1s'
    "$REHOME" raft --run run --at fault+8s --json |
        holds '[.nodes[] | select(.stored + 3 < .applied)] | length == 1 and .[0].match > 0 and .[0].match <= .[0].stored'
    [ "$("$REHOME" raft --run run --at fault+8s | awk '$2 == "follower" && $5 + 3 < $6' | wc -l)" = 1 ]
}

@test "a seed records no logs, so it claims no index" {
    "$REHOME" sim --seeds 7 --faults crash --report run --quiet
    [ "$("$REHOME" raft --run run | awk '$2 == "leader" { print $4, $5, $6, $7 }')" = "- - - -" ]
    grep -q 'recorded no commit latency' run/report.html
}

@test "a comparison names the settings that differ, and no others" {
    play a 'for: 1s, fault: crash, target: pub'
    echo "raft: {heartbeat: 20ms, pre_vote: false, election_timeout: 150ms}" >>site.yaml
    play b 'for: 1s, fault: crash, target: pub' 'link_latency: 5ms'

    "$REHOME" report a --against b -o both.html
    rows='<tr><td>link_latency<td>none<td>5ms</tr><tr><td>raft.heartbeat<td>30ms<td>20ms</tr>'
    grep -qF "<tbody>$rows<tr><td>raft.pre_vote<td>true<td>false</tr></tbody>" both.html
    "$REHOME" report a --against a -o both.html
    grep -q 'the same timers' both.html
}
