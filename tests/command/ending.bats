#!/usr/bin/env bats
# How a run ends: the same sentences everywhere, no pass for a test that did not happen, and one verdict for a simulation.
# shellcheck disable=SC2154  # bats sets $stderr
# bats file_tags=computes

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    cd "$BATS_TEST_TMPDIR" || return
    crash='at: 1s, for: 20s, fault: crash, target: sub1'
    desktops=$BATS_TEST_DIRNAME/../data/topologies/desktops.yaml
}

# listing FAULT...: write mine.yaml with these faults.
listing() {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: small' 'faults:' >mine.yaml
    printf '  - {%s}\n' "$@" >>mine.yaml
}

# acting STEP...: write mine.yaml with these actions, on the topology $site or else `small`.
acting() {
    printf '%s\n' 'name: mine' 'title: Mine' "topology: ${site:-small}" 'actions:' >mine.yaml
    printf '  - {%s}\n' "$@" >>mine.yaml
}

play() { "$REHOME" scenario run ./mine.yaml --backend sim --report "my run" --junit out.xml "$@"; }

# The terminal ($output), the report's banner and JUnit have the sentences of the JSON, in its order.
told_alike() {
    python3 - "$output" <<'END'
import html, json, re, sys, xml.etree.ElementTree as tree
verdict = json.load(open("my run/verdict.json"))
ending = verdict["ending"]
reasons = [r[key] for r in ending["reasons"] for key in ("check", "text", "command", "advice")]
start = [verdict["verdict"], *reasons, ending["also"], *ending["programs"], ending["brief"]]
lines = [text for line in ending["lines"].items() for text in line]
page = open("my run/report.html").read()
banner = re.search(r'<section class="banner.*?</section>', page)[0]
junit = tree.parse("out.xml")
in_words = html.unescape(re.sub("<.*?>", "", re.sub("</?code>", "`", banner)))

for told, cost in (sys.argv[1], lines), (junit.findtext("testsuite/system-out"), lines), (in_words, [ending["cost"]]):
    assert re.search(".*".join(map(re.escape, [*start, *cost, ending["checks"]])), told, re.S), told
    assert "Never happened" not in told
for anchor in re.findall('href="#(.*?)"', banner):
    assert f" id={anchor}>" in page, anchor
for reason in ending["reasons"]:
    assert reason["text"] in junit.findall("*/testcase")[reason["index"]][0].text
END
}

# follow LABEL: run the first command that $output offers under that label.
follow() { eval "\"\$REHOME\" $(sed -n "s/^  $1: rehome //p" <<<"$output" | head -n 1)"; }

@test "a pass folds its checks into one line, and names the command that lists them with their cases" {
    listing "$crash"
    run -0 --separate-stderr play
    told_alike
    [ "${#lines[@]}" = 9 ]
    [[ "${lines[0]}" == "mine: pass" && "${lines[1]}" == "sub1 was killed." && "$output" != *inconclusive* ]]
    grep -E '^([0-9]+) of \1 checks passed; [0-9]+ more had nothing to judge.$' <<<"$output"

    follow "list them" >all
    [ "$(grep -cE '^(pass|inconclusive|does not apply) ' all)" = "$(jq '.checks | length' "my run/verdict.json")" ]
    grep -E '^pass +TCD-1 .*\[[0-9]+ cases judged' all
    play --brief --quiet | tail -n 1 | grep -E '^mine: pass, ([0-9]+) of \1 checks passed$'
}

@test "a lost record is the first sentence, with its phone, its time and a command that shows its call" {
    listing "$crash"
    play --quiet
    IFS='|' read -r call phone < <(sqlite3 "my run/run.db" "DELETE FROM tcd WHERE RecoveryKey = (SELECT max(RecoveryKey) FROM tcd
        WHERE TalkTime > 0 AND AgentPeripheralNumber != '') RETURNING CallReferenceID, InstrumentPortNumber" | sort)

    run -1 "$REHOME" check "my run" --junit out.xml
    told_alike
    [[ "${lines[1]}" == "TCD-1: 1 call record is lost: "*"number $phone, which ended "*" after sub1 was killed." ]]
    [[ "${lines[2]}" == *" --call $call "* ]]
    follow evidence | grep "$phone"

    # The report does not know where it lies, so its command is for the folder of the run.
    cd "my run"
    eval "\"\$REHOME\" $(grep -oP '<code>rehome \Ktcd[^<]*' report.html)" | grep "$phone"
}

@test "a broken invariant names a process and a moment, and its command shows the events up to there" {
    listing "$crash"
    play --quiet
    sqlite3 "my run/run.db" "UPDATE event SET value2 = 7 WHERE rowid = (SELECT max(rowid) FROM event WHERE kind = 'state_hash')"

    run -1 "$REHOME" check "my run" --junit out.xml
    told_alike
    [[ "${lines[1]}" == "REG-4: "*"The first case was at "*" s after the first fault, "*" after sub1 was killed." ]]
    follow evidence >events
    [ "$(wc -l <events)" = 15 ]
    tail -n 5 events | grep state_hash
}

@test "a failed check names only what is wrong, and its command shows a screenful about that call or device" {
    listing "$crash"
    play --quiet
    cp "my run/run.db" whole.db
    call=$(sqlite3 "my run/run.db" "UPDATE leg SET gap_us = 2000000 WHERE rowid = (SELECT min(rowid) FROM leg WHERE gap_us
        AND reason = 'hung_up' AND NOT preserved) RETURNING call")
    run -1 "$REHOME" check "my run"
    [[ "${lines[1]}" == "CALL-1: "* ]]
    follow evidence >story
    [[ "$(head -n 1 story)" == "call $call"* && "$(wc -l <story)" -le 40 ]]

    cp whole.db "my run/run.db"
    sqlite3 "my run/run.db" "UPDATE event SET kind = 'register_sent' WHERE kind = 'registered' AND epoch > 1 AND device = 'SEP000000000059'"
    run -1 "$REHOME" check "my run"
    output=$(grep -A 1 '^HOME-1' <<<"$output")
    [[ "$output" == *"should be at a backup"*"; 1 of 64 devices of sub1 did not move in time"*"The first case was phone 1059, "* && "$output" != *" 0 "* ]]
    follow evidence >events
    [[ "$(wc -l <events)" -le 15 && "$(grep -c SEP000000000059 events)" = "$(wc -l <events)" ]]
}

@test "a wrong read blames no node, and its command shows the last writes and reads of that key" {
    listing "$crash"
    play --quiet
    key=$(sqlite3 "my run/run.db" "UPDATE event SET value2 = 999999 WHERE rowid = (SELECT max(rowid) FROM event
        WHERE kind = 'read_answered' AND value2 > 0) RETURNING text")
    run -1 "$REHOME" check "my run"
    [[ "${lines[1]}" == "REG-3: "*"; before that, at "*" confirmed "* && "${lines[1]}" != *"The first case was at "* ]]

    follow evidence >events
    [ "$(grep -cF "$key" events)" = 15 ]
    tail -n 2 events | grep read_answered
}

@test "phones, agents, callers and records get a line each that fits 80 columns, with those that were dropped and cut" {
    run -0 --separate-stderr "$REHOME" scenario run subscriber-fails --topology small --backend sim --seed 1 --quiet --report run
    dropped=$(sqlite3 run/run.db "SELECT count(*) FROM leg WHERE device LIKE 'gw%' AND reason = 'dropped_in_setup'")
    cut=$(sqlite3 run/run.db "SELECT count(*) FROM tcd WHERE Partial = 'Y'")
    [[ "$dropped" -gt 0 && "$cut" -gt 1 ]]

    [[ "${lines[2]}" == "  phones   64 "* && "${lines[3]}" == "  agents   20 "* ]]
    [[ "${lines[4]}" == "  callers  $dropped disconnected; "* && "${lines[5]}" == "  records  $cut cut short; "* ]]
    [ "$(printf '%s\n' "${lines[@]:2:4}" | wc -L)" -le 80 ]
    [[ "$(jq -r .ending.cost run/verdict.json)" == *" $dropped caller"*" disconnected."*" $cut call records were cut short."* ]]
    grep -q "<dt>disconnected<dd>$dropped<.*<dt>cut short<dd>$cut<" run/report.html
}

@test "the table of faults counts partial records, which the ending divides into cut short and split" {
    cat >two.yaml <<'END'
name: two
title: A crash and a hang
topology: small
faults:
  - {at: 0s, for: 5s, fault: crash, target: sub1}
  - {at: 10s, for: 5s, fault: hang, target: "pg:active"}
END
    run -0 "$REHOME" scenario run ./two.yaml --backend sim

    [[ "$output" == *" OUT PART"$'\n'* && "$output" =~ ([0-9]+)" cut short; "([0-9]+)" split" ]]
    [ "$(awk '$2 == "crash" || $2 == "hang" { n += $NF } END { print n }' <<<"$output")" = $((BASH_REMATCH[1] + BASH_REMATCH[2])) ]
    "$REHOME" explain PART | grep '^PART.*split'
}

@test "a caller whom a trunk keeps is not disconnected, but one at a gateway without power is" {
    count() { sqlite3 "my run/run.db" "SELECT count(*) FROM leg WHERE device LIKE 'cube%' AND $1"; }
    kept="call IN (SELECT call FROM event WHERE kind = 'caller_kept')"

    while read -r rate fault target some; do
        sed "s/agent_calls_per_second: 2/agent_calls_per_second: $rate/" "$BATS_TEST_DIRNAME/../../deploy/topologies/cvp.yaml" >site.yaml
        listing "at: 5s, for: 5s, fault: $fault, target: $target"
        sed -i 's/small/site.yaml/' mine.yaml
        play --quiet

        [ "$(count "$some")" -gt 0 ]
        jq_true ".calls.callers_disconnected == $(count "reason IN ('dropped_in_setup', 'out_of_service') AND NOT $kept")" <"my run/verdict.json"
    done <<END
6 crash sub1 $kept
2 entry cube1 reason = 'out_of_service'
END
}

@test "a run that is ended during a total outage says just that, and keeps its exit code" {
    while read -r code first second end what; do
        acting "step: break, target: $first, at: 5s" "step: break, target: $second, at: 6s" "step: end, at: $end"
        run "-$code" --separate-stderr play
        [[ "${lines[1]}" == *": The run was ended during a total outage: $what "* && "${lines[3]}" == *"A fault was never undone."* ]]
        [[ "$output" != *bug* && "$output" != *"by design"* && "$output" != *"or wrong"* ]]
        only_live_1
    done <<'END'
1 sub1 pub 30s no server
3 sub1 pub 9s no server
1 pga pgb 20s no caller
1 icma pub 25s no caller
3 icma pub 9s no caller
END
}

only_live_1() {
    jq_true '[.ending.reasons[].check] == ["LIVE-1"] and .ending.also == ""' <"my run/verdict.json"
    jq_true 'all(.checks[]; .id == "LIVE-1" or .verdict != "fail")' <"my run/verdict.json"
}

@test "a cut that is left in place ends like a dead server, also for a range of seeds" {
    acting 'step: cut, sides: "icma / rest", at: 15s' 'step: end, at: 20s'
    run -3 play
    only_live_1

    acting 'step: cut, sides: "icma / rest", at: 15s' 'step: end, at: 40s'
    run -1 play
    only_live_1
    [[ "$output" == *"total outage: no caller could reach an agent."* && "$output" != *bug* ]]
    [[ "$output" == *" waiting; none lost or doubled"* && "$output" != *"never written"* ]]
    jq_true '.ledger | .waiting > 10 and .lost + .unseen == 0' <"my run/verdict.json"
    run -1 "$REHOME" sim --scenario mine.yaml --seeds 1
    [[ "$output" == *"LIVE-1: no caller could reach an agent"* ]]

    acting 'step: break, target: sub2, at: 5s' 'step: cut, sides: "pga / rest", at: 6s' 'step: end, at: 30s'
    run -1 play
    only_live_1
}

@test "the loss of all desktop servers, or of one of two PG pairs, is an outage too" {
    site=$desktops acting 'step: break, target: fina, at: 5s' 'step: break, target: finb, at: 6s' 'step: end, at: 30s'
    run -1 play
    only_live_1
    [[ "$output" == *"The run was ended during a total outage: no "* ]]

    site=cvp acting 'step: cut, sides: "pg2a,pg2b / fleet", at: 5s' 'step: end, at: 30s'
    run -1 play
    only_live_1
    [[ "$output" == *"The run was ended during an outage: "*" had no service."* ]]
}

@test "a fault that is left in place, and that the site survives, passes" {
    for fault in 'break, target: sub1' 'break, target: fina' 'break, target: icma' 'cut, sides: "pga / rest"'; do
        site=$desktops acting "step: $fault, at: 5s" 'step: end, at: 30s'
        run -0 play
        [[ "$output" == *"mine: pass"* ]]
    done
}

@test "a fault in the instant of a restart hits the new life" {
    for pair in 'power|crash' 'service_crash, service: callmanager|service_crash, service: callmanager'; do
        listing "at: 2s, for: 60ms, fault: ${pair%|*}, target: pub" "at: 2.06s, for: 3s, fault: ${pair#*|}, target: pub"
        run -0 play
        "$REHOME" events --run "my run" --kind fault --json | jq_true '[.events[].at_us] | .[1] - .[0] == 60001'
    done
}

@test "a record that was lost before a total outage is still a reason of its own" {
    acting 'step: break, target: icma, at: 25s' 'step: end, at: 40s'
    run -1 play
    [[ "$output" == *"total outage"* ]]

    sqlite3 "my run/run.db" "DELETE FROM tcd WHERE RecoveryKey = (SELECT min(RecoveryKey) FROM tcd)"
    run -1 "$REHOME" check "my run"
    [[ "${lines[1]}" == "TCD-1: 1 call record is lost"* ]]
}

@test "an outage that lasts by design passes, and the ending names its reason" {
    listing 'at: 0s, for: 15s, fault: partition, sides: "fleet / sub1,sub2"'
    run -0 play
    [[ "$output" == *"An outage lasted by design: no healthy node of a CallManager group was within reach"* ]]
}

@test "of many failures three are told, and the others named" {
    listing "$crash"
    echo 'promises: [{id: MINE, judge: idle_phones_rehome, at_most: 1ms, text: "<b>They move"}]' >>mine.yaml
    run -1 --separate-stderr play --at-most steady_ms=1,pg_active_ms=1,last_rehome_ms=1
    told_alike
    [[ "${lines[1]}" == 'MINE: The check "<b>They move" failed'* && "$output" == *"Also not passed: AT-MOST"* ]]
}

@test "a fault that would cost the quorum is foreseen and makes the run inconclusive, and the advised key allows it" {
    listing "$crash" 'at: 3s, for: 2s, fault: crash, target: sub2'
    run -3 --separate-stderr play
    told_alike
    [[ "${stderr%%$'\n'*}" == "warning: "*"sub2 is needed for the quorum"*"lose_quorum: true"* ]]
    [[ "${lines[1]}" == "SKIPPED: "*"sub2 at 3s was skipped, because sub2 is needed for the quorum." ]]
    [[ "${lines[3]}" == *"lose_quorum: true"* ]]

    run -3 "$REHOME" sim --scenario mine.yaml --seeds 1..2
    [[ "$output" == *"mine: inconclusive, 0 of 2 seeds passed"*"seed 1: SKIPPED: "* ]]

    echo 'lose_quorum: true' >>mine.yaml
    run -0 play
    [[ "$output" != *warning* ]]
}

@test "a skipped fault has its own reason, and one that only waits is neither warned of nor missed" {
    listing "$crash" 'at: 3s, for: 2s, fault: hang, target: sub1'
    run -3 play
    [[ "$output" == "warning: "*"SKIPPED: "*"sub1 has another fault."* && "$output" != *lose_quorum* ]]

    listing "$crash" 'at: 3s, for: 2s, fault: hang, target: "controller:B"'
    run -3 play
    [[ "$output" == *"SKIPPED: "*"no process is controller:B"* ]]

    listing "$crash" 'at: 15s, for: 2s, fault: crash, target: sub2'
    run -0 play
    [[ "$output" != *warning* ]]
}

@test "a failure outweighs a skipped fault, which is still told" {
    listing "$crash" 'at: 3s, for: 2s, fault: crash, target: sub2'
    run -1 --separate-stderr play --at-most steady_ms=1 --json
    jq_true '[.ending.reasons[].check] == ["AT-MOST", "SKIPPED"]' <<<"$output"
}

@test "sim, scenario run and check give a scenario one exit code and one ending, without a seed" {
    ending() { sed -nE '/^[a-z0-9-]+: (pass|fail|inconclusive)$/,$p' <<<"$output" | grep -v /; }
    listing "$crash" 'at: 3s, for: 2s, fault: crash, target: sub2'

    for pair in 0:figure-8 1:figure-8-bug 3:./mine.yaml; do
        run "-${pair%:*}" --separate-stderr "$REHOME" scenario run "${pair#*:}" --backend sim
        first=$(ending)
        [ -n "$first" ]
        run "-${pair%:*}" --separate-stderr "$REHOME" sim --scenario "${pair#*:}"
        [ "$(ending)" = "$first" ]
        run "-${pair%:*}" "$REHOME" check "$(sed -n 's|^report \(.*\)/report.html|\1|p' <<<"$output")"
        [ "$(ending)" = "$first" ]
    done

    REHOME_HOME=$PWD/mine.yaml/home run -3 "$REHOME" sim --scenario mine.yaml
    [[ "$output" == *"mine: inconclusive"*"needed for the quorum"* ]]
    run -64 play --with true
    run -64 play --here
}

@test "a lesson needs no phone to move, but any other scenario does" {
    # The run ends before any phone can have left its server, so HOME-1 has no case.
    printf '%s\n' 'topology: classroom' 'actions: [{at: 3s, step: break, target: "phones:callmanager"}, {at: 3s, step: end}]' >plain.yaml
    { cat plain.yaml && echo 'lesson: 2'; } >lesson.yaml
    "$REHOME" scenario run ./plain.yaml --backend sim --json | jq_true '.verdict == "inconclusive" and any(.ending.reasons[]; .check == "HOME-1")'
    "$REHOME" sim --scenario ./lesson.yaml --json | jq_true '.verdict == "pass"'
}

@test "the file of a chaos run may skip faults as the run may, while it says that it is drawn" {
    "$REHOME" chaos --backend sim --topology small --seed 2 --duration 20s --rate 60 --print | sed '/step: faults/s/15s/1ms/' >mine.yaml
    run -0 play --seed 2
    jq_true '.faults_left_out > 0' <"my run/verdict.json"

    sed -i 's/^drawn: true/drawn: false/' mine.yaml
    run -3 play --seed 2
    [[ "$output" == *"SKIPPED: "* ]]
}

@test "either of two servers gets faults, but not both at once" {
    "$REHOME" topology new two.yaml --servers cm1,cm2 --phones 30 --agents 10 </dev/null
    run -0 "$REHOME" chaos --backend sim --topology two.yaml --seed 1 --duration 20s --rate 6 --faults rot --json --quiet
    jq_true '[.faults[].target] | length == 2 and all(startswith("cm"))' <<<"$output"

    listing 'at: 0s, for: 20s, fault: crash, target: cm2' 'at: 1s, for: 1s, fault: crash, target: cm1'
    sed -i 's/small/two.yaml/' mine.yaml
    run -3 play
    jq_true '[.faults[].target] == ["cm2"]' <"my run/verdict.json"
}

@test "a scenario that needs a majority gives two servers a witness, and says so" {
    "$REHOME" topology new two.yaml --servers cm1,cm2 --phones 30 --agents 10 </dev/null
    for scenario in leader-cut-off snapshot-installed; do
        run -0 "$REHOME" scenario run "$scenario" --backend sim --topology two.yaml
        [[ "$output" == *"'witness' votes too"* ]]
    done
}

@test "a run counts what it exercised, and chaos or --all-checks names what never happened" {
    listing 'at: 0s, for: 2s, fault: crash, target: "pg:active"' 'at: 5s, for: 2s, fault: crash, target: leader' \
        'at: 10s, for: 2s, fault: replace, target: follower'
    run -0 --separate-stderr play
    told_alike
    jq_true '.exercised | .elections == 1 and .node_restarts == 1 and .pg_restarts == 1 and .pg_switches >= 1' <"my run/verdict.json"
    jq_true '.ending.never | test("snapshot installs, controller restarts") and (test("elections|PG") | not)' <"my run/verdict.json"
    grep -F '<b>1</b><span>node restarts from disk' "my run/report.html"
    follow "list them" | grep '^Never happened: '
    "$REHOME" chaos --backend sim --topology small --seed 3 --duration 5s --report chaos | grep '^Never happened: '
    grep -q 'Never happened: ' chaos/report.html

    run -0 "$REHOME" scenario run snapshot-installed --backend sim --json --quiet
    jq_true '.exercised | .snapshots_installed == 1 and .elections == 0' <<<"$output"
    jq_true '.ending.never | test("elections") and (test("installs|PG") | not)' <<<"$output"
}

# distant LINE...: write mine.yaml, in which the leader of site.yaml crashes, with these further lines.
distant() {
    cp "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" site.yaml
    printf '%s\n' 'topology: site.yaml' 'faults: [{at: 1s, for: 3s, fault: crash, target: leader}]' "$@" >mine.yaml
}

# advice_of CHECK: what the JSON on stdin advises for that check.
advice_of() { jq -r --arg id "$1" 'first(.ending.reasons[] | select(.check == $id)).advice'; }

@test "elections that a slow network spoils are blamed on the timers, and the advised timeout cures them" {
    for key in raft_latency link_latency; do
        distant "$key: 88ms"

        # About one seed in four misses a deadline.
        for seed in $(seq 40); do
            run --separate-stderr play --seed "$seed" --json --quiet
            [ "$status" != 1 ] || break
        done
        [[ "$status" = 1 && "$output" != *"report a bug"* ]]
        advice=$(jq -r '.ending.reasons[0].advice' <<<"$output")
        [[ "$advice" == "The timers are too short"*"176 ms"*"150 ms"*"\`raft.election_timeout\` to "*" in the topology"* ]]

        echo "raft: {election_timeout: $(grep -oP 'to \K[0-9]+ms' <<<"$advice")}" >>site.yaml
        run -0 play --seed "$seed" --quiet
    done
}

@test "a slow link that was never healed is blamed on the timers, unless a majority is near" {
    listing 'at: 0s, for: 30s, fault: slow, target: "all:nodes", latency: 200ms'
    echo 'lose_quorum: true' >>mine.yaml
    play --quiet
    sqlite3 "my run/run.db" "INSERT OR REPLACE INTO meta SELECT 'until_us', min(at_us) - 1000000 FROM event WHERE kind = 'heal' AND text = 'slow'"
    run -1 "$REHOME" check "my run" --json
    [[ "$(jq -r '.ending.reasons[0].advice' <<<"$output")" == "The timers are too short"*"400 ms"* ]]

    # With a short delay between the other two, only one node is far away.
    sqlite3 "my run/run.db" "UPDATE event SET amount = 5000 WHERE text = 'slow' AND epoch = 2"
    run -1 "$REHOME" check "my run" --json
    [[ "$output" != *"timers are too short"* ]]
}

@test "a cluster without a leader is a bug on a fast network, and so is a broken rule of safety on a slow one" {
    distant 'link_latency: 20ms'
    play --quiet
    sqlite3 "my run/run.db" "UPDATE event SET value = 2 WHERE kind = 'raft_state' AND value = 3
        AND at_us > (SELECT min(at_us) FROM event WHERE kind = 'fault')"
    run -1 "$REHOME" check "my run" --json
    jq_true '.ending.reasons | any(.check == "LIVE-1" and (.text | test("no Raft leader")))
        and all(.advice | test("^$|report a bug")) and any(.advice != "")' <<<"$output"

    listing 'at: 1s, for: 3s, fault: crash, target: sub1'
    printf '%s\n' 'raft_latency: 130ms' 'exact: true' 'lose_quorum: true' 'given: [{step: look_on, within: 1s, text: start}]' \
        'finally: [{step: look_on, within: 5s, text: end}]' >>mine.yaml
    run -1 play --quiet
    sqlite3 "my run/run.db" "UPDATE event SET value2 = 1 WHERE rowid = (SELECT max(rowid) FROM event WHERE kind = 'raft_state')"
    run -1 "$REHOME" check "my run" --json
    [[ "$(advice_of RAFT-2 <<<"$output")" == *"report a bug"* && "$(jq -r '.ending.reasons[1].advice' <<<"$output")" == "The timers are too short"* ]]
}

@test "a slow network with a lasting leader explains no missed step" {
    distant 'raft_latency: 88ms' 'given: [{step: healthy, within: 300s, text: ready}]' 'when: [{step: no_quorum, within: 5s, text: lost}]'
    sed -i /^faults/d mine.yaml
    run --separate-stderr play --json --quiet
    [[ "$(advice_of STEP <<<"$output")" == *"break more before this step"* ]]
}

@test "advice on the timers names the place that the file has for them" {
    printf '%s\n' 'servers: 3' 'raft: {election_spread: 20ms}' 'raft_latency: 200ms' 'when: [{step: break, target: S1}]' \
        'then: [{step: look_on, within: 3s}, {step: quorum, within: 10s}]' >mine.yaml
    run -1 --separate-stderr play --json --quiet
    [[ "$(advice_of STEP <<<"$output")" == *"\`raft.election_timeout\` and \`raft.election_spread\` to 1000ms in the exercise's file"* ]]

    sed -i 's/^raft: .*/raft: {election_timeout: 1000ms, election_spread: 1000ms}/' mine.yaml
    run -0 play --quiet

    printf '%s\n' 'site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 10, gateways: 1, agents: 2,' \
        '  agent_calls_per_second: 1, phone_calls_per_second: 0}' \
        'raft_latency: 200ms' "faults: [{$crash}]" >mine.yaml
    run -3 --separate-stderr play --json --quiet
    [[ "$(advice_of STEP <<<"$output")" == *"to 1000ms in a topology that replaces the file's \`site\`"* ]]
}

@test "an exercise's ending counts only the checks that judged something, and its JSON keeps the others" {
    printf '%s\n' 'servers: 3' 'when: [{step: write, target: S1, value: 1}, {step: break, target: S1}]' >mine.yaml
    run -0 --separate-stderr play
    grep -E '^([0-9]+) of \1 checks passed\.$' <<<"$output"
    jq_true 'any(.checks[]; .verdict == "inconclusive")' <"my run/verdict.json"
}

@test "advice names a step or its limit only as the file has written them" {
    # advised LINE...: the advice for the step that a file with these lines misses.
    advised() {
        printf '%s\n' "$@" >mine.yaml
        play --json --quiet | advice_of STEP
    }

    # Only the publisher accepts a setting, and it is no member any more.
    written='when: [{step: remove, target: S1}, {step: accepted, write: config'
    [[ "$(advised 'servers: 3' "$written, within: 1s}]")" == *"raise the step's \`within\`." ]]
    [[ "$(advised 'servers: 3' "$written}]")" == *"give the step a longer limit"* ]]
    [[ "$(advised 'servers: 3' 'when: [{step: routed}]')" == "Leave the step out: an exercise has only Raft's servers." ]]
    [[ "$(advised 'topology: small' 'when: [{step: restart, within: 1ms, text: all restart}]')" == *"\`within\` of the step \`restart\`." ]]

    # The file has no `finally`, and so no step `quiet`.
    advice=$(advised 'topology: small' "faults: [{$crash}]" 'then: [{step: look_on, within: 1s, text: calls go on}]')
    [[ "$advice" == *"end the steps of \`then\` with \`traffic_off\`." ]]

    advice=$(advised 'topology: small' "faults: [{$crash}]" 'given: [{step: healthy, within: 30s, text: ready}, {step: break, target: pga, within: 5s, text: it dies}]')
    [[ "$advice" == "The file lacks this step"*"end your own steps with \`heal\`." ]]
}
