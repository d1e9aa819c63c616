#!/usr/bin/env bats
# A run on real processes that does not pass leads to its cause.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

@test "a node that refuses to start is quoted with its own last fault, and the logs outlive the cluster" {
    cat >mine.yaml <<'END'
name: mine
title: A node crashes, and later a clock jumps
topology: small
given: [{step: healthy, within: 30s, text: it is healthy}]
then: [{step: healthy, within: 1s, text: it is healthy again}]
finally: [{step: traffic_off, within: 5s, text: no new calls}]
faults:
  - {at: 0s, for: 1s, fault: crash, target: sub1}
  - {at: 2s, for: 1s, fault: clock, target: pgb, skew: +3s}
END
    "$REHOME" up --topology small --quiet
    # Only a start reads this file.
    echo damaged >"$REHOME_HOME/clusters/small/proc/sub1/incarnation"
    run ! "$REHOME" scenario run ./mine.yaml --here --report out --junit out.xml --quiet
    [[ "$output" == *$'\nlogs   '*/process-logs* ]]
    "$REHOME" down --destroy --no-report

    why='it cannot be read as a count of starts'
    for file in out/{verdict.json,report.html,process-logs/sub1.log} out.xml "$REHOME_HOME/runs/latest/process-logs/sub1.log"; do
        grep -qF "$why" "$file"
    done
    run ! "$REHOME" check ./out --json
    jq_true '.ending.reasons[0] | .log == "process-logs/sub1.log" and (.text | endswith(": sub1 was killed."))' <<<"$output"
    jq_true '[.ending.reasons[] | select(.check | test("STEP|LIVE-1")).text] | any(test("after sub1 was")) and all(test("clock") | not)' <<<"$output"

    "$REHOME" scenario run snapshot-installed --backend sim --report out --quiet
    [ ! -e out/process-logs ]
}

@test "a process that died unasked fails the run, although a later step is impossible" {
    cat >mine.yaml <<'END'
name: mine
title: A fault does not fit its target
topology: small
given: [{step: healthy, within: 30s, text: it is healthy}]
faults: [{at: 0s, for: 1s, fault: rot, target: "pg:active"}]
END
    "$REHOME" up --topology small --quiet
    kill -KILL "$("$REHOME" status --json | jq_true '.nodes[] | select(.name == "sub2").pid')"
    "$REHOME" wait 'nodes.sub2.state == down'
    "$REHOME" start sub2

    run -1 --separate-stderr "$REHOME" scenario run ./mine.yaml --here --json
    jq_true '.ending.reasons[0].check == "PROC-1" and any(.checks[]; .observed | contains("cannot be done"))' <<<"$output"
}
