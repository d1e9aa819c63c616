#!/usr/bin/env bats
# rehome chaos: the faults that it draws and injects, the files that it leaves, and its reports for CI. The long
# campaign is tests/system/chaos/campaign.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    virtual=(chaos --backend sim --topology small --duration 10s --quiet)
    planted=$PWD/build/dev/cluster/command/rehome
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }

# with FAULT...: print a drawn scenario with its faults replaced by FAULTs.
with() {
    "$REHOME" "${virtual[@]}" --seed 1 --print | sed '/^faults:/q; s/^drawn: true/drawn: false/; s/^backends: .*/backends: [netns, sim]/; /step: faults/s/15s/1s/'
    printf '  - {%s}\n' "$@"
}

@test "chaos draws the same scenario for the same seed, uses every kind of fault in turn, and the longest scenario parses" {
    draw() { "$REHOME" chaos --backend sim --print "$@"; }
    diff <(draw --seed 7) <(draw --seed 7)
    [ "$(draw --seed 7 | grep at:)" != "$(draw --seed 8 | grep at:)" ]
    [ "$(draw --seed 7 --duration 10m --rate 4 | grep -o 'fault: [a-z_]*' | sort | uniq -c | awk '$1 == 2' | wc -l)" = 20 ]
    draw --seed 7 --duration 250m --faults slow >long.yaml
    "$REHOME" scenario show ./long.yaml >/dev/null
    run -64 draw --duration 251m
    [[ "$output" == *"1 to 3000"* ]]
    run -78 "$REHOME" chaos --backend local --faults crash,slow
    [[ "$output" == *"slow needs --backend netns"* ]]
}

@test "callers keep coming after the last heal, and the workload deletes before it" {
    "$REHOME" "${virtual[@]}" --seed 1 --report chaos
    "$REHOME" sim --seeds 4 --profile lab --traffic 20 --report seed --quiet
    for run in chaos seed; do
        "$REHOME" events --run "$run" --json |
            jq_true '.events | map(select(.kind == "routed"))[-1].at_us - map(select(.kind == "heal"))[-1].at_us > 15e6'
    done

    "$REHOME" events --run chaos --json |
        jq_true '.events | map(select(.kind == "heal"))[-1].at_us as $healed | any(.kind == "write_asked" and .content == 0 and .at_us < $healed)'
}

@test "an error in a list of faults is reported with its line number" {
    while IFS='|' read -r fault words; do
        with "at: 1s, for: 1s, fault: crash, target: sub1" "$fault" >wrong.yaml
        run -78 "$REHOME" scenario show ./wrong.yaml
        echo "$output"
        [[ "$output" == *"wrong.yaml:$(wc -l <wrong.yaml):"*"$words"* ]]
    done <<'END'
at: 0s, for: 1s, fault: hang, target: pga|earlier than the fault before it
at: 2s, for: 0s, fault: hang, target: pga|not a duration
at: 2s, for: 1s, fault: hang, target: pgx|no process or role
at: 2s, for: 1s, fault: slow, sides: pga / rest|needs latency
at: 2s, for: 1s, fault: slow, sides: pga / rest, loss: 5|is not a valid loss
at: 2s, for: 1s, fault: crash, target: pga, skew: 3s|takes no field 'skew'
at: 2s, for: 1s, fault: service_stop, target: sub2|needs service
END
}

@test "a fault that would break the quorum is skipped and counted, unless the file sets lose_quorum" {
    with "at: 0s, for: 4s, fault: crash, target: sub1" "at: 1s, for: 1s, fault: partition, sides: rest / sub2" >two.yaml
    run -3 "$REHOME" sim --scenario ./two.yaml --seeds 1 --report kept
    [ "$(jq -c '[.faults[].target, .faults_left_out]' kept/verdict.json)" = '["sub1",1]' ]
    echo "lose_quorum: true" >>two.yaml
    "$REHOME" sim --scenario ./two.yaml --seeds 1 --report lost
    [ "$(jq -c '[.faults[].target, .faults_left_out]' lost/verdict.json)" = '["sub1","rest / sub2",0]' ]
    run -0 --separate-stderr "$REHOME" report kept --against lost
    [ "$(sed -z 's/<h2>Replication in A.*//' "$output" | grep -o '<path' | wc -l)" = 12 ]
}

@test "a run does not pass if its faults cannot be injected" {
    with "at: 0s, for: 1s, fault: crash, target: sub1" "at: 0s, for: 1s, fault: rot, target: pga" >unfit.yaml
    run -3 "$REHOME" sim --scenario ./unfit.yaml --seeds 1
    [[ "$output" == *"pga is not a node"* ]]
    sed -i 's/^drawn: false/drawn: true/' unfit.yaml
    run -3 "$REHOME" sim --scenario ./unfit.yaml --seeds 1
    with 'at: 0s, for: 1s, fault: crash, target: "controller:B"' >nobody.yaml
    run -3 "$REHOME" sim --scenario ./nobody.yaml --seeds 1 --report run
    [[ "$output" == *"only 0 of 1 faults could be made: no process is controller:B"* ]]
    run -3 "$REHOME" check run
}

@test "chaos on real processes prints a line per fault and a verdict, and its played.yaml replays the faults in the simulation" {
    run --separate-stderr "$REHOME" chaos --backend local --topology small --faults crash,hang,clock,service_stop --seed 3 \
        --duration 8s --rate 30 --json --report out
    echo "$stderr"
    is '.verdict == "pass" and .seed == 3 and (.faults | length) >= 3'
    [ "$(grep -cE '^ +[0-9]+s [a-z_]+ ' <<<"$stderr")" = "$(jq '.faults | length' <<<"$output")" ]
    [ "$("$REHOME" events --run latest --kind config_written | wc -l)" -gt 10 ]
    [ -z "$(processes_of "$REHOME_HOME")" ]
    grep -q 'The worst moment, close up' out/report.html
    rm -r "$REHOME_HOME"
    "$REHOME" sim --scenario out/played.yaml --seeds 3 --report again
    diff <(jq '[.faults[] | [.fault, .target]] | sort' out/verdict.json) <(jq '[.faults[] | [.fault, .target]] | sort' again/verdict.json)
}

@test "after chaos is killed, heal clears its faults and down removes its processes and mounts" {
    "$REHOME" chaos --topology small --seed 2 --rate 60 --quiet >/dev/null 2>&1 3>&- &
    eventually 60 "$REHOME" wait 'faults.length >= 2' --timeout 1s
    kill -KILL $!
    "$REHOME" heal
    "$REHOME" wait 'faults.length == 0' --timeout 1ms
    "$REHOME" wait healthy

    # No `up` starts the cluster of a run again, so the advice is to remove it.
    run -0 "$REHOME" down --no-report
    [[ "$output" == *"next: "*" down --cluster run-$! --destroy" && "$output" != *undo:* ]]
    "$REHOME" down --cluster "run-$!" --destroy
    eventually 5 eval '[ -z "$(processes_of "$REHOME_HOME")" ]'
    run ! grep -e "$REHOME_HOME" -e "rehome-run-$!-" /proc/mounts
}

# bounded LINE... BOUNDS: play such a scenario, and keep only the verdicts of its bounds.
bounded() {
    printf '%s\n' 'topology: small' "${@:1:$#-1}" >mine.yaml
    run --separate-stderr "$REHOME" scenario run ./mine.yaml --backend sim --json --quiet --at-most "${*: -1}"
    output=$(jq '[.checks[] | select(.id == "AT-MOST") | .verdict]' <<<"$output")
}

# bats test_tags=computes
@test "a bound of --at-most fails if its event was due for longer, also after another fault at which it came in time" {
    both_down='{at: 5s, for: 12s, fault: crash, target: pga}, {at: 6s, for: 5s, fault: crash, target: pgb}'
    bounded "faults: [$both_down]" pg_active_ms=3000,elect_ms=1
    is '. == ["fail", "does not apply"]'

    bounded 'faults: [{at: 0s, for: 12s, fault: crash, target: pgb}, {at: 1s, for: 5s, fault: crash, target: pga}]' pg_active_ms=3000
    is '. == ["fail"]'

    hang() { printf '{at: 0s, for: 10s, fault: hang, target: %s}, ' "$@"; }
    bounded 'lose_quorum: true' "faults: [$(hang icma pga pgb)]" detect_ms=5000
    is '. == ["fail"]'
}

# bats test_tags=computes
@test "a bound of --at-most fails if its event is still due at the end, and passes if none was needed" {
    bounds=$(printf '%s_ms=900000,' elect {first,last}_rehome rehome_p{50,99} pg_active steady {phones,agents,callers}_{out,cost})
    bounded 'when: [{step: break, target: sub1}, {step: break, target: sub2}, {step: break, target: pub}]' \
        'finally: [{step: look_on, within: 5s, text: nothing is healed}]' "${bounds%,}"
    is 'length == 13 and unique == ["fail"]'

    bounded 'faults: [{at: 0s, for: 120ms, fault: hang, target: leader}, {at: 2s, for: 200ms, fault: hang, target: "pg:active"}]' \
        detect_ms=50,elect_ms=50,pg_active_ms=50,last_rehome_ms=50
    is 'length == 4 and unique == ["does not apply"]'
}

@test "the worst fault decides an --at-most bound, which fails the run in JSON, in JUnit and in a later check" {
    run -1 "$REHOME" "${virtual[@]}" --faults service_crash --seed 1 --json --junit out.xml --at-most steady_ms=1 --at-most detect_ms=5000,elect_ms=1
    is '[.checks[] | select(.id == "AT-MOST") | .verdict] == ["fail", "pass", "does not apply"]'
    is '.timings.steady_ms == ([.faults[].timings.steady_ms] | max)'
    run -0 python3 -c 'import xml.etree.ElementTree as E; print(*[c.get("name") for c in E.parse("out.xml").findall("*/testcase[failure]")])'
    [ "$output" = "AT-MOST: steady_ms is 1 at most" ]
    run -1 "$REHOME" check latest
    run -74 "$REHOME" check latest --junit no/such/folder.xml
    run -73 "$REHOME" chaos --duration 1h --junit no/such/folder.xml
    run -64 "$REHOME" "${virtual[@]}" --at-most pg_active=1
    [[ "$output" == *pg_active_ms* ]]
}

# cases FILE XPATH: the reasons that the matching elements of a JUnit file give as their text.
cases() { python3 -c 'import sys, xml.etree.ElementTree as E; print(*[e.text for e in E.parse(sys.argv[1]).findall(sys.argv[2])])' "$@"; }

@test "a run without a verdict removes the earlier passing results, and the --report folder is a complete run" {
    words=(--seed 1 --report out --junit out/chaos.xml)
    umask 022
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" "${words[@]}" --json
    [ "$(jq -r .report <<<"$output")" = "$(realpath out/report.html)" ]
    [ "$(stat -c %a out)" = 755 ]
    grep -q 'classname="chaos" ' out/chaos.xml
    "$REHOME" check out
    "$REHOME" report latest --against out -o both.html

    run -78 "$REHOME" chaos --topology no-such.yaml "${words[@]}"
    [[ ! -e out/verdict.json && ! -e out/report.html && ! -e out/run.db ]]
    [[ "$(cases out/chaos.xml '*/testcase/*')" == "rehome ended without a verdict"* ]]

    "$REHOME" "${virtual[@]}" "${words[@]}"
    "$REHOME" chaos --topology small --backend local --duration 1m "${words[@]}" 3>&- &
    eventually 30 "$REHOME" status
    kill -KILL $!
    [[ ! -e out/verdict.json && "$(cases out/chaos.xml '*/testcase/*')" == "rehome ended without a verdict"* ]]
}

@test "JUnit files are well-formed XML whatever characters the text of a promise has" {
    with 'at: 0s, for: 1s, fault: crash, target: sub1' >odd.yaml
    echo 'promises: [{id: MY-PHONES, judge: idle_phones_rehome, text: "They move \uFFFE\uFFFF <&>"}]' >>odd.yaml
    "$REHOME" sim --scenario ./odd.yaml --seeds 1 --report odd --quiet
    "$REHOME" check odd --junit odd.xml
    grep -q 'They move' odd.xml
    cases odd.xml '*/testcase/error'
}

@test "a campaign marks results of earlier runs, and plays its seeds again for a new build" {
    run -0 "$REHOME" "${virtual[@]}" --seeds 1
    [[ "${lines[-1]}" != *earlier* ]]
    run -0 "$REHOME" "${virtual[@]}" --seeds 1..2
    [[ "${lines[-1]}" == *"; 1 played earlier" ]]
    run -75 "$REHOME" "${virtual[@]}" --seeds 1..3 --report mine --stop-after 1ms --junit out.xml
    [ "$(cases out.xml '*/testcase/error')" = "There is no verdict for 2 of the 3 seeds." ]

    mkdir bin
    install /bin/false bin/rehome-node
    export REHOME_BIN=$PWD/bin
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" --seeds 1 --json
    is '.played == 1 and .other_build == 0'
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" --seeds 1..2 --report mine --json
    is '.played == 2 and .passed == 2'
}

@test "the verdicts of another build neither pass nor fail a campaign" {
    "$REHOME" "${virtual[@]}" --seeds 1..2 --report mine --quiet
    sed -i 's/"build": ".*"/"build": "0123456789abcdef"/' mine/seed-?.json
    sed -i 's/"verdict": "pass"/"verdict": "fail"/' mine/seed-1.json
    mkdir mine/seed-1
    echo failed >mine/seed-1/report.html

    run -75 --separate-stderr "$REHOME" "${virtual[@]}" --seeds 1..2 --report mine --stop-after 1ms --json
    is '.done == 1 and .passed == 1'
    [ ! -e mine/seed-1 ]
}

@test "a stopped campaign resumes, keeps only the failed runs, and refuses the folder of another campaign" {
    run -75 --separate-stderr "$REHOME" "${virtual[@]}" --seeds 1..3 --report one --stop-after 1ms --json
    is '.verdict == "unfinished" and .done == 1'
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" --seeds 1..3 --report one --json --junit out.xml
    is '.passed == 3 and .faults == ([.kinds[].made] | add)'
    [ "$stderr" = $'seed 2: pass\nseed 3: pass' ]
    [ "$(grep -c '<testsuite ' out.xml)" = 3 ]
    [ -z "$(find "$REHOME_HOME" -name run.db)" ]
    run -73 "$REHOME" "${virtual[@]}" --seeds 1..3 --report one --faults crash
    run -1 "$REHOME" "${virtual[@]}" --seeds 1 --report other --faults service_crash --at-most steady_ms=1
    [[ "$output" == *"seed 1: AT-MOST: Your bound was missed"*": steady_ms is "* ]]
    [ -s other/seed-1/report.html ]
    [ -s other/seed-1/played.yaml ]
}

@test "a campaign that was stored in the first file format resumes" {
    cp -r "$BATS_TEST_DIRNAME/../system/chaos/stopped" .
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" --faults crash,hang --seeds 1..2 --report stopped --json
    is '.passed == 2 and .faults == 4'
    [ "$stderr" = $'seed 1: pass\nseed 2: pass' ] # that format names no build
}

@test "a list of faults shrinks to the one that a planted bug needs" {
    [ -x "$planted" ]
    with "at: 0s, for: 1s, fault: crash, target: pgb" "at: 1s, for: 3s, fault: crash, target: sub1" "at: 2s, for: 1s, fault: clock, target: pub, skew: 3s" |
        sed '/^then:/,/^faults:/{/look_on\|healthy\|quiet/d}' >three.yaml
    run -1 --separate-stderr "$planted" sim --scenario ./three.yaml --shrink 1 --plant mute --json
    is '.check == "CALL-1" and .left == 1'
    [ "$(sed '1,/^faults:/d' three.least.yaml)" = "  - {at: 1s, for: 3s, fault: crash, target: sub1}" ]
}

@test "a scenario file with only name, title, topology and faults gets the defaults of chaos" {
    printf '%s\n' "name: mine" "title: Two faults" "topology: small" "faults:" \
        "  - {at: 0s, for: 2s, fault: crash, target: sub1}" "  - {at: 3s, for: 1s, fault: hang, target: pga}" >mine.yaml
    run -0 --separate-stderr "$REHOME" sim --scenario ./mine.yaml --seeds 1 --json
    [ "$(jq -c '[.failed, .faults.crash, .faults.hang]' <<<"$output")" = '[[],1,1]' ]

    "$REHOME" "${virtual[@]}" --seed 1 --faults crash --print >drawn.yaml
    frame() { "$REHOME" scenario show "$1" --json | jq_true -c '[.number, .backends, .target, .triggers, .given, .when, .finally]'; }
    drawn=$(frame ./drawn.yaml)
    [ -n "$drawn" ]
    [ "$(frame ./mine.yaml)" = "$drawn" ]

    # A partition removes `local` from the default backends, and a phase that the file defines is kept.
    printf '%s\n' '  - {at: 5s, for: 1s, fault: partition, sides: "pub / rest"}' "given: [{step: healthy, within: 9s, text: mine}]" >>mine.yaml
    [ "$("$REHOME" scenario show ./mine.yaml --json | jq -c '[.backends, [.given[].text]]')" = '[["netns","sim"],["mine"]]' ]

    # A file without faults gets no default phases.
    head -n 3 mine.yaml >empty.yaml
    run -78 "$REHOME" scenario show ./empty.yaml
    [[ "$output" == *"has no 'when'"* ]]
}

history_is_sound() {
    run ! grep -vE '^\{:process [0-9]+, :type :(invoke|ok|info), :f :(get|put), :key "[A-Za-z0-9]+", :value (nil|"[a-z0-9]*")\}$' history.edn
    tr -d '{},' <history.edn | awk '
        $4 == ":invoke" { wrong += $2 in open; open[$2] = $6 $8; if ($6 == ":put") put[$8, $10]; next }
        { wrong += open[$2] != $6 $8; delete open[$2] }
        $6 == ":get" && $10 != "\"\"" { wrong += !(($8, $10) in put) }
        END { for (client in open) wrong++; exit wrong > 0 }'
    # Knossos starts a register as nil, so each key begins with a completed write of "".
    tr -d '{},' <history.edn | awk '
        ++seen[$8] <= 2 { wrong += $4 $6 $10 != (seen[$8] == 1 ? ":invoke" : ":ok") ":put\"\"" }
        END { exit wrong > 0 || NR == 0 }'
}

@test "an exported history pairs each invocation with a completion, and every get returns an earlier put" {
    with "at: 0s, for: 2s, fault: crash, target: sub1" >one.yaml
    "$REHOME" sim --scenario ./one.yaml --seeds 1 --report run
    "$REHOME" check run --export-history >history.edn
    history_is_sound
    grep -q ':get, .* :value "sub1"' history.edn
    grep -q ':get, .* :value "sub2"' history.edn
}

@test "the exported history of a trimmed run is sound too" {
    tar -xJf "$BATS_TEST_DIRNAME/../compat/trimmed-1.tar.xz"
    "$REHOME" check ./runs/latest --export-history >history.edn
    history_is_sound
}

@test "the comparison of two loggers does not apply to a site with one" {
    run -0 --separate-stderr "$REHOME" "${virtual[@]}" --seed 1 --json
    [ "$(jq -r '.checks[] | select(.id == "TCD-3") | .verdict' <<<"$output")" = "does not apply" ]
}

# play_with_talk TIME: play one.yaml on the small site with that mean talk time. Some phones stay idle.
play_with_talk() {
    sed "s/talk: 5s/talk: $1/; s/phone_calls_per_second: 2/phone_calls_per_second: 0.2/" \
        "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >site.yaml
    run --separate-stderr "$REHOME" scenario run ./one.yaml --backend sim --topology ./site.yaml --seed 1 --quiet --json
}

@test "chaos waits for the end of long calls" {
    with "at: 0s, for: 2s, fault: crash, target: sub1" >one.yaml
    play_with_talk 60s
    is '.verdict == "pass" and .calls.preserved > 0'
}

@test "the steps preserved_over and home wait for the end of long calls" {
    # Such calls keep all agents of this site busy, so none can be routed.
    sed '/step: routed/d' "$BATS_TEST_DIRNAME/../../deploy/scenarios/subscriber-fails.yaml" >one.yaml
    play_with_talk 60s
    is '.verdict == "pass" and .calls.preserved > 0'
}

@test "a cluster that stays unhealthy fails after the extra time for long calls" {
    with "at: 0s, for: 2s, fault: crash, target: sub1" >one.yaml
    sed -i '/^finally:/a\  - {step: break, target: pgb, within: 1s, text: it stays down}' one.yaml
    play_with_talk 60s
    is '.verdict == "fail" and any(.checks[] | select(.id == "STEP") | .observed | capture("^not within (?<s>[0-9]+) s: pgb is down");
        .s | tonumber | . > 30 and . < 30 + 4 * (20 + 1 + 60 + 3))'
}

@test "agents and phones that a policy leaves to a person do not fail a run, unless they cannot work" {
    play() {
        sed "s/talk: 5s/talk: 12s/; \$a $1" "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >site.yaml
        rm -rf run
        "$REHOME" sim --scenario ./one.yaml --topology ./site.yaml --seeds 1 --report run --quiet >/dev/null || true
        run --separate-stderr "$REHOME" check run --json
    }

    with "at: 0s, for: 2s, fault: crash, target: sub1" >one.yaml
    play 'policies: {login: manual}'
    is '.verdict == "pass" and .agents.still_out == 20'
    play 'policies: {fallback: manual}'
    is '.verdict == "pass" and .devices.moved > 0'

    # Phones that are in a call return after their desktop's last try.
    play 'policies: {login: retry}'
    is '.verdict == "pass" and .agents.still_out > 0'

    # Agents who cannot log in are not excused.
    sed -i '/^then:/a\  - {step: cut, sides: "fleet / pga,pgb", within: 1s, text: the desktops are cut off}' one.yaml
    play 'policies: {login: manual}'
    is '.verdict == "fail" and any(.checks[]; .id == "STEP" and (.observed | test("0 of 20 agents")))'
}

@test "the shutdown of a run that ends during a cut is no outage of the phones" {
    with "at: 0s, for: 1s, fault: crash, target: icma" >one.yaml
    sed -i '/^finally:/,/^faults:/c\finally: [{step: cut, sides: "fleet / pga"}, {step: look_on, within: 1s, text: time passes}]\nfaults:' one.yaml
    "$REHOME" sim --scenario ./one.yaml --seeds 1 --report run --quiet
    run --separate-stderr "$REHOME" check run --json
    is '(.faults | length) == 2 and .devices.out_of_service == 0 and .devices.still_out == 0'
}

@test "a report that cannot be written through a link leaves the earlier file whole" {
    "$REHOME" "${virtual[@]}" --seed 1 --report out --quiet
    echo earlier >real.html
    ln -s real.html link.html
    mkdir real.html.new

    run -74 "$REHOME" report out -o link.html
    [ "$(cat real.html)" = earlier ]

    rmdir real.html.new
    "$REHOME" report out -o link.html
    [ -L link.html ]
    cmp real.html out/report.html
}

# bats test_tags=long
@test "phones that a configured fallback=manual keeps at their backup do not fail a run" {
    cat >stay.yaml <<'END'
name: stay
title: Stay
topology: small
faults: [{at: 0s, for: 3s, fault: crash, target: sub1}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: healthy, within: 15s, text: healthy again}]
END
    "$REHOME" up --topology small --quiet
    "$REHOME" config set fallback=manual
    run --separate-stderr "$REHOME" scenario run ./stay.yaml --here --json
    is '.devices.moved > 0 and all(.checks[]; .verdict != "fail")'
}
