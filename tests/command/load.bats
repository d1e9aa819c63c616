#!/usr/bin/env bats
# A scenario's load: its rate, its overload, its figures, and that the checks still catch a loss.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# servers LINE...: simulate two seconds of three servers.
servers() {
    printf '%s\n' 'servers: 3' 'when: [{step: look_on, within: 2s}]' "$@" >mine.yaml
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
}

# site FAULT LINE...: a file in which the fault lasts for a second.
site() {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: small' "faults: [{at: 1s, for: 1s, $1}]" "${@:2}" >mine.yaml
}

figures() { jq_true ".replication | $1" run/verdict.json; }

# bats test_tags=computes
@test "a load keeps its rate through a killed leader, and the report shows the gap and the catch-up" {
    site 'fault: crash, target: leader' 'writes: 20000' 'link_latency: 2ms'
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet

    [[ $output == *'The load reached '*' writes a second during the faults'* && $output == *'sample of the'* ]]
    figures '.writes_per_s > 19000 and .writes_per_s < 21000 and .commands_per_entry > 10 and .sampled'
    figures '.write_max_us > 2 * .write_p50_us and .lag_max > 100 and .lag_p50 > 0.3 * .lag_max and .lag_p50 < 0.7 * .lag_max'
    figures '.catch_up_ms > 0 and .catch_up_ms < 500 and (.generator_bound | not)'
    grep -q 'Throughput: writes acknowledged a second' run/report.html
    grep -q 'Wait for a write' run/report.html
}

# bats test_tags=computes
@test "every write of a load is counted, in events that do not grow with its rate" {
    for rate in 1000 100000; do
        servers "writes: $rate" 'link_latency: 5ms'
        "$REHOME" events --run run --json >events.json
        jq_true ".events | (map(select(.kind == \"load_answered\").took_us) | add * $rate / 1e6) as \$due
            | \$due >= 2 * $rate and (map(select(.kind == \"load_waited\").times) | add - \$due | fabs) <= 2" events.json
        sqlite3 run/run.db 'SELECT count(*) FROM event' >"events-$rate"
    done
    [ "$(cat events-100000)" -lt $((2 * $(cat events-1000))) ]
}

@test "clients wait for their answers, so rate times wait is their number" {
    servers 'clients: 16' 'link_latency: 5ms' 'raft: {commands_per_entry: 1}' 'raft_batch: 1'
    figures '.commands_per_entry == 1 and .writes_per_s > 90 and .writes_per_s <= 100'
    figures '.writes_per_s * .write_p50_us / 1e6 | . > 13 and . < 19'
}

# bats test_tags=computes
@test "an overload is a result: the run passes, and shows the rate that was reached" {
    cp "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" slow.yaml
    echo 'raft: {commands_per_entry: 8, entries_in_flight: 1}' >>slow.yaml
    site 'fault: crash, target: sub1' 'writes: 100000' 'link_latency: 5ms'
    sed -i 's|topology: small|topology: ./slow.yaml|' mine.yaml
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet

    [[ $output == *'writes were still waiting at its'* ]]
    figures '.writes_per_s > 400 and .writes_per_s <= 800 and .write_p99_us > 2000000'
}

# bats test_tags=computes
@test "a node that an overload keeps from catching up fails the run, and the advice names the load" {
    cp "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" slow.yaml
    echo 'raft: {commands_per_entry: 1, entries_in_flight: 1, snapshot_every: 100000}' >>slow.yaml
    site 'fault: crash, target: sub1' 'writes: 1000' 'link_latency: 5ms' 'then: [{step: look_on, within: 15s, text: the load goes on}]' \
        'finally: [{step: healthy, within: 30s, text: it recovers}]'
    sed -i 's|topology: small|topology: ./slow.yaml|; s|for: 1s|for: 6s|' mine.yaml
    run -1 "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet

    jq_true '.ending.reasons[0].advice | test("The load was more than")' run/verdict.json
    jq_true '.summary | test("writes were still waiting")' run/verdict.json
}

# bats test_tags=computes
@test "acknowledged writes that a planted bug loses are found under load" {
    lose() {
        {
            printf '%s\n' 'servers: 3' 'writes: 20000' 'link_latency: 5ms' "$@" 'when:'
            printf '  - {at: 600ms, step: break, target: %s, how: disk_slow, by: 300ms}\n' S2 S3
            printf '  - {at: 1200ms, step: break, target: %s, how: power}\n' S1 S2 S3
            printf '  - {at: 1300ms, step: heal, target: %s}\n' S2 S3
            echo '  - {at: 2500ms, step: heal}'
        } >mine.yaml
        "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    }

    run -0 lose
    run -1 lose 'raft_bug: acknowledges-unsynced'
    jq_true '[.checks[] | select(.verdict == "fail").id] | index("RAFT-4") and index("REG-3")' run/verdict.json
}

# bats test_tags=computes
@test "a load of local reads has a rate, and its sample shows stale ones" {
    servers 'writes: 2000' 'reads: 5000' 'read: local' 'link_latency: 10ms'
    figures '.reads_per_s > 4900 and .reads_per_s < 5100 and .read_max_us == 0 and .stale_reads_percent > 0'

    servers 'writes: 2000' 'reads: 5000' 'link_latency: 10ms'
    figures '.read_p50_us >= 20000 and .stale_reads_percent == 0'
}

@test "a rate beyond the limit, and a rate beside clients, are refused" {
    run -78 servers 'writes: 100001'
    [[ $output == *'writes must be from 0 to 100000'* ]]
    run -78 servers 'clients: 10001'
    run -78 servers 'writes: 100' 'clients: 4'
    [[ $output == *'leave one of them out'* ]]
}

@test "real processes need a recorder for a load" {
    sed '/^recorders:/,+1d' "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >deaf.yaml
    site 'fault: crash, target: leader' 'writes: 1000'
    run -78 "$REHOME" scenario run ./mine.yaml --topology ./deaf.yaml
    [[ $output == *'a recorder makes the load'* ]]
}

# here LOAD: play that load on a running cluster. The last write of its key must be the deletion.
here() {
    "$REHOME" up --topology small --quiet
    site 'fault: crash, target: follower' "$1"
    "$REHOME" scenario run ./mine.yaml --here --report run --quiet

    "$REHOME" raft log --tail 1000 >log.txt
    grep rehome-trial-5 log.txt | tail -n 1 | grep -q 'is deleted'
}

# bats test_tags=full
@test "a running cluster takes a load, and keeps none of its keys" {
    here 'writes: 300'
    figures '.sampled and .writes_per_s > 0 and .catch_up_ms > 0'
}

# bats test_tags=long
@test "a thousand clients of real processes share entries" {
    here 'clients: 1000'
    figures '.writes_per_s > 1000 and .commands_per_entry > 10'
}
