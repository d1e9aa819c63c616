#!/usr/bin/env bats
# A verdict takes at most 256 MiB, however long the run is. tests/unit/cluster/chaos/random/test_pieces.c shows that it is the right verdict.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    out=$BATS_TEST_TMPDIR/out
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# Run the command with its output in $out. It must succeed within the bound of resident memory.
bounded() {
    python3 -c '
import resource, subprocess, sys
code = subprocess.call(sys.argv[1:])
mib = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024
print(*sys.argv[2:], "took", mib, "MiB", file=sys.stderr)
sys.exit(code or mib > 256)' "$REHOME" "$@" >"$out"
}

simulate() {
    "$REHOME" chaos --backend sim --seed 3 --json --quiet "$@" >"$out.first"
    jq_true '.verdict == "pass"' "$out.first"
    db=$(jq -r .run "$out.first")/run.db
}

in_pieces() { jq_true 'any(.checks[]; .observed | contains("in all pieces of the run"))' "$1"; }
facts() { jq -S '{verdict, summary, ledger, timings, calls, faults, checks: [.checks[] | {id, verdict}]}' "$1"; }

# bats test_tags=computes
@test "two million more events change neither the verdict nor the bound, and a lost record is still found" {
    simulate --topology small --duration 5m --rate 4
    run -1 in_pieces "$out.first"

    # No judge reads these events, and all of them together would take 290 MiB.
    sqlite3 "$db" "CREATE TEMP TABLE span AS SELECT min(at_us) AS first, max(at_us) - min(at_us) AS us, min(wall_us) AS wall FROM event;
        INSERT INTO event(at_us, wall_us, process, incarnation, seq, kind)
        SELECT first + us * value / 2000000, wall + us * value / 2000000, 'guest', 1, value, 'message_rejected'
        FROM span, generate_series(1, 2000000)"
    bounded check latest --json
    in_pieces "$out"
    diff <(facts "$out.first") <(facts "$out")

    sqlite3 "$db" "DELETE FROM tcd WHERE rowid = (SELECT max(rowid) / 2 FROM tcd)"
    bounded report latest
    jq_true '.ledger.lost == 1 and (.ledger.wrong | length) == 1 and
        any(.checks[]; .id == "TCD-2" and .verdict == "fail" and (.observed | startswith("in the piece from")))' "${db%/*}/verdict.json"
}

# bats test_tags=long,longest
@test "the default cluster after 76 minutes of chaos" {
    simulate --duration 76m
    [ "$(sqlite3 "$db" 'SELECT count(*) FROM event')" -gt 6000000 ]

    bounded check latest --json
    in_pieces "$out"
}

# bats test_tags=long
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
