#!/usr/bin/env bats
# The fields of events have the same names in JSON, in CSV and in `explain`.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

@test "events has the names beside the stored keys, and its CSV has all that its JSON has" {
    "$REHOME" sim --seeds 7 --report run
    "$REHOME" events --run run --json >events.json
    "$REHOME" events --run run --csv >events.csv
    python3 - <<'END'
import csv, json
events = json.load(open("events.json"))["events"]
leaders = [e for e in events if e["kind"] == "raft_serving"]
assert leaders and all((e["applied"], e["term"]) == (e.get("value", 0), e.get("value2", 0)) for e in leaders)
for event, row in zip(events, csv.DictReader(open("events.csv")), strict=True):
    cells = {k: v if isinstance(v, str) else json.dumps(v) for k, v in event.items() if v not in (None, "")}
    assert cells == {k: v for k, v in row.items() if v}, (event, row)
END

    sqlite3 run/run.db "UPDATE event SET text = '=1+1' WHERE kind = 'raft_state'"
    run -0 "$REHOME" events --run run --kind raft_state --csv
    [[ "${lines[0]}" == at,at_us,*,text,state,term ]]
    [[ "$output" == *",'=1+1,leader,"* ]]
    run -64 "$REHOME" events --run run --csv --json
}

@test "explain gives the names of an event's values, and the event of a name" {
    [[ "$("$REHOME" explain pg_granted)" == *"value is named pg_epoch"*"value2 is named took_us" ]]
    [[ "$("$REHOME" explain longest_gap_us)" == *"value2 of the event media_end"* ]]
    [[ "$("$REHOME" explain longest_gap_ms)" == *"value2 of the event media_end"* ]]
}

@test "events lists the last ones of a device, in every format, and calls a count of commits by its name" {
    "$REHOME" sim --scenario subscriber-fails --report run
    "$REHOME" events --run run | grep -F 'device=SEP000000000002' | tail -n 3 >wanted
    [ "$(wc -l <wanted)" = 3 ]
    "$REHOME" events --run run --device 1002 --last 3 | diff wanted -
    "$REHOME" events --run run --device 1002 --last 3 --json | jq_true '[.events[].device] == [range(3) | "SEP000000000002"]'
    [ "$("$REHOME" events --run run --kind fault --last 1000 --csv)" = "$("$REHOME" events --run run --kind fault --csv)" ]
    run -64 "$REHOME" events --run run --last 0
    run -64 "$REHOME" events --run run --device nobody

    [[ "$("$REHOME" events --run run --kind raft_commits --last 1)" == *" commits="[1-9]* ]]
}
