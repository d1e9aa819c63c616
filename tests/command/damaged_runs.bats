#!/usr/bin/env bats
# The judges notice when a passing run is damaged in one place, as a bug would damage it.
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    good=$BATS_TEST_TMPDIR/good
}

# caught SQL CONDITION: after SQL, the run fails, and its verdict meets CONDITION. The damage leaves no gap in the events.
caught() {
    local damaged=$BATS_TEST_TMPDIR/damaged
    rm -rf "$damaged" && cp -r "$good" "$damaged"
    sqlite3 "$damaged/run.db" "$1"
    run -1 --separate-stderr "$REHOME" check "$damaged" --json
    jq_true "$2" <<<"$output"
}

# loses CONDITION: the SQL that loses these records between the PG and the logger.
loses() {
    echo "UPDATE event SET kind = 'message_rejected' WHERE kind IN ('tcd_stored', 'tcd_duplicate') AND
              value IN (SELECT ICRCallKey * 65536 + Leg * 256 + Segment FROM tcd WHERE $1);
          DELETE FROM tcd WHERE $1"
}

doubles() {
    echo "CREATE TEMP TABLE copy AS SELECT * FROM tcd WHERE $1;
          UPDATE copy SET RecoveryKey = RecoveryKey + 1000000, Leg = Leg + 64;
          INSERT INTO tcd SELECT * FROM copy"
}

# Five records from all over the run.
some_records() {
    sqlite3 "$good/run.db" "SELECT min(id) FROM (SELECT ICRCallKey || ' AND Leg = ' || Leg || ' AND Segment = ' || Segment AS id,
        ntile(5) OVER (ORDER BY RecoveryKey) AS fifth FROM tcd) GROUP BY fifth"
}

@test "the records that were written at a network cut can be neither lost nor doubled" {
    printf '%s\n' 'name: one' 'title: One cut' 'topology: small' \
        'faults: [{at: 8s, for: 6s, fault: partition, sides: "sub1 / rest"}]' >"$BATS_TEST_TMPDIR/one.yaml"
    "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/one.yaml" --seeds 1 --report "$good" --quiet
    cut=$(sqlite3 "$good/run.db" "SELECT count(*) FROM tcd WHERE Partial = 'Y'")
    [ "$cut" -gt 5 ]

    caught "$(loses "Partial = 'Y'")" ".ledger.lost == $cut and (.summary | contains(\"PG side saw\") | not)"
    caught "$(doubles "Partial = 'Y'")" ".ledger.duplicate == $cut"
}

# bats test_tags=long
@test "one lost or doubled record fails a run with random faults, under both policies and with both edges" {
    for words in "1" "2 --islands" "3 --sip" "4 --cti"; do
        rm -rf "$good"
        "$REHOME" sim --seeds $words --report "$good" --quiet
        mapfile -t records < <(some_records)
        [ "${#records[@]}" = 5 ]

        for record in "${records[@]}"; do
            caught "$(loses "ICRCallKey = $record")" '.ledger.lost > 0'
            caught "$(doubles "ICRCallKey = $record")" '.ledger.duplicate > 0'
        done
    done
}
