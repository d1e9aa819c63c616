#!/usr/bin/env bats
# Devices leave a node that cannot serve them, and only such a node. All in virtual time.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    kept=$BATS_TEST_TMPDIR/run
}

# play FAULT...: on the site `small`, with pub leading, and a seed whose devices all begin at sub1. The run must pass.
play() {
    cat >"$BATS_TEST_TMPDIR/faults.yaml" <<END
name: faults
title: Faults that last
topology: small
lose_quorum: true
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 6s, text: calls begin}
faults:
$(printf '  - {%s}\n' "$@")
END
    rm -rf "$kept"
    "$REHOME" scenario run "$BATS_TEST_TMPDIR/faults.yaml" --backend sim --quiet --report "$kept"
    verdict_has '.verdict == "pass"'
}

verdict_has() {
    jq -c '{timings, devices, calls}' "$kept/verdict.json"
    jq_true "$1" <"$kept/verdict.json"
}

# events_are KIND CONDITION: the condition holds for the list of these events.
events_are() {
    "$REHOME" events --run "$kept" --kind "$1" --json | jq_true ".events | $2"
}

@test "stranded: after one cut link, devices and the PG move, and calls keep their audio" {
    play 'at: 0s, for: 30s, fault: partition, sides: "pub / sub1"'
    verdict_has '.devices.moved == 64 and .timings.phones_out_ms < 2000 and .timings.callers_out_ms < 5000'
    verdict_has '.timings.agents_out_ms > .timings.pg_active_ms - 500' # they wait for the other side
    verdict_has '.calls.preserved > 0 and .calls.media_gap_max_ms < 100'
    events_are pg_active 'map(.process) == ["pga", "pgb"]'
}

@test "stranded: a node that is too far away for a whole lease gives up its route points" {
    for latency in 190ms 250ms; do
        play "at: 0s, for: 30s, fault: slow, target: sub1, latency: $latency"
        verdict_has '.devices.moved + .devices.kept_in_call == 64 and .timings.callers_out_ms < 10000'
        events_are node_down 'map(.peer) | unique == ["sub1"]'
    done
}

@test "stranded: an ordinary election moves nobody" {
    play 'at: 0s, for: 5s, fault: hang, target: pub'
    events_are device_lost 'length == 0'
    events_are pg_active 'length == 1'
}

@test "stranded: without a quorum devices stay, also when it returns" {
    for fault in 'partition, sides: "sub1 / sub2"' 'crash, target: sub2'; do
        play 'at: 0s, for: 20s, fault: crash, target: pub' "at: 0s, for: 10s, fault: $fault"
        events_are lease_lost 'any(.process == "sub1")'
        events_are device_lost 'length == 0'
        events_are pg_active 'length == 1'
    done
}

@test "stranded: devices stay if their backup has no CallManager" {
    play 'at: 0s, for: 20s, fault: service_stop, service: callmanager, target: sub2' \
        'at: 1s, for: 10s, fault: slow, target: sub1, latency: 250ms'
    events_are lease_lost 'any(.process == "sub1")'
    events_are device_lost 'length == 0'
}

@test "stranded: a flapping link sends each device away once, and home once" {
    for cut in 800 2000; do
        flaps=()
        for i in {0..7}; do
            flaps+=("at: $((i * (cut + 1500)))ms, for: ${cut}ms, fault: partition, sides: \"pub / sub1\"")
        done

        play "${flaps[@]}"
        events_are registered 'map(select(.peer == "sub2")) | group_by(.device) | map(length) | max == 1'
        events_are pg_active 'length == 2'
    done
}

@test "stranded: phones register although a commit takes longer than their first timeout" {
    play 'at: 0s, for: 60s, fault: disk_slow, target: pub, latency: 600ms' 'at: 1s, for: 59s, fault: crash, target: sub1'
    verdict_has '.timings.phones_out_ms < 15000'
}

@test "stranded: phones register although a commit takes longer than a node usually waits" {
    play 'at: 0s, for: 90s, fault: disk_slow, target: pub, latency: 1500ms' 'at: 1s, for: 89s, fault: crash, target: sub1'
    verdict_has '.timings.phones_out_ms < 45000'
}
