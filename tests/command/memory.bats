#!/usr/bin/env bats
# A verdict takes at most 256 MiB, however long the run is, and a look at it much less.
# tests/unit/cluster/chaos/random/test_pieces.c shows that it is the right verdict.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    out=$BATS_TEST_TMPDIR/out
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# Run the command with its output in $out. It must succeed within $MIB of resident memory.
bounded() {
    MIB=${MIB:-256} python3 -c '
import os, resource, subprocess, sys
code = subprocess.call(sys.argv[1:])
mib = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024
print(*sys.argv[2:], "took", mib, "MiB", file=sys.stderr)
sys.exit(code or mib > int(os.environ["MIB"]))' "$REHOME" "$@" >"$out"
}

# simulate OPTION...: a chaos run, with $WRITES writes a second if that is set.
simulate() {
    "$REHOME" chaos --backend sim --seed 3 --print "$@" | sed "${WRITES:+s/^writes: .*/writes: $WRITES/}" >"$out.yaml"
    "$REHOME" scenario run "$out.yaml" --backend sim --seed 3 --json --quiet >"$out.first"
    jq_true '.verdict == "pass"' "$out.first"
    db=$(jq -r .run "$out.first")/run.db
}

in_pieces() { jq_true 'any(.checks[]; .observed | contains("in all pieces of the run"))' "$1"; }
facts() { jq -S '{verdict, summary, ledger, timings, calls, faults, checks: [.checks[] | {id, verdict}]}' "$1"; }

# What some looks at the latest run print, each within its bound.
looks() {
    local look
    for look in 'events --kind fault' 'raft trace' 'registrations --at fault+1s' 'calls --at end-1s' 'tcd --call last'; do
        # shellcheck disable=SC2086
        MIB=64 bounded $look --run latest
        cat "$out"
    done
    bounded tcd --check --run latest
    cat "$out"
}

# bats test_tags=computes,long
@test "two million more events change neither the verdict, nor a look, nor their bounds, and a lost record is still found" {
    WRITES=5 simulate --topology small --duration 5m --rate 4
    run -1 in_pieces "$out.first"
    looks >"$out.looks"

    # No judge reads these events, and all of them together would take 290 MiB.
    sqlite3 "$db" "CREATE TEMP TABLE span AS SELECT min(at_us) AS first, max(at_us) - min(at_us) AS us, min(wall_us) AS wall FROM event;
        INSERT INTO event(at_us, wall_us, process, incarnation, seq, kind)
        SELECT first + us * value / 2000000, wall + us * value / 2000000, 'guest', 1, value, 'message_rejected'
        FROM span, generate_series(1, 2000000)"
    bounded check latest --json
    in_pieces "$out"
    diff <(facts "$out.first") <(facts "$out")
    looks >"$out.again"
    diff "$out.looks" "$out.again"

    sqlite3 "$db" "DELETE FROM tcd WHERE rowid = (SELECT max(rowid) / 2 FROM tcd)"
    bounded report latest
    jq_true '.ledger.lost == 1 and (.ledger.wrong | length) == 1 and
        any(.checks[]; .id == "TCD-2" and .verdict == "fail" and (.observed | startswith("in the piece from")))' "${db%/*}/verdict.json"
}

# bats test_tags=computes
@test "a replay file takes the stored verdict, unless the run has changed or another release gave it" {
    simulate --topology small --duration 10s --rate 4
    verdict=${db%/*}/verdict.json
    mark() { jq ".marked = true | $1" "$verdict" >"$out" && cp "$out" "$verdict"; }
    replay() { "$REHOME" report latest --replay --fault 1 -o "$1"; }

    mark .
    replay "$out.kept"
    jq_true .marked "$verdict"

    mark '.version = "1.5.0"'
    replay "$out.judged"
    jq_true '.marked == null' "$verdict"
    cmp "$out.kept" "$out.judged"

    sqlite3 "$db" "DELETE FROM tcd WHERE rowid = (SELECT max(rowid) / 2 FROM tcd)"
    replay "$out.changed"
    jq_true '.ledger.lost == 1' "$verdict"
}

# bats test_tags=long,longest
@test "the default cluster after 76 minutes of chaos" {
    simulate --duration 76m
    [ "$(sqlite3 "$db" 'SELECT count(*) FROM event')" -gt 6000000 ]

    bounded check latest --json
    in_pieces "$out"
}

# bats test_tags=long,longest
@test "chaos, the ledger, the largest trim and down, on real processes" {
    rehome_daemons
    procs=$REHOME_HOME/clusters/default/proc
    "$REHOME" up --budget 600MB --listen 0 --quiet
    bounded chaos --here --duration 6m --seed 3 --faults crash,service_crash --json --quiet
    in_pieces "$out"
    bounded tcd --check --json

    # A SIP log counts for the budget, and the recorder would begin a trim of its own.
    "$REHOME" kill recorder --quiet
    fallocate -l 900M "$procs/pub/sip.jsonl"
    bounded runs trim
    rm "$procs/pub/sip.jsonl"

    bounded down --json
    jq_true '.verdict == "pass" and .span.trimmed and (.checks[] | select(.id == "TCD-1") | .cases.judged) > .ledger.calls' \
        "$REHOME_HOME/runs/latest/verdict.json"
}
