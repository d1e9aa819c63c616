# jq_true ARGUMENT...: like jq --exit-status, but also fails if there is no input or no result. jq 1.6 succeeds on empty input,
# so a program that printed nothing would pass.
jq_true() {
    local result status=0
    result=$(jq --exit-status "$@") || status=$?
    [ -n "$result" ] || return 4

    printf '%s\n' "$result"
    return "$status"
}
