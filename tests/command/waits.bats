#!/usr/bin/env bats
# How long a step waits, and what the live page knows of a run meanwhile.
# shellcheck disable=SC2154,SC2016 # bats sets $stderr, and jq has variables of its own

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    sites=$PWD/deploy/topologies
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# steps 'WORD WITHIN [TARGET]'...: as items of a list.
steps() {
    local word within target
    for step in "$@"; do
        read -r word within target <<<"$step"
        echo "  - {step: $word, within: $within, text: $word${target:+, target: $target}}"
    done
}

# play STEP...: on `small` with too few agents, so that callers queue, sub1 fails and returns, and then these steps follow.
play() {
    sed 's/count: 20, phone/count: 8, phone/' "$sites/small.yaml" >busy.yaml
    {
        printf '%s\n' 'topology: ./busy.yaml' 'when:'
        steps 'look_on 15s' 'break 5s sub1' 'look_on 8s' 'heal 5s' 'look_on 5s'
        echo 'then:'
        steps "$@"
    } >mine.yaml
    run --separate-stderr "$REHOME" scenario run ./mine.yaml --backend sim --json
    echo "$stderr"
}

# The limits that the failed steps had, in seconds.
limits() { jq -c '[.checks[] | select(.id == "STEP") | .observed | capture("^not within (?<s>[0-9]+) s").s | tonumber]' <<<"$output"; }

# bats test_tags=computes
@test "home and quiet wait for callers who queue for longer than the step's limit" {
    play 'traffic_off 5s' 'home 5s'
    [ "$status" = 0 ]
    play 'home 5s'
    [ "$status" = 0 ]
    play 'traffic_off 5s' 'quiet 5s'
    [ "$status" = 0 ]
}

# bats test_tags=computes
@test "a step that no call keeps waiting has only its limit, and so has quiet while new calls begin" {
    play 'quiet 3s' 'traffic_off 5s' 'quiet 40s' 'break 5s pgb' 'healthy 5s' 'heal 5s'
    [ "$status" = 1 ]
    [ "$(limits)" = "[3,5]" ]
}

# bats test_tags=computes
@test "records that stay undelivered fail quiet, one limit after the last call" {
    play 'break 5s icma' 'traffic_off 5s' 'quiet 5s' 'heal 5s'
    [ "$status" = 1 ]
    limits | jq_true 'length == 1 and .[0] > 5 and .[0] < 5 + 116'
    [[ "$output" == *"for the controller"* ]]
}

@test "a scenario with --here says at once to heal first, and leaves the fault in place" {
    "$REHOME" up --topology small --quiet
    "$REHOME" kill sub2 --no-wait --quiet

    run -3 "$REHOME" scenario run subscriber-fails --here
    [[ "$output" == *"cannot be done: a fault from before the run is in place (kill sub2)"*"Heal first, with "*"rehome heal"* ]]
    [[ "$output" != *"not within"* ]]
    "$REHOME" faults --json | jq_true '[.faults[].target] == ["sub2"]'

    grep -q 'Heal first, with <code>rehome heal</code>' "$REHOME_HOME/runs/latest/report.html"
}

@test "the page knows a run of the terminal while its command lives, and no longer once that is killed" {
    local page command
    ask() { curl --noproxy '*' -sf -m 60 -H "Authorization: Bearer ${page#*token=}" "${page%/#*}/api/v1/$1"; }
    is_playing() { ask session | jq_true '.playing == ["scenario", "run", "./long.yaml", "--here"]'; }

    page=$("$REHOME" up --topology small --listen 0 --json --quiet | jq -r .page)
    printf '%s\n' 'topology: small' 'when: [{step: look_on, within: 10m, text: wait}]' >long.yaml
    "$REHOME" scenario run ./long.yaml --here --quiet 3>&- &
    command=$!
    eventually 30 is_playing
    ask runs | jq_true --arg run "$(ask session | jq -r .playing_run)" '.runs == [{run: $run, scenario: "long", running: true}]'

    kill -KILL "$command"
    wait "$command" || [ $? = 137 ]
    ask session | jq_true '.playing == null and .playing_run == null'
    ask runs | jq_true '.runs | length == 1 and .[0].running == null'
}

# bats test_tags=computes
@test "an exercise adds a server that it does not list, and says so if the step names a member" {
    printf '%s\n' 'logs: [{node: S1, terms: [1, 1, 2]}, {node: S2, terms: [1, 3]}, {node: S3, terms: [1, 3]}]' \
        'when: [{step: add, target: S4}, {step: write, target: S4, number: "1", value: "2"}]' >logs.yaml
    "$REHOME" scenario run ./logs.yaml --backend sim --json --quiet |
        jq_true '.verdict == "pass" and [.raft.logs[].node] == ["S1", "S2", "S3", "S4"] and (.raft.logs | map(.terms) | unique | length) == 1'

    printf '%s\n' 'servers: 4' 'when: [{step: add, target: S4}, {step: add, target: S5}]' >four.yaml
    run -0 "$REHOME" scenario run ./four.yaml --backend sim --quiet
    [[ "$output" == *"S4 is a member already; to add a new server, name one that"*"S5 is a voter"* ]]
}
