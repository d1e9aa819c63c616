#!/usr/bin/env bats
# The interface of the last release, and the stored files of every release, still work. tests/compat/record took them from a build of
# that release: the lists in tests/compat have the names, and a folder there has the files of each release.
#
# ./check tests all names, and the files of the last release. The files of the earlier ones are left to --full.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    source tests/compat/face.bash
    LAST=$(<tests/compat/last.txt)
    EARLIER=$(cd tests/compat && dirname -- */files.tar.xz | grep -vx "$LAST")
}

teardown() {
    "$REHOME" down --destroy --no-report --quiet >/dev/null 2>&1 || true
}

# unpack RELEASE: extract the user files of that release into $files, and point $REHOME_HOME there.
unpack() {
    files=$BATS_TEST_TMPDIR/$1
    mkdir "$files"
    tar -xJf "tests/compat/$1/files.tar.xz" -C "$files"
    export REHOME_HOME=$files/home
}

# lacks RELEASED TODAY: the lines that only the first file has.
lacks() { comm -23 <(sort -u "$1") <(sort -u "$2"); }

@test "every command, option and keyword of the last release still exists" {
    face_options >"$BATS_TEST_TMPDIR/options"
    grep -qx 'kill --how' tests/compat/options.txt

    run lacks tests/compat/options.txt "$BATS_TEST_TMPDIR/options"
    echo "$output"
    [ -z "$output" ]
}

# Sample the cluster's output again; succeed once all released fields were seen. Some appear only by chance, such as
# those of a call.
says_all() {
    # A frame shows the log entry of a registration only if it was the first of its batch. A busy phone refuses.
    "$REHOME" phone 1050 register --quiet >/dev/null 2>&1 || true
    # So does the history of a phone. Its agent would never take a call if it registered every time.
    grep -qF 'registrations 1003: .history[].term' "$BATS_TEST_TMPDIR/face" || "$REHOME" phone 1003 register --quiet >/dev/null 2>&1 || true
    # A frame has only the newest entries, so the forward is set again too.
    "$REHOME" forward 1005 1006 --quiet
    face_json >>"$BATS_TEST_TMPDIR/face"
    grep -E '^(GET|POST) ' tests/compat/http.txt | cut -d ' ' -f 1,2 | sort -u | face_http >>"$BATS_TEST_TMPDIR/face"
    lacks <(cat tests/compat/{json,http}.txt) "$BATS_TEST_TMPDIR/face" | (! grep .)
}

# bats test_tags=full
@test "every JSON value, HTTP route and metric of the last release still exists with the same type" {
    face_later_json "$BATS_TEST_TMPDIR" >"$BATS_TEST_TMPDIR/face"

    # Only a run that lost its leader has the time of an election, and the node that is killed below leads only by chance.
    "$REHOME" scenario run split-vote --backend sim --quiet >/dev/null
    face_values check <<<"$("$REHOME" check latest --json)" >>"$BATS_TEST_TMPDIR/face"

    # Checks excuse cases mainly when faults overlap.
    face_values chaos >>"$BATS_TEST_TMPDIR/face" \
        <<<"$("$REHOME" chaos --backend sim --topology small --seed 1 --duration 20s --faults crash --rate 60 --lose-quorum --json --quiet)"

    # Only a run that did not pass has a check that decides it.
    run -1 "$REHOME" chaos "${face_chaos[@]}" --seed 1 --faults service_crash --at-most steady_ms=1
    face_values check <<<"$("$REHOME" check latest --json)" >>"$BATS_TEST_TMPDIR/face"

    # Some values are only in the record of a consultation or of a wrap-up, so these must come soon.
    sed -e 's/transfer_percent: .*/transfer_percent: 50/' -e 's/talk: .*/talk: 2s/' -e 's/wrapup: .*/wrapup: 1s/' \
        deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/small.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/small.yaml" --quiet
    face_values "raft log" <<<"$("$REHOME" raft log --tail 1000 --json)" >>"$BATS_TEST_TMPDIR/face"
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet

    # pgb is active now. Only the event of a record that it writes has a disposition.
    has_written() { "$REHOME" events --node pgb --kind tcd_written --json | jq_true '.events != []'; }
    eventually 60 has_written
    "$REHOME" kill pgb --how hang --quiet
    "$REHOME" forward 1005 1006 --quiet
    "$REHOME" config set note.kept=yes --quiet
    face_values "raft log" <<<"$("$REHOME" raft log --tail 1000 --json)" >>"$BATS_TEST_TMPDIR/face"
    eventually 60 says_all
}

# bats test_tags=full
@test "every JUnit name of the last release still exists" {
    face_junit "$BATS_TEST_TMPDIR" >"$BATS_TEST_TMPDIR/junit"
    grep -q HOME-1 tests/compat/junit.txt

    run lacks tests/compat/junit.txt "$BATS_TEST_TMPDIR/junit"
    echo "$output"
    [ -z "$output" ]
}

# bats test_tags=full
@test "every CSV file begins with the columns of the last release, in their order" {
    face_csv "$BATS_TEST_TMPDIR" >"$BATS_TEST_TMPDIR/today"
    released=$(<tests/compat/csv.txt)

    while read -r heading; do
        today=$(grep -F -- "${heading%%: *}: " "$BATS_TEST_TMPDIR/today")
        printf 'released: %s\ntoday:    %s\n' "$heading" "$today"
        [[ "$today," == "$heading,"* ]]
    done <<<"$released"
}

# bats test_tags=full
@test "the quick commands in the manual of the last release keep their exit codes and JSON keys" {
    python3 -B tests/compat/manual.py check "tests/compat/$LAST"
}

# bats test_tags=full
@test "a command of a manual is reported if it changes its exit code or loses a key" {
    old=$BATS_TEST_TMPDIR/old
    mkdir -p "$old/docs"
    printf '%s\n' '```yaml' '# site.yaml' "$(<deploy/topologies/small.yaml)" '```' \
        '```sh' './rehome up' './rehome topology check site.yaml' './rehome explain no_such_word # exit 64' '```' >"$old/README.md"
    python3 -B tests/compat/manual.py record "$old" "$old"
    run -0 python3 -B tests/compat/manual.py check "$old"
    [[ "$output" == *"2 commands, 0 broken" ]]

    sed -i 's/"exit": 64/"exit": 0/; s/"warnings"/"gone"/' "$old/manual.jsonl"
    run -1 python3 -B tests/compat/manual.py check "$old"
    [[ "$output" == *"site.yaml --json: lacks gone"*"no_such_word: ends with 64, not 0"* ]]
}

accepts_files() { # RELEASE
    unpack "$1"
    for file in "$files"/topologies/*.yaml; do
        run -0 "$REHOME" topology check "$file"
        [[ "$output" == *"$file is fine: "* ]]
    done
    # A user's copy of a scenario needs its own name and number.
    for file in "$files"/scenarios/*.yaml; do
        sed -E -e 's/^name: *(.*)/name: my-\1/' -e 's/^number: *(.*)/number: 10\1/' "$file" >"$BATS_TEST_TMPDIR/mine.yaml"
        "$REHOME" scenario show "$BATS_TEST_TMPDIR/mine.yaml" --json | jq_true '.name | startswith("my-")'
    done
    "$REHOME" sim --scenario "$BATS_TEST_TMPDIR/mine.yaml" --seeds 1 --quiet --json | jq_true '.seeds == 1 and .failed == []'

    [ -d "$files/experiments" ] || return 0 # they came with 1.2.0
    for file in "$files"/experiments/*.yaml; do
        "$REHOME" sweep "$file" --seeds 1 --quiet --json | jq_true '.rows | length > 1'
    done
}

# bats test_tags=full
@test "every topology, scenario and experiment of the last release is still accepted" {
    accepts_files "$LAST"
}

# bats test_tags=full
@test "every topology, scenario and experiment of each earlier release is still accepted" {
    for release in $EARLIER; do accepts_files "$release"; done
}

keeps_verdict() { # RELEASE
    unpack "$1"
    verdicts='[.checks[] | {(.id): .verdict}] | add'
    # A corrected result: these releases gave TCD-3 a verdict where there was no second logger to compare.
    corrected='(.checks[] | select(.id == "TCD-3" and .observed == "there is one logger") | .verdict) = "does not apply"'
    jq -S "$corrected | $verdicts" "$REHOME_HOME/runs/latest/verdict.json" >"$BATS_TEST_TMPDIR/then"
    calls=$(jq .ledger.calls "$REHOME_HOME/runs/latest/verdict.json")
    "$REHOME" check latest --json >"$BATS_TEST_TMPDIR/now.json"
    jq -S --slurpfile old "$BATS_TEST_TMPDIR/then" "$verdicts | with_entries(select(.key | in(\$old[0])))" \
        "$BATS_TEST_TMPDIR/now.json" >"$BATS_TEST_TMPDIR/now"
    diff "$BATS_TEST_TMPDIR/then" "$BATS_TEST_TMPDIR/now"
    [ "$(jq .ledger.calls "$BATS_TEST_TMPDIR/now.json")" = "$calls" ]
    run --separate-stderr "$REHOME" status --run latest --at fault+0.5s --json
    [ "$(jq -r '.nodes[] | select(.name == "sub1").state' <<<"$output")" = down ]
    [ "$("$REHOME" tcd --run latest --json | jq '.rows | length')" -gt 10 ]
    "$REHOME" report latest -o "$BATS_TEST_TMPDIR/report.html"
    grep -q HOME-1 "$BATS_TEST_TMPDIR/report.html"
}

@test "a recorded run of the last release keeps its verdict, and can be inspected and reported" {
    keeps_verdict "$LAST"
}

@test "a run of 1.5.0 keeps the way of reading that it had" {
    unpack 6578357d
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" scenario run 1 --backend sim --topology small --report new --quiet

    "$REHOME" report "$(readlink -f "$REHOME_HOME"/runs/2* | head -1)" --against new -o both.html
    [[ "$(grep -o 'raft.reads.*' both.html | sed 's/<[^>]*>/ /g')" =~ ^raft.reads\ +entry\ +index ]]
}

# bats test_tags=full
@test "the events of an old run have null for what its release did not record" {
    lacks() { # lacks KIND KEY
        "$REHOME" events --run "$(readlink -f "$REHOME_HOME"/runs/2* | head -1)" --kind "$1" --json |
            jq_true ".events | length > 0 and all(has(\"$2\") and .$2 == null)"
    }
    unpack 6578357d
    lacks raft_ask last_term
    lacks raft_progress match

    rm -r "$REHOME_HOME"
    unpack c608804
    lacks process_start clock
    lacks link_down silent_us
    lacks service_start revision
}

# bats test_tags=full
@test "a recorded run of each earlier release keeps its verdict, and can be inspected and reported" {
    for release in $EARLIER; do keeps_verdict "$release"; done
}

restarts() { # RELEASE
    unpack "$1"
    db="$REHOME_HOME/clusters/small/proc/icma/icm.db"
    rows="select RecoveryKey, RowChecksum from Termination_Call_Detail order by RecoveryKey"
    sqlite3 "$db" "$rows" >"$BATS_TEST_TMPDIR/rows"
    [ -s "$BATS_TEST_TMPDIR/rows" ]
    topology=$(jq -r .topology "$REHOME_HOME/clusters/small/cluster.json")
    "$REHOME" up --topology small --phones 60 --quiet
    # Processes compare this number when they connect, so two releases must agree on it during a rolling upgrade.
    [ "$(jq -r .topology "$REHOME_HOME/clusters/small/cluster.json")" = "$topology" ]
    [ -z "$(lacks "$BATS_TEST_TMPDIR/rows" <(sqlite3 "$db" "$rows"))" ]
    "$REHOME" raft log --tail 1000 >"$BATS_TEST_TMPDIR/log"
    grep -q 'note.kept' "$BATS_TEST_TMPDIR/log"
    grep -q 1006 "$BATS_TEST_TMPDIR/log"
    [ "$("$REHOME" status --json | jq .devices.registered)" = 64 ]
    "$REHOME" down --quiet
}

@test "a stopped cluster of the last release restarts with all its state" {
    restarts "$LAST"
}

# bats test_tags=full
@test "a stopped cluster of each earlier release restarts with all its state" {
    for release in $EARLIER; do restarts "$release"; done
}

follows_edit() { # RELEASE
    unpack "$1"
    db="$REHOME_HOME/clusters/small/proc/icma/icm.db"
    rows="select RecoveryKey, RowChecksum from Termination_Call_Detail order by RecoveryKey"
    sqlite3 "$db" "$rows" >"$files/rows"
    sed -e 's/^nodes:/&\n  - {name: sub0, role: subscriber, host: 9, services: [callmanager]}/' \
        -e 's/count: 60/count: 40/' "$files/topologies/small.yaml" >"$files/edited.yaml"

    "$REHOME" up --topology "$files/edited.yaml" --quiet
    "$REHOME" raft --json | jq_true '[.nodes[].member] == ["voter", "voter", "voter", "voter"]'
    "$REHOME" registrations --json | jq_true '.registrations | length == 48 and all(.epoch > 2)'
    [[ "$("$REHOME" forward 1005 1007 2>&1)" == *"forward 1005 1006"* ]]
    [[ "$("$REHOME" config set note.kept=still 2>&1)" == *"note.kept=yes"* ]]
    [ -z "$(lacks "$files/rows" <(sqlite3 "$db" "$rows"))" ]
    "$REHOME" down --json | jq_true '.verdict != "fail"'
}

@test "a stopped cluster of the last release follows an edited file" {
    follows_edit "$LAST"
}

# bats test_tags=full
@test "a stopped cluster of each earlier release follows an edited file" {
    for release in $EARLIER; do follows_edit "$release"; done
}

# bats test_tags=full
@test "the stamps and the carried state of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/carried-1.tar.xz -C "$REHOME_HOME"
    "$REHOME" up --topology "$REHOME_HOME/clusters/small/topology.yaml" --quiet

    [[ "$("$REHOME" forward 1005 1007 2>&1)" == *"forward 1005 1006"* ]]
    grep -q raft_carried "$REHOME_HOME/clusters/small/proc/sub2/log"
    run -1 grep raft_carried "$REHOME_HOME/clusters/small/proc/sub1/log"
    has_row() {
        sqlite3 "$REHOME_HOME/clusters/small/proc/icma/icm.db" 'select InstrumentPortNumber from Termination_Call_Detail' | grep -x 1020
    }
    eventually 30 has_row
}

# bats test_tags=full
@test "the carried state of a recovery and a backup of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/era-1.tar.xz -C "$REHOME_HOME"
    "$REHOME" up --topology "$REHOME_HOME/clusters/small/topology.yaml" --quiet
    [[ "$("$REHOME" forward 1005 1008 2>&1)" == *"forward 1005 1007"* ]]

    "$REHOME" raft restore "$REHOME_HOME/registry.backup" --yes --json | jq_true '.forwards == 1 and .settings == 1'
    [[ "$("$REHOME" forward 1005 1008 --node sub2 2>&1)" == *"forward 1005 1006"* ]]
}

# bats test_tags=full
@test "the identities of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/identity-1.tar.xz -C "$REHOME_HOME"

    run -0 "$REHOME" up --topology small --calls-per-second 0
    [[ "$output" == *"the folder of sub1 is that of sub2"* && "$output" != *"another cluster"* ]]
    [[ "$("$REHOME" forward 1005 1007 2>&1)" == *"forward 1005 1006"* ]]
}

# bats test_tags=full
@test "the marks of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/marks-1.tar.xz -C "$REHOME_HOME"

    run -0 "$REHOME" up --topology small --calls-per-second 0
    [ "$(grep 'counts as lost' <<<"$output" | cut -d , -f 1)" = "the log of sub1 is an old copy
the folder of pga is an old copy" ]
    [[ "$("$REHOME" forward 1005 1007 2>&1)" == *"forward 1005 1006"* ]]
}

# bats test_tags=full
@test "the notes of how far a log and a database have got, and of what a recovery gave up, are read in this format" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/reached-1.tar.xz -C "$REHOME_HOME"
    db=$REHOME_HOME/clusters/small/proc/icma/icm.db
    mv "$db" "$BATS_TEST_TMPDIR"
    cp "$REHOME_HOME/old-icm.db" "$db"

    run -65 "$REHOME" up --topology small --calls-per-second 0
    [[ "$output" == *"the log of sub1 is an old copy"*"is not the database that the process last left"* ]]

    mv "$BATS_TEST_TMPDIR/icm.db" "$db"
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    [[ "$("$REHOME" forward 1005 1007 2>&1)" == *"forward 1005 1006"* ]]
    run -73 "$REHOME" raft backup "$REHOME_HOME/given-up.backup"
}

# bats test_tags=full
@test "a trimmed run and a trimmed cluster of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/trimmed-1.tar.xz -C "$REHOME_HOME"
    [ "$(sqlite3 "$REHOME_HOME/runs/latest/run.db" 'PRAGMA user_version')" = 2 ]

    run -1 --separate-stderr "$REHOME" check latest --json
    jq_true '.span.trimmed and [.checks[] | select(.verdict == "fail") | .id] == ["PROC-1"]' <<<"$output"
    "$REHOME" events --kind registered --json | jq_true '[.events[].device] | unique | length == 64'

    "$REHOME" up --topology "$REHOME_HOME/clusters/small/topology.yaml" --quiet
    "$REHOME" status --json | jq_true '.disk.budget_bytes == 16000000 and .disk.failed == null'
}

# bats test_tags=full
@test "the SIP messages, the secrets and the CTI sessions of this format are read" {
    mkdir -p "$REHOME_HOME"
    tar -xJf tests/compat/edges-1.tar.xz -C "$REHOME_HOME"

    "$REHOME" pcap latest -o "$BATS_TEST_TMPDIR/run.pcap"
    cmp "$REHOME_HOME/sip.pcap" "$BATS_TEST_TMPDIR/run.pcap"
    run --separate-stderr "$REHOME" check latest --json
    jq_true 'any(.checks[]; .id == "CLI-1" and .verdict == "pass")' <<<"$output"

    "$REHOME" up --topology "$REHOME_HOME/clusters/sip/topology.yaml" --quiet
    [ "$("$REHOME" phone 7101 account --json | jq -r .secret)" = "$(<"$REHOME_HOME/7101.secret")" ]
    [ "$(<"$REHOME_HOME/clusters/sip/keys/cti.password")" = s3cret ]
    "$REHOME" pcap -o "$BATS_TEST_TMPDIR/cluster.pcap"
    cmp "$REHOME_HOME/sip.pcap" "$BATS_TEST_TMPDIR/cluster.pcap"
}

reads_results() { # RELEASE
    [ "$1" != c608804 ] || return 0 # it had neither
    unpack "$1"
    stored=$(jq -c .findings "$REHOME_HOME"/impact/*/impact.json)
    [[ "$stored" == *controller_without_partner* ]]
    [ "$("$REHOME" impact small --last --json | jq -c .findings)" = "$stored" ]

    # The campaign goes on in its folder. Another build has played its seeds, so it begins with the first. Just after a release that
    # build may equal this one, so it gets another id.
    sed -i 's/"build": ".*"/"build": "0123456789abcdef"/' "$files"/campaign/seed-?.json
    run -75 --separate-stderr "$REHOME" chaos "${face_chaos[@]}" --seeds 1..2 --report "$files/campaign" --stop-after 1ms --json
    jq_true '.played == 1 and .passed == 1' <<<"$output"
}

@test "the campaign and the impact result of the last release are read" {
    reads_results "$LAST"
}

# bats test_tags=full
@test "the campaign and the impact result of each earlier release are read" {
    for release in $EARLIER; do reads_results "$release"; done
}
