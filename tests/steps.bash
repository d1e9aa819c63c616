# shellcheck shell=bash
# Runs the parts of a table like that in ./check, each into a log, and prints their results.
# A row is NAME GROUP[,GROUP] LANE NEEDS COMMAND. The functions before steps_begin must work in bash 3.2.

steps_refuse_unknown() { # TABLE NAMES
    local name known=""
    while read -r name _; do known+=${name:+ $name}; done <<<"$1"

    for name in $2; do
        [[ "$known " != *" $name "* ]] || continue
        echo "check: there is no part $name. Name any of these:" >&2
        fmt -w 80 <<<"   $known" >&2
        return 1
    done
}

# steps_needs TABLE GROUPS NAMES: the most that one of these parts needs.
steps_needs() {
    local name groups group needs all=""
    while read -r name groups _ needs _; do
        for group in ${groups//,/ }; do
            if [[ " $2 " == *" $group "* || " $3 " == *" $name "* ]]; then
                all+=" $needs"
            fi
        done
    done <<<"$1"

    case $all in
        *long*) echo long ;;
        *full*) echo full ;;
        *) echo check ;;
    esac
}

steps_begin() { # LOGS
    logs=$1 passed=0 failed=0 skipped=0
}

# details LOG: print the failed tests of a log from TAP, ctest or lint, and the end of any other log.
details() {
    if grep -q '^not ok ' "$1"; then
        awk '/^(not )?ok /{ bad = /^not/ } bad' "$1" | head -n 200
    elif grep -q '^The following tests FAILED:' "$1"; then
        # ctest prints a failed test's output below its result line. Keep the end of each, so that one cannot hide the others.
        awk 'function show() { for (i = n > 30 ? n - 30 : 0; i < n; i++) print kept[i]; n = bad = 0 }
            /^ +Start +[0-9]+: |^[0-9]+% tests passed/ { show() }
            /^ *[0-9]+\/[0-9]+ Test +#/ { show(); if (!/ Passed |\*Skipped /) { bad = 1; print }; next }
            bad { kept[n++] = $0 }' n=0 "$1" | head -n 200
    elif grep -q '^lint: [0-9]* passed' "$1"; then
        awk '/^[^ ]/ { bad = /^FAILED / } bad' "$1" | head -n 200
    else
        tail -n 60 "$1"
    fi
}

# judge LOG: set status, took, word and the counts good, bad and left from the log of a finished step. Tests print
# `N passed, M failed` and perhaps `K skipped`. A step that cannot run here ends with `skip: REASON`, and counts as one
# skip. Any other step counts only if it fails.
judge() {
    local tally='([0-9]+) passed, ([0-9]+) failed(, ([0-9]+) skipped)?'
    good=0 bad=0 left=0 word=ok
    read -r status took <"$1.end"

    if [[ "$(grep -oE "$tally" "$1" | tail -n 1)" =~ $tally ]]; then
        good=${BASH_REMATCH[1]} bad=${BASH_REMATCH[2]} left=${BASH_REMATCH[4]:-0}
        # A test step that ran no test fails.
        [ $((good + bad + left)) != 0 ] || status=2
    elif [[ "$(tail -n 1 "$1")" == skip:* ]]; then
        left=1
    fi

    [ "$status" = 0 ] || [ "$bad" != 0 ] || bad=1
    [ "$bad" = 0 ] || [ "$status" != 0 ] || status=1
    [ "$good" != 0 ] || [ "$left" = 0 ] || word=skip
    [ "$status" = 0 ] || word=FAILED
}

# run NAME COMMAND...: the output goes to NAME.log, the exit status and the duration to NAME.log.end.
run() {
    local log=$logs/$1.log started status
    started=$(date +%s%N)
    "${@:2}" >"$log" 2>&1
    status=$?
    echo "$status $((($(date +%s%N) - started) / 100000000))" >"$log.end"
}

# tell NAME: print the result line of a finished step, and add to the totals.
tell() {
    local log=$logs/$1.log status took word good bad left
    judge "$log"
    passed=$((passed + good))
    failed=$((failed + bad))
    skipped=$((skipped + left))

    printf '%-16s %-6s %5d.%d s   %s\n' "$1" "$word" $((took / 10)) $((took % 10)) "$(tail -n 1 "$log" | cut -c 1-80)"
    [ "$status" = 0 ] || details "$log" | sed -e 's/^/    /'
    return "$status"
}

step() {
    run "$@"
    tell "$1"
}

# each ACTION ROWS: call ACTION with the name and the command of each row.
each() {
    local rows row words
    mapfile -t rows <<<"$2"
    for row in "${rows[@]}"; do
        read -ra words <<<"$row"
        [ -z "$row" ] || "$1" "${words[0]}" "${words[@]:4}"
    done
}

# Give this shell idle priority. The tests of real processes mostly wait, and leave much CPU time.
idly() {
    chrt --idle --pid 0 "$BASHPID" 2>/dev/null || renice -n 19 -p "$BASHPID" >/dev/null
}

steps_run_named() { # TABLE NAME
    each step "$(awk -v name="$2" '$1 == name' <<<"$1")"
}

steps_lane() { # TABLE GROUP LANE
    awk -v group="$2" -v lane="$3" 'index("," $2 ",", "," group ",") && $3 == lane' <<<"$1"
}

steps_run_idly() { # TABLE GROUP LANE
    idly
    each run "$(steps_lane "$@")"
}

steps_run_group() { # TABLE GROUP
    local lane also computes single fills
    each run "$(steps_lane "$@" also)" &
    also=$!
    steps_run_idly "$@" computes &
    computes=$!
    steps_run_idly "$@" single &
    single=$!
    tail --pid "$computes" --sleep-interval 0.1 --follow /dev/null && steps_run_idly "$@" fills &
    fills=$!

    each step "$(steps_lane "$@" waits)"
    wait "$also" "$computes" "$single"
    for lane in also computes single; do each tell "$(steps_lane "$@" "$lane")"; done

    each step "$(steps_lane "$@" alone)"
    wait "$fills"
    each tell "$(steps_lane "$@" fills)"
}

finish() {
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ]
    exit
}
