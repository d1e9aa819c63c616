#!/usr/bin/env bats
# rehome chaos --hard, and faults that are aimed at a moment. tests/system/chaos/measure measures which bugs they find.
# shellcheck disable=SC2016,SC2154 # variables of jq; `run` sets stderr

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cd "$BATS_TEST_TMPDIR" || return
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

is() { jq_true "$1" <<<"$output" >/dev/null || { echo "not: $1 in $output" && false; }; }
draw() { "$REHOME" chaos --backend sim --print "$@"; }

# with FAULT...: print a scenario with these faults.
with() {
    printf '%s\n' 'name: aimed' 'title: Aimed faults' 'topology: small' 'lose_quorum: true' 'snapshot_every: 16' 'faults:'
    printf '  - {%s}\n' "$@"
}

@test "without --hard a seed draws the faults that it drew in the last release" {
    sum() { draw "$@" | grep '{at:' | cksum; }
    [ "$(sum --seed 1)" = "3023495550 881" ]
    [ "$(sum --seed 7 --duration 10m --lose-quorum)" = "2671521829 9216" ]
    [ "$(sum --seed 3 --topology small --faults crash,remove,entry,slow --rate 30)" = "1832886339 2173" ]
    [[ "$(draw --seed 1)" != *snapshot_every* ]]
}

@test "after its single faults and changes of members, --hard draws those that it drew in the last release, at the same distances" {
    sum() {
        draw --hard "${@:2}" | grep '{at:' | tail -n +$(($1 + 1)) |
            awk '{ if (NR == 1) first = $3 + 0; $3 = sprintf("%.2f", $3 - first); print }' | cksum
    }
    [ "$(sum 8 --seed 1)" = "1856006168 3618" ]
    [ "$(sum 3 --seed 7 --topology duplex-icm --duration 10m --faults crash,slow)" = "850206420 17363" ]
}

@test "--hard replaces one member and has fickle people, but a plain run has neither" {
    [ "$(draw --hard --seed 1 | grep -c -e 'fault: replace' -e '^fickle_percent: 10$')" = 2 ]
    [[ "$(draw --hard --seed 1 --faults crash)" != *"fault: replace"* ]]
    [[ "$(draw --seed 1)" != *fickle* ]]
}

@test "--hard hands the lead over, and changes members during other faults" {
    "$REHOME" chaos --backend sim --hard --topology small --duration 1s --seed 1 --report run --json --quiet >verdict.json
    jq_true '.verdict == "pass" and any(.checks[]; .id == "RAFT-4" and .verdict == "pass")' <verdict.json
    jq_true 'any(.checks[]; .id == "LIVE-3" and .cases.judged > 1000)' <verdict.json

    # A leader hands over before it is removed, and the second removal is of a node that has a fault.
    [ "$(grep -c 'fault: remove' run/played.yaml)" = 2 ]
    grep -q 'fault: remove.*overlap: true' run/played.yaml
    "$REHOME" scenario show run/played.yaml >/dev/null
}

@test "--hard opens with a single fault of each process that the site has, of the kinds that it may use" {
    first() { draw --hard --seed 1 --quiet "$@" | grep -m 3 '{at:' | sed 's/.*fault: //' | tr -d '"}' | paste -sd '|'; }
    [ "$(first)" = "crash, target: phones:callmanager|hang, target: pg:active|crash, target: icma" ]
    [ "$(first --faults stop,clock)" = "stop, target: phones:callmanager|stop, target: pg:active|stop, target: icma" ]
    [[ "$(first --faults service_stop)" == "service_stop, target: phones:callmanager, service: callmanager|"* ]]

    run -0 --separate-stderr draw --hard --seed 1 --topology classroom
    [[ "$stderr" == *"single fault of a PG side"* && "$stderr" != *"single fault of a node"* && "$output" != *pg:* ]]
    run -0 --separate-stderr draw --hard --seed 1 --faults clock
    [[ "$stderr" == *"single fault of a node"* && "$output" == *"{at: 0.00s"* ]]
}

@test "--hard and the seeds of sim draw long, severe and aimed faults" {
    draw --hard --seed 1 --topology small --duration 3m >chaos.yaml
    for seed in $(seq 5 5 100); do "$REHOME" sim --seeds "$seed" --profile lab --print; done >seeds.yaml

    for wanted in 'upon: '{vote,election,snapshot,install,pg_switch} 'for: (29|3.)\...s' 'for: 0\...s, fault: hang, target: leader' \
        'disk_slow.*latency: [0-9]{3,}ms' 'loss: [1-4][0-9]%' 'leader / follower|follower / leader' 'leader / other:nodes'; do
        echo "$wanted"
        grep -qE "$wanted" chaos.yaml
        grep -qE "$wanted" seeds.yaml
    done
}

@test "--hard draws a valid file for every supplied topology, and refuses a run that no file can hold" {
    for topology in "$BATS_TEST_DIRNAME"/../../deploy/topologies/*.yaml; do
        draw --hard --seed 2 --duration 10m --topology "$topology" >hard.yaml
        "$REHOME" scenario show ./hard.yaml >/dev/null
    done

    run -64 draw --hard --duration 2h
    [[ "$output" == *"3000 faults"*"--seeds"* ]]
    run -78 draw --hard --faults remove
    [[ "$output" == *"not --hard"* ]]
}

@test "--hard keeps to the kinds that it may use, and says what it leaves out" {
    run -0 --separate-stderr "$REHOME" chaos --hard --backend local --faults crash,hang --seed 1 --print
    [[ "$stderr" == *"lossy links"*"very slow disks"* && "$stderr" != *pauses* ]]
    [ "$(grep -o 'fault: [a-z_]*' <<<"$output" | sort -u | xargs)" = "fault: crash fault: hang" ]
    [[ "$output" == *"backends: [local,"* ]]
}

@test "a hard run times a failover, takes, loads and installs snapshots, and its printed file repeats it" {
    words=(--hard --topology small --duration 30s --seed 2)
    run -0 --separate-stderr "$REHOME" chaos --backend sim "${words[@]}" --json --quiet
    is '.exercised | .snapshots_taken > 0 and .snapshots_loaded > 0 and .snapshots_installed > 0'
    is '.checks[] | select(.id == "HOME-1") | .cases.judged > 64 and (.observed | test("^6[0-4] of 6[0-4] devices .* moved"))'
    is '.faults | [.[1].at_ms - .[0].at_ms, .[2].at_ms - .[1].at_ms, .[3].at_ms - .[2].at_ms] | min > 24000'
    first=$(jq -c '[.faults, .exercised]' <<<"$output")

    draw "${words[@]}" >hard.yaml
    run -0 --separate-stderr "$REHOME" scenario run ./hard.yaml --backend sim --seed 2 --json --quiet
    is "[.faults, .exercised] == $first"
}

@test "the table of a hard run fits 80 columns, also with the long targets of cuts" {
    run -0 "$REHOME" chaos --backend sim --hard --topology small --duration 30s --seed 2 --faults partition,one_way
    table=$(sed -n '/ AT FAULT /,/the faults came and went/p' <<<"$output")
    [[ "$table" == *" / "*,* ]]
    [ "$(wc -L <<<"$table")" = 80 ]
}

@test "an aimed fault hits the process of its moment at once, and is saved with that target" {
    while IFS=';' read -r moment cause event; do
        echo "$moment"
        with "at: 0s, for: 3s, fault: crash, target: '$cause'" "at: 0s, for: 1s, fault: hang, upon: $moment" >aimed.yaml
        echo 'writes: 40' >>aimed.yaml # so a follower that is away for three seconds needs a snapshot
        "$REHOME" scenario run ./aimed.yaml --backend sim --quiet --report "$moment"
        "$REHOME" events --run "$moment" --json | jq_true '.events | (.[] | select(.kind == "fault" and .text == "hang")) as $f |
            any(.at_us <= $f.at_us and .at_us >= $f.at_us - 2000 and '"$event"' == $f.peer)'
        grep -q 'fault: hang, target: [a-z0-9]*}' "$moment/played.yaml"
    done <<'END'
vote;leader;.text == "vote yes" and .process
election;leader;.kind == "raft_state" and .state == "leader" and .process
snapshot;icma;.text == "taken" and .process
install;follower;.text == "installed" and .process
pg_switch;pg:active;.kind == "pg_granted" and .peer
END
}

@test "an aimed fault finds its moment on real processes" {
    with "at: 0s, for: 200ms, fault: crash, upon: snapshot" >aimed.yaml
    echo 'then: [{step: traffic_off, within: 5s, text: no new calls}]' >>aimed.yaml
    echo 'finally: [{step: healthy, within: 60s, text: the node is back}]' >>aimed.yaml
    run --separate-stderr "$REHOME" scenario run ./aimed.yaml --backend local --json --quiet
    is '.verdict != "fail" and (.faults | length) == 1 and .exercised.snapshots_taken > 0 and .exercised.node_restarts == 1'
}

@test "a fault whose moment never comes is skipped, and a wrong file is refused" {
    with "at: 0s, for: 1s, fault: hang, target: icma" "at: 0s, for: 1s, fault: crash, upon: vote" >aimed.yaml
    run -3 "$REHOME" scenario run ./aimed.yaml --backend sim
    [[ "$output" == *"no vote came"* ]]

    sed 's/snapshot_every: 16/snapshot_every: 0/; s/crash, upon/partition, upon/' aimed.yaml >wrong.yaml
    run -78 "$REHOME" scenario show ./wrong.yaml
    [[ "$output" == *"snapshot_every must be from 1"* && "$output" == *"partition needs sides"* ]]
}

@test "the side other:nodes has the nodes that the other side lacks, and a cut with overlap does not wait" {
    with "at: 0s, for: 2s, fault: hang, target: sub1" "at: 0s, for: 1s, fault: partition, overlap: true, sides: 'sub1 / other:nodes'" >cut.yaml
    run -0 --separate-stderr "$REHOME" scenario run ./cut.yaml --backend sim --json --quiet
    is '.faults[1] | .target == "sub1 / pub,sub2" and .at_ms < 100'
}
