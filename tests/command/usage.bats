#!/usr/bin/env bats
# Help texts and usage errors, without a running cluster.

# bats file_tags=main
bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
}

@test "rehome without a command prints the usage on stderr and exits 64" {
    run --separate-stderr "$REHOME"
    [ "$status" = 64 ]
    [ -z "$output" ]
    [[ "$stderr" == *"usage: rehome COMMAND"* ]]
}

@test "--help prints to stdout and exits 0" {
    run --separate-stderr "$REHOME" --help
    [ "$status" = 0 ]
    [[ "$output" == *"rehome scenario list"* ]]
    [ -z "$stderr" ]
}

@test "--help groups the commands by purpose" {
    run -0 "$REHOME" --help
    [[ "$output" == *$'\nRun a cluster:\n  up '*$'\nBreak it:\n  kill '*$'\nPlan your own site:\n  topology '* ]]
}

widest() {
    LC_ALL=C.UTF-8 wc -L
}

# bats test_tags=full
@test "every command has a --help of at most 80 columns, with an example" {
    commands=$("$REHOME" --help | awk '/^  [a-z]/ {print $1}')
    [ "$(wc -w <<<"$commands")" -ge 26 ]
    for command in $commands; do
        run "$REHOME" "$command" --help
        [ "$status" = 0 ]
        [[ "$output" == "usage: rehome $command"* ]]
        [[ "$output" == *"for example:"*"rehome $command"* ]]
        [ "$(widest <<<"$output")" -le 80 ]
        run -1 grep ' $' <<<"$output"
    done
}

@test "a command offers only the options that it obeys" {
    run "$REHOME" status --help
    [[ "$output" == *"--json"* ]]
    [[ "$output" != *"--no-wait"* ]]
    run "$REHOME" status --no-wait
    [ "$status" = 64 ]
    [[ "$output" == *"status has no option '--no-wait'"*"rehome status --help"* ]]
}

@test "an unknown command exits 64 and suggests the nearest one" {
    run "$REHOME" statsu
    [ "$status" = 64 ]
    [[ "$output" == *"'status'"* ]]
    run -64 "$REHOME" clock-skew
    [[ "$output" == *"the nearest is 'clock'"* ]]
}

@test "a commonly guessed command, such as stop or run, suggests the real command" {
    leads() {
        run -64 "$REHOME" "${@:2}"
        [[ "$output" == *"next:  "*"rehome $1" && "$output" != *nearest* ]]
    }
    leads "kill sub2 --how stop" stop sub2
    leads "down" stop
    leads "scenario run subscriber-fails" run subscriber-fails
    leads "scenario run 'my file.yaml'" run "my file.yaml"
    leads "scenario run subscriber-fails" demo
    leads "--help" frobnicate
}

@test "a word that is no typo of a choice gets all choices, not the nearest" {
    run -64 "$REHOME" scenario subscriber-fails
    [[ "$output" == *"choose from list, show, run"*"rehome scenario --help" ]]
    run -64 "$REHOME" raft status
    [[ "$output" == *"choose from log, trace, members, "*"rehome raft --help" ]]
    run -64 "$REHOME" raft trcae
    [[ "$output" == *"the nearest name is 'trace'"* ]]
}

@test "help COMMAND is the help of that command" {
    run -0 "$REHOME" help kill
    [[ "$output" == "usage: rehome kill "* ]]
    [ "$output" = "$("$REHOME" kill --help)" ]
    run -0 "$REHOME" help me
    [[ "$output" == "usage: rehome COMMAND"* ]]
}

@test "an unknown or malformed option exits 64" {
    run "$REHOME" up --topologie x
    [ "$status" = 64 ]
    [[ "$output" == "rehome: up has no option '--topologie'; did you mean --topology"*"rehome up --help"* ]]
    run "$REHOME" up -z
    [ "$status" = 64 ]
    [[ "$output" == "rehome: up has no option '-z'"* ]]
    run "$REHOME" up --quiet=yes
    [ "$status" = 64 ]
    [[ "$output" == "rehome: up takes no value with '--quiet'"* ]]
    run "$REHOME" kill sub1 --for
    [ "$status" = 64 ]
    [[ "$output" == "rehome: kill needs a value: '--for TIME'"* ]]
    [ ! -e "$REHOME_HOME" ]
}

@test "a non-numeric value of a numeric option exits 64 and creates nothing" {
    run "$REHOME" up --phones many
    [ "$status" = 64 ]
    [[ "$output" == *"--phones 'many'"* ]]
    [ ! -e "$REHOME_HOME" ]
}

@test "an extra argument exits 64" {
    run "$REHOME" status extra
    [ "$status" = 64 ]
    [[ "$output" == "rehome: status takes no 'extra'"* ]]
}

@test "a missing argument exits 64 and is named" {
    run "$REHOME" kill
    [ "$status" = 64 ]
    [[ "$output" == "rehome: kill needs TARGET"* ]]
}

@test "an unknown scenario exits 64 and suggests the nearest one" {
    run "$REHOME" scenario run subscriber-fial
    [ "$status" = 64 ]
    [[ "$output" == *"'subscriber-fails'"* ]]
    run "$REHOME" scenario show 4711
    [ "$status" = 64 ]
}

@test "an unknown trigger exits 64 and suggests the nearest one" {
    run "$REHOME" scenario run 1 --trigger nod
    [ "$status" = 64 ]
    [[ "$output" == *"'node'"* ]]
}

@test "scenario list --json lists the scenarios with stable numbers and names" {
    run --separate-stderr "$REHOME" scenario list --json
    [ "$status" = 0 ]
    [ "$(jq -r '.schema' <<<"$output")" = 1 ]
    [ "$(jq -r '.scenarios[] | select(.number == 1) | .name' <<<"$output")" = subscriber-fails ]
    [ "$(jq -r '.scenarios[0].backends | index("local")' <<<"$output")" = 0 ]
    # Users type these numbers and names, so new scenarios are only appended.
    [ "$(jq -c '[.scenarios[:16][] | [.number, .name]]' <<<"$output")" = \
        '[[1,"subscriber-fails"],[2,"pg-side-fails"],[3,"callmanager-fails"],[4,"ctimanager-fails"],[5,"no-control"],[6,"backup-fails"],[7,"publisher-fails"],[8,"quorum-lost"],[9,"private-cut"],[10,"visible-cut"],[11,"both-cut"],[12,"rolling-restart"],[13,"controller-fails"],[14,"controller-gone"],[15,"controller-split"],[16,"link-flaps"]]' ]
}

# bats test_tags=full
@test "every scenario can be shown, and each check that its table names can be explained" {
    for name in $("$REHOME" scenario list --json | jq -r '.scenarios[].name'); do
        run --separate-stderr "$REHOME" scenario show "$name" --json
        [ "$status" = 0 ]
        [ "$(jq '[.triggers, .given, .when, .then, .finally, .table] | all(length > 0)' <<<"$output")" = true ]
        jq -r '.table[].result | splits(", *")' <<<"$output" >>"$BATS_TEST_TMPDIR/ids"
    done
    "$REHOME" explain --json | jq -r '.words[].word' >"$BATS_TEST_TMPDIR/known"
    run -1 grep -vxFf "$BATS_TEST_TMPDIR/known" "$BATS_TEST_TMPDIR/ids"
    "$REHOME" explain "$(tail -n 1 "$BATS_TEST_TMPDIR/ids")"
}

@test "a scenario that cuts networks exits 64 on the backend local" {
    run --separate-stderr "$REHOME" scenario run private-cut --backend local
    [ "$status" = 64 ]
    [[ "$stderr" == *"netns"* ]]
    [ ! -e "$REHOME_HOME/clusters" ]
}

@test "scenario run all with --trigger exits 64" {
    run --separate-stderr "$REHOME" scenario run all --trigger node
    [ "$status" = 64 ]
    [[ "$stderr" == *"one scenario"* ]]
}

@test "scenario show prints the promises of the scenario" {
    run "$REHOME" scenario show 1
    [ "$status" = 0 ]
    [[ "$output" == *"S1-PHONES"*"Every phone without a call re-homes to the backup by itself"* ]]
}

# on_terminal COLUMNS ARGUMENT...: print the output on a terminal of that width. The command is on PATH, so hints are as
# short as after an installation.
on_terminal() {
    local columns=$1
    shift
    PATH="$(dirname "$REHOME"):$PATH" script -qec "stty cols $columns; rehome $*" /dev/null </dev/null | tr -d '\r'
}

words() {
    tr -s ' ' '\n' | sort
}

# bats test_tags=full
@test "on a terminal a table keeps within its width and cuts no word, in a pipe a row is a line" {
    for command in "scenario list" "scenario show "{1..16}; do
        # shellcheck disable=SC2086
        "$REHOME" $command >"$BATS_TEST_TMPDIR/piped"
        for columns in 80 100; do
            on_terminal $columns "$command" >"$BATS_TEST_TMPDIR/seen"
            echo "$columns: $command"
            [ "$(widest <"$BATS_TEST_TMPDIR/seen")" -le "$columns" ]
            diff <(words <"$BATS_TEST_TMPDIR/seen") <(words <"$BATS_TEST_TMPDIR/piped")
        done
    done
    "$REHOME" scenario show 1 | grep 'Agents of the dead subscriber are logged out with 50003 and get no calls'
}

# bats test_tags=full
@test "the output of inspection commands fits an 80-column terminal, and no line ends in blanks" {
    "$REHOME" sim --scenario subscriber-fails --topology small --seeds 1 --report "$BATS_TEST_TMPDIR/run" --quiet
    run -69 "$REHOME" registrations --run "$BATS_TEST_TMPDIR/run" --at 0s
    [[ "$output" == *"no node was up"*"--at"* ]]
    for command in "status --at 0s" status registrations "registrations 1001" calls agents pg raft tcd "tcd --check" "tcd --call last" events; do
        command+=" --run $BATS_TEST_TMPDIR/run"
        [[ $command == *--at* ]] || command+=" --at fault+1s"
        echo "$command"
        on_terminal 80 "$command" >"$BATS_TEST_TMPDIR/seen"
        # shellcheck disable=SC2086
        "$REHOME" $command >"$BATS_TEST_TMPDIR/piped" || [ $? = 1 ]
        [ "$(widest <"$BATS_TEST_TMPDIR/seen")" -le 80 ]
        run -1 grep -n ' $' "$BATS_TEST_TMPDIR/seen"
        # On a terminal `registrations` shortens its dates and adds its stderr, so the words differ.
        [[ $command == registrations* ]] ||
            diff <(words <"$BATS_TEST_TMPDIR/seen") <(words <"$BATS_TEST_TMPDIR/piped")
    done
}

@test "on a terminal an error message is wrapped at blanks, but a suggested command is not" {
    on_terminal 80 "sim --seeds 1 --faults crush" >"$BATS_TEST_TMPDIR/seen"
    cat "$BATS_TEST_TMPDIR/seen"
    grep '^rehome: there is no fault' "$BATS_TEST_TMPDIR/seen"
    [ "$(widest <"$BATS_TEST_TMPDIR/seen")" -le 80 ]
    on_terminal 40 "agents --help" | grep -F "jq '.agents[] | select(.state == \"ready\")'"
}

@test "explain knows events, reasons, columns, invariants and exit codes" {
    for word in owner_changed NO_QUORUM trails HOME-1 STEP 78 RecoveryKey 50002; do
        run "$REHOME" explain "$word"
        [ "$status" = 0 ]
    done
    run "$REHOME" explain raft_servin
    [ "$status" = 64 ]
    [[ "$output" == *"'raft_serving'"* ]]
}

@test "explain knows Raft's words, also those for what rehome does not do" {
    [[ "$("$REHOME" explain ReadIndex)" == *"raft: {reads: index}"* ]]
    [[ "$("$REHOME" explain lease read)" == *"rehome has none"* ]]
    [[ "$("$REHOME" explain check-quorum)" == *"steps down"* ]]
    [[ "$("$REHOME" explain joint consensus)" == *"one member at a time"* ]]
    [[ "$("$REHOME" explain match index)" == *"in a follower's log"* ]]
}

# bats test_tags=full
@test "explain knows every word of the glossary, with its meaning there, and every number of a verdict" {
    # test_explain asks for each word of this list.
    "$REHOME" explain --json | jq -r '.words[] | select(.kind == "glossary") | "\(.word): \(.text)"' >"$BATS_TEST_TMPDIR/listed"
    awk -F ' *[|] *' '/^[|] [^-]/ && $2 != "word" {
        gsub(/[*`]/, "", $3); n = split($2, words, ", "); for (i = 1; i <= n; i++) print words[i] ": " $3
    }' docs/glossary.md docs/reference/terms.md docs/development/words.md | diff - "$BATS_TEST_TMPDIR/listed"
    [ "$(wc -l <"$BATS_TEST_TMPDIR/listed")" -ge 90 ]
    [[ "$("$REHOME" explain outbox)" == *"outbox (glossary): the records that a PG side has written"* ]]
    "$REHOME" sim --scenario subscriber-fails --topology small --seeds 1 --report "$BATS_TEST_TMPDIR/run" --quiet
    keys=$(jq -r '[(.timings, .devices, .calls, .ledger | keys[]), (paths(numbers) | last | strings)] | unique[]' "$BATS_TEST_TMPDIR/run/verdict.json")
    [ "$(wc -l <<<"$keys")" -ge 20 ]
    for key in $keys; do
        "$REHOME" explain "$key"
    done
}

@test "explain knows the terms that a newcomer sees first, and has a separate text for each" {
    for word in DEGRADED healthy standby CUCM "peripheral gateway" gateway recorder guest topology scenario trigger netns lab srnd p99 legs "not ready"; do
        run "$REHOME" explain "$word"
        echo "$word: $output"
        [ "$status" = 0 ]
    done
    [[ "$("$REHOME" explain local)" != *"$("$REHOME" explain linearizable | sed 's/.*: //')"* ]]
    run "$REHOME" explain lega
    [ "$status" = 64 ]
}

@test "explain accepts unquoted terms of several words, and version equals --version" {
    [ "$("$REHOME" explain route point)" = "$("$REHOME" explain "route point")" ]
    run "$REHOME" explain exit 3
    [ "$status" = 0 ]
    [[ "$output" == "exit 3 (exit code): "* ]]
    [ "$("$REHOME" version)" = "$("$REHOME" --version)" ]
}

# bats test_tags=docs
@test "the command and the daemons print the newest version of the changelog" {
    newest=$(sed -nE 's/^## ([0-9]+\.[0-9]+\.[0-9]+)(, not yet released)?$/\1/p' CHANGELOG.md | head -n 1)
    [ "$("$REHOME" --version)" = "rehome $newest" ]
    [ "$("$(dirname "$REHOME")/../../node/main/rehome-node" --version)" = "rehome $newest" ]
}

@test "status without a cluster exits 69 and suggests rehome up" {
    run "$REHOME" status
    [ "$status" = 69 ]
    [[ "$output" == *"rehome up"* ]]
}

@test "check of an unknown run exits 64" {
    run "$REHOME" check nowhere
    [ "$status" = 64 ]
}

@test "up exits 73 if the state folder cannot be created" {
    touch "$BATS_TEST_TMPDIR/file"
    REHOME_HOME="$BATS_TEST_TMPDIR/file/home" run "$REHOME" up --topology small
    [ "$status" = 73 ]
    [[ "$output" == *"REHOME_HOME"* ]]
}

# bats test_tags=full
@test "explain knows every failure that a CTI client can get, and every number of the released JSON" {
    local word
    [[ "$("$REHOME" explain status 15)" == *"CTI_SERVER_OFFLINE = 15"* ]]
    [[ "$("$REHOME" explain 34)" == *"RESOURCE_OUT_OF_SERVICE"* ]]

    while read -r word; do
        [[ "$("$REHOME" explain "$word")" == *"(GED-188 "* ]]
    done < <(grep -ohP 'GED188_(E|CF)_\K\w+' node/edge/ged188/*.c | sort -u)

    while read -r word; do
        "$REHOME" explain "$word"
    done < <(grep -ohP '\.\K\w+(?= number$)' tests/compat/json.txt | grep -v '^sub[0-9]' | sort -u)
}

@test "words that are mistaken for commands get the command that was meant" {
    while IFS='|' read -r typed meant; do
        # shellcheck disable=SC2086
        run -64 "$REHOME" $typed
        [[ "$output" == *"next: "*"rehome $meant"* ]]
    done <<'END'
lesson|open --sim
pause sub1|kill sub1 --how hang
destroy|down --destroy
sweep list|sweep --help
END
}

@test "the guesses of a user of etcdctl, Docker or Jepsen lead to the command that does that, or to none" {
    local wrong=0
    while IFS='|' read -r typed meant; do
        # shellcheck disable=SC2086
        run -64 "$REHOME" $typed
        [[ "${lines[0]}" == *"no command '${typed%% *}'" && "${lines[1]}" =~ "next:  "[^\ ]*"rehome $meant" ]] ||
            { echo "$typed: $output" && wrong=1; }
    done < <(grep -v '^#' "$BATS_TEST_DIRNAME/guesses.txt")
    [ "$wrong" = 0 ]
}

@test "an option of another tool gets a hint, which explain knows too, and is no alias" {
    while IFS='|' read -r typed meant; do
        # shellcheck disable=SC2086
        run -64 "$REHOME" $typed
        [[ "$output" == *"$meant"* ]] || { echo "$typed: $output" && false; }
    done <<'END'
status -o json|did you mean --json
chaos --nemesis kill|did you mean --faults
chaos --time-limit=60|did you mean --duration
sim --time-limit 60|did you mean --stop-after
chaos --merge a|did you mean --from
chaos --shard 1/4|did you mean --seeds
chaos --netns|did you mean --backend netns
chaos --pause|did you mean --faults hang
kill sub1 --pause|did you mean --how hang
chaos --fail|did you mean --faults
logs sub1 --tail 5|rehome logs NAME | tail
events --tail 5|did you mean --last
up --nemesis|rehome chaos
END

    run -64 "$REHOME" scenario run 1 --merge
    [[ "$output" != *"did you mean"* ]]
    run -0 "$REHOME" explain time-limit
    [[ "$output" == *"--duration is"*"--stop-after ends"* ]]
}

@test "a hint names only commands, options, faults and steps that exist, and explain gives the same" {
    local text words known
    known=$("$REHOME" explain)
    while read -r text; do
        if [[ "$text" =~ ^rehome\ ([^\;]*) ]]; then
            read -ra words <<<"${BASH_REMATCH[1]}"
            run -0 "$REHOME" "${words[0]}" --help
            for word in "${words[@]:1}"; do
                [[ ! "$word" =~ ^-*[a-z][a-z-]+$ || "$output" == *"$word"* ]]
            done
        fi
        [[ ! "$text" =~ faults,\ ([a-z_]+) ]] || grep -qx "${BASH_REMATCH[1]} (way to break)" <<<"$known"
        [[ ! "$text" =~ step:\ ([a-z_]+) ]] || grep -qx "${BASH_REMATCH[1]} (step of a scenario)" <<<"$known"
    done < <("$REHOME" explain --json | jq -r '[.words[] | select(.kind == "how to do that").text] | unique[]')

    run -0 "$REHOME" explain put
    [[ "$output" == *"rehome forward NUMBER TO; in a scenario, {step: write}"* ]]
}

@test "another tool's word for a fault or a step gets rehome's word, and is not accepted" {
    cd "$BATS_TEST_TMPDIR"
    run -64 "$REHOME" chaos --backend sim --faults crash,pause
    [[ "$output" == *"next: "*"--faults hang" ]]

    hints() {
        printf '%s\n' "${@:2}" >own.yaml
        run -78 "$REHOME" sim --scenario ./own.yaml
        [[ "$output" == *"^ write \`$1\`"* ]]
    }
    hints write 'servers: 3' 'when: [{step: put, target: S1}]'
    hints "break, how: hang" 'servers: 3' 'when: [{step: pause, target: S1}]'
    hints hang 'servers: 3' 'when: [{step: break, target: S1, how: pause}]'
    hints look_on 'name: own' 'title: Own' 'then: [{step: sleep, within: 1s}]'
    hints crash 'faults: [{at: 0s, for: 1s, fault: kill, target: sub1}]'
}

@test "--help leads to the course and to exercises" {
    run -0 "$REHOME" --help
    [[ "$output" == *"The course: "*"open --sim"*"An exercise: "*"scenario run"* ]]
    [[ "$output" == *"report --lessons"* && "$output" != *docs/* ]] # an installation has no docs
}

@test "an argument that is too long is refused, and not cut" {
    cd "$BATS_TEST_TMPDIR"
    digits=123456789012345678901234
    zeros=$(printf '0%.0s' {1..60})
    path=$(printf 'folder/%.0s' {1..150})

    run -64 "$REHOME" forward 1001 "$digits"
    [[ "$output" == *"'$digits' is too long for a number, which has at most 23 digits"* ]]
    run -64 "$REHOME" phone 1001 dial "$digits"
    run -64 "$REHOME" slow "sub1 / rest" --loss "${zeros:0:14}12%"
    run -64 "$REHOME" sim --seeds 7 --only "${zeros:0:14}12"
    run -64 "$REHOME" scenario run subscriber-fails --backend sim --at-most "pg_active_ms=${zeros}1000"
    run -73 "$REHOME" report --lessons -o "${path}x.html"
    [[ "$output" == *"more than 1023 bytes"* ]]
    run -73 "$REHOME" scenario run subscriber-fails --backend sim --report "$path"
    [ ! -e folder ]
}
