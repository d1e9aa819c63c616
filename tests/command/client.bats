#!/usr/bin/env bats
# What a client sees, in virtual time: the laws of its figures, the step `read`, given logs, the timeline and the exported history.

# bats file_tags=computes
bats_require_minimum_version 1.5.0
load helper

FAULTS=(
    'fault: slow, target: "all:nodes", latency: 20ms'
    'fault: disk_slow, target: "all:nodes", latency: 50ms'
    'fault: crash, target: leader'
    'fault: hang, target: leader'
    'fault: hang, target: follower'
    'fault: partition, sides: "leader / follower"'
    'fault: unplug, target: "all:nodes"'
)

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
}

# scenario FAULT CALM [LINE...]: write mine.yaml, with that fault for 3 s and that calm time after it.
scenario() {
    cat >mine.yaml <<END
name: mine
title: A client under a fault
topology: lesson-three
exact: true
writes: 20
reads: 20
faults: [{at: 0s, for: 3s, $1}]
given: [{step: healthy, within: 30s, text: healthy}, {step: look_on, within: 100ms, by: 100ms, text: a random time}]
when: [{step: faults, within: 1ms, text: the fault}]
then: [{step: look_on, within: $2, text: a calm time}]
finally: [{step: healthy, within: 30s, text: healthy}, {step: look_on, within: 2s, text: the last answers}]
END
    printf '%s\n' "${@:3}" >>mine.yaml
}

# trials OPTION...: sweep mine.yaml, and print its trials as JSON.
trials() {
    "$REHOME" sweep ./mine.yaml --seeds 1..4 --jobs 1 --quiet --report out "$@" >/dev/null
    python3 -c 'import csv, json
def value(text):
    try:
        return float(text)
    except ValueError:
        return text or None
print(json.dumps([{key: value(text) for key, text in row.items()} for row in csv.DictReader(open("out/trials.csv"))]))'
}

# logs_are_refused TEXT LOG...: the logs of S1, S2 and so on are refused with that text.
logs_are_refused() {
    local n=0 log
    printf 'name: mine\ntitle: Logs\ntopology: lesson-three\nlogs:\n' >mine.yaml
    for log in "${@:2}"; do echo "  - {node: S$((n += 1)), terms: [$log]}" >>mine.yaml; done

    run -78 "$REHOME" sim --scenario ./mine.yaml
    [[ "$(tr -s '\n ' ' ' <<<"$output")" == *"mine.yaml:"*"$1"* ]]
}

@test "client: no write is quicker than its commit, no linearizable read is stale, and a calm time changes no median" {
    for fault in "${FAULTS[@]}"; do
        echo "$fault"
        scenario "$fault" 100ms
        trials >short.json
        scenario "$fault" 10s
        trials >long.json

        jq_true 'length == 4 and all(.write_p50_ms >= 0.9 * (.commit_p50_ms // 0) and .read_p50_ms > 0)' <long.json
        jq_true 'all(.stale_reads_percent == 0 and .stale_max_ms == 0)' <long.json
        jq_true 'all((.elections > 0) == (.elect_ms != null))' <long.json
        jq_true --slurp 'transpose | all(. as [$a, $b] | all("commit_p50_ms", "write_p50_ms", "read_p50_ms";
            (($a[.] // 0) - ($b[.] // 0) | fabs) <= 0.02 * ($a[.] // 0)))' short.json long.json
    done
}

@test "client: a node that hangs costs its share of the operations one timeout, however long it hangs" {
    scenario 'fault: hang, target: follower' 1s
    trials --vary client_timeout=200ms,1s --vary hang.for=2s,8s >trials.json

    jq_true 'all((if .client_timeout == "1s" then 1000 else 200 end) as $timeout
        | .write_p50_ms < 5 and .write_p99_ms > $timeout and .write_max_ms < $timeout + 5 and .read_max_ms < $timeout + 70)' <trials.json
}

@test "client: after an outage every write has waited for its end, and REG-3 still judges every read" {
    scenario 'fault: unplug, target: "all:nodes"' 1s
    sed -i 's/: 20$/: 50/; s/for: 3s/for: 8s/' mine.yaml

    "$REHOME" scenario run ./mine.yaml --backend sim --json --quiet >verdict.json
    jq_true '.replication | .write_max_us > 8000000 and .write_p50_us > 4000000 and .write_max_us < 10000000' <verdict.json
    jq_true '.checks[] | select(.id == "REG-3") | .verdict == "pass" and .cases.excused == 0' <verdict.json
}

@test "client: the writes of a long outage end with a few requests, and take no time from the step settled" {
    cat >mine.yaml <<'END'
name: mine
title: The quorum is lost under writes, on a WAN
topology: lesson-three
writes: 50
link_latency: 30ms
faults: [{at: 0s, for: 1s, fault: crash, target: S3}]
when:
  - {step: faults, within: 5s, text: a node restarts}
  - {step: break, target: S1}
  - {step: break, target: S2}
then: [{step: look_on, within: 40s, text: the writer waits}]
finally:
  - {step: heal}
  - {step: quorum, within: 10s, text: there is a leader}
  - {step: settled, within: 2s, text: all nodes hold the same state}
  - {step: look_on, within: 15s, text: the cluster is calm}
END
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --json --quiet >verdict.json
    jq_true '.verdict == "pass" and (.replication | .write_max_us > 40000000 and .write_max_us < 42000000)' <verdict.json

    "$REHOME" events --run run --kind operation_done --json >done.json
    jq_true '[.events[] | select(.at_us > 30000000)] | length > 1900 and (map(.request) | unique | length) < 50' <done.json
}

@test "client: local reads at a node that is cut off are stale, and the report shows the first one" {
    scenario 'fault: partition, sides: "S2 / S1,S3"' 1s 'read: local'
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --json --quiet >verdict.json

    jq_true '.verdict == "pass" and (.replication | .stale_reads_percent > 20 and .stale_reads_percent < 50
        and .stale_max_us > 2000000 and .stale_max_us < 3000000 and .read_max_us == 0)' <verdict.json
    grep -q 'The first stale read.*It missed the .*<g class=missed>.*<g class=stale>' run/report.html
}

# unfolded: the report without what is behind a click.
unfolded() {
    tr -d '\n' <run/report.html | sed -E 's,</?details,\n&,g' |
        awk '/^<details/ { depth++ } /^<\/details/ { depth-- } depth == 0 { printf "%s", $0 }'
}

@test "client: if no phone suffered the report begins with the reads, and shows the refused one without a click" {
    cat >mine.yaml <<'END'
name: mine
title: A node is cut off
topology: classroom
faults: [{at: 0s, for: 1s, fault: crash, target: sub4}]
given:
  - {step: healthy, within: 30s, text: healthy}
  - {step: lead, target: sub2, within: 5s, text: sub2 leads}
  - {step: write, target: sub2, number: 1001, value: 21}
when:
  - {step: cut, sides: "pub / sub1,sub2"}
  - {step: write, target: sub2, value: 22}
  - {step: read, target: pub, read: local}
  - {step: read, target: pub, read: linearizable, value: refused}
  - {step: heal}
  - {step: healthy, within: 30s, text: healthy}
  - {step: faults, within: 5s, text: a spare restarts}
END
    refusal='The first refused read.</b> At*a linearizable read of 1001 at pub got no value'
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    [[ "$(unfolded)" == *"<h2>Writes and reads"*$refusal*">local 21<"*">read ✕<"*"<h2>Phones"* ]]

    # Far from the stale read, or without one.
    for edit in '/read: local/{p;p;p;p;p;p;p;p;p}' 's/pub, read: local/sub2, read: local/;/read: local/{p;p;p;p;p;p;p;p;p}' '/read: local/d'; do
        sed "$edit" mine.yaml >other.yaml
        rm -r run
        "$REHOME" scenario run ./other.yaml --backend sim --report run --quiet
        [[ "$(unfolded)" == *$refusal* && "$(unfolded)" == *">read ✕<"* ]]
    done

    sed 's/step: cut, .*}/step: break, target: sub1}/;/value: refused/d' mine.yaml >other.yaml
    rm -r run
    "$REHOME" scenario run ./other.yaml --backend sim --report run --quiet
    [[ "$(unfolded)" == *"<h2>Phones"*"<h2>Writes and reads"* ]]
}

# waits FIGURE SETTING...: that figure of quiet.yaml in ms, for reads at the leader and at a follower.
waits() {
    local setting settings=()
    for setting in "${@:2}"; do settings+=(--vary "$setting"); done
    "$REHOME" sweep ./quiet.yaml --vary read_at=leader,follower "${settings[@]}" --seeds 1 --figures "$1" --quiet --report sweep >/dev/null
    awk -F, -v figure="$1" 'NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i; next } { printf "%d ", $column[figure] }' sweep/trials.csv
    rm -r sweep
}

quiet_site() {
    printf '%s\n' 'name: quiet' 'title: Only reads' 'topology: lesson-three' 'exact: true' 'lookups: 0' 'link_latency: 10ms' "$@" >quiet.yaml
}

@test "client: a read by index takes two delays at the leader and four at a follower, however slow the disks are" {
    quiet_site 'reads: 50' 'faults: [{at: 0s, for: 5s, fault: disk_slow, target: "all:nodes", latency: 50ms}]'
    [ "$(waits read_p50_ms raft.reads=index)" = "20 40 " ]
}

@test "client: no read waits for a heartbeat" {
    quiet_site 'reads: 3' 'faults: [{at: 0s, for: 10s, fault: slow, target: "all:nodes", latency: 1ms}]'
    local way at_leader at_follower
    for way in entry index; do
        read -r at_leader at_follower < <(waits read_max_ms raft.reads=$way raft.heartbeat=200ms raft.election_timeout=1s && echo)
        echo "$way: $at_leader $at_follower"
        ((at_leader >= 20 && at_leader < 30 && at_follower >= 40 && at_follower < 55))
    done
}

@test "client: the history of forwards has a return for every call, and marks an unknown outcome" {
    scenario 'fault: unplug, target: leader' 1s
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    "$REHOME" check run --export-history --forwards >history.edn

    run -1 grep -Ev '^\{:process [0-9]+, :type :(invoke|ok|info), :f :(get|put), :key "rehome-trial-[0-4]", :value (nil|"[0-9]*")\}$' history.edn
    awk '{ calls = $4 == ":invoke," } calls == open[$2] + 0 { exit 1 } { open[$2] = calls }
         END { for (p in open) if (open[p]) exit 1 }' history.edn
    [[ "$(tail -n 1 history.edn)" == *":type :info, :f :put"* ]]
    run -64 "$REHOME" check run --forwards
}

@test "client: with --settings the history has every key of the workload, and without it a note says what is missing" {
    scenario 'fault: unplug, target: leader' 1s
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    keys() { "$REHOME" check run --export-history "$@" | grep -o ':key "[^"]*"' | sort -u | cut -d '"' -f 2 | paste -sd ' '; }

    [ "$(keys --settings)" = "$(echo note.rehome-trial-{0..4})" ]
    [ "$(keys --forwards --settings)" = "$(echo note.rehome-trial-{0..4} rehome-trial-{0..4})" ]
    run -0 --separate-stderr "$REHOME" check run --export-history --forwards
    [[ "$stderr" == *" operations on settings are left out; --settings adds them"* ]]
    run -64 "$REHOME" check run --settings
}

@test "client: the step read says what it has found, and fails the run if it expected something else" {
    cat >mine.yaml <<'END'
name: mine
title: Write here, read there
topology: lesson-three
exact: true
sweep: {}
given: [{step: healthy, within: 30s, text: healthy}, {step: lead, target: S1, within: 5s, text: S1 leads}]
when:
  - {step: read, target: S2, number: 1001, value: "off"}
  - {step: cut, sides: "S2 / S1,S3"}
  - {step: write, target: S1, number: 1001, value: 55}
  - {step: read, target: S3, value: 55}
  - {step: read, target: S2, read: local}
  - {step: read, target: S2, value: refused}
then: [{step: heal}]
finally: [{step: healthy, within: 30s, text: healthy}, {step: look_on, within: 11s, text: calm}]
END
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"write: S1: acknowledged"*"read: 1001 at S3: 55"*"read: 1001 at S2: off"*"read: 1001 at S2: refused"* ]]

    sed -i 's/read: local/&, value: 55/' mine.yaml
    run -1 "$REHOME" scenario run ./mine.yaml --backend sim
    # shellcheck disable=SC2016 # the quotes of the message
    [[ "$output" == *'the read of 1001 at S2 gave `off`, and not `55`'* ]]

    sed -i 's/number: 1001/number: 9/' mine.yaml
    run -78 "$REHOME" scenario run ./mine.yaml --backend sim
    [[ "$output" == *"there is no number '9'"* ]]
}

@test "client: logs that Raft cannot produce are refused with the reason" {
    logs_are_refused "must begin with an entry of term 1" "2, 2"
    logs_are_refused "entry 3 has term 2 after term 3" "1, 3, 2"
    logs_are_refused "both have entries of term 3" "1, 2, 3" "1, 1, 3"
    logs_are_refused "both have entries of term 2" "1, 2" "1, 1, 2"
    logs_are_refused "could not win a majority of 3 voters" "1, 2" "1, 3" "1, 4"
    logs_are_refused "starts with no member 'S4'" 1 1 1 1
}

@test "client: a run starts with the logs of Figure 8 (c), and its copy of the file has them too" {
    cat >mine.yaml <<'END'
name: mine
title: An old entry on a majority
topology: lesson-three
start_together: true
logs:
  - {node: S1, terms: [1, 2]}
  - {node: S2, terms: [1, 3]}
  - {node: S3, terms: [1, 2]}
faults: [{at: 0s, for: 1s, fault: crash, target: S1}]
given:
  - {step: look_on, within: 50ms, text: connected}
  - {step: time_out, target: S2}
  - {step: healthy, within: 30s, text: healthy}
END
    "$REHOME" scenario run ./mine.yaml --backend sim --report run --quiet
    run -0 "$REHOME" raft trace --run run
    [[ "$output" == *"S2   has a majority, and leads term 4"*"S3   drops 1 uncommitted entry from index 2"* ]]
    grep -qF '{node: S2, terms: [1, 3]}' run/played.yaml
}

@test "client: the experiment on reads shows what its page says" {
    "$REHOME" sweep reads --seeds 1..3 --report out --json --quiet >sweep.json

    jq_true '[.rows[].figures] | (.[:4] | all(.stale_reads_percent.max == 0) and .[3].read_p50_ms.min > 320 and .[0].read_p50_ms.max < 6)
        and (.[4:8] | all(.read_max_ms.max == 0 and .stale_reads_percent.min > 0 and .stale_max_ms.max < 150))' <sweep.json

    # Only a follower's local reads are stale, and an entry queues where a round does not.
    jq_true '[.rows[8:14][].figures] | map(.stale_reads_percent.max > 0) == [false, false, false, true, false, false]
        and .[1].read_p50_ms.min > 1.3 * .[2].read_p50_ms.max' <sweep.json

    jq_true '[.rows[14:][].figures.read_p50_ms] | length == 32 and all(.formula_holds and .mean > .formula and .mean < .formula + 1.5)
        and map(.formula) == [2, 40, 80, 160, 2, 40, 80, 160, 4, 80, 160, 320, 4, 80, 160, 320,
                              15, 35, 60, 110, 10, 10, 10, 10, 25, 45, 70, 120, 20, 20, 20, 20]' <sweep.json

    # Curves may coincide, so only the first of a chart is solid.
    grep -o '<b>Chance that a read sees a write.*' out/sweep.html | sed 's,</figure>.*,,' | grep -q stroke-dasharray

    # No chart has only zeros.
    [ "$(grep -o '<b>Chance that a read sees a write' out/sweep.html | wc -l)" = 2 ]
    [ "$(grep -o '<b>Stale reads[^<]*</b><p>With [^.]*' out/sweep.html | sed 's/.*With //' | paste -sd ,)" = "read local,read_at follower" ]
    [ "$(grep -o 'stale_max_ms</code> is 0 in every trial' out/sweep.html | wc -l)" = 4 ]
}

@test "client: with a short heartbeat, a fast network has few stale reads" {
    "$REHOME" sweep reads --vary raft.heartbeat=5ms,30ms --vary slow.latency=1ms --vary read=local --seeds 1..3 --json --quiet >sweep.json
    jq_true '[.rows[].figures.stale_reads_percent] | .[0].max < 2 and .[1].min > 4' <sweep.json
}

@test "client: the rate of reads is a setting beside raft.reads, and the formula leaves out reads that queue" {
    "$REHOME" sweep reads --vary reads=2,50 --vary raft.reads=entry,index --vary read_at=leader --vary writes=0 --seeds 1 --json --quiet >sweep.json
    jq_true '[.rows[].figures.read_p50_ms] | map(.formula_holds) == [true, false, true, true] and all(.formula == 20)
        and .[1].mean > 25 and .[3].mean < 21' <sweep.json
}

@test "client: a step whose request was refused or not answered is not shown as ok" {
    cat >mine.yaml <<'END'
name: mine
title: Requests without a quorum
topology: lesson-three
faults: [{at: 0s, for: 1s, fault: crash, target: S2}]
when:
  - {step: write, target: S1, number: 1001, value: 20, text: a sound write}
  - {step: break, target: S2, how: hang}
  - {step: break, target: S3}
  - {step: no_quorum, within: 5s, text: there is no quorum}
  - {step: write, target: S1, number: 1001, value: 21, text: a refused write}
  - {step: write, target: S2, number: 1001, value: 22, within: 1s, text: an unanswered write}
  - {step: read, target: S1, text: a refused read}
  - {step: read, target: S1, value: refused, text: an expected refusal}
  - {step: write, target: S2, text: a write that does not wait}
  - {step: heal}
  - {step: healthy, within: 30s, text: healthy}
  - {step: faults, within: 5s, text: a node restarts}
END
    run -0 "$REHOME" scenario run ./mine.yaml --backend sim
    for line in 'ok    a sound write' 'WARN  a refused write' 'WARN  an unanswered write' 'WARN  a refused read' \
        'ok    an expected refusal' 'sent  a write that does not wait'; do
        [[ "$output" == *" s  $line"* ]]
    done
}
