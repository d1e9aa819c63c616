#!/usr/bin/env bats
# A user's own scenario file: its defaults, what cannot work in it, and that its run ends decided.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    SMALL=$PWD/deploy/topologies/small.yaml
    cd "$BATS_TEST_TMPDIR" || return
}

# file LINE...: write mine.yaml.
file() { printf '%s\n' "$@" >mine.yaml; }
play() { "$REHOME" scenario run ./mine.yaml --backend sim "$@"; }

# site CALLS: the line of a small site with so many agent calls a second, and no others.
site() {
    echo "site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 10, gateways: 1, agents: 2," \
        "agent_calls_per_second: $1, phone_calls_per_second: 0${2:+, $2}}"
}

CRASH='faults: [{at: 0s, for: 2s, fault: crash, target: sub1}]'

# bats test_tags=computes
@test "own files: no default stops the calls that a later step waits for, and show prints the defaults" {
    file "$(site 1)" "$CRASH"
    "$REHOME" scenario show ./mine.yaml --json | jq_true '.then[0].step == "traffic_off" and .settings.writes == 5'

    echo 'finally: [{step: routed, within: 10s, text: calls are routed again}]' >>mine.yaml
    "$REHOME" scenario show ./mine.yaml --json | jq_true '[.then[].step] == ["look_on"]'
    run -0 play --quiet

    file 'servers: 3' 'when: [{step: break, target: S2, how: hang}]'
    run -0 "$REHOME" scenario show ./mine.yaml
    [[ "$output" =~ raft.pre_vote\ +false.*raft_latency\ +10ms.*"S1 is elected".*"break S2, how: hang" ]]
}

# bats test_tags=computes
@test "own files: restart skips what the site lacks, and a step that needs it does not pass" {
    file "$(site 0)" 'when: [{step: restart, within: 20s, text: every server restarts}]'
    run -0 play --quiet

    file "$(site 0)" 'when: [{step: routed, within: 1s, text: a call}]'
    run -3 play
    [[ "$output" == *"warning: the step \`routed\`"*"no caller dials an agent"*"Leave the step out"* ]]
}

# bats test_tags=computes
@test "own files: on a site, a change of the members is over before the next step" {
    file 'topology: classroom' 'when: [{step: remove, target: pub}, {step: add, target: pub}, {step: remove, target: pub}, {step: add, target: pub}]'
    run -0 play
    [[ "$output" == *"pub is a spare"*"pub is a voter"*"pub is a spare"*"pub is a voter"* ]]
}

# bats test_tags=computes
@test "own files: a latency that leaves no leader is named before the run, and asks for no bug report" {
    file "$(site 1 'sip_phones: 4')" 'link_latency: 200ms' "$CRASH"
    run -78 play --quiet
    [[ "$output" == *"link_latency 200ms"*"raft.election_timeout"* ]]
    run -78 "$REHOME" scenario run ./mine.yaml --backend netns
    [[ "$output" == *"link_latency 200ms"* ]]

    echo 'given: [{step: quorum, within: 20s, text: ready}]' >>mine.yaml
    run -3 play
    [[ "$output" == *"warning: with link_latency 200ms"*"lower \`link_latency\`"* && "$output" != *"report a bug"* ]]
}

# bats test_tags=computes
@test "own files: a PG on a node without a CallManager is named" {
    sed -e '/name: pub,/s/callmanager, //' -e '/name: pgb,/s/ctimanager: [a-z0-9]*/ctimanager: pub/' "$SMALL" >site.yaml
    run -0 "$REHOME" topology check site.yaml
    [[ "$output" == *"pgb can never become active"* ]]

    file 'topology: site.yaml' "$CRASH"
    for backend in sim local; do
        run -78 "$REHOME" scenario run ./mine.yaml --backend "$backend"
        [[ "$output" == *"pgb uses the CTI Manager of pub"*"add callmanager"* ]]
    done
}

# bats test_tags=computes
@test "own files: HOME-1 is not required where no phone goes home by itself" {
    { cat "$SMALL"; echo 'policies: {fallback: manual}'; } >site.yaml
    file 'topology: site.yaml' 'faults: [{at: 0s, for: 3s, fault: crash, target: "pg:active"}]'
    play --quiet --json | jq_true '.verdict == "pass" and any(.checks[]; .id == "HOME-1" and .verdict != "pass")'
}

# bats test_tags=computes
@test "own files: a run goes on until its checks can judge, but not during a fault" {
    file "$(site 1)" 'when: [{step: break, target: sub1}, {step: break, target: sub2}]' 'then: [{step: look_on, within: 20s, text: no service}]'
    cp mine.yaml head.yaml

    echo 'finally: [{step: heal}]' >>mine.yaml
    run -0 play
    [[ "$output" == *"the run went on until its checks had something to judge"* ]]

    # An action ends the run on purpose.
    { cat head.yaml; echo 'actions: [{at: 15s, step: heal}, {at: 15s, step: end}]'; } >mine.yaml
    run -3 play --quiet
    [[ "$output" == *"the run ended"* && "$output" != *"never undone"* ]]

    { cat head.yaml; echo 'finally: [{step: traffic_off, within: 1s, text: the end}]'; } >mine.yaml
    run -1 play --quiet
    [[ "$output" == *"A fault was never undone"* ]]
}

# bats test_tags=computes
@test "own files: on a site with rare calls, the run waits for one" {
    file "$(site 0.02)" "$CRASH"
    play --quiet --json | jq_true '.verdict == "pass" and .ledger.calls > 0'
}

# bats test_tags=computes
@test "own files: a skipped fault gives its true reason" {
    file "$(site 1)" 'given: [{step: healthy, within: 30s, text: ready}, {step: look_on, within: 20s, text: calls end}]' \
        'faults: [{at: 0s, for: 1s, fault: crash, target: icma, wipe: true}]'
    run -3 play --quiet
    [[ "$output" == *"icma holds the only copy of a call record"* ]]
}

# bats test_tags=computes
@test "own files: --vary wins over the file's snapshot_every" {
    file 'topology: classroom' 'writes: 20' 'snapshot_every: 8' 'faults: [{at: 0s, for: 2s, fault: crash, target: follower}]' \
        'sweep: {figures: [snapshots_installed], trials: 1}'
    for setting in raft.snapshot_every=8,5000 raft.snapshot_keeps=8,5000; do
        "$REHOME" sweep ./mine.yaml --vary "$setting" --jobs 1 --quiet --json | jq_true '[.rows[].figures.snapshots_installed.mean] == [1, 0]'
    done
}

# bats test_tags=computes
@test "own files: traffic under given waits for a short call, and goes on where nobody answers" {
    local given='given: [{step: healthy, within: 30s, text: ready}, {step: traffic, count: 10, within: 100ms, text: calls}]'
    file "$(site 1)" "$given" "$CRASH"
    run -0 play
    [[ "$output" == *"ok    calls: "*"legs are up"* ]]

    file "$(site 1)" "$given" "$CRASH" 'fickle_percent: 100'
    run -0 play
    [[ "$output" == *"WARN  calls: calls are made, but hardly any is answered"* ]]

    # After a fault, the same wait is a statement about the cluster.
    file "$(site 1)" "$CRASH" 'fickle_percent: 100' 'then: [{step: traffic, count: 1, within: 1s, text: calls}]'
    run -1 play --quiet
    [[ "$output" == *"lower \`fickle_percent\`"* ]]
}

# bats test_tags=computes
@test "own files: a crash during a long cut comes on time, and waits for the end of a short one" {
    file "$(site 1)" 'faults: [{at: 0s, for: 30s, fault: partition, sides: sub1 / rest}, {at: 2s, for: 2s, fault: crash, target: sub1}]'
    play --quiet --json | jq_true '.verdict == "pass" and .put_off == "" and .faults[1].at_ms - .faults[0].at_ms < 2500'

    sed -i 's/for: 30s/for: 5s/' mine.yaml
    play --quiet --json | jq_true '.verdict == "pass" and (.put_off | test("was put off until 5"))'
}

# bats test_tags=computes
@test "own files: a node that the site can never do without is named before the run" {
    file 'servers: 2' 'when: [{step: remove, target: S2}]'
    for backend in sim local; do
        run -78 "$REHOME" scenario run ./mine.yaml --backend "$backend"
        [[ "$output" == *"S2 can never be removed: fewer than two voters"* ]]
    done
}

# bats test_tags=computes
@test "own files: a spare that a step adds can take the place of one of two voters" {
    sed '/name: sub2, role/s/}$/, member: false}/' "$SMALL" >site.yaml
    file 'topology: site.yaml' 'when: [{step: add, target: sub2}, {step: remove, target: pub}]'
    play --quiet --json | jq_true '.verdict == "pass"'
}

# fails_with POLICY ADVICE STEP...: with that policy, these steps after a crash fail with that advice.
fails_with() {
    { cat "$SMALL"; echo "policies: {$1}"; } >site.yaml
    file 'topology: site.yaml' 'faults: [{at: 0s, for: 3s, fault: crash, target: "all:nodes"}]' "then: [${*:3}]"
    run -1 play --quiet
    [[ "$output" == *"next: "*"$2"* ]]
}

# bats test_tags=computes
@test "own files: a step that fails by a policy or an earlier step names that cause, and restart leaves such waits out" {
    fails_with 'login: manual' 'login: auto' '{step: routed, within: 3s, text: a call}'
    fails_with 'login: auto' "lower its \`count\`" '{step: healthy, within: 30s, text: ready},' \
        '{step: rest, count: 20, within: 30s, text: pause}, {step: routed, within: 3s, text: a call}'

    { cat "$SMALL"; echo 'policies: {fallback: manual, login: manual}'; } >site.yaml
    file 'topology: site.yaml' 'faults: [{at: 0s, for: 3s, fault: crash, target: sub1}]' 'then: [{step: phones_home, within: 3s, text: home}]'
    run -1 play --quiet
    [[ "$output" == *"next: With \`fallback: manual\`"* ]]

    file 'topology: site.yaml' 'when: [{step: restart, within: 20s, text: every server restarts}]'
    run -0 play --quiet
}

# bats test_tags=computes
@test "own files: where all phones have registered before the first quorum, the run lets one register again, or says so" {
    file "$(site 1 'islands: true')" 'link_latency: 70ms' 'when: [{step: break, target: pga}]'
    run -0 play
    [[ "$output" == *"the run went on until its checks had something to judge"* ]]

    printf '%s\n' 'then: [{step: look_on, within: 5s, text: it is down}, {step: heal}]' 'actions: [{at: 40s, step: end}]' >>mine.yaml
    run -3 play --quiet
    [[ "$output" == *"REG-1: "*"next: "*"the step \`register\`"* ]]
}

@test "own files: chaos on two servers without a PG says which option allows a fault" {
    printf '%s\n' 'name: two' 'profile: lab' 'recorders: [{name: recorder, host: 9}]' 'nodes:' \
        '  - {name: pub, role: publisher, host: 1, services: []}' '  - {name: sub1, role: subscriber, host: 2, services: []}' >site.yaml
    run -64 "$REHOME" chaos --topology site.yaml --backend sim --print
    [[ "$output" == *"add --lose-quorum"* ]]
    run -0 "$REHOME" chaos --topology site.yaml --backend sim --print --lose-quorum
}

# stops_after_last_heal: how often sub2 stopped a service as a spare after the last heal of the run in ./run.
stops_after_last_heal() {
    sqlite3 run/run.db "SELECT count(*) FROM event WHERE process = 'sub2' AND kind = 'service_stop' AND reason = 'not_member'
                        AND at_us > (SELECT max(at_us) FROM event WHERE kind = 'heal')"
}

# bats test_tags=computes
@test "own files: a node that is added again does not obey its old removal while it catches up" {
    local slow=('topology: small' 'link_latency: 30ms' 'raft_batch: 1' 'writes: 2' 'reads: 0')

    file "${slow[@]}" 'faults: [{at: 8s, for: 18s, fault: replace, target: sub2}]'
    run -0 play --quiet --report run
    [ "$(stops_after_last_heal)" = 0 ]

    # It is cut off meanwhile, so that only the log tells it of the removal.
    rm -r run
    file "${slow[@]}" 'exact: true' 'faults:' '  - {at: 0s, for: 16s, fault: partition, sides: sub2 / rest}' \
        '  - {at: 2s, for: 6s, fault: remove, target: sub2}'
    run -0 play --quiet --report run
    [ "$(stops_after_last_heal)" = 0 ]
}

# bats test_tags=computes
@test "own files: the last CTI Manager that can serve a PG is not removed" {
    sed '/name: pub/s/callmanager, //; s/ctimanager: sub2/ctimanager: pub/' "$SMALL" >site.yaml
    file 'topology: site.yaml' 'given: [{step: look_on, within: 5s, text: start}]' 'when: [{step: remove, target: sub1}]' \
        'finally: [{step: look_on, within: 15s, text: the bound passes}]'
    run -78 play
    [[ "$output" == *"without a CTI Manager beside a CallManager"* ]]
}

# bats test_tags=computes
@test "own files: elections that a small spread keeps undecided ask for no bug report" {
    cp "$(dirname "$SMALL")/../../tests/sim/regress/sites/queue-without-quorum.yaml" site.yaml
    echo 'raft: {election_spread: 1ms, fast_failover: false}' >>site.yaml
    file 'topology: site.yaml' 'link_latency: 70ms' 'given: [{step: look_on, within: 1s, text: start}]' 'lose_quorum: true' \
        'faults: [{at: 0s, for: 2s, fault: crash, target: "all:nodes"}]' 'finally: [{step: look_on, within: 1s, text: end}]'

    # About one seed in ten still elects a leader in time.
    for seed in 1 2 3 4 5; do
        run play --seed "$seed" --json --quiet
        [ "$status" = 0 ] || break
    done
    jq_true '.ending.reasons[] | select(.check == "LIVE-1") | .advice | test("split the votes.*raft.election_spread")' <<<"$output"
}
