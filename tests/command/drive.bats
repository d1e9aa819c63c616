#!/usr/bin/env bats
# Manual control of phones and agents: which requests are executed, refused, or deferred.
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

state_of() {
    "$REHOME" agents --json | jq -r ".agents[] | select(.agent == $1) | .state"
}

# conforms: 18
@test "without the publisher calls go on, configuration is refused, and a user's own setting is accepted" {
    "$REHOME" up --topology small --quiet --calls-per-second 0
    "$REHOME" config set recovery.80001=1050 --quiet
    "$REHOME" phone 1050 dial 1001
    "$REHOME" phone 1001 answer
    "$REHOME" kill pub --quiet
    "$REHOME" phone 1001 hold
    "$REHOME" phone 1050 hangup
    run "$REHOME" config set recovery.80001=1051
    echo "$output"
    [ "$status" != 0 ]
    run "$REHOME" forward 1002 1051
    [ "$status" = 0 ]
    "$REHOME" phone 1050 dial 1002
    "$REHOME" phone 1051 answer
}

# bats test_tags=full
@test "a call that stays outlasts its node and an impatient user of another fleet, and its story has the lanes of the move" {
    "$REHOME" up --topology two-rooms --quiet
    "$REHOME" traffic off --quiet
    "$REHOME" wait 'calls.active == 0'
    run -64 "$REHOME" phone 1001 hangup --stay

    # The users of this site talk for half a second. A plain dial leaves it to them to end a preserved call.
    "$REHOME" phone 1001 dial 3001 --stay
    run -0 "$REHOME" phone 1002 dial 3002
    [[ "$output" == *--stay* ]]
    answered() { [ "$("$REHOME" calls | grep -c connected)" = 4 ]; }
    eventually 30 answered
    call=$("$REHOME" calls --json | jq -r 'first(.calls[] | select(.from == "1001")).call')
    "$REHOME" kill sub1 --quiet

    # 1002 leaves its call when it hears no more of 3002, long after 3001 would have hung up.
    only_ours() { [ "$("$REHOME" calls --json | jq -c '[.calls[].from]')" = '["1001","1001"]' ]; }
    eventually 30 only_ours
    run -1 "$REHOME" phone 1001 transfer 1003
    [[ "$output" == *preserved* ]]

    "$REHOME" phone 1001 hangup
    "$REHOME" wait 'devices.registered == 44' --timeout 30s
    "$REHOME" down --quiet || [ $? = 3 ]
    "$REHOME" tcd --call "$call" --run latest --json | jq_true '[.story[] | select(.lanes[0] == "3001") | [.kind, .lanes[1]]] |
        contains([["device_lost", "sub1"], ["registered", "sub2"]])'
}

# bats test_tags=full
@test "configuration that nothing reads is refused, and an undo restores what was there" {
    "$REHOME" up --topology small --quiet --calls-per-second 0
    for wrong in login=manual control=until_clear nonsense=1 recovery.99=1050 recovery.80001=4711 fallback=never; do
        run "$REHOME" config set "$wrong"
        echo "$output"
        [ "$status" = 64 ]
        [[ "${lines[0]}" == "rehome: '$wrong': "*"; the nearest is '"* ]]
        [ "${lines[1]}" = "  next:  rehome config --help" ]
    done
    run "$REHOME" config set login=manual
    [[ "$output" == *"topology file"* ]]

    undo_of() { sed -n 's/.*undo: *rehome //p'; }
    run "$REHOME" config set recovery.80001=1050
    [ "$(undo_of <<<"$output")" = "config set recovery.80001=" ]
    run "$REHOME" config set recovery.80001=1051
    [ "$(undo_of <<<"$output")" = "config set recovery.80001=1050" ]
    run "$REHOME" config set recovery.80001= --no-wait
    [ "$(undo_of <<<"$output")" = "config set recovery.80001=1051" ]
    run "$REHOME" config set fallback=
    [ "$output" = "fallback=." ]
    run "$REHOME" forward 1001 1002
    [ "$(undo_of <<<"$output")" = "forward 1001 off" ]
    run "$REHOME" forward 1001 1003
    [ "$(undo_of <<<"$output")" = "forward 1001 1002" ]
    run "$REHOME" forward 1001 off
    [ "$(undo_of <<<"$output")" = "forward 1001 1003" ]
    run "$REHOME" forward 1001 1002 --node pga
    [ "$status" = 64 ]
    [[ "$output" == *"there is no node 'pga'; the nearest name is 'pub'"* ]]
}

# bats test_tags=full
@test "the agent and phone commands control an agent and two phones" {
    "$REHOME" up --topology small --quiet --calls-per-second 0

    run "$REHOME" agent 5001 notready
    [ "$status" = 0 ]
    [[ "$output" == *"undo: rehome agent 5001 ready"* ]]
    run "$REHOME" agent 5001 notready
    [ "$status" = 0 ]
    run "$REHOME" agent 5001 wrapup
    [ "$status" = 1 ]
    [[ "$output" == *"there is no wrap-up to end"* ]]
    run "$REHOME" agent 5001 ready
    [ "$status" = 0 ]

    # During a call, a request that can wait is deferred, and any other is refused.
    "$REHOME" phone 1050 dial 1001
    "$REHOME" phone 1001 answer
    run "$REHOME" agent 5001 logout
    [ "$status" = 1 ]
    [[ "$output" == *"log out after the call"* ]]
    run "$REHOME" agent 5001 notready --no-wait
    [ "$status" = 0 ]
    "$REHOME" agent 5001 notready 2>"$BATS_TEST_TMPDIR/said" &
    waiting=$!
    until grep -q "not ready after the call" "$BATS_TEST_TMPDIR/said"; do
        kill -0 "$waiting"
    done
    [ "$(state_of 5001)" = talking ]
    run "$REHOME" phone 1050 join
    [ "$status" = 1 ]
    "$REHOME" phone 1001 hangup
    wait "$waiting"
    [ "$(state_of 5001)" = not_ready ]

    run "$REHOME" agent 5001 logout
    [ "$status" = 0 ]
    run "$REHOME" agent 5001 ready
    [ "$status" = 1 ]
    [[ "$output" == *"log in first"* ]]
    run "$REHOME" phone 1050 hold
    [ "$status" = 1 ]
    [[ "$output" == *"phone 1050 is idle"* ]]
    run "$REHOME" phone 1050 dial 123456789012345678901234567
    [ "$status" = 64 ]
    run "$REHOME" phone 1050 dial 4711
    [ "$status" = 1 ]
}

@test "agents are listed and driven whatever the order of their ids in the file" {
    sed -e 's/count: 60, group/count: 90, group/' \
        -e 's/^  - {first: 5001, count: 20, phone: 1001,\(.*\)/  - {first: 6001, count: 70, phone: 1001,\1\n  - {first: 5001, count: 10, phone: 1071,\1/' \
        deploy/topologies/small.yaml >"$BATS_TEST_TMPDIR/site.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/site.yaml" --quiet --calls-per-second 0

    run -0 --separate-stderr "$REHOME" agents --json
    jq_true '[.agents[].agent] == [range(5001; 5011), range(6001; 6071)]' <<<"$output"
    "$REHOME" agent 5002 notready
    [ "$(state_of 5002)" = not_ready ]
}
