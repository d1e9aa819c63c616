# softphones: a stage of tests/machines/vagrant/run and tests/machines/vagrant/containers. It uses their vagrant, rehome and $work.
#
# shellcheck disable=SC2154,SC2016 # $work; variables of jq

# shellcheck source=deploy/softphone.bash
source deploy/softphone.bash

# Emulated machines need half a minute to notice a dead node.
softphones_wait_s=120

softphones_await() { until_true "$softphones_wait_s" "$@" || { echo "never: $*"; return 1; }; }
softphones_on() { rehome registrations --json | jq_true --arg node "$1" '[.registrations[] | select(.number // "" | test("^710[12]$")).node] == [$node, $node]'; }
softphones_agents_ready() { jq_true 'any(.pg[]; .active) and .agents.ready > 0' <<<"$(rehome status --json)"; } # exits with 1 while degraded
softphones_have_heard() { [ "$(softphone_heard_ms "$work/$1")" -ge "$3" ] && [ "$(softphone_heard_hz "$work/$1")" = "$2" ]; }
softphones_hear() { softphones_await softphones_have_heard "$1" "$2" $(($(softphone_heard_ms "$work/$1") + 1000)); }

softphones_start() {
    vagrant ssh pub --no-tty -c "rehome phone $1 account --baresip - --tone $2" | tar --extract --directory "$work" || return
    softphone_start "$work/$1"
    softphones_await softphone_said "$work/$1" '\{[12]/.*200 OK' 2
}

softphones_rehome() {
    softphones_start 7101 500 && softphones_start 7102 700 && softphones_await softphones_on sub1 || return

    softphone_press "$work/7101" dial 7102 && softphones_hear 7101 700 || return
    rehome kill sub1 --no-wait && softphones_await softphones_on sub2 || return
    softphones_hear 7101 700 && softphones_hear 7102 500 || return
    softphone_press "$work/7101" hangup && softphone_press "$work/7102" hangup || return

    # The tone of a simulated agent shows that audio also comes from a machine to the host.
    softphones_await softphones_agents_ready || return
    rm -f "$work"/7101/dump-*.wav
    softphone_press "$work/7101" dial 80001 && softphones_hear 7101 400
}

softphones_on_the_host_talk_and_re_home() {
    local result=0 number
    command -v baresip >/dev/null || { echo "baresip is not installed"; return 1; }
    softphones_rehome || result=1

    for number in 7101 7102; do
        [ "$result" = 0 ] || tail -n 40 "$work/$number/log"
        softphone_stop "$work/$number"
    done
    [ "$result" = 0 ] && rehome heal && rehome wait healthy --timeout 4m
}
