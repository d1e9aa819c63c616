#!/usr/bin/env bats
# What `rehome bench` counts and leaves behind; never how fast it is.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() { [ -z "$(ls "$REHOME_HOME/clusters" 2>/dev/null)" ]; }

@test "bench reports the figures of each measurement, and describes the machine" {
    "$REHOME" bench registrations --clients 300 --count 900 --duration 60s --node follower --json |
        jq_true '.schema == 1 and .nodes == 3 and .clients == 300 and .registrations == 900 and .registrations_per_s > 0
            and .latency_us.p50 <= .latency_us.p99 and (.durable | type) == "boolean" and .machine.cores > 0'
    "$REHOME" bench failover --rounds 2 --json | jq_true '.rounds == 2 and 0 < .commit_gap_ms.min and .commit_gap_ms.min <= .commit_gap_ms.max'
    "$REHOME" bench rehome --phones 50 --agents 5 --json | jq_true '.phones == 50 and .last_rehome_ms > 0 and .pg_active_ms > 0'
    "$REHOME" bench events --count 500 --json | jq_true '.events >= 2000'
    "$REHOME" bench restart --phones 50 --count 200 --json | jq_true '.registrations == 200 and .serving_ms > 0'
}

@test "bench reads counts reads of each kind, and --nodes sets the size of the cluster" {
    local way
    for way in '--read local' '--reads entry' '--reads index --node follower'; do
        # shellcheck disable=SC2086 # options
        "$REHOME" bench reads $way --clients 1000 --count 3000 --duration 60s --json |
            jq_true '.bench == "reads" and .nodes == 3 and .reads == 3000 and .reads_per_s > 0 and .latency_us.p50 <= .latency_us.p99'
    done
    "$REHOME" bench reads --reads index --nodes 1 --count 10 --json | jq_true '.nodes == 1 and .reads == 10'
    "$REHOME" bench registrations --nodes 7 --clients 5 --count 50 --duration 60s --json | jq_true '.nodes == 7 and .registrations == 50 and .refused == 0'
    "$REHOME" bench failover --nodes 5 --rounds 2 --json | jq_true '.nodes == 5 and .rounds == 2'
}

@test "bench refuses invalid arguments, and an interrupted measurement leaves no cluster" {
    run -64 "$REHOME" bench failover --phones 5
    run -64 "$REHOME" bench rehome --phones 50001
    run -64 "$REHOME" bench failover --node follower
    run -64 "$REHOME" bench failover --nodes 2
    run -64 "$REHOME" bench reads --nodes 1 --node follower
    run -64 "$REHOME" bench reads --clients 2049
    run -64 "$REHOME" bench registrations --nodes 8
    run -64 "$REHOME" bench registrations --duration 2m
    run -130 timeout --preserve-status -s INT 2 "$REHOME" bench registrations --rate 10 --duration 60s
}

@test "a bench that is interrupted while its cluster starts leaves no cluster" {
    "$REHOME" bench registrations --rate 10 --duration 60s 3>&- &
    local bench=$! code=0
    as_soon_as "$bench" compgen -G "$REHOME_HOME/clusters/*/cluster.json"

    kill -TERM "$bench"
    wait "$bench" || code=$?
    [ "$code" = 130 ]
}
