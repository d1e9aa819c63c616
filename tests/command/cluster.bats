#!/usr/bin/env bats
# The life cycle of a small cluster: up, inspection, faults, healing and down.
# bats file_tags=main

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
}

teardown() {
    "$REHOME" down --destroy >/dev/null 2>&1 || true
}

@test "a cluster starts, answers every inspection command, and stops" {
    run --separate-stderr "$REHOME" up --topology small
    echo "$stderr"
    [ "$status" = 0 ]
    [ -z "$output" ]
    [[ "$stderr" == *"healthy in "* ]]
    [[ "$stderr" == *"next:  rehome status"* ]]

    run --separate-stderr "$REHOME" status --json
    [ "$status" = 0 ]
    [ "$(jq -r '.schema, .cluster, .healthy' <<<"$output" | paste -sd' ')" = "1 small true" ]
    [ "$(jq '.devices.total' <<<"$output")" = 64 ]
    [ "$(jq '.devices.registered' <<<"$output")" = 64 ]
    [ "$(jq '.devices.by_node.sub1' <<<"$output")" = 64 ]
    [ "$(jq -r '[.nodes[] | select(.raft.state == "leader")] | length' <<<"$output")" = 1 ]
    [ "$(jq -r '[.pg[] | select(.active)] | length' <<<"$output")" = 1 ]
    [ -r "$(jq -r '.icm[0].tcd_db' <<<"$output")" ]

    run --separate-stderr "$REHOME" registrations --json --read linearizable
    [ "$status" = 0 ]
    [ "$(jq -r '.read' <<<"$output")" = linearizable ]
    [ "$(jq '[.registrations[] | select(.kind == "phone" and .state == "registered" and .node == "sub1")] | length' <<<"$output")" = 60 ]

    # Phones are counted without gateways, devices with them.
    run --separate-stderr "$REHOME" status --json
    [ "$(jq -c '.nodes[] | select(.name == "sub1") | [.phones, .gateways]' <<<"$output")" = "[60,4]" ]
    run --separate-stderr "$REHOME" status
    [ "${lines[0]}" = "small  healthy" ]
    [ "$(awk '{ if (length($0) > most) most = length($0) } END { print most }' <<<"$output")" -le 80 ]
    run -1 grep ' $' <<<"$output"
    run --separate-stderr "$REHOME" faults
    [ "$output" = "" ]
    [ "$stderr" = "nothing is broken on purpose" ]
    run --separate-stderr "$REHOME" agents
    [ "$(awk '{ print NF }' <<<"${lines[0]}")" = 7 ]
    run "$REHOME" start sub1
    [ "$status" = 0 ]
    [ "$output" = "sub1 is up already" ]

    for look in raft calls agents pg tcd events faults; do
        run --separate-stderr "$REHOME" "$look" --json
        [ "$status" = 0 ]
        [ "$(jq '.schema' <<<"$output")" = 1 ]
        run "$REHOME" "$look"
        [ "$status" = 0 ]
    done

    run "$REHOME" up
    [ "$status" = 73 ]
    run "$REHOME" scenario run 1
    [ "$status" = 73 ]
    [[ "$output" == *"--here"* ]]
    run "$REHOME" kill sub9
    [ "$status" = 64 ]
    [[ "$output" == *"'sub1'"* || "$output" == *"'sub2'"* ]]
    run "$REHOME" kill sub1 --how melt
    [ "$status" = 64 ]
    run "$REHOME" kill sub1 --service calmanager
    [ "$status" = 64 ]
    [[ "$output" == *"'callmanager'"* ]]

    run "$REHOME" down
    [ "$status" = 0 ]
    run "$REHOME" status
    [ "$status" = 69 ]
    [ -d "$REHOME_HOME/clusters/small" ]

    # The cluster restarts with its state, and down --destroy removes that state.
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
    run "$REHOME" down --destroy
    [ "$status" = 0 ]
    [ ! -e "$REHOME_HOME/clusters/small" ]
}

@test "down --destroy names a file that cannot be removed, and the next up does not use the half-removed state" {
    mkdir "$BATS_TEST_TMPDIR/disk"
    unshare -m mount -t tmpfs none "$BATS_TEST_TMPDIR/disk" 2>/dev/null || skip "nothing can be mounted here"
    "$REHOME" up --topology small --quiet
    "$REHOME" down --quiet
    run unshare -m sh -c 'mount -t tmpfs none "$1"/small/proc/sub1/raft && "$REHOME" down --destroy' sh \
        "$REHOME_HOME/clusters"
    echo "$output"
    [ "$status" = 74 ]
    [[ "$output" == *"/proc/sub1/raft cannot be removed: Device or resource busy"*"next:  rm -r "* ]]
    [[ "$output" != *"is gone"* ]]
    [ ! -e "$REHOME_HOME/clusters/small" ]
    "$REHOME" up --topology small --quiet
    run "$REHOME" down --destroy
    [ "$status" = 0 ]
    [ -z "$(ls -A "$REHOME_HOME/clusters")" ]
}

# bats test_tags=full
@test "a killed node restarts, and clusters in two REHOME_HOME folders do not disturb each other" {
    run "$REHOME" up --topology small --quiet
    [ "$status" = 0 ]
    block=$(jq -r .block "$REHOME_HOME/clusters/small/cluster.json")
    REHOME_HOME="$BATS_TEST_TMPDIR/other" run "$REHOME" up --topology small --block "$block"
    [ "$status" = 73 ]
    [[ "$output" == *"in use"* ]]
    REHOME_HOME="$BATS_TEST_TMPDIR/other" run "$REHOME" up --topology small --quiet
    echo "$output"
    [ "$status" = 0 ]
    run "$REHOME" kill sub1
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"undo:  rehome start sub1"* ]]
    # kill prints the consequences in chronological order.
    times=$(grep -oE '^ \+[0-9.]+' <<<"$output")
    [ "$(wc -l <<<"$times")" -ge 4 ]
    [ "$(sort -n <<<"$times")" = "$times" ]
    run "$REHOME" kill sub1
    [ "$status" = 73 ]
    [ "${lines[0]}" = "rehome: sub1 is down already" ]
    run --separate-stderr "$REHOME" status --json
    [ "$status" = 1 ]
    [ "$(jq -r '.faults[0].target' <<<"$output")" = sub1 ]
    [ "$(jq -r '.nodes[] | select(.name == "sub1") | .state' <<<"$output")" = down ]
    REHOME_HOME="$BATS_TEST_TMPDIR/other" run "$REHOME" status
    other=$status
    REHOME_HOME="$BATS_TEST_TMPDIR/other" run "$REHOME" down --destroy
    [ "$other" = 0 ]
    run "$REHOME" start sub1
    [ "$status" = 0 ]
    # start returns only when the node holds a lease again.
    run --separate-stderr "$REHOME" raft --json
    [ "$(jq -r '.nodes[] | select(.node == "sub1" or .name == "sub1") | .lease' <<<"$output")" = true ]
    run --separate-stderr "$REHOME" faults --json
    [ "$(jq '.faults | length' <<<"$output")" = 0 ]
}

@test "^C while a cluster starts leaves nothing running" {
    "$REHOME" up --topology small 2>"$BATS_TEST_TMPDIR/err" 3>&- &
    up=$!
    as_soon_as "$up" test -s "$REHOME_HOME/clusters/small/proc/pub/pid"
    kill -INT "$up"
    status=0
    wait "$up" || status=$?
    [ "$status" = 130 ]
    run "$REHOME" status
    [ "$status" = 69 ]
    run -1 pgrep -f "$REHOME_HOME/clusters/small"
}

# bats test_tags=full
@test "down removes all that is left after up, down or a scenario is killed at any moment" {
    for moment in 0.02 0.05 0.1 0.3 0.7; do
        for command in "up --topology small" "scenario run pg-side-fails --topology small" "down"; do
            if [ "$command" = down ]; then
                "$REHOME" up --topology small --quiet
                [ -n "$(processes_of "$REHOME_HOME")" ]
            fi
            # shellcheck disable=SC2086 # words
            timeout --signal KILL "$moment" "$REHOME" $command >/dev/null 2>&1 || true
            run "$REHOME" down --destroy --no-report
            echo "$moment $command: $status $output"
            [ "$status" = 0 ] || [ "$status" = 69 ] # there was none yet
            run processes_of "$REHOME_HOME"
            [ -z "$output" ]
            [ -z "$(ls -A "$REHOME_HOME/clusters" 2>/dev/null)" ]
        done
    done
}

@test "a closed output pipe during up or a scenario leaves no process running" {
    for command in "up --topology small" "scenario run pg-side-fails --topology small"; do
        exec {gone}> >(true)
        wait "$!"
        status=0
        # shellcheck disable=SC2086 # words
        "$REHOME" $command >&"$gone" 2>&1 || status=$?
        exec {gone}>&-
        [ "$status" = 130 ]
        run processes_of "$REHOME_HOME"
        echo "$output"
        [ -z "$output" ]
    done
}

@test "events --follow exits when its output pipe closes" {
    "$REHOME" up --topology small --quiet
    run timeout 20 bash -c '"$REHOME" events --follow | head -2'
    echo "$output"
    [ "$status" = 0 ]
    [ "${#lines[@]}" = 2 ]
}

@test "down prints the command that starts the same cluster again" {
    cp deploy/topologies/small.yaml "$BATS_TEST_TMPDIR/mine.yaml"
    cd "$BATS_TEST_TMPDIR"
    "$REHOME" up --topology mine.yaml --phones 40 --calls-per-second 0 --quiet
    run "$REHOME" down --no-report
    again="rehome up --topology $BATS_TEST_TMPDIR/mine.yaml --phones 40 --calls-per-second 0"
    [ "${lines[-1]}" = "undo:  $again" ]
    run "$REHOME" down --destroy
    [ "${lines[-1]}" = "again: $again" ]
}

@test "printed commands can be pasted into a shell, even with quotes and invalid UTF-8 in paths" {
    home="$BATS_TEST_TMPDIR/it's a"$'caf\xe9'
    mkdir "$home"
    cp deploy/topologies/small.yaml "$home/mine.yaml"
    export REHOME_HOME="$home/state"
    run --separate-stderr "$REHOME" up --topology "$home/mine.yaml" --json
    [ "$status" = 0 ]
    jq_true .healthy <<<"$output"
    run "$REHOME" down
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"verdict: inconclusive"*"The run could not test "*"No fault was made."*" checks passed, "*" inconclusive; "* ]]
    report=$(sed -n 's/^report //p' <<<"$output")
    [ -s "$report" ]
    [ "$("$REHOME" report)" = "$report" ]
    line=$(sed -n 's/^undo:  rehome //p' <<<"$output")
    eval "\"\$REHOME\" $line --quiet"
    # On a narrow terminal sentences are wrapped, but paths are not.
    export REHOME
    script -qec 'stty cols 40; "$REHOME" down' /dev/null </dev/null | tr -d '\r' >"$BATS_TEST_TMPDIR/seen"
    report=$(sed -n 's/^report //p' "$BATS_TEST_TMPDIR/seen")
    [ -s "$report" ]
    eval "\"\$REHOME\" $line --quiet"
    [ "$(find "$REHOME_HOME/clusters" -mindepth 1 -maxdepth 1 | wc -l)" = 1 ]
    "$REHOME" status
    "$REHOME" down --destroy --no-report --json
}

@test "in a checkout, hints and help name the wrapper ./rehome" {
    ln -s "$PWD/build" "$PWD/rehome" "$BATS_TEST_TMPDIR/"
    cd "$BATS_TEST_TMPDIR"
    run ./rehome status
    [[ "$output" == *"next:  ./rehome up" ]]
    run ./rehome status --help
    [[ "$output" == *"  ./rehome status --json | jq"* ]]
}

@test "with custom names, the hint of up names an existing node, and tables show umlauts in every locale" {
    sed 's/sub1/first/g; s/sub2/second/g; s/\(skill: \|name: \)sales/\1Störung/' deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/mine.yaml"
    run "$REHOME" up --topology "$BATS_TEST_TMPDIR/mine.yaml"
    echo "$output"
    [[ "$output" == *"rehome kill first "* ]]
    for locale in C C.UTF-8; do
        LC_ALL=$locale "$REHOME" agents | grep -E '^5001 .* Störung +[0-9.]+ s '
    done
}

# bats test_tags=full
@test "check judges a cluster with manual faults while the cluster runs, and down judges the whole run" {
    "$REHOME" up --topology small
    "$REHOME" kill sub1
    "$REHOME" wait 'devices.by_node.sub2 == 64' --timeout 60s # a device in a call moves when the call ends
    "$REHOME" start sub1

    run --separate-stderr "$REHOME" check --json
    [ "$status" = 0 ] || [ "$status" = 3 ] # too early to say that all is served again
    [ "$(jq '[.checks[] | select(.verdict == "fail")] | length' <<<"$output")" = 0 ]
    [ "$(jq -r '.checks[] | select(.id == "REG-1") | .verdict' <<<"$output")" = pass ]
    [ "$(jq '.devices.moved' <<<"$output")" = 64 ]
    first=$(jq -r '.run' <<<"$output")
    [ -s "$first/report.html" ]
    [ "$(readlink -f "$REHOME_HOME/runs/latest")" = "$(readlink -f "$first")" ]
    [ "$("$REHOME" status --json | jq '.nodes | map(select(.state == "up")) | length')" = 3 ]

    run --separate-stderr "$REHOME" down --destroy --json
    [ "$status" = 0 ]
    [ "$(jq -r '.destroyed' <<<"$output")" = true ]
    last=$(jq -r '.run' <<<"$output")
    [ "$last" != "$first" ]
    [ -s "$(jq -r '.report' <<<"$output")" ]
    [ "$(jq -r '.verdict' <<<"$output")" = "$(jq -r '.verdict' "$last/verdict.json")" ]

    run --separate-stderr "$REHOME" check --json # the newest, now that nothing runs
    [ "$(jq -r '.run' <<<"$output")" = "$last" ]
}

@test "down --no-report records no run, and refuses --verdict" {
    "$REHOME" up --topology small
    run "$REHOME" down --no-report --verdict
    [ "$status" = 64 ]
    "$REHOME" status
    "$REHOME" down --destroy --no-report
    [ ! -e "$REHOME_HOME/runs" ]
}

@test "down --verdict exits with the code of the verdict, even with --quiet; plain down exits 0" {
    "$REHOME" up --topology small --quiet
    run "$REHOME" down --quiet
    echo "$output"
    [ "$status" = 0 ]
    [ "${#lines[@]}" = 1 ]
    [[ "$output" == "verdict: inconclusive, "*" checks passed" ]]
    run "$REHOME" down --verdict --quiet # there is none
    [ "$status" = 3 ]
    [[ "$output" == *"nothing was judged"* ]]
    "$REHOME" up --topology small --quiet
    run "$REHOME" down --verdict --quiet
    [ "$status" = 3 ]
    [[ "$output" == "verdict: inconclusive, "* ]]
}

@test "a command that is held up does not blame the processes for its own silence" {
    strace -o /dev/null true || skip "strace cannot trace here"
    "$REHOME" up --topology small --quiet

    # Its first wait for the network ends after the time for an answer.
    run -0 --separate-stderr strace -o "$BATS_TEST_TMPDIR/trace" -e 'trace=/^epoll_p?wait' \
        -e 'inject=/^epoll_p?wait:delay_enter=1500000:when=1' "$REHOME" status --json
    grep -q DELAYED "$BATS_TEST_TMPDIR/trace"
    jq_true 'all(.nodes[], .pg[], .icm[]; .state == "up")' <<<"$output"
}

@test "a cluster whose processes are all silent is not called down" {
    "$REHOME" up --topology small --quiet
    for name in fleet icma pga pgb pub sub1 sub2; do
        "$REHOME" kill "$name" --how hang --no-wait --quiet
    done

    run -69 "$REHOME" status
    [[ "$output" == *"cluster 'small' is up, but does not answer"*"rehome heal"* ]]
    "$REHOME" heal --quiet
    eventually 30 "$REHOME" status

    "$REHOME" down --no-report --quiet
    run -69 "$REHOME" status
    [[ "$output" == *"cluster 'small' is down"*"rehome up"* ]]
}
