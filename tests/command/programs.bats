#!/usr/bin/env bats
# --with and --judge: the user's own programs in a run, and the CSV that a judge compares with.
# shellcheck disable=SC2016  # the commands expand their variables themselves

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cd "$BATS_TEST_TMPDIR" || return
    cat >short.yaml <<'END'
name: short
number: 100
title: A backup dies
backends: [local, netns]
topology: small
target: pub
triggers:
  - {name: crash, how: crash, text: it dies}
given:
  - {step: healthy, within: 60s, text: the cluster is healthy}
  - {step: routed, within: 30s, text: calls are routed}
when:
  - {step: break, within: 10s, text: it fails}
then:
  - {step: look_on, within: 1s, text: traffic goes on}
finally:
  - {step: heal, within: 30s, text: it is back}
  - {step: traffic_off, within: 10s, text: no new calls}
  - {step: quiet, within: 90s, text: all calls are over}
promises:
  - {id: LEDGER, judge: TCD-1, text: The ledger is clean}
END
    # Its child leaves the session and ignores SIGTERM.
    stubborn='setsid sh -c '\''trap "" TERM; echo $$ >child; exec sleep 600'\'' & wait'
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }
is_gone() { ! kill -0 "$(cat "$1")" 2>/dev/null; }

@test "programs get the addresses, judges decide the verdict, and a later check runs neither" {
    run -1 --separate-stderr "$REHOME" scenario run ./short.yaml --json --report out --junit out.xml \
        --with 'jq -M .healthy "$REHOME_STATUS"; printf "\033[31m<b>red\n" >&2; exit 7' --with "$stubborn" \
        --judge '"$REHOME" calls --run "$REHOME_RUN" --csv >calls.csv; echo ran >>count; head -n 1 "$REHOME_RUN/with-1.log"' \
        --judge 'echo first; echo "2 calls <lost>"; exit 3'
    judged='[.checks[] | select(.id | startswith("USER")) | [.id, .verdict, .observed]] ==
        [["USER-1", "pass", "exit 0: true"], ["USER-2", "fail", "exit 3: 2 calls <lost>"]]'
    is "$judged"
    is '[.programs[] | [.exit, .last_line]] == [[7, "<b>red"], [null, ""]]'
    is_gone child
    grep -q 'name="USER-2: echo first[^>]*><failure message="exit 3: 2 calls &lt;lost&gt;"' out.xml
    grep -q '<code>&lt;b&gt;red</code>.*pub was killed' out/report.html
    [ "$(head -n 1 out/with-1.log)" = true ]

    run -1 "$REHOME" check out --json
    is "$judged"
    [ "$(cat count)" = ran ]

    # The user's programs come first, and the reason leads to all that the judge wrote.
    run -1 "$REHOME" check out
    [[ "${lines[1]}" == "USER-2: Your check "*"(exit 3): 2 calls <lost>" && "${lines[2]}" == "  evidence: cat "*out/judge-2.log ]]
    [[ "$output" == *"passed: true"*"exited with 7"*"ran to the end"*"pub was killed"* ]]
    grep -q 'class=why>USER-2: .*href="#judge-2".* id=judge-2>.*first<br>2 calls &lt;lost' out/report.html

    # A replay is for others, and a command may hold a path or a password.
    "$REHOME" report out --replay
    unpacked out/replay.html >replay.txt
    grep -q USER-2 replay.txt
    run -1 grep -e "echo first" -e "calls <lost" -e calls.csv -e REHOME_STATUS replay.txt

    # Each call of an agent that a phone logged has its record.
    "$REHOME" tcd --run out --csv >tcd.csv
    python3 - <<'END'
import csv
legs = {(r["call"], r["agent"]) for r in csv.DictReader(open("calls.csv")) if r["agent"] and r["answer"] and not r["moved_from"]}
rows = {(r["CallReferenceID"], r["AgentPeripheralNumber"]) for r in csv.DictReader(open("tcd.csv"))}
assert legs and legs <= rows, legs - rows
END
    [ "$("$REHOME" tcd --run out --csv --before 2000-01-01T00:00:00Z)" = "$(head -n 1 tcd.csv)" ]
    [ "$("$REHOME" calls --run out --csv --at fault | wc -l)" -lt "$(wc -l <calls.csv)" ]
}

@test "a program that cannot be started stops the run, also if the shell is slow to say so" {
    for command in ./missing ./short.yaml '"$REHOME" wait "calls.active > 0" && ./missing'; do
        run -64 "$REHOME" scenario run ./short.yaml --with 'sleep 600' --with "$command" --judge ./absent --junit out.xml
        [[ "$output" == "warning: your check ./absent "*"could not be started (exit 12"[67]"): "*"${command##*/}"* ]]
        [[ "$output" != *"all calls are over"* ]]
        grep -q '<error ' out.xml
        [ -z "$(processes_of "$REHOME_HOME")" ]
    done
}

@test "a program ends with its children when rehome is interrupted or killed" {
    for signal in TERM KILL; do
        rm -f child
        "$REHOME" scenario run ./short.yaml --with "$stubborn" >/dev/null 2>&1 3>&- &
        pid=$!
        as_soon_as "$pid" test -s child
        kill "-$signal" "$pid"
        wait "$pid" || true
        [ "$signal" = KILL ] || is_gone child
        eventually 30 is_gone child
    done
}

@test "with namespaces a program runs in the network of the fleet" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    "$REHOME" scenario run ./short.yaml --backend netns --with 'ip -o address >inside; mv inside address' >/dev/null 2>&1 3>&- &
    pid=$!
    as_soon_as "$pid" test -s address
    kill "$pid"
    wait "$pid" || true
    grep -q 'visible.* 10.77.0.41/' address
}

@test "only the command line names a program, and the line that repeats a seed has them all" {
    echo 'judge: touch ran' >>short.yaml
    run -78 "$REHOME" scenario run ./short.yaml
    [[ "$output" == *"short.yaml:$(wc -l <short.yaml):"*judge* ]]

    run -64 "$REHOME" chaos --judge ' '
    [[ "$output" == *"the command of --judge is empty"* ]]
    run -64 "$REHOME" chaos --backend sim --with true
    [[ "$output" == *"need real processes"* ]]
    run -64 "$REHOME" chaos --with={1..9}
    [[ "$output" == *"8 times at most"* ]]

    "$REHOME" chaos --backend local --topology small --seed 5 --with 'echo a' --with true --judge false >/dev/null 2>said 3>&- &
    pid=$!
    as_soon_as "$pid" grep -q again: said
    kill "$pid"
    wait "$pid" || true
    grep -qF -- "--with 'echo a' --with true --judge false --seed 5" said
}

@test "--csv is refused where it has no rows to list" {
    run -64 "$REHOME" calls --csv
    [[ "$output" == *"it needs --run"* ]]
    run -64 "$REHOME" tcd --csv --check
    [[ "$output" == *"excludes --check"* ]]
}
