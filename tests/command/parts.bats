#!/usr/bin/env bats
# A range of seeds in parts, and in a batch job. tests/machines/parallel.bats plays it on several hosts.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    light=(sim --profile lab --traffic 5 --faults-max 1)
    campaign=(chaos --backend sim --topology small --duration 2s --faults service_crash --at-most steady_ms=1)
    cd "$BATS_TEST_TMPDIR" || return
}

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }

# json ARGUMENT...: the exit code of a command, and its JSON without what the machine decides.
json() {
    run --separate-stderr "$REHOME" "$@" --quiet --json
    echo "$status"
    jq 'del(.wall_s, .memory_mib, .folder, .played, .failures[].run)' <<<"$output"
}

# same_in_parts ARGUMENT...: the seeds 1..4 give the same from four parts as in one run, and none is played again.
same_in_parts() {
    json "$@" --seeds 1..4 >whole
    grep -q '"build": "[0-9a-f]\{16\}"' whole
    for part in 4 2..3 1 3; do
        run "$REHOME" "$@" --seeds $part --report "parts/$part" --quiet
    done

    json "$@" --seeds 1..4 --from parts/4 --from parts/2..3 --from parts/1 --from parts/3 --report all --stop-after 1ms | diff whole -
    json "$@" --seeds 1..4 --from parts --report again --stop-after 1ms | diff whole -
    rm -r parts
    json "$@" --seeds 1..4 --from all --report third --stop-after 1ms | diff whole -
}

# bats test_tags=computes
@test "parts: drawn seeds give the result of the whole range" { same_in_parts "${light[@]}"; }

# bats test_tags=computes
@test "parts: trials of Raft give the result of the whole range" { same_in_parts sim --raft; }

# bats test_tags=computes
@test "parts: a scenario gives the failures and the doubts of the whole range" {
    "$REHOME" sim --raft --bug votes-twice --print --quiet >bug.yaml || true
    same_in_parts sim --scenario ./bug.yaml
    grep -q '"verdict": "fail"' whole

    rm -r all again third
    printf '%s\n' 'servers: 3' 'faults: [{at: 0s, for: 2s, fault: crash, target: S1}, {at: 1s, for: 1s, fault: crash, target: S1}]' 'exact: true' >skips.yaml
    run -3 "$REHOME" sim --scenario ./skips.yaml --seeds 1..2 --report doubts
    told=("${lines[@]: -2}")
    run -3 "$REHOME" sim --scenario ./skips.yaml --seeds 1..2 --from doubts
    [ "${lines[*]: -2}" = "${told[*]}" ]
}

# bats test_tags=computes
@test "parts: a campaign gives the result of the whole range, with the runs that failed" {
    same_in_parts "${campaign[@]}"
    [ "$(head -1 whole)" = 1 ]
    run -1 "$REHOME" check "third/seed-$(tail -n +2 whole | jq '.failures[0].seed')"
}

@test "parts: only the missing seeds are played, also after half a line" {
    json sim --raft --seeds 1..9 >whole
    "$REHOME" sim --raft --seeds 3..6 --report out --jobs 1
    truncate --size -20 out/seeds.jsonl
    run -0 "$REHOME" sim --raft --seeds 1..9 --from out --report out
    [ "${lines[0]}" = "the folders have 3 of 9 seeds" ]

    run -0 "$REHOME" sim --raft --seeds 2..3 --from out --report out
    run -0 "$REHOME" sim --raft --seeds 1..9 --from out
    [ "${lines[0]}" = "the folders have 9 of 9 seeds" ]
    json sim --raft --seeds 1..9 --from out | diff whole -
}

@test "parts: a folder of another build, of other options, or without results is refused, and the report stays" {
    "$REHOME" "${light[@]}" --seeds 1 --report one
    "$REHOME" sim --raft --seeds 1 --report raft
    run -65 "$REHOME" "${light[@]}" --seeds 1 --from one --traffic 6 --report raft
    [[ "$output" == *"--traffic is 5 there, and 6 here"* ]]
    run -65 "$REHOME" "${light[@]}" --seeds 1 --from raft
    [[ "$output" == *"--raft is given there, and not given here"* ]]
    run -65 "$REHOME" "${campaign[@]}" --seeds 1 --from one
    run -65 "$REHOME" sim --raft --seeds 1 --from nowhere

    run "$REHOME" "${campaign[@]}" --seeds 1 --report chaos
    run -65 "$REHOME" "${campaign[@]}" --seeds 1 --from chaos --hard
    sed -i 's/"build": ".*"/"build": "0123456789abcdef"/' one/sim.json chaos/campaign.json
    run -65 "$REHOME" "${light[@]}" --seeds 1 --from one
    [[ "$output" == *"another build: 0123456789abcdef there"* ]]
    run -65 "$REHOME" "${campaign[@]}" --seeds 1 --from chaos
    [[ "$output" == *"another build"* ]]

    echo '{' >raft/sim.json
    run -65 "$REHOME" sim --raft --seeds 1 --from raft
    run -64 "$REHOME" sim --raft --shrink 1 --from raft
    run -64 "$REHOME" "${campaign[@]}" --seed 1 --from chaos
}

@test "parts: a scenario counts by what it and its topology say, and not by their paths" {
    mkdir here there
    cp "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" here/site.yaml
    printf '%s\n' 'name: mine' 'title: Mine' "topology: $PWD/here/site.yaml" 'faults: [{at: 0s, for: 1s, fault: crash, target: sub1}]' >here/mine.yaml
    "$REHOME" sim --scenario here/mine.yaml --seeds 1 --report out --quiet
    cp here/site.yaml there
    sed s,/here/,/there/, here/mine.yaml >there/mine.yaml
    "$REHOME" sim --scenario there/mine.yaml --seeds 1 --from out

    sed -i 's/for: 1s/for: 2s/' here/mine.yaml
    run -65 "$REHOME" sim --scenario here/mine.yaml --seeds 1 --from out
    echo 'raft: {pre_vote: false}' >>there/site.yaml
    run -65 "$REHOME" sim --scenario there/mine.yaml --seeds 1 --from out
    [[ "$output" == *"the hash of the topology"* ]]
}

@test "parts: --stop-after leaves seeds, with exit 75 and a skipped case" {
    run -75 --separate-stderr "$REHOME" "${light[@]}" --seeds 1..1000 --stop-after 1ms --jobs 1 --report out --junit out.xml --json
    is '.seeds == 1000 and .done == 1 and .void == []'
    [[ "$stderr" == *"1 of 1000 seeds are done; with --from out, "* ]]
    python3 -c 'import xml.etree.ElementTree as x; assert [e.tag for e in x.parse("out.xml").findall("*/*/*")] == ["system-out", "skipped"]'

    run -75 --separate-stderr "$REHOME" sim --raft --seeds 1..1000000 --stop-after 1ms --jobs 1 --json
    is '.done > 0 and .done < 1000'
}

# workers PID: the children of a command, once it has one.
workers() { [[ "$(readlink "/proc/$1/exe")" == */rehome ]] && grep . "/proc/$1/task/$1/children"; }

@test "batch: a worker that is killed from outside is repeated" {
    for range in "${light[*]} --seeds 1..2" "sim --raft --seeds 1..40"; do
        read -ra words <<<"$range"
        json "${words[@]}" >whole
        "$REHOME" "${words[@]}" --jobs 1 --json >killed.json 2>said 3>&- &
        until worker=$(workers $!); do kill -0 $!; done
        kill -KILL "${worker%% *}"
        wait $!
        grep -q 'its work is repeated' said
        [ "$(jq .digest killed.json)" = "$(tail -n +2 whole | jq .digest)" ]
    done
}

@test "batch: one allowed processor means one worker" {
    first=$(sed -nE 's/^Cpus_allowed_list:\s*([0-9]+).*/\1/p' /proc/self/status)
    run -75 --separate-stderr taskset --cpu-list "$first" "$REHOME" sim --raft --seeds 1..10 --stop-after 1ms --json --jobs 2
    is '.done == 5'

    # A batch is an equal share for each worker, and the first one is always played.
    run -0 --separate-stderr taskset --cpu-list "$first" "$REHOME" sim --raft --seeds 1..10 --stop-after 1ms --json
}

# bats test_tags=long,computes
@test "batch: a long simulated run is judged in pieces, with the result that it has in memory" {
    sed '/^phones:/a\  - {number: 7101, group: home, sip: {}}' "$BATS_TEST_DIRNAME/../../deploy/topologies/default.yaml" >site.yaml
    "$REHOME" chaos --backend sim --topology ./site.yaml --duration 6m --seed 1 --print --quiet >long.yaml
    run -0 --separate-stderr "$REHOME" sim --scenario ./long.yaml --seeds 1 --json --quiet
    in_memory=$output
    run -0 --separate-stderr "$REHOME" sim --scenario ./long.yaml --seeds 1 --json --quiet --report run

    jq_true --argjson whole "$in_memory" '.events > 600000 and .memory_mib < $whole.memory_mib and
        del(.wall_s, .memory_mib, .raft) == ($whole | del(.wall_s, .memory_mib))' <<<"$output"
    [ "$(sqlite3 run/run.db 'SELECT count(*) FROM event')" = "$(jq .events <<<"$output")" ]
}
