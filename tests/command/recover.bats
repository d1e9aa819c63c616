#!/usr/bin/env bats
# The worst day: `rehome raft backup`, `restore` and `recover`, and what the judges make of them.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    cluster=$REHOME_HOME/clusters/small
    file=$BATS_TEST_TMPDIR/registry.backup
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

members() { "$REHOME" raft --json | jq -r '[.nodes[].member] | join(" ")'; }
healthy() { "$REHOME" wait 'healthy == true' --quiet; }
epochs_above() { "$REHOME" registrations --json | jq_true "all(.registrations[]; .epoch > $1)"; }
passes() { "$REHOME" down --json | jq_true '.verdict != "fail"'; }

forwards() {
    "$REHOME" raft backup "$BATS_TEST_TMPDIR/now.backup" --quiet
    jq -c .forwards "$BATS_TEST_TMPDIR/now.backup"
}

lose() {
    for node in "$@"; do "$REHOME" kill "$node" --no-wait --quiet; done
}

# sub2 misses a forward, and then the two others are lost.
trail_and_lose() {
    "$REHOME" forward 1005 1006 --node sub2 --quiet
    lose sub2
    eventually 10 "$REHOME" forward 1007 1008 --node pub
    lose pub sub1
    "$REHOME" start sub2 --no-wait --quiet
}

recovers_and_takes_back() {
    trail_and_lose
    rm -r "$cluster/proc/pub/raft"
    run -0 --separate-stderr "$REHOME" raft recover sub2 --yes --json
    jq_true '.node == "sub2" and .standbys == ["pub", "sub1"] and .forwards == 1' <<<"$output"
    # shellcheck disable=SC2154 # set by run
    [[ "$stderr" == *"its log is gone"*"What may be lost"*"1 of them is different"* ]]

    "$REHOME" wait 'devices.registered == 64' --quiet
    "$REHOME" forward 1009 1010 --quiet
    run -1 "$REHOME" raft recover sub2

    # sub1 returns with the entry that was lost, and keeps it only as a copy.
    "$REHOME" heal --quiet
    [ "$(members)" = "standby standby voter" ]
    [ -d "$cluster/proc/sub1/raft.before-recovery" ]
    "$REHOME" raft promote pub --quiet
    "$REHOME" raft promote sub1 --quiet
    lose sub2
    eventually 10 "$REHOME" forward 1011 1012 --node sub1
    [ "$(forwards)" = '{"1005":"1006","1009":"1010","1011":"1012"}' ]
    "$REHOME" heal --quiet
    healthy
    passes
}

@test "a survivor that trails becomes the cluster, and the old members return as its standbys" {
    "$REHOME" up --topology small --quiet
    recovers_and_takes_back
}

@test "the same under the policy islands" {
    { cat deploy/topologies/small.yaml; echo 'policies: {partition: islands}'; } >"$BATS_TEST_TMPDIR/islands.yaml"
    "$REHOME" up --topology "$BATS_TEST_TMPDIR/islands.yaml" --quiet
    recovers_and_takes_back
}

@test "of six nodes, recover advises to promote those that answer first, and no more than may vote" {
    sed 's/^name: .*/name: small/; /name: sub2, role/{p; s/sub2/sub3/; s/host: 3/host: 4/p; s/sub3/sub4/; s/host: 4/host: 5/p; s/sub4/sub5/; s/host: 5/host: 6/}' \
        deploy/topologies/small.yaml >"$file.yaml"
    "$REHOME" up --topology "$file.yaml" --quiet
    lose pub sub1 sub3
    run -0 "$REHOME" raft recover sub2 --yes
    [ "$(grep -oE '(start|promote) [a-z]+[0-9]?' <<<"${lines[-1]}" | xargs)" = \
        "promote sub4 promote sub5 start pub promote pub start sub1 promote sub1 start sub3" ]

    "$REHOME" heal --quiet
    for node in sub4 sub5 pub sub1; do "$REHOME" raft promote "$node" --quiet; done
    [ "$(members)" = "voter voter voter standby voter voter" ]
    healthy
    passes
}

@test "recover refuses while a majority answers or has its logs, and changes nothing unless the terminal agrees" {
    "$REHOME" up --topology small --quiet
    lose pub
    run -1 "$REHOME" raft recover sub2
    [[ "$output" == *"a majority of the voters still answers (sub1,sub2)"* ]]
    run -64 "$REHOME" raft recover sub3

    lose sub1
    run -1 script -qec "'$REHOME' raft recover sub2" /dev/null <<<no
    [[ "$output" == *"What may be lost"*"starting those nodes instead loses nothing"*"Recover?"*"nothing was changed"* ]]
    [ ! -e "$cluster/carried" ]

    "$REHOME" down --no-report --quiet
    run -1 "$REHOME" raft recover sub2
    [[ "$output" == *"a majority of the voters has its log"* ]]

    "$REHOME" up --topology small --quiet
    "$REHOME" kill pub --how hang --no-wait --quiet
    "$REHOME" kill sub1 --how hang --no-wait --quiet
    run -0 script -qec "'$REHOME' raft recover sub2" /dev/null <<<yes
    "$REHOME" heal --quiet
    healthy
    [ "$(members)" = "standby standby voter" ]
    passes
}

@test "a cluster that is down and has lost two disks is recovered, and a survivor that loses its log later does not lead alone" {
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --node pub --quiet
    "$REHOME" down --no-report --quiet
    rm -r "$cluster/proc/sub1/raft" "$cluster/proc/sub2"
    run -65 "$REHOME" raft recover sub1
    [[ "$output" == *"sub1 is no survivor: its log is gone"*"raft recover pub"* ]]

    "$REHOME" raft recover pub --yes --quiet
    "$REHOME" up --topology small --quiet
    "$REHOME" raft promote sub1 --quiet
    "$REHOME" raft promote sub2 --quiet
    "$REHOME" forward 1007 1008 --quiet

    lose pub
    rm -r "$cluster/proc/pub/raft"
    run -65 "$REHOME" start pub
    rm "$cluster/proc/pub/joined"
    "$REHOME" start pub --quiet
    healthy
    "$REHOME" raft transfer pub --quiet || [ $? = 73 ]
    [ "$(members)" = "voter voter voter" ]
    [ "$(forwards)" = '{"1005":"1006","1007":"1008"}' ]
    passes

    "$REHOME" up --topology small --phones 50 --quiet
    [ "$(forwards)" = '{"1005":"1006","1007":"1008"}' ]
}

@test "old members that return without the carried state are noticed, and get the new state from the leader for good" {
    "$REHOME" up --topology small --quiet
    trail_and_lose
    "$REHOME" raft recover sub2 --yes --quiet
    "$REHOME" forward 1009 1010 --quiet

    # As on machines that were out of reach, and that start by themselves while the survivor is not heard.
    "$REHOME" kill sub2 --how hang --no-wait --quiet
    mv "$cluster/carried" "$file.carried"
    "$REHOME" start pub --no-wait --quiet
    "$REHOME" start sub1 --no-wait --quiet
    mv "$file.carried" "$cluster/carried"
    eventually 10 "$REHOME" forward 1011 1012 --node pub

    # Their leader's word is not taken for the registry.
    is_warned() { "$REHOME" "$@" 2>&1 | grep "leads an era that is over"; }
    eventually 10 is_warned status
    eventually 10 is_warned forward 1011 1012 --node pub
    [ "$(forwards)" = '{"1005":"1006","1009":"1010"}' ]

    "$REHOME" start sub2 --no-wait --quiet
    healthy
    [ "$(members)" = "standby standby voter" ]
    [ "$(forwards)" = '{"1005":"1006","1009":"1010"}' ]

    # As a voter it must keep what it has acknowledged since.
    "$REHOME" raft promote pub --quiet
    lose pub
    "$REHOME" start pub --quiet
    [ ! -e "$cluster/proc/pub/raft.before-recovery" ]
    "$REHOME" check --json | jq_true '.checks[] | select(.id == "RAFT-3") | .verdict == "fail" and (.observed | test("an era that is over"))'
}

@test "the advised recovery of one lost log passes the judges" {
    "$REHOME" up --topology small --quiet
    lose sub1
    rm -r "$cluster/proc/sub1/raft"
    run -65 "$REHOME" start sub1
    [[ "$output" == *"rm -f"*joined* ]]

    rm "$cluster/proc/sub1/joined"
    "$REHOME" start sub1 --quiet
    healthy
    "$REHOME" check --json | jq_true '.checks[] | select(.id == "RAFT-2") | .verdict == "pass"'
    passes
}

@test "a restore brings back forwards and settings under higher epochs, and can be undone" {
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --quiet
    "$REHOME" config set note.day=monday --quiet
    "$REHOME" raft backup "$file" --json | jq_true '.complete and .forwards == 1 and .settings == 1'
    "$REHOME" forward 1005 off --quiet
    "$REHOME" forward 1007 1008 --quiet

    run -0 --separate-stderr "$REHOME" raft restore "$file" --yes --json
    before=$(jq -r .before <<<"$output")
    healthy
    [ "$(forwards)" = '{"1005":"1006"}' ]
    jq_true '.settings == {"note.day": "monday"}' <"$BATS_TEST_TMPDIR/now.backup"
    eventually 10 epochs_above 200000

    "$REHOME" raft restore "$before" --yes --quiet
    healthy
    [ "$(forwards)" = '{"1007":"1008"}' ]
    eventually 10 epochs_above 400000
    "$REHOME" down --json | jq_true '.verdict != "fail" and (.ending.cost | contains("replaced the registry 2 times, and may have discarded"))'

    # The next run starts in that era, and has lost nothing.
    "$REHOME" up --topology small --quiet
    "$REHOME" down --json | jq_true '.ending.cost | contains("replaced the registry") | not'
}

@test "a backup outlasts the loss of all logs, and an edit of the topology" {
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --quiet
    "$REHOME" forward 1060 1001 --quiet
    "$REHOME" down --no-report --quiet
    "$REHOME" raft backup "$file" --json | jq_true '.complete and .forwards == 2'

    "$REHOME" up --topology small --phones 50 --quiet
    lose pub sub1 sub2
    rm -r "$cluster"/proc/{pub,sub1,sub2}/raft
    run -65 "$REHOME" raft backup "$file"
    "$REHOME" raft restore "$file" --yes --json | jq_true '.forwards == 1 and .left_out == 1'
    healthy
    [ "$(forwards)" = '{"1005":"1006"}' ]
    passes
}

@test "a damaged, truncated or foreign backup is refused with its cause, and no node is stopped" {
    "$REHOME" up --topology small --cluster other --quiet
    "$REHOME" raft backup "$file.other" --quiet
    "$REHOME" down --destroy --no-report --quiet
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --quiet
    "$REHOME" raft backup "$file" --quiet
    pids=$("$REHOME" status --json | jq -c '[.nodes[].pid]')

    refused() {
        run -65 "$REHOME" raft restore "$1"
        [[ "$output" == *"$2"* ]]
    }
    refused "$file.other" "a backup of another cluster, 'other'"
    refused deploy/topologies/small.yaml "is not a backup of rehome"
    refused "$cluster/cluster.json" "is not a backup of rehome"
    refused deploy "not a plain file"
    sed 's/"1006"/"1007"/' "$file" >"$file.bad"
    refused "$file.bad" "does not match its checksum"
    sed 's/"schema": 1/"schema": 2/' "$file" >"$file.bad"
    refused "$file.bad" "has format 2"
    head -c 100 "$file" >"$file.bad"
    refused "$file.bad" "is cut short"
    : >"$file.bad"
    refused "$file.bad" "is empty"
    run -74 "$REHOME" raft restore "$file.missing"
    run -74 "$REHOME" raft backup "$file.missing/file"

    [ "$("$REHOME" status --json | jq -c '[.nodes[].pid]')" = "$pids" ]
    [ ! -e "$cluster/carried" ]
}

@test "recover and restore change nothing without a yes, and first save the newest registry" {
    rehome() { "$REHOME" "$@"; }
    type_in() { eval "$(sed -n "s/.*$1 *//p" <<<"$output")"; }
    "$REHOME" up --topology small --calls-per-second 0 --quiet
    trail_and_lose

    run -64 "$REHOME" raft recover sub2 <<<yes
    [[ "$output" == *"What may be lost"*"Nothing was changed"*"next:  rehome raft recover sub2 --yes" ]]
    run -64 script -qec "bash -o pipefail -c \"'$REHOME' raft recover sub2 2>&1 | cat\"" /dev/null <<<yes
    run -1 script -qec "bash -o pipefail -c \"'$REHOME' raft recover sub2 | cat\"" /dev/null <<<no
    [ ! -e "$cluster/carried" ]

    run -0 "$REHOME" raft recover sub2 --yes
    saved=$(sed -n 's/.* is saved in //p' <<<"$output")
    jq_true '.complete and .forwards == {"1005": "1006", "1007": "1008"}' "$saved"
    [[ "$output" == *"after all: rehome raft restore $saved --yes"* ]]
    [ "$(forwards)" = '{"1005":"1006"}' ]

    pids=$("$REHOME" status --json | jq -c '[.nodes[].pid]')
    run -1 script -qec "'$REHOME' raft restore '$saved'" /dev/null <<<''
    [[ "$output" == *"2 forwards"*"Restore?"*"nothing was changed"* ]]
    run -64 "$REHOME" raft restore "$saved" </dev/null
    [ "$("$REHOME" status --json | jq -c '[.nodes[].pid]')" = "$pids" ]
    type_in next:
    [ "$(forwards)" = '{"1005":"1006","1007":"1008"}' ]

    run -0 script -qec "'$REHOME' raft restore '$saved'" /dev/null <<<yes
    [[ "$output" == *"is saved in"*"undo:"*"--yes"* ]]
}

# killed_when CONDITION COMMAND...: run rehome, and kill it as soon as the shell condition holds.
killed_when() {
    "$REHOME" "${@:2}" --quiet 3>&- &
    as_soon_as $! eval "$1"
    kill -KILL $! 2>/dev/null || true
    wait $! || true
}

@test "a recovery or a restore that is killed loses nothing, and can be repeated" {
    "$REHOME" up --topology small --quiet
    "$REHOME" forward 1005 1006 --node sub2 --quiet
    "$REHOME" raft backup "$file" --quiet
    lose pub sub1

    killed_when "grep -q process_stop '$cluster/proc/sub2/events.jsonl'" raft recover sub2 --yes
    killed_when "[ -e '$cluster/carried' ]" raft recover sub2 --yes
    "$REHOME" raft recover sub2 --yes --quiet || [ $? = 1 ] # it may have started the survivor already
    "$REHOME" heal --quiet
    healthy
    [ "$(forwards)" = '{"1005":"1006"}' ]

    "$REHOME" forward 1007 1008 --quiet
    touch "$BATS_TEST_TMPDIR/began"
    killed_when "[ '$cluster/carried' -nt '$BATS_TEST_TMPDIR/began' ]" raft restore "$file" --yes
    "$REHOME" raft restore "$file" --yes --quiet
    healthy
    [ "$(forwards)" = '{"1005":"1006"}' ]
    grep -q 1008 "$cluster"/before-*.backup
    passes
}

# The checks that fail in a simulated scenario.
failing() {
    "$REHOME" sim --scenario "$1" --report "$BATS_TEST_TMPDIR/run" --quiet >/dev/null || true
    "$REHOME" check "$BATS_TEST_TMPDIR/run" --json | jq -r '[.checks[] | select(.verdict == "fail") | .id] | join(" ")'
}

# bats test_tags=computes
@test "recoveries in virtual time pass the judges, however the majority was lost, under both policies" {
    for policy in refuse islands; do
        for how in crash power unplug; do
            sed "/target: \(pub\|sub1\), how/s/crash/$how/; s/\[refuse\]/[$policy]/" tests/command/recover/return.yaml >"$file.yaml"
            "$REHOME" sim --scenario "$file.yaml" --seeds 1..5 --json --quiet | jq_true '.seeds == 5 and .failed == []'
        done
    done
}

@test "every form of the ending says that a recovery may have discarded writes" {
    out=$BATS_TEST_TMPDIR/out
    said="A recovery or restore replaced the registry, and may have discarded acknowledged writes."
    run -0 "$REHOME" scenario run tests/command/recover/return.yaml --backend sim --report "$out" --junit "$out.xml"

    [[ "$output" == *"$said"* ]]
    grep -qF "$said" "$out.xml"
    grep -qF "$said" "$out/report.html"
    jq_true --arg said "$said" 'all(.summary, .ending.brief, .ending.cost; contains($said))' "$out/verdict.json"
}

# bats test_tags=computes
@test "a recovery passes with SIP phones, whose counters begin again, under both policies" {
    site='site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, gateways: 2, agents: 12,'
    site+=' agent_calls_per_second: 2, phone_calls_per_second: 2, sip_phones: 18}'
    for policy in refuse islands; do
        sed "s/\[refuse\]/[$policy]/; s/^topology: small/$site/" tests/command/recover/return.yaml >"$file.yaml"
        grep -q sip_phones "$file.yaml"
        "$REHOME" sim --scenario "$file.yaml" --seeds 1..5 --json --quiet | jq_true '.seeds == 5 and .failed == []'
    done
}

# bats test_tags=computes
@test "old members that elect each other are noticed, and give way to the survivor whatever their term" {
    [ "$(failing tests/command/recover/rivals.yaml)" = RAFT-3 ]
}

# bats test_tags=computes
@test "the bug of Figure 8 is still caught after a recovery" {
    # The new era has other numbers than those that the lesson waits for.
    sed -E -e '/step: healthy/r tests/command/recover/prelude.txt' -e '/step: until/s/(, and leads term|: match)? [0-9]"/"/' \
        -e 's/^.*S1 notes for S3.*/  - {step: until, within: 3s, text: S3 has entry}\n&/' deploy/lessons/figure-8-bug.yaml >"$file.yaml"
    run -1 "$REHOME" sim --scenario "$file.yaml" --quiet
    [[ "$output" == *"without entry 20000"*"RAFT-3, too"* && "$output" == *"failed: entry 20000"*" is lost"* ]]
}
