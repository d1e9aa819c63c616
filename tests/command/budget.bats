#!/usr/bin/env bats
# The disk budget on real processes, and `rehome runs`. tests/unit/cluster/chaos/verdict/test_trim.c tries many more cuts in virtual time, and
# tests/system/soak/run watches a cluster for hours.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    procs=$REHOME_HOME/clusters/small/proc
    out=$BATS_TEST_TMPDIR
}

teardown() {
    [ -z "${follower:-}" ] || kill "$follower" 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
    [ -z "${mounted:-}" ] || umount -l "$mounted"
}

up() { page=$("$REHOME" up --topology small --listen 0 --json --quiet "$@" | jq -r .page); }
disk() { "$REHOME" status --json | jq_true ".disk | $1"; }
frame() { curl --noproxy '*' -sf -m 30 -H "Authorization: Bearer ${page#*token=}" "${page%/#*}/api/v1/frame?${2:-}" | jq_true "$1"; }
trims() { head -1 "$procs/trimmed.jsonl" | jq_true ".trims >= $1"; }
# A SIP log counts, and is never trimmed, so it brings the cluster near its budget at once.
ballast() { head -c "$1" /dev/urandom >"$procs/pub/sip.jsonl"; }
judge() {
    "$REHOME" check --json >"$out/verdict" || true
    jq_true "$1" "$out/verdict"
}
failed='[.checks[] | select(.verdict == "fail" or .id == "RECORD") | .id]'
# TCD-1 misses the record too, but only once it is due.
only_that="$failed - [\"TCD-1\"] == [\"TCD-2\"]"

@test "a trim frees the disk, survives a kill, keeps a failure, and disturbs no reader" {
    up --budget 40MB --calls-per-second 10
    "$REHOME" events --follow --json --node fleet >"$out/followed" 3>&- &
    follower=$!
    "$REHOME" kill recorder --quiet
    # These call records are dated in the part that is left at the end, and their events are not.
    "$REHOME" clock pga --skew +80s --for 4s --quiet
    "$REHOME" kill sub1 --for 1s --quiet
    eventually 30 "$REHOME" status

    # The failure: a call record vanishes.
    first='RecoveryKey = (SELECT min(RecoveryKey) FROM Termination_Call_Detail)'
    vanish() { sqlite3 "$procs/icma/icm.db" "DELETE FROM Termination_Call_Detail WHERE $first RETURNING 1" | grep 1; }
    eventually 30 vanish
    eventually 30 judge "$only_that and .span.trimmed == false"
    "$REHOME" runs trim
    [ ! -e "$procs/trimmed.jsonl" ]

    ballast 41M
    seq 300000 >>"$procs/pga/log"
    run "$REHOME" status
    [[ "$output" == *"WARNING events and logs take more than their budget"* ]]
    run -75 "$REHOME" runs trim
    [[ "$output" == *"the checks need the last 62 s of events"* ]]
    "$REHOME" logs pga >"$out/log"
    [ "$(head -1 "$out/log")" -gt 200000 ]
    grep -qx 300000 "$out/log"

    # A trim that is killed while it writes has changed nothing.
    is_killed() {
        (ulimit -c 0 -f 8 && exec "$REHOME" runs trim) || true
        [ -s "$procs/trimmed.jsonl.new" ]
    }
    is_old() { "$REHOME" events --kind process_start --node fleet --json | jq_true '(.events[0].at[:19] + "Z" | fromdate) < now - 85'; }
    eventually 120 is_old
    # It first keeps the part that fails, and goes on without that if it cannot.
    mv "$REHOME_HOME/runs" "$REHOME_HOME/aside" && touch "$REHOME_HOME/runs"
    is_killed
    [ ! -e "$procs/trimmed.jsonl" ]
    rm "$REHOME_HOME/runs" && mv "$REHOME_HOME/aside" "$REHOME_HOME/runs"
    judge "$only_that and .span.trimmed == false"

    records=$("$REHOME" tcd --json | jq '.rows[0].RecoveryKey')
    "$REHOME" runs trim
    [ "$(head -c 4096 "$procs/fleet/events.jsonl" | tr -d '\0' | wc -c)" = 0 ]
    [ "$(stat -c '%b * %B < %s' "$procs/fleet/events.jsonl" | xargs -I{} sqlite3 :memory: 'SELECT {}')" = 1 ]

    # The recorder was behind that cut. It follows the later ones, and starts them itself.
    "$REHOME" start recorder --quiet
    eventually 30 frame '.events_missing == 0 and .agents == 20 and .read_us == .end_us'
    eventually 120 trims 4
    rm "$procs/pub/sip.jsonl"
    flock "$procs/../trim.lock" true
    cut=$(head -1 "$procs/trimmed.jsonl" | jq .cut_us)
    eventually 60 frame ".events_missing == 0 and .stale == null and .at_us >= $cut" at_us=1
    disk '.used_bytes < .budget_bytes and .warning == null and (.failed | contains("TCD-2"))'

    judge "$only_that and .verdict == \"fail\" and .span.trimmed and .span.from < .span.detail_from"
    jq_true '.checks[] | select(.id == "TCD-2") | .observed | startswith("before the trim at")' "$out/verdict"
    kept=$(jq -r '.checks[] | select(.id == "TCD-2") | .observed | sub(".*; see the run "; "")' "$out/verdict")
    run -1 "$REHOME" check "$kept" --json
    jq_true '.checks[] | select(.id == "TCD-2") | .verdict == "fail" and (.observed | contains("trim") | not)' <<<"$output"
    [ "$(find "$REHOME_HOME/runs" -name '*-trim-*' | wc -l)" -le 2 ]
    jq_true '.ledger.calls > 0 and .ledger.wrong == []' "$out/verdict"
    jq_true '.summary | test("missing, duplicated or wrong")' "$out/verdict"
    grep -q "was judged and then trimmed" "$(jq -r .report "$out/verdict")"
    [ "$("$REHOME" tcd --json | jq '.rows[0].RecoveryKey')" = "$records" ]
    [ "$("$REHOME" events --kind registered --json | jq '[.events[].device] | unique | length')" = 64 ]
    head -n -1 "$out/followed" | jq -s '[.[].seq]' | jq_true 'length > 1000 and . == [range(1; length + 1)]'

    # The next life has the same budget, and a verdict of its own.
    "$REHOME" down --no-report --quiet
    up --calls-per-second 10
    ballast 33M
    is_gone() { head -1 "$procs/trimmed.jsonl" | jq_true '.earlier_lives and .cut_us == 0'; }
    eventually 30 is_gone
    disk '.budget_bytes == 40000000 and .trimmed_before == null and .failed == null'
    judge "$failed == [] and .span.trimmed == false"
    eventually 30 frame '.events_missing == 0 and .agents == 20'
}

# bats test_tags=long
@test "a doubled record fails TCD-1 before a trim, after it, and in the part that is left" {
    # The copy takes a free RecoveryKey beside that of the record, as if both had arrived together.
    double() {
        sqlite3 -cmd '.timeout 5000' "$procs/icma/icm.db" "CREATE TEMP TABLE copy AS SELECT * FROM Termination_Call_Detail
            WHERE Leg < 64 AND RecoveryKey - 1 NOT IN (SELECT RecoveryKey FROM Termination_Call_Detail)
            ORDER BY RecoveryKey $1 LIMIT 1;
            UPDATE copy SET RecoveryKey = RecoveryKey - 1, Leg = Leg + 64;
            INSERT INTO Termination_Call_Detail SELECT * FROM copy RETURNING 1" | grep 1
    }
    up --budget 16MB
    eventually 60 double ASC
    eventually 30 judge '.ledger.duplicate == 1'

    ballast 13M
    eventually 240 disk '.failed // "" | contains("TCD-1")'
    rm "$procs/pub/sip.jsonl"
    judge "$failed == [\"TCD-1\"] and .span.trimmed"

    flock "$procs/../trim.lock" true
    before=$(jq .ledger.duplicate "$out/verdict")
    double DESC
    eventually 30 judge ".ledger.duplicate == $before + 1"
}

@test "status warns if the disk has no room for the budget, and up refuses a size that is none" {
    for size in 2 1TB 15MB 101GB -1GB 1.5GB ''; do
        run -64 "$REHOME" up --budget "$size"
        [[ "$output" == *"from 16MB to 100GB"* ]]
    done

    mkdir -p "$REHOME_HOME"
    mount -t tmpfs -o size=400m none "$REHOME_HOME" 2>/dev/null || skip "only root can make a small disk"
    mounted=$REHOME_HOME
    up
    run -0 "$REHOME" status
    [[ "$output" == *"WARNING the disk may fill up"*"runs prune"* ]]
    "$REHOME" down --no-report --quiet
    up --budget 20MB
    run -0 "$REHOME" status
    [[ "$output" != *disk* ]]
    disk '.warning == null and .budget_bytes == 20000000 and .used_bytes > 0'
}

@test "runs lists the runs with their sizes, and prune spares the newest, the failed and those under way" {
    "$REHOME" runs --json | jq_true '.runs == [] and .bytes == 0'
    runs=$REHOME_HOME/runs
    for run in 1:pass 2:fail 3:pass 4:inconclusive 6:pass; do
        folder=$runs/2026010${run%:*}T000000Z-small-1
        mkdir -p "$folder"
        echo "{\"verdict\": \"${run#*:}\"}" >"$folder/verdict.json"
        head -c 2000000 /dev/urandom >"$folder/run.db"
    done
    mkdir "$runs/20260105T000000Z-small-$$" "$runs/1-mine"
    ln -s 20260103T000000Z-small-1 "$runs/latest"

    "$REHOME" runs | grep -E '^20260102T000000Z-small-1 +fail +2 MB$'
    "$REHOME" runs prune --json | jq_true '.runs == []'
    "$REHOME" runs prune --keep 1 --dry-run --json | jq_true '[.runs[].run[7:8]] == ["1", "4"] and .bytes > 4000000'
    "$REHOME" runs --json | jq_true '.runs | length == 7'
    "$REHOME" runs prune --keep 1
    "$REHOME" runs prune --keep 1 --failed --json | jq_true '[.runs[].verdict] == ["fail"]'
    [ "$(cd "$runs" && echo *)" = "1-mine 20260103T000000Z-small-1 20260105T000000Z-small-$$ 20260106T000000Z-small-1 latest" ]
    run -64 "$REHOME" runs --keep 1
    run -64 "$REHOME" runs prune --keep 0
}
