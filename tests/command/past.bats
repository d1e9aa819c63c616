#!/usr/bin/env bats
# The inspection commands on a recorded run (--run, --at).
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

# says CONDITION COMMAND...: the JSON of the command meets the condition.
says() { "$REHOME" "${@:2}" --json | jq_true "$1"; }

setup_file() {
    export BATS_TEST_TMPDIR="$BATS_FILE_TMPDIR"
    rehome_find
    rehome_daemons
    # 600 phones need more than one log entry, so there is a moment at which only some have moved.
    "$REHOME" up --topology small --phones 600 --calls-per-second 0 --quiet
    "$REHOME" phone 1501 dial 1502 --quiet
    "$REHOME" phone 1502 answer --quiet
    "$REHOME" phone 1501 hold --quiet
    # Nothing changes any more when the agents are ready.
    eventually 20 says '.agents.ready == 20' status
    export RUN="$REHOME_HOME/clusters/small/proc/recorder/run.db"
    for look in status registrations raft pg calls agents; do
        "$REHOME" "$look" --json >"$BATS_FILE_TMPDIR/$look.json"
    done
    LIVE=$(date -u +%Y-%m-%dT%H:%M:%S.%6NZ)
    export LIVE
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    # Once the recorder has stored the heal event, it has stored all earlier events.
    eventually 20 says '.events | length == 1' events --run "$RUN" --kind heal
}

teardown_file() {
    "$REHOME" down --destroy >/dev/null 2>&1 || true
}

setup() {
    rehome_find
    export REHOME_HOME="$BATS_FILE_TMPDIR/home"
}

# looks_like NAME FILTER: command NAME prints the same for the recorded moment as it did live, apart from what FILTER
# deletes.
looks_like() {
    local filter="$2 | del(.run, .at) | del(.. | .for_ms?, .since?)"
    run --separate-stderr "$REHOME" "$1" --run "$RUN" --at "$LIVE" --json
    echo "$stderr"
    [ "$status" = 0 ]
    jq -S "$filter" <"$BATS_FILE_TMPDIR/$1.json" >"$BATS_TEST_TMPDIR/live"
    jq -S "$filter" <<<"$output" >"$BATS_TEST_TMPDIR/recorded"
    diff "$BATS_TEST_TMPDIR/live" "$BATS_TEST_TMPDIR/recorded"
}

@test "inspection commands print the same for a recorded moment as they did on the running cluster" {
    # Not recorded: memory, a leader's view of its followers, the calls and outbox of a PG, the path of the logger's
    # database.
    looks_like status 'del(.nodes[].rss_kib, .nodes[].raft.match, .nodes[].raft.served, .pg[].calls, .pg[].outbox, .icm[].tcd_db, .disk)'
    looks_like registrations .
    looks_like raft 'del(.nodes[].match, .nodes[].served)'
    looks_like pg 'del(.pg[].calls, .pg[].outbox)'
    looks_like calls .
    looks_like agents .
    [ "$(jq '.calls | length' <"$BATS_FILE_TMPDIR/calls.json")" = 2 ]
    [ "$(jq -r '[.calls[].state] | sort | join(" ")' <"$BATS_FILE_TMPDIR/calls.json")" = "held holding" ]
    [ "$(jq '.agents | map(select(.skill != "-")) | length' <"$BATS_FILE_TMPDIR/agents.json")" = 20 ]
}

@test "values that a recorded run lacks are null, and the JSON names the run and the moment" {
    run --separate-stderr "$REHOME" status --run "$RUN" --at "$LIVE" --json
    [ "$(jq -c '[.nodes[0].rss_kib, .pg[0].outbox, .icm[0].tcd_db]' <<<"$output")" = "[null,null,null]" ]
    [ "$(jq -r .run <<<"$output")" = "$RUN" ]
    [ "$(jq -r .at <<<"$output" | cut -c 1-19)" = "${LIVE:0:19}" ]
    run --separate-stderr "$REHOME" pg --run "$RUN" --at "$LIVE"
    [[ "${lines[1]}" == *"-"*"-" ]]
}

# conforms: 57
@test "a recorded moment during a re-home shows some phones moved and the cluster degraded" {
    local fault half
    fault=$("$REHOME" events --run "$RUN" --kind fault --json | jq '.events[0].at_us')
    # The moment at which sub2 had taken 300 of them.
    half=$("$REHOME" events --run "$RUN" --kind owner_changed --node sub2 --json |
        jq --argjson fault "$fault" '[.events[] | select(.at_us > $fault and .peer == "sub2")][299].at_us - $fault')
    run --separate-stderr "$REHOME" registrations --run "$RUN" --at "fault+0.$(printf %06d "$half")s" --node sub2 --json
    [ "$status" = 0 ]
    count() { jq "[.registrations[] | select(.kind == \"phone\" and .node == \"$1\")] | length" <<<"$output"; }
    echo "after $half us: $(count sub1) at sub1, $(count sub2) at sub2"
    [ "$(count sub1)" -gt 0 ]
    [ "$(count sub2)" -ge 200 ]
    [ $(($(count sub1) + $(count sub2))) = 600 ]

    run --separate-stderr "$REHOME" status --run "$RUN" --at "fault+0.$(printf %06d "$half")s" --json
    [ "$status" = 1 ]
    [ "$(jq -r '.healthy, .faults[0].target, .faults[0].how' <<<"$output" | paste -sd' ')" = "false sub1 crash" ]
    [ "$(jq -r '.nodes[] | select(.name == "sub1") | .state' <<<"$output")" = down ]
    [ "$(jq -r '.calls.preserved' <<<"$output")" = 1 ]
    run --separate-stderr "$REHOME" registrations --run "$RUN" --at fault+0.2s --node sub1
    [ "$status" = 69 ]
    # Before it, nothing was wrong.
    run --separate-stderr "$REHOME" status --run "$RUN" --at fault-0.001s --json
    [ "$status" = 0 ]
    [ "$(jq '.faults | length' <<<"$output")" = 0 ]
}

@test "--at limits a device's history and the event list to that moment" {
    run --separate-stderr "$REHOME" registrations SEP000000000500 --run "$RUN" --at fault-0.001s --json
    [ "$status" = 0 ]
    [ "$(jq -r '.registrations[0].node' <<<"$output")" = sub1 ]
    [ "$(jq -r '[.history[] | select(.kind == "registered")] | length' <<<"$output")" = 1 ]
    run --separate-stderr "$REHOME" registrations 1500 --run "$RUN" --at fault+1s
    [ "$status" = 0 ]
    [[ "${lines[0]}" == *"registered at sub2"* ]]
    run --separate-stderr "$REHOME" events --run "$RUN" --at fault-0.001s --kind fault --json
    [ "$(jq '.events | length' <<<"$output")" = 0 ]
}

@test "the run file selects the events that a filter of the whole list keeps" {
    events() { "$REHOME" events --run "$RUN" --at "$LIVE" --json "$@"; }
    same() {
        jq -c ".events | $1 | if length > 0 then .[] else error end" "$BATS_TEST_TMPDIR/all" >"$BATS_TEST_TMPDIR/kept"
        events "${@:2}" | jq -c '.events[]' | diff - "$BATS_TEST_TMPDIR/kept"
    }
    events >"$BATS_TEST_TMPDIR/all"

    same 'map(select(.kind == "registered"))' --kind registered
    same 'map(select(.process == "pub" and .kind == "owner_changed"))' --node pub --kind owner_changed
    same 'map(select(.device == "SEP000000000003"))' --device SEP000000000003
    same '.[-7:]' --last 7
    same '.[-10000:]' --last 10000
}

@test "tcd --call shows a call's events up to --at, although the run file holds no call records" {
    local call
    call=$(jq -r '.calls[0].call' <"$BATS_FILE_TMPDIR/calls.json")
    run --separate-stderr "$REHOME" tcd --call "$call" --run "$RUN" --at "$LIVE" --json
    echo "$output"
    [ "$status" = 0 ]
    [ "$(jq -r '[.story[:5][].text] | join("; ")' <<<"$output")" = "1501 dials 1502, at sub1; 1502 rings, at sub1; 1502 presses answer; 1502 answers; 1501 presses hold" ]
    [ "$(jq -r '[.story[5:][].text] | sort | join("; ")' <<<"$output")" = "1501 puts the call on hold; 1502 is held" ]
    [ "$(jq '.rows | length' <<<"$output")" = 0 ]
    run --separate-stderr "$REHOME" tcd --call "$call" --run "$RUN"
    [[ "$output" == *"fault: crash at sub1"*"1501 loses its CallManager (sub1)"* ]]
    for wrong in nope 20786-199 0000000000000001; do
        run "$REHOME" tcd --call "$wrong" --run "$RUN"
        [ "$status" = 64 ]
        [[ "$output" == *"'$wrong'"* ]]
    done
    run "$REHOME" tcd --call "$call" --check
    [ "$status" = 64 ]
}

@test "an invalid --at or --run is refused, with the nearest valid name" {
    run "$REHOME" status --at 3s
    [ "$status" = 64 ]
    [[ "$output" == *"--run latest"* ]]
    run "$REHOME" status --run "$RUN" --at falt+1s
    [ "$status" = 64 ]
    [[ "$output" == *"'fault'"* ]]
    run "$REHOME" status --run "$RUN" --at 1h
    [ "$status" = 64 ]
    run "$REHOME" status --run "$RUN" --at 9999s
    [ "$status" = 64 ]
    [[ "$output" == *"after the run"* ]]
    run "$REHOME" status --run latets
    [ "$status" = 64 ]
    [[ "$output" == *"there is no run 'latets'"* ]]
    run "$REHOME" registrations --run "$RUN" --read linearizable
    [ "$status" = 64 ]
    run "$REHOME" events --run "$RUN" --follow
    [ "$status" = 64 ]
    # The recorder of a living cluster does not copy call records.
    run "$REHOME" tcd --run "$RUN"
    [ "$status" = 65 ]
}

@test "a missing or damaged run file is named in the error" {
    local folder="$REHOME_HOME/runs/mine"
    mkdir -p "$folder"
    run "$REHOME" status --run mine
    [ "$status" = 65 ]
    [[ "$output" == *"$folder/run.db"* ]]
    echo "no database at all, but long enough to be taken for one" >"$folder/run.db"
    run "$REHOME" status --run mine
    [ "$status" = 65 ]
    run "$REHOME" status --run mien
    [ "$status" = 64 ]
    [[ "$output" == *"'mine'"* ]]
    sqlite3 "$RUN" "VACUUM INTO '$folder/copy.db'"
    run "$REHOME" status --run "$folder/copy.db" --at "$LIVE" --json
    [ "$status" = 0 ]
    sqlite3 "$folder/copy.db" "UPDATE meta SET value = replace(value, 'role: subscriber', 'role: subscribr') WHERE key = 'topology'"
    run "$REHOME" status --run "$folder/copy.db"
    [ "$status" = 78 ]
    [[ "$output" == *"copy.db:"*"subscribr"*"did you mean 'subscriber'"* ]]
}

@test "status says what a PG side lacks, and offers no undo for a recorded run" {
    "$REHOME" sim --scenario subscriber-fails --topology small --seeds 1 --report "$BATS_TEST_TMPDIR/run" --quiet
    run -1 "$REHOME" status --run "$BATS_TEST_TMPDIR/run" --at fault+1s
    grep -Fx 'PG     A standby (sub1), no CTI Manager  B active (sub2)' <<<"$output"
    grep -Fx 'fault  kill sub1 (crash) 1 s ago' <<<"$output"
    [[ "$output" != *undo* ]]
}

@test "status says in words, within 80 columns, what each controller side does" {
    "$REHOME" sim --scenario controller-fails --seeds 1 --report "$BATS_TEST_TMPDIR/run" --quiet
    run -0 "$REHOME" status --run "$BATS_TEST_TMPDIR/run" --at fault-0.1s
    [[ "$output" == *"icma serves and leads, "*"icmb serves and follows, "* ]]
    [ "$(wc -L <<<"$output")" -le 80 ]
    run -1 "$REHOME" status --run "$BATS_TEST_TMPDIR/run" --at fault+1s
    [[ "$output" == *"icma down  icmb serves alone, "* ]]
}

@test "status does not count a node that is cut off in the quorum" {
    cd "$BATS_TEST_TMPDIR"
    cat >cuts.yaml <<'END'
name: cuts
topology: small
title: Cuts
lose_quorum: true
faults:
  - {at: 1s, fault: partition, sides: sub2 / rest, for: 9s}
  - {at: 5s, fault: partition, sides: pub / rest, for: 5s}
END
    "$REHOME" sim --scenario cuts.yaml --seeds 1 --report run --quiet
    run -1 "$REHOME" status --run run --at fault+3s
    [[ "$output" == *"sub2 has no lease, quorum 2 of 3 kept"* ]]
    run -1 "$REHOME" status --run run --at fault+8s
    [[ "$output" == *"there is no Raft leader, 0 of 3 nodes have a lease"* && "$output" != *kept* ]]
    [[ "${lines[1]}" == *" phones, "*" agents and all callers have no service (there is no Raft leader"* ]]
}
