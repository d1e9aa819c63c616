#!/usr/bin/env bats
# The HTTP server of the live page, without a browser: authorization, resumed event streams, metrics, `rehome open`,
# `./demo --watch`.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    body=$BATS_TEST_TMPDIR/body
}

teardown() {
    [ -z "${server:-}" ] || { kill "$server" && kill -CONT "$server"; } 2>/dev/null || true
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

use() { base=${1%/#*} bearer="Authorization: Bearer ${1#*token=}"; }
up() { use "$("$REHOME" up --topology small --listen 0 --json --quiet "$@" | jq -r .page)"; }
# answers STATUS PATH [OPTION OF CURL...]
answers() { [ "$(curl --noproxy '*' -s -m 30 -o "$body" -w '%{http_code}' "${@:3}" "$base/$2")" = "$1" ] || { cat "$body"; return 1; }; }
frame() { answers 200 "api/v1/frame?${2:-}" -H "$bearer" && jq_true "$1" "$body"; }
kill_sub1='["kill", "sub1", "--how", "crash", "--no-wait"]'

@test "the page can break a server that has a full host name" {
    sed 's/sub2/sub2.example.com/g' "$BATS_TEST_DIRNAME/../../deploy/topologies/small.yaml" >"$BATS_TEST_TMPDIR/site.yaml"
    use "$("$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --listen 0 --json --quiet | jq -r .page)"

    answers 200 api/v1/commands -d "${kill_sub1/sub1/sub2.example.com}" -H "$bearer"
    [ "$("$REHOME" faults --json | jq -r '.faults[0].target')" = sub2.example.com ]
    answers 200 api/v1/commands -d '["partition", "sub2.example.com / rest", "--no-wait"]' -H "$bearer"
    answers 200 api/v1/commands -d '["phone", "+4930*1#", "register"]' -H "$bearer"
    answers 400 api/v1/commands -d '["scenario", "run", "a.yaml", "--here"]' -H "$bearer"
}

@test "the page server accepts only listed commands, and only from its own origin with its token" {
    up
    answers 401 api/v1/commands -d "$kill_sub1"
    answers 401 api/v1/commands -d "$kill_sub1" -H "${bearer%?}x"
    answers 403 api/v1/commands -d "$kill_sub1" -H "$bearer" -H "Origin: http://other.example"
    answers 403 api/v1/frame -H "Sec-Fetch-Site: cross-site"
    answers 401 metrics -H "Host: rebound.example"
    answers 405 api/v1/commands -H "$bearer"
    for words in '["down"]' '["start", "--help", "--no-wait"]' '["scenario", "run", "../a.yaml", "--here"]' '["heal", "--no-wait", 1]' '{'; do
        answers 400 api/v1/commands -d "$words" -H "$bearer"
    done
    answers 400 api/v1/commands -d '["kill", "sub1"]' -H "$bearer"
    grep -F 'kill WORD --how WORD --no-wait' "$body"
    answers 413 api/v1/commands -d "$(printf '%3000s' x)" -H "$bearer"
    answers 404 'api/v1/frame?run=../clusters/small/proc/recorder' -H "$bearer"
    answers 400 'api/v1/frame?at_us=-1' -H "$bearer"
    [ "$("$REHOME" faults --json | jq '.faults | length')" = 0 ]
    answers 200 api/v1/commands -d "$kill_sub1" -H "$bearer" -H "Origin: $base"
    [ "$("$REHOME" faults --json | jq -r '.faults[0].target')" = sub1 ]
    answers 200 "" -I
    grep -q "^Content-Security-Policy: default-src 'none'; .*script-src 'self';" "$body"
    [ "$(stat -c %a "$REHOME_HOME/clusters/small/page.json")" = 600 ]
}

@test "every route of the API needs the token on the loopback, and the metrics and the health do not" {
    source tests/compat/face.bash
    up

    local method path tried=0
    while read -r method path; do
        answers 401 "${path#/}" -X "$method"
        answers 401 "${path#/}?token=$(printf %032d 0)" -X "$method"
        tried=$((tried + 1))
    done < <(face_routes | grep /api/)
    [ "$tried" -ge 17 ]
    answers 401 api/v1/commands -d '["tcd", "--tail", "1", "--check"]'

    answers 200 "api/v1/site?token=${bearer##* }"
    answers 200 healthz
    eventually 10 answers 200 metrics
}

@test "the token is in the arguments of no process, and only the user can read the browser's file" {
    up
    printf '#!/bin/sh\necho "$@" >"%s"\n' "$body.opened" >"$body.browser"
    chmod +x "$body.browser"
    (umask 0 && BROWSER=$body.browser "$REHOME" open)
    eventually 10 test -s "$body.opened"

    echo "${bearer##* }" >"$body.token"
    run ! grep -qsFf "$body.token" "$body.opened" /proc/[0-9]*/cmdline
    grep -qFf "$body.token" "$(<"$body.opened")"
    [ "$(stat -c %a "$(<"$body.opened")")" = 600 ]
}

@test "a read-only page refuses commands, and up starts nothing if the page's port is in use" {
    up --read-only
    answers 403 api/v1/commands -d "$kill_sub1" -H "$bearer"
    run -73 env REHOME_HOME="$BATS_TEST_TMPDIR/other" "$REHOME" up --topology small --listen "${base##*:}"
    [ -z "$(processes_of "$BATS_TEST_TMPDIR/other")" ]
    run -64 "$REHOME" open --listen nowhere:80
    run -0 "$REHOME" down --no-report
    [[ "$output" == *--read-only* ]]
}

@test "a published page listens on all interfaces, and is announced at the published address" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    # shellcheck disable=SC2016 # for the shell in there
    run -0 env REHOME_PUBLISHED=127.0.0.1:50001 unshare --net sh -c 'ip link set lo up && "$REHOME" up --topology small &&
        "$REHOME" open --print && curl -s -o /dev/null -w "%{http_code}" http://127.0.0.2:7346/metrics'
    echo "$output"
    [ "$(grep -c 'http://127.0.0.1:50001/#token=' <<<"$output")" = 2 ]
    [[ "$output" == *401 && "$output" != *"Other machines"* ]]

    "$REHOME" down --destroy --no-report
    run -0 env REHOME_PUBLISHED=127.0.0.1:50001 unshare --net sh -c 'ip link set lo up && "$REHOME" up --topology small --listen 0.0.0.0:7346'
    [[ "$output" == *"http://127.0.0.1:50001/#token="* ]]
}

@test "listening on a public address prints a warning, and even the metrics need the token" {
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    export -f use answers
    # shellcheck disable=SC2016 # for the shell in there
    run -0 env body="$body" unshare --net bash -ec 'ip link set lo up
        use "$("$REHOME" up --topology small --listen 0.0.0.0:8080 --json --quiet | jq -r .page)"
        base=http://127.0.0.1:8080
        answers 401 api/v1/site && answers 401 metrics && answers 200 api/v1/site -H "$bearer"'
    [[ "$output" == *"Other machines can reach this address"* ]]
}

# bats test_tags=full
@test "the event stream resumes by event number after a recorder restart, and missing events are counted" {
    up
    stream() { curl --noproxy '*' -sN -m 30 -H "$bearer" "$base/api/v1/events?after=0" "${@:2}" | sed -n "/^id: /s///p; /$1/q"; }
    before=$(stream pg_active)
    "$REHOME" kill recorder --no-wait
    "$REHOME" kill sub1 --quiet
    "$REHOME" start recorder --quiet
    after=$(stream '"provider_down"' -H "Last-Event-ID: ${before##*$'\n'}")
    diff <(printf '%s\n' "$before" "$after") <(seq "${after##*$'\n'}")
    answers 410 'api/v1/events?after=99999999' -H "$bearer"
    eventually 10 frame '.events_missing == 0 and any(.news[]; .text == "pga lost its CTI Manager on sub1")'
    frame '.phones | test("^[bB]{60}$")' "at_us=$(jq '.faults[0].from_us - 1' "$body")"
    "$REHOME" kill recorder --no-wait
    sqlite3 -cmd '.timeout 5000' "$REHOME_HOME/clusters/small/proc/recorder/run.db" "DELETE FROM event WHERE process = 'fleet' AND seq IN (20, 21)"
    "$REHOME" start recorder --quiet
    eventually 10 frame '.events_missing == 2'
}

@test "the page server answers again after reaching its connection limit and losing all connections at once" {
    up
    recorder=$(cut -d ' ' -f 1 "$REHOME_HOME/clusters/small/proc/recorder/pid")
    connections=()
    for _ in $(seq 128); do
        exec {fd}<>"/dev/tcp/127.0.0.1/${base##*:}"
        printf 'HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n' >&"$fd"
        read -r -t 30 -u "$fd"
        connections+=("$fd")
    done

    kill -STOP "$recorder"
    eventually 10 grep 'T (stopped)' "/proc/$recorder/status"
    for fd in "${connections[@]}"; do exec {fd}>&-; done
    kill -CONT "$recorder"
    answers 200 style.css -m 10
}

@test "metrics reflect an external kill, and include every metric that the Grafana dashboard uses" {
    up
    has() { answers 200 metrics && grep -xF "$1" "$body"; }
    eventually 10 has 'rehome_node_phones{process="sub1"} 60'
    kill -KILL "$(cut -d ' ' -f 1 "$REHOME_HOME/clusters/small/proc/sub1/pid")"
    eventually 15 has 'rehome_process_up{process="sub1"} 0'
    eventually 15 has 'rehome_pg_active{process="pgb"} 1'
    lags() { answers 200 metrics && grep '^rehome_raft_lag_entries{process="sub1"} [1-9]' "$body"; }
    eventually 15 lags
    grep '^rehome_raft_commit_latency_seconds_bucket{le="8.192"} [1-9]' "$body"
    [ -z "$(comm -23 <(grep -o 'rehome_[a-z_]*' deploy/grafana/rehome.json | sort -u) <(grep -o '^rehome_[a-z_]*' "$body" | sort -u))" ]
    eventually 10 answers 200 healthz
}

@test "the Grafana page does not count a removed node as behind" {
    command -v promtool >/dev/null || skip "promtool is not installed"
    up
    "$REHOME" raft remove sub2 --quiet
    has() { answers 200 metrics && grep -xF "$1" "$body"; }
    eventually 10 has 'rehome_raft_member{process="sub2"} 0'

    # Prometheus evaluates the query of the panel on these metrics, and counts the series of each node.
    query=$(jq -r '.panels[] | select(.title == "Log entries behind") | .targets[0].expr' deploy/grafana/rehome.json)
    grep '^rehome_raft_' "$body" | jq -Rn --arg query "$query" '{tests: [{
        interval: "1m",
        input_series: [inputs | split(" ") | {series: .[0], values: .[1]}],
        promql_expr_test: [{
            expr: "count by (process) (\($query))",
            eval_time: "0m",
            exp_samples: [("pub", "sub1") | {labels: "{process=\"\(.)\"}", value: 1}]}]}]}' >"$BATS_TEST_TMPDIR/test.json"
    promtool test rules "$BATS_TEST_TMPDIR/test.json"
}

# bats test_tags=long
@test "promtool accepts the metrics, and the queries of the Grafana page" {
    up
    eventually 10 answers 200 metrics
    promtool check metrics <"$body"
    jq '{groups: [{name: "page", rules: [.panels[].targets[].expr] | to_entries | map({record: "r\(.key)", expr: .value})}]}' deploy/grafana/rehome.json >"$body"
    promtool check rules "$body"
}

# bats test_tags=full
@test "open starts the browser, shows no faults from before a restart, and serves recorded runs without a cluster" {
    up
    printf '#!/bin/sh\necho "$1" >"%s"\n' "$body.opened" >"$body.browser"
    chmod +x "$body.browser"
    BROWSER=$body.browser "$REHOME" open
    eventually 10 test -s "$body.opened"
    grep -F "url=$base/#token=" "$(<"$body.opened")"
    "$REHOME" kill sub1 --quiet
    "$REHOME" down --quiet
    up
    eventually 10 frame '.faults == [] and (.phones | test("^[bB]{60}$"))'
    "$REHOME" down --no-report --quiet
    run -69 "$REHOME" open
    "$REHOME" open --print --listen 0 >"$body.url" 3>&- &
    server=$!
    eventually 10 grep token "$body.url"
    use "$(cat "$body.url")"
    answers 404 api/v1/frame -H "$bearer"
    answers 200 api/v1/runs -H "$bearer"
    eventually 10 frame '.faults[0].text == "sub1 was killed"' "run=$(jq -r '.runs[0].run' "$body")"
    kill "$server"
    wait "$server"
}

# second_server: start `rehome open` beside the cluster's own server, and use its address.
second_server() {
    "$REHOME" open --print --listen 0 >"$body.url" 2>"$body.said" 3>&- &
    server=$!
    eventually 20 grep token "$body.url"
    use "$(cat "$body.url")"
    rm "$body.url"
    answers 200 api/v1/frame -H "$bearer"
}

@test "a second server ends with down, and with down --destroy" {
    for destroy in "" --destroy; do
        up
        second_server
        "$REHOME" down --no-report --quiet $destroy
        eventually 10 grep "taken down" "$body.said"
        wait "$server" || [ $? = 69 ]
    done
}

@test "a page that was opened before a cluster restart cannot inject faults afterwards" {
    up
    first=$bearer
    second_server

    # The server is stopped during the restart, and then reads the request from a connection that it accepted before.
    exec {fd}<>"/dev/tcp/127.0.0.1/${base##*:}"
    printf 'HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n' >&"$fd"
    read -r -t 30 -u "$fd"
    kill -STOP "$server"
    printf 'POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\n%s\r\nContent-Length: %d\r\n\r\n%s' \
        "$bearer" "${#kill_sub1}" "$kill_sub1" >&"$fd"
    life=$(jq .began_us "$REHOME_HOME/clusters/small/cluster.json")
    "$REHOME" down --no-report --quiet
    up
    kill -CONT "$server"
    timeout 20 cat <&"$fd" >/dev/null
    wait "$server" || [ $? = 69 ]

    answers 401 api/v1/commands -d "$kill_sub1" -H "$first"
    run -69 env REHOME_PAGE_LIFE="$life" "$REHOME" kill sub1 --cluster small
    [[ "$output" == *"restarted since this page was opened"* ]]
    [ "$("$REHOME" faults --json | jq '.faults | length')" = 0 ]
}

# bats test_tags=long
@test "the tour of the demo pauses three times, and ends in a verdict with nothing left" {
    run -0 env BROWSER=true deploy/tour <<<$'\n\n'
    [ "$(grep -c 'Press Enter' <<<"$output")" = 3 ]
    [[ "$output" == *"http://127.0.0.1:"*"verdict: pass"* ]]
    jq_true '.checks[] | select(.id == "TCD-1") | .cases.judged > 10' "$REHOME_HOME/runs/latest/verdict.json"
    [ -z "$(processes_of "$REHOME_HOME")" ]
}
