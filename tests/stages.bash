# stages: tests that run in order and build on each other, because they share a setup that is slow to make.
#
# A test is a function, named for what it checks. The first failure ends the run, and the remaining tests count as
# failed. The last line of the output has the totals.
#
#   stages_run TEST...                 run the tests; on a failure, also print the output of after_failure, if it is defined
#   until_true SECONDS COMMAND...      poll the command until it succeeds

# shellcheck source=tests/jq.bash
source "${BASH_SOURCE[0]%/*}/jq.bash"

until_true() {
    local end=$((SECONDS + $1))
    shift
    until "$@" >/dev/null 2>&1; do
        [ "$SECONDS" -lt "$end" ] || return 1
        read -rt 0.1 <> <(:) || true
    done
}

stages_run() {
    local test said result began took lines passed=0
    for test; do
        began=$EPOCHREALTIME
        said=$("$test" 2>&1)
        result=$?
        took=$(((${EPOCHREALTIME/./} - ${began/./}) / 100000))
        printf '%-8s %-55s %3d.%d s\n' "$([ "$result" = 0 ] && echo ok || echo FAILED)" "${test//_/ }" $((took / 10)) $((took % 10))
        if [ "$result" != 0 ]; then
            said+=$'\n'$(declare -F after_failure >/dev/null && after_failure "$test" 2>&1)
            mapfile -t lines <<<"$said"
            printf '    %s\n' "${lines[@]}"
            break
        fi
        passed=$((passed + 1))
    done
    echo "$passed passed, $(($# - passed)) failed"
    [ "$passed" = $# ]
}
