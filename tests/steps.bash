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
    logs=$1 passed=0 failed=0 skipped=0 kept=""
    interruptible
}

# After Ctrl-C, bash would go on with the next part if the current one catches the signal, and a queue in the background would
# ignore it.
interruptible() { trap 'exit 130' INT; }

# Prints nothing if a file differs from the commit, or without git.
clean_commit() {
    local changes
    changes=$(git status --porcelain 2>/dev/null) && [ -z "$changes" ] && git rev-parse HEAD 2>/dev/null
}

# steps_keep FOLDER: from now on, the log of a part that passes is kept in FOLDER/COMMIT, and a group skips the parts that are there.
steps_keep() {
    commit=$(clean_commit) || { echo "These are not the files of a commit, so every part runs, and a later run cannot resume."; return; }
    kept=$1/$commit
    mkdir -p "$kept"
}

# keep NAME: a part proves nothing about the commit if it could not run here, or if a file has changed meanwhile.
keep() {
    local status took word good bad left
    [ -n "$kept" ] && [ "$(clean_commit)" = "$commit" ] || return 0
    judge "$logs/$1.log"
    rm -f "$kept/$1.log.end"
    [ "$word" != ok ] || cp "$logs/$1.log" "$logs/$1.log.end" "$kept"
}

has_passed() { [ -n "$kept" ] && [ -s "$kept/$1.log.end" ]; }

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
    keep "$1"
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

steps_queue() { # TABLE GROUP LANE
    interruptible
    each run "$(steps_lane "$@")"
}

steps_run_idly() { # TABLE GROUP LANE
    idly
    steps_queue "$@"
}

# steps_resume TABLE GROUP: tell the kept results of the group, and set `due` to the rows that are left.
steps_resume() {
    local row name groups resumed=0
    due=""
    while IFS= read -r row; do
        read -r name groups _ <<<"$row"
        if [[ ",$groups," == *",$2,"* ]] && has_passed "$name"; then
            [ "$((resumed++))" != 0 ] || echo "These parts have passed on ${commit:0:8}, and are not run again (remove $kept to repeat them):"
            cp "$kept/$name.log" "$kept/$name.log.end" "$logs"
            tell "$name"
        else
            due+=$row$'\n'
        fi
    done <<<"$1"
    [ "$resumed" = 0 ] || echo "The other parts:"
}

steps_run_group() { # TABLE GROUP
    local lane due also computes single fills
    steps_resume "$@"
    set -- "$due" "$2"

    steps_queue "$@" also &
    also=$!
    steps_run_idly "$@" computes &
    computes=$!
    steps_run_idly "$@" single &
    single=$!
    { interruptible && tail --pid "$computes" --sleep-interval 0.1 --follow /dev/null && steps_run_idly "$@" fills; } &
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
