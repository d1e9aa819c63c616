#!/usr/bin/env bats
# What a verdict says of harmless faults, and of a cut that lasts. test_one_fault tries the same over many seeds.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    crash='at: 5s, for: 25s, fault: crash, target: sub1'
}

# play FAULT...: simulate these faults, and keep the run in ./run.
play() {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: small' 'lose_quorum: true' 'faults:' >mine.yaml
    printf '  - {%s}\n' "$@" >>mine.yaml
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --json --quiet
}

home_1() { jq_true ".checks[] | select(.id == \"HOME-1\") | $1" <<<"$output"; }

# The last call of a run may end too late for HOME-1 to judge where its phones are, whatever the faults were.
all_moves_judged() {
    home_1 '.observed | startswith("64 of 64 devices of sub1 moved")'
    home_1 'all(.cases.reasons[]; .why == "the device was still in a call at the end")'
}

@test "a slow private network excuses no move, and the verdict names the network and the amounts" {
    run -0 --separate-stderr play 'at: 0s, for: 40s, fault: slow, sides: "pgb,sub2 / rest", net: private, latency: 20ms, loss: 0.5%' "$crash"

    all_moves_judged
    jq_true '.faults[0] | [.how, .net, .amount, .loss_ppm] == ["slow", "private", 20000, 5000]' <<<"$output"
    "$REHOME" events --run run --kind heal --json | jq_true '.events[-1] | [.text, .net, .amount] == ["slow", "private", 20000]'
}

@test "beside a millisecond of delay, a crash is the fault under test and gets the blame" {
    run -0 --separate-stderr play 'at: 0s, for: 40s, fault: slow, sides: "sub2 / rest", latency: 1ms' "$crash"

    all_moves_judged
    jq_true '.timings.detect_ms < 1000 and .faults[0].moved == 0 and .faults[0].records_cut == 0' <<<"$output"
    jq_true '.ending.cost | contains("The worst: sub1 was killed")' <<<"$output"
}

@test "a run whose only fault is harmless passes, and no outage is by design" {
    run -0 --separate-stderr play 'at: 0s, for: 25s, fault: slow, sides: "fleet / rest", latency: 1ms'
    jq_true '.ending.cost | startswith("The visible network between fleet and the rest was slowed (1 ms).")' <<<"$output"
    [[ "$output" != *"by design"* ]]

    rm -r run
    run -0 --separate-stderr play 'at: 0s, for: 25s, fault: disk_slow, target: icma, latency: 1ms'
    jq_true '.ending.cost | contains("disk_slow (1 ms)")' <<<"$output"
    [[ "$output" != *"by design"* ]]
}

@test "a run file without networks and amounts opens, and its slow link keeps its excuses" {
    play 'at: 0s, for: 40s, fault: slow, sides: "sub2 / rest", latency: 1ms' "$crash" >/dev/null
    for column in net amount jitter_us loss_ppm rate_kbit; do
        sqlite3 run/run.db "ALTER TABLE event DROP $column"
    done

    run -0 --separate-stderr "$REHOME" check run --json
    home_1 '.cases.excused == 64'
}

@test "the moves after a cut that is never healed are judged and timed like those after a kill" {
    for sides in "sub1 / rest" "sub1 / fleet" "sub1 / pub,sub2"; do
        cat >cut.yaml <<END
{name: cut, title: A cut lasts, topology: small, number: 100, backends: [sim], target: sub1,
 triggers: [{name: node, how: crash, text: unused}],
 given: [{step: healthy, within: 30s, text: healthy}, {step: traffic, count: 10, within: 15s, text: calls are up}],
 when: [{step: cut, sides: "$sides", within: 5s, text: sub1 is cut off}],
 then: [{step: look_on, within: 30s, text: the phones move}],
 finally: [{step: look_on, within: 1s, text: the cut lasts}]}
END
        run -0 --separate-stderr "$REHOME" scenario run ./cut.yaml --backend sim --json --quiet

        home_1 '.observed | test("^64 of 64 devices of sub1 moved, within [1-9]")'
        jq_true '.faults[0].moved > 30' <<<"$output"
    done
}
