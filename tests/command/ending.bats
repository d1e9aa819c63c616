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
}

# listing FAULT...: write mine.yaml with these faults.
listing() {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: small' 'faults:' >mine.yaml
    printf '  - {%s}\n' "$@" >>mine.yaml
}

play() { "$REHOME" scenario run ./mine.yaml --backend sim --report "my run" --junit out.xml "$@"; }

# The terminal ($output), the report's banner and JUnit have the sentences of the JSON, in its order.
told_alike() {
    python3 - "$output" <<'END'
import html, json, re, sys, xml.etree.ElementTree as tree
verdict = json.load(open("my run/verdict.json"))
ending = verdict["ending"]
sentences = [verdict["verdict"], *(r[key] for r in ending["reasons"] for key in ("check", "text", "command", "advice")),
             ending["also"], *ending["programs"], ending["cost"], ending["never"], ending["checks"]]
page = open("my run/report.html").read()
banner = re.search(r'<section class="banner.*?</section>', page)[0]
junit = tree.parse("out.xml")

for told in sys.argv[1], html.unescape(re.sub("<.*?>", "", banner)), junit.findtext("testsuite/system-out"):
    assert re.search(".*".join(map(re.escape, sentences)), told, re.S), told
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
    [ "${#lines[@]}" = 6 ]
    [[ "${lines[0]}" == "mine: pass" && "${lines[1]}" == "sub1 was killed. "* && "$output" != *inconclusive* ]]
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
    [[ "${lines[1]}" == "REG-4: "*"One case was at "*" into the run, "*" after sub1 was killed." ]]
    follow evidence | tail -n 5 | grep state_hash
}

@test "a cluster that is left without a majority is not called a bug" {
    printf '%s\n' 'name: mine' 'title: Mine' 'topology: classroom' 'actions:' >mine.yaml
    printf '  - {%s}\n' 'step: break, target: sub1, at: 5s' 'step: break, target: sub2, at: 6s' 'step: end, at: 30s' >>mine.yaml
    run -1 play
    [[ "$output" == *"LIVE-1: "*"A fault was never undone."* && "$output" != *bug* ]]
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
    # Without a fall-back, HOME-1 has no case even if all phones end at home.
    lesson=$PWD/lesson.yaml
    { cat "$BATS_TEST_DIRNAME/../../deploy/topologies/classroom.yaml" && echo 'policies: {fallback: manual}'; } >site.yaml
    sed "s|^topology: .*|topology: $PWD/site.yaml|" "$BATS_TEST_DIRNAME/../classroom/election-1.0.0.yaml" >"$lesson"
    "$REHOME" sim --scenario "$lesson" --print | grep -v '^lesson:' >plain.yaml
    echo 'actions: [{step: end, at: 4s}]' >>plain.yaml
    "$REHOME" sim --scenario plain.yaml --json | jq_true '.verdict == "inconclusive"'
    "$REHOME" sim --scenario "$lesson" --json | jq_true '.verdict == "pass"'
}

@test "the file of a chaos run may skip faults as the run may, until it is renamed" {
    "$REHOME" chaos --backend sim --topology small --seed 2 --duration 20s --rate 60 --print | sed '/step: faults/s/15s/1ms/' >mine.yaml
    run -0 play --seed 2
    jq_true '.faults_left_out > 0' <"my run/verdict.json"

    sed -i 's/^name: chaos/name: mine/' mine.yaml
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

@test "a run counts what it exercised, and its ending names what never happened" {
    listing 'at: 0s, for: 2s, fault: crash, target: "pg:active"' 'at: 5s, for: 2s, fault: crash, target: leader' \
        'at: 10s, for: 2s, fault: replace, target: follower'
    run -0 --separate-stderr play
    told_alike
    jq_true '.exercised | .elections == 1 and .node_restarts == 1 and .pg_restarts == 1 and .pg_switches >= 1' <"my run/verdict.json"
    jq_true '.ending.never | test("snapshot installs, controller restarts") and (test("elections|PG") | not)' <"my run/verdict.json"
    grep -F '<b>1</b><span>node restarts from disk' "my run/report.html"

    run -0 "$REHOME" scenario run snapshot-installed --backend sim --json --quiet
    jq_true '.exercised | .snapshots_installed == 1 and .elections == 0' <<<"$output"
    jq_true '.ending.never | test("elections") and (test("installs|PG") | not)' <<<"$output"
}
