#!/usr/bin/env bats
# Scenarios on sites with names and wirings that no delivered topology has.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    FOLDER=$BATS_TEST_TMPDIR/run
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# plays_all SITE NUMBER: every scenario passes in virtual time, or says why it does not apply; at least NUMBER pass.
plays_all() {
    local name passed=0
    for name in $("$REHOME" scenario list --json | jq -r '.scenarios[].name'); do
        rm -rf "$FOLDER"
        run "$REHOME" sim --scenario "$name" --topology "$1" --seeds 1 --report "$FOLDER"
        if [ "$status" = 64 ]; then
            [[ "$output" == *"$name does not apply to the site '"*"': "* ]]
            continue
        fi
        echo "$name: $output"
        jq -c '.verdict, [.checks[] | select(.decides)]' "$FOLDER/verdict.json"
        [ "$(jq -r .verdict "$FOLDER/verdict.json")" = pass ]
        passed=$((passed + 1))
    done
    [ "$passed" -ge "$2" ]
}

@test "the scenarios pass on two servers and a witness, with both PG sides on one CTI Manager" {
    plays_all tests/data/topologies/branch.yaml 7
}

@test "the scenarios pass with PG side A on the second subscriber's CTI Manager, and server names in capitals" {
    plays_all tests/data/topologies/head-office.yaml 13
}

@test "the four basic failure scenarios pass on a site with other names and another wiring" {
    for number in 1 2 3 4; do
        "$REHOME" sim --scenario $number --topology tests/data/topologies/head-office.yaml --seeds 1 --report "$FOLDER-$number"
        [ "$(jq -r .verdict "$FOLDER-$number/verdict.json")" = pass ]
    done
}

@test "the scenarios pass on seven servers with two PGs that have their own CTI Managers" {
    plays_all tests/data/topologies/campus.yaml 10
}

# bats test_tags=long
@test "a scenario can be given another target, and the summary names that target" {
    run "$REHOME" scenario run subscriber-fails --target nobody
    [ "$status" = 64 ]
    run "$REHOME" scenario run all --target sub2
    [ "$status" = 64 ]
    "$REHOME" up --topology balanced --phones 40 --agents 10 --calls-per-second 3 --quiet
    run --separate-stderr "$REHOME" scenario run callmanager-fails --here --target sub2 --json
    echo "$output" | jq .summary
    [[ "$(jq -r .summary <<<"$output")" == "The CallManager of sub2 was killed. "* ]]
}

# bats test_tags=long
@test "scenario run all writes an index page of the reports, and inapplicable scenarios do not fail the run" {
    export REHOME_SHARE=$BATS_TEST_TMPDIR/share
    mkdir -p "$REHOME_SHARE/scenarios"
    for name in short lacking; do
        cat >"$REHOME_SHARE/scenarios/$name.yaml" <<END
name: $name
number: $((${#name} + 90))
title: A PG side & its <return>
backends: [local, sim]
topology: small
needs: [$([ $name = short ] && echo pg_pair || echo controller_pair)]
target: pg:standby
triggers: [{name: crash, how: crash, text: it dies}]
given: [{step: healthy, within: 20s, text: the cluster is healthy}, {step: traffic, within: 15s, count: 2, text: calls are up}]
when: [{step: break, within: 5s, text: it fails}]
then: [{step: heal, within: 5s, text: it is back}]
finally: [{step: paired, within: 10s, text: both see each other}, {step: look_on, within: 11s, text: traffic goes on}, {step: traffic_off, within: 5s, text: no calls}, {step: quiet, within: 30s, text: all is over}]
promises: [{id: X-PHONES, judge: nobody_else_moves, text: No phone moves}]
END
    done
    run --separate-stderr "$REHOME" scenario run all --topology small --report "$BATS_TEST_TMPDIR/all & more"
    echo "$output" "$stderr"
    [ "$status" = 0 ]
    [[ "$output" == *"lacking "*"does not apply"*"the central controller has one side"* ]]
    page=$BATS_TEST_TMPDIR/all\ \&\ more/index.html
    grep -q 'href="short/report.html"' "$page"
    grep -q 'A PG side &amp; its &lt;return&gt;' "$page"
    [ -s "$BATS_TEST_TMPDIR/all & more/short/report.html" ]
}

# bats test_tags=docs
@test "the example scenario of the manual passes" {
    sed -n '/^# mine.yaml/,/^```/p' docs/reference/scenarios.md | grep -v '```' >"$BATS_TEST_TMPDIR/mine.yaml"
    run "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/mine.yaml" --seeds 1 --report "$FOLDER"
    echo "$output"
    [ "$status" = 0 ]
    [ "$(jq -r '.checks[] | select(.id == "MY-PHONES") | .verdict' "$FOLDER/verdict.json")" = pass ]
}

@test "the Raft lesson scenarios pass on a site with spares and without a contact centre" {
    for number in 18 19 20 21 22; do
        "$REHOME" sim --scenario $number --seeds 1 --report "$FOLDER-$number"
        [ "$(jq -r .verdict "$FOLDER-$number/verdict.json")" = pass ]
    done
}

@test "the catch-up judge distinguishes a snapshot transfer from log replication" {
    sed 's/caught_up_by_snapshot/caught_up_by_log/; s/^name: .*/name: mine/; s/^number: .*/number: 99/' deploy/scenarios/snapshot-installed.yaml >"$FOLDER.yaml"
    run "$REHOME" sim --scenario "$FOLDER.yaml" --seeds 1
    [ "$status" = 1 ]
    [[ "$output" == *"caught up by a snapshot"* ]]
}

# bats test_tags=long
@test "a site with 40,000 phones and 5,000 agents survives the loss of its subscriber" {
    "$REHOME" sim --scenario subscriber-fails --topology tests/data/topologies/largest.yaml --seeds 1 --report "$FOLDER"
    [ "$(jq -r .verdict "$FOLDER/verdict.json")" = pass ]
}
