# shellcheck shell=bash
# The steps of ./check: runs each into a log, prints its result, and remembers on which tree it passed.

# The files that a test can depend on, with uncommitted changes; each name ends in a NUL.
steps_files() {
    {
        git ls-files -z --cached --others --exclude-standard 2>/dev/null ||
            find . -name 'build*' -prune -o -name .git -prune -o -name node_modules -prune -o -type f -printf '%P\0'
    } | LC_ALL=C sort -zu
}

# Pages and their pictures. The lists of terms are none, because they are compiled into the command.
steps_documents='^(?!docs/(glossary|reference/terms|development/words)\.md$)([^/]+\.md|docs/.+\.md|docs/pictures/.+)$'

steps_sum() { xargs -0 -r sha256sum 2>/dev/null | sha256sum | cut -c 1-12; }

# The name of the present tree: a checksum of all but its documents, a slash, and a checksum of these.
steps_tree() {
    echo "$(steps_files | grep -zvP "$steps_documents" | steps_sum)/$(steps_files | grep -zP "$steps_documents" | steps_sum)"
}

# steps_key NAME TREE: as much of the tree's name as the step depends on.
steps_key() {
    if [[ " ${reading_documents:-} " == *" ${1// /-} "* ]]; then
        echo "$2"
    else
        echo "${2%/*}"
    fi
}

# steps_begin LOGS [MEMORY]: with the folder MEMORY, a step that has passed on this tree is not run again. A change of
# documents voids only the steps that $reading_documents names, with dashes for spaces.
steps_begin() {
    logs=$1 memory=${2:-} tree="" table=() left_out=""
    passed=0 failed=0 skipped=0 unrun=0
    [ -z "$memory" ] || tree=$(steps_tree)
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

# run_anew NAME COMMAND...: the output goes to NAME.log, the exit status and the duration to NAME.log.end.
run_anew() {
    local log=$logs/${1// /-}.log started status
    rm -f "$log.earlier"
    started=$(date +%s%N)
    "${@:2}" >"$log" 2>&1
    status=$?
    echo "$status $((($(date +%s%N) - started) / 100000000))" >"$log.end"
}

# remember NAME: a pass says nothing about a tree that was edited meanwhile. The file .end comes last, so an interrupted
# copy does not count.
remember() {
    local log=$logs/${1// /-}.log key status took word good bad left
    key=$(steps_key "$1" "$tree")
    judge "$log"

    if [ "$word" = ok ] && [ "$(steps_key "$1" "$(steps_tree)")" = "$key" ]; then
        mkdir -p "$memory/$key" && cp "$log" "$memory/$key/" && cp "$log.end" "$memory/$key/"
    fi
}

# recall NAME: take the log of an earlier pass on this tree, or fail if there is none.
recall() {
    local file=${1// /-}.log folder
    folder=$memory/$(steps_key "$1" "$tree")
    [ -n "$memory" ] && [ -s "$folder/$file.end" ] || return

    cp "$folder/$file" "$folder/$file.end" "$logs/"
    touch "$logs/$file.earlier"
}

# run NAME COMMAND...: run a step, unless it has passed before.
run() {
    ! recall "$1" || return 0

    run_anew "$@"
    [ -z "$memory" ] || remember "$1"
}

# tell NAME: print the result line of a finished step, and add to the totals.
tell() {
    local log=$logs/${1// /-}.log status took word good bad left row
    judge "$log"
    passed=$((passed + good))
    failed=$((failed + bad))
    skipped=$((skipped + left))

    printf -v row '%-16s %-6s %5d.%d s' "$1" "$word" $((took / 10)) $((took % 10))
    if [ -e "$log.earlier" ]; then
        row+="   in an earlier run"
        echo "$row"
    else
        echo "$row   $(tail -n 1 "$log" | cut -c 1-80)"
    fi
    table+=("$row")

    [ "$status" = 0 ] || details "$log" | sed -e 's/^/    /'
    return "$status"
}

step() {
    run "$@"
    tell "$1"
}

# prepare NAME FUNCTION: a step that is never remembered, because later steps need what it leaves behind.
prepare() {
    run_anew "$1" "$2"
    tell "$1"
}

# each ACTION PART...: call ACTION with the name and the command of each part, which is written NAME:COMMAND.
each() {
    local part words
    for part in "${@:2}"; do
        read -ra words <<<"${part#*:}"
        "$1" "${part%%:*}" "${words[@]}"
    done
}

# steps_choose NAMES PART...: divide the parts into those that are named, with dashes for spaces, and the others.
steps_choose() {
    local part name names known=()
    local -A by_name=()
    read -ra names <<<"$1"
    chosen=() others=()

    for part in "${@:2}"; do
        name=${part%%:*}
        name=${name// /-}
        known+=("$name")
        by_name[$name]=$part
        [[ " $1 " == *" $name "* ]] || others+=("$part")
    done

    for name in "${names[@]}"; do
        if [ -z "${by_name[$name]:-}" ]; then
            echo "check: there is no part $name. Name any of these:" >&2
            fmt --width 80 <<<"    ${known[*]}" >&2
            [ -n "$memory" ] || echo "With --long there are more." >&2
            return 1
        fi
        chosen+=("${by_name[$name]}")
    done
}

# list NAME: give a part that was not chosen its row in the table.
list() {
    if recall "$1"; then
        tell "$1" >/dev/null
    else
        table+=("$(printf '%-16s to do' "$1")")
        unrun=$((unrun + 1))
    fi
}

steps_run_chosen() {
    each step "${chosen[@]}"
    [ -z "$memory" ] || each list "${others[@]}"
}

# steps_leave_out HOW PART...: the last lines will name these parts, and the command HOW that runs them.
steps_leave_out() {
    local part name names=()
    for part in "${@:2}"; do
        name=${part%%:*}
        name=${name// /-}

        # The rounds of a part are named as a range: seeds-1..4.
        if [[ $name =~ -([0-9]+)$ && ${BASH_REMATCH[1]} != 1 ]]; then
            names[-1]=${name%-*}-1..${name##*-}
        else
            names+=("$name")
        fi
    done

    left_out+="Left out; $1 runs them too:"$'\n'"$(fmt --width 80 <<<"    ${names[*]}")"$'\n'
}

finish() {
    if [ -n "$memory" ]; then
        printf '\n%-16s %-6s %9s   of the tree %s\n' PART RESULT TIME "$tree"
        printf '%s\n' "${table[@]}"
        [ "$unrun" = 0 ] || echo "other parts that are still to do: $unrun"
        [ "$(steps_tree)" = "$tree" ] || echo "files changed during this run, so the table is not that of one tree"
    fi

    printf '%s' "${left_out:+$'\n'}$left_out"
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ]
    exit
}
