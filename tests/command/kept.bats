#!/usr/bin/env bats
# A cluster whose state was kept follows the edits of its topology.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    site=$BATS_TEST_TMPDIR/site.yaml
    kept=$REHOME_HOME/clusters/small
    sed -e 's/talk: 5s/talk: 200ms/; s/wrapup: 3s/wrapup: 100ms/; s/ring: 1s/ring: 100ms/' \
        -e 's/agent_calls_per_second: 2/agent_calls_per_second: 8/' deploy/topologies/small.yaml >"$site"
}

teardown() { "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true; }

up() { "$REHOME" up --topology "$site" --quiet "$@"; }
down() { "$REHOME" down --no-report --quiet; }
edit() { sed -i "$@" "$site"; }
add_node_first() { edit "s/^nodes:/&\n  - {name: $1, role: subscriber, host: 9, services: [callmanager], member: $2}/"; }
add_side_b() { edit 's/^controllers:/&\n  - {name: icmb, side: B, host: 32}/'; }
add_phones_first() { edit 's/^phones:/&\n  - {first: 7001, count: 30, group: home, fleet: fleet}/'; }
members() { "$REHOME" raft --json | jq -r '[.nodes[] | "\(.name)=\(.member)"] | join(" ")'; }
epoch_of() { "$REHOME" registrations "$1" --json | jq '.registrations[0].epoch'; }
sums() { (cd "$kept" && find "${1:-.}" -type f -exec sha256sum {} + | sort); }
query() { sqlite3 "$kept/proc/$1" "$2"; }

# is_forwarded NUMBER TO: the command that undoes a forward names the one before it.
is_forwarded() { "$REHOME" forward "$1" 1001 2>&1 | grep -F "forward $1 $2" && "$REHOME" forward "$1" "$2" --quiet; }

# refused WORDS: `up` refuses with these words, and changes no file.
refused() {
    local before
    before=$(sums)
    run -78 up
    echo "$output"
    [[ "$output" == *"$1"*"Its state is unchanged"* ]]
    [ "$(sums)" = "$before" ]
}

# follow_advice: type the first of the alternatives that the last `run` suggested.
follow_advice() {
    rehome() { "$REHOME" "$@"; }
    eval "$(sed -n 's/^  next:  //p' <<<"$output" | sed 's/      .*//; s/;/ \&\&/g')"
}

@test "other traffic, timers and policies leave Raft's log as it is, also after a snapshot" {
    up
    "$REHOME" raft snapshot --quiet
    down
    echo 'policies: {fallback: manual}' >>"$site"
    run -0 --separate-stderr "$REHOME" up --topology "$site" --calls-per-second 1 --agents 10 --json
    [[ "$stderr" == *"agents removed: 5011, 5012, 5013, 5014 and 6 more"*"traffic changed"*"policies changed"* ]]
    jq_true '[.changes[] | [.what, .how, (.names | length)]] ==
        [["agents", "removed", 10], ["traffic", "changed", 0], ["policies", "changed", 0]]' <<<"$output"
    [ ! -e "$kept/carried" ]

    down
    up --calls-per-second 1 --agents 10 --profile slow --no-wait --json |
        jq_true '.changes == [{what: "profile", how: "changed", names: []}]'
}

@test "status and the checks know a kept fallback=manual, after snapshots and after an edit" {
    knows_it() { "$REHOME" events --kind config_loaded --json | jq_true '.events[-1].text == "fallback=manual"'; }
    up
    "$REHOME" config set fallback=manual --quiet
    for node in pub sub1 sub2; do "$REHOME" raft snapshot "$node" --quiet; done
    down
    up
    knows_it

    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    "$REHOME" wait healthy --timeout 20s
    "$REHOME" status --json | jq_true '.devices.by_node.sub2 > 0'
    "$REHOME" down --quiet
    "$REHOME" check latest --json | jq_true 'all(.checks[]; .id != "HOME-1" or .verdict != "fail")'
    "$REHOME" status --run latest --json | jq_true '.healthy and .devices.by_node.sub2 > 0'

    add_phones_first
    up
    knows_it
}

@test "after an edit that moves every id, the state is carried over and a failure is judged as before" {
    up
    "$REHOME" forward 1040 1041 --quiet
    "$REHOME" forward 1060 1041 --quiet
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    epoch=$(epoch_of gw2)
    down

    add_node_first sub0 true
    edit 's/count: 60/count: 50/; /name: gw1/d'
    run -0 "$REHOME" up --topology "$site"
    [[ "$output" == *"servers added: sub0"*"gateways removed: gw1"*"voters added: sub0"*"forwards removed: 1060"* ]]
    [ "$(members)" = "sub0=voter pub=voter sub1=voter sub2=voter" ]
    [ "$(epoch_of gw2)" -gt "$epoch" ]
    "$REHOME" registrations gw2 --json | jq_true '[.history[] | select(.kind == "registered") | .epoch] | . == sort and .[0] == 1'
    [ "$("$REHOME" events --kind registered | grep -c -v device=)" = 0 ]
    is_forwarded 1040 1041
    "$REHOME" status --json | jq_true '.healthy and .devices.registered == 53'

    "$REHOME" wait 'calls.active > 0'
    "$REHOME" kill sub1 --quiet
    "$REHOME" start sub1 --quiet
    has_ledger() { "$REHOME" tcd --check --json | jq_true '.ledger.ok > 10'; }
    eventually 60 has_ledger
    run -0 "$REHOME" down --verdict

    # sub1 now has the position of sub2, which had started less often.
    twice="select CallReferenceID from Termination_Call_Detail where Leg = 1 and Segment = 0 and Partial = 'N'
           group by 1 having count(distinct ICRCallKey) > 1"
    [ -z "$(query icma/icm.db "$twice")" ]
}

@test "a node that loses its log after an edit is replaced as before" {
    up
    down
    add_phones_first
    up
    "$REHOME" raft transfer sub2 --quiet || [ $? = 73 ]
    "$REHOME" raft remove sub1 --quiet
    "$REHOME" kill sub1 --how stop --quiet
    rm -r "$kept/proc/sub1/raft"
    run -65 "$REHOME" start sub1
    [[ "$output" == *"the log is gone"* ]]

    rm "$kept/proc/sub1/joined"
    "$REHOME" start sub1 --quiet
    "$REHOME" raft add sub1 --quiet
    "$REHOME" down --json | jq -r .run | xargs -I{} cat {}/verdict.json |
        jq_true '.checks[] | select(.id == "RAFT-2") | .verdict == "pass"'
}

@test "the stored members decide who is a voter, and the advice of a refusal works" {
    add_node_first sub3 false
    up
    "$REHOME" raft add sub3 --quiet
    down
    cp "$site" "$site.before"

    edit 's/name: pub,\(.*\)}/name: pub,\1, member: false}/'
    refused 'pub is a Raft voter, and now has `member: false`'
    sed 's/name: pub,/name: first,/' "$site.before" >"$site"
    refused "pub is a Raft voter, and no node has that name any more"
    sed '/sub3/d' "$site.before" >"$site"
    refused "sub3 is a Raft voter"

    follow_advice
    up
    [ "$(members)" = "pub=voter sub1=voter sub2=voter" ]
    [ ! -e "$kept/proc/sub3" ]
    [ ! -e "$kept/keys/sub3.cert_secret" ]
    # Earlier events hold the members by position, and the nodes have moved up.
    [ -z "$("$REHOME" events --kind raft_members)" ]

    "$REHOME" raft remove sub1 --quiet
    down
    edit 's/members: \[sub1, sub2\]/members: [sub1]/'
    refused "with the Raft members pub,sub2, a group of phones would be left without a CallManager"
}

@test "a side that holds call records is neither removed nor turned into another" {
    up
    "$REHOME" wait 'icm[0].tcd_rows > 0'
    "$REHOME" kill icma --quiet
    has_waiting() { [ "$(query pga/outbox.db 'select count(*) from Outbox')" -gt 0 ]; }
    eventually 30 has_waiting
    down
    cp "$site" "$site.before"

    edit 's/icma/icm1/'
    refused "icma is removed, but holds "
    sed 's/pair: 5000/pair: 5001/' "$site.before" >"$site"
    refused "pga moves to another pair, but holds "
    sed 's/\(pga, side:\) A/\1 B/; s/\(pgb, side:\) B/\1 A/' "$site.before" >"$site"
    refused "pga becomes the other side, but holds "
}

# records_in FOLDER
records_in() { sqlite3 "$1/icm.db" 'select count(*) from Termination_Call_Detail'; }

# A controller side that was killed has its records in the write-ahead log.
kill_icma_with_records() {
    up
    "$REHOME" wait 'icm[0].tcd_rows > 0'
    "$REHOME" kill icma --no-wait --quiet
    down
    [ -s "$kept/proc/icma/icm.db-wal" ]
    mkdir "$BATS_TEST_TMPDIR/mine"
}

@test "the folder of a removed side is set aside, with the records that its database file alone lacks" {
    kill_icma_with_records
    edit 's/icma/icm1/'
    refused "move its whole folder away ($kept/proc/icma)"

    mv "$kept/proc/icma/icm.db" "$BATS_TEST_TMPDIR/mine"
    run -0 up
    aside=$(sed -n 's/^the folder of icma is set aside as //p' <<<"$output")
    [[ "$aside" == "$kept"/removed/icma-* && ! -e "$kept/proc/icma" ]]
    mv "$BATS_TEST_TMPDIR/mine/icm.db" "$aside"
    [ "$(records_in "$aside")" -gt 0 ]
}

@test "a side that is moved keeps the write-ahead log of a database that was taken away" {
    add_side_b
    kill_icma_with_records
    edit 's/\(icma, side:\) A/\1 B/; s/\(icmb, side:\) B/\1 A/'
    mv "$kept/proc/icma/icm.db" "$BATS_TEST_TMPDIR/mine"
    mv "$kept/proc/icmb" "$BATS_TEST_TMPDIR"

    up
    mv "$kept"/proc/icma/icm.db-wal.left-* "$BATS_TEST_TMPDIR/mine/icm.db-wal"
    [ "$(records_in "$BATS_TEST_TMPDIR/mine")" -gt 0 ]
}

@test "records that wait in an outbox keep their numbers, even those of agents and phones that are gone" {
    edit 's/ring: 100ms/ring: 5s/; s/talk: 200ms/talk: 30s/' # no agent may end a call before the test does
    up --calls-per-second 0
    "$REHOME" kill icma --quiet
    for phone in 1002 1020; do
        "$REHOME" phone 1050 dial "$phone"
        "$REHOME" phone 1050 hangup
    done
    are_written() { [ "$(grep -c tcd_written "$kept/proc/pga/events.jsonl")" = 2 ]; }
    eventually 30 are_written
    down

    add_node_first sub0 false
    edit 's/first: 1001, count: 60/first: 901, count: 102/; s/first: 5001, count: 20/first: 5001, count: 2/'
    up --calls-per-second 0
    is_delivered() { [ "$(query pga/outbox.db 'select count(*) from Outbox')" = 0 ]; }
    eventually 30 is_delivered

    rows='select AgentPeripheralNumber, InstrumentPortNumber from Termination_Call_Detail order by 1'
    [ "$(query icma/icm.db "$rows" | paste -sd' ')" = "5002|1002 5020|1020" ]
    run -1 grep message_rejected "$kept/proc/icma/events.jsonl"
}

@test "a controller side that was down at an edit gets the other's records as they were" {
    add_side_b
    up
    "$REHOME" kill icmb --quiet
    has_rows() { [ "$(query icma/icm.db 'select count(*) from Termination_Call_Detail')" -gt 10 ]; }
    eventually 30 has_rows
    down

    add_phones_first
    edit 's/first: 5001, count: 20/first: 5001, count: 2/'
    up --calls-per-second 0
    rows='select RecoveryKey, AgentPeripheralNumber, InstrumentPortNumber from Termination_Call_Detail order by 1'
    are_equal() { [ "$(query icma/icm.db "$rows")" = "$(query icmb/icm.db "$rows")" ]; }
    eventually 30 are_equal
}

@test "a second controller side can be added" {
    up
    "$REHOME" wait 'icm[0].tcd_rows > 5'
    down
    add_side_b
    up
    has_ledger() { "$REHOME" tcd --check --json | jq_true '.ledger.ok > 10'; }
    eventually 60 has_ledger
    "$REHOME" down --json | jq_true '.verdict != "fail"'
}

@test "the newest log of a majority is carried over; with fewer logs the edit is refused" {
    up
    "$REHOME" kill pub --quiet
    "$REHOME" forward 1040 1041 --quiet
    down
    add_phones_first

    cp -a "$kept/proc/sub1/raft" "$BATS_TEST_TMPDIR/raft"
    for node in sub1 sub2; do
        truncate --size 20 "$(find "$kept/proc/$node/raft" -name '0*-*' | sort | tail -n 1)"
    done
    refused "too few can be read (sub1: raft/0"

    cp -a "$BATS_TEST_TMPDIR/raft" "$kept/proc/sub1/"
    up
    is_forwarded 1040 1041
}

@test "the folder that an earlier release left of a removed process does not come back to life" {
    up
    "$REHOME" wait 'icm[0].tcd_rows > 0'
    down
    cp -a "$kept/proc/icma" "$kept/proc/icmb"
    add_side_b
    up --calls-per-second 0
    [ "$(cat "$kept/proc/icmb/incarnation")" = 1 ]
    [ -s "$kept"/removed/icmb-*/icm.db ]
}

# node NAME [WRAPPER...]: run a node by hand, as on a host without `rehome up`.
node() {
    "${@:2}" "$(dirname "$REHOME")/../../node/main/rehome-node" --name "$1" --topology "$kept/topology.yaml" \
        --state "$kept/proc/$1" --keys "$kept/keys" --block "$(jq -r .block "$kept/cluster.json")"
}

@test "a wrong --block or --listen is refused before an edit is made" {
    up
    down
    before=$(sums)
    add_phones_first
    for option in "--block none" "--listen none"; do
        # shellcheck disable=SC2086
        run -64 up $option
        [ "$(sums)" = "$before" ]
    done
}

@test "a node whose file was edited behind its back says so, and changes nothing" {
    up
    down
    before=$(sums proc/sub1/raft)
    sed -i 's/name: gw1/name: gw9/' "$kept/topology.yaml"
    run -78 node sub1 timeout 30
    [[ "$output" == *"was stored with other nodes or devices"* && "$output" != *damaged* ]]
    [ "$(sums proc/sub1/raft)" = "$before" ]
}

# killed_at_rename N COMMAND...: kill the command just before its Nth rename. Every durable step is one.
killed_at_rename() {
    timeout 60 strace -o /dev/null -e trace=/^rename -e "inject=/^rename:signal=KILL:when=$1" "${@:2}"
}

killed_at_sync() { timeout 60 strace -o /dev/null -e trace=fsync -e "inject=fsync:signal=KILL:when=$1" "${@:2}"; }

@test "the nodes may be killed at any step of their first start" {
    strace -o /dev/null true || skip "strace cannot trace here"
    up --calls-per-second 0
    down

    for ((step = 1, finished = 0; !finished; step++)); do
        for name in pub sub1 sub2; do
            # As the command leaves a new node: its Raft folder holds only the mark, and its first start is declared.
            find "$kept/proc/$name/raft" -mindepth 1 ! -name start-mark -delete
            rm "$kept/proc/$name/joined"
            touch "$kept/proc/$name/first-start"
            run -137 node "$name" killed_at_sync "$step"
        done
        [ ! -e "$kept/proc/sub2/joined" ] || finished=1

        echo "killed at sync $step"
        up --calls-per-second 0
        down
    done
}

# Leaves a stopped cluster with a forward and a spare, and an edited file that drops the spare.
prepare_to_kill() {
    strace -o /dev/null true || skip "strace cannot trace here"
    add_node_first sub3 false
    up --calls-per-second 0
    "$REHOME" forward 1040 1041 --quiet
    down
    cp "$site" "$site.before"
    edit '/sub3/d'
    add_phones_first
}

@test "up may be killed at any step of an edit, and then be given either file" {
    prepare_to_kill
    cp -a "$kept" "$BATS_TEST_TMPDIR/pristine"

    for ((step = 1, finished = 0; !finished; step++)); do
        rm -r "$kept"
        cp -a "$BATS_TEST_TMPDIR/pristine" "$kept"
        run -137 killed_at_rename "$step" "$REHOME" up --topology "$site"
        [ ! -e "$kept/carried" ] || [ -e "$kept/changing" ] || finished=1
        [ -e "$kept/changing" ] || ((finished)) || continue # it was still reading

        cp -a "$kept" "$BATS_TEST_TMPDIR/killed"
        for file in "$site" "$site.before"; do
            "$REHOME" up --topology "$file" --quiet
            is_forwarded 1040 1041
            [ "$(epoch_of gw1)" -gt 2 ]
            down
            rm -r "$kept"
            cp -a "$BATS_TEST_TMPDIR/killed" "$kept"
        done
        rm -r "$BATS_TEST_TMPDIR/killed"
    done
}

@test "a node may be killed at any step of installing the carried state, also before another edit" {
    prepare_to_kill
    rm -f "$kept/page.json" && mkdir "$kept/page.json"
    run -73 up # fails after the change, and before any process starts
    rmdir "$kept/page.json"
    cp -a "$kept" "$BATS_TEST_TMPDIR/pristine"

    # A node renames its incarnation, four new files, and the two folders.
    for steps in "2 5 6 $site" "7 7 4 $site" "7 7 6 $site.before" "3 6 7 $site.before"; do
        read -r pub sub1 sub2 file <<<"$steps"
        run -137 node pub killed_at_rename "$pub"
        run -137 node sub1 killed_at_rename "$sub1"
        run -137 node sub2 killed_at_rename "$sub2"

        "$REHOME" up --topology "$file" --quiet
        is_forwarded 1040 1041
        [ -z "$(find "$kept/proc" -name 'raft.*')" ]
        down
        rm -r "$kept"
        cp -a "$BATS_TEST_TMPDIR/pristine" "$kept"
    done
}

@test "servers with disks of their own follow an edit after they all were killed" {
    [ "$(id -u)" = 0 ] && [ -w /dev/fuse ] || skip "disks are for root, with /dev/fuse"
    up --disks
    "$REHOME" forward 1040 1041 --quiet
    mapfile -t pids < <(processes_of "$REHOME_HOME" | grep -v rehome-disk | cut -d' ' -f1)
    kill -KILL "${pids[@]}"

    add_node_first sub0 true
    eventually 30 up --disks
    [ "$(members)" = "sub0=voter pub=voter sub1=voter sub2=voter" ]
    is_forwarded 1040 1041
}

@test "random edits give the right state, or a refusal that changes nothing" {
    tests/command/random_edits.py "$REHOME" 1..2 10
}

# bats test_tags=long,longest
@test "many more random edits" {
    tests/command/random_edits.py "$REHOME" 3..22 25
}

@test "up lists new secrets, a forward to a removed number, a name in another case, and a new name of the site" {
    edit 's/^phones:/&\n  - {number: 7101, name: DESK, group: home, sip: {secret: first}}/; $a cti_server: {password: first}'
    up
    "$REHOME" forward 1040 1060 --quiet
    down

    edit 's/: first}/: second}/'
    up --json | jq_true '[.changes[] | [.what, .names]] == [["sip_secrets", ["DESK"]], ["cti_password", []]]'
    down

    edit 's/DESK/desk/; s/count: 60/count: 59/'
    run -0 "$REHOME" up --topology "$site"
    [[ "$output" == *"epochs removed: DESK"*"forward_targets removed: 1040 to 1060"* && "$output" != *secret* ]]
    down

    edit 's/^name: small/name: other/'
    run -0 "$REHOME" up --topology "$site" --no-wait
    [[ "$output" == *"'other' is new and starts empty; the state of 'small' stays"* ]]
}

@test "a cluster of Raft's servers alone keeps its forwards through an edit, and names those that it cannot keep" {
    add_server() { echo "  - {name: $1, role: $2, host: $3, services: [${4:-}]}" >>"$site"; }
    printf 'name: small\nprofile: lab\nnodes:\n' >"$site"
    add_server a publisher 1
    add_server b subscriber 2
    up
    "$REHOME" forward x y --quiet
    down

    add_server c subscriber 3
    up
    "$REHOME" forward --read linearizable --json | jq_true '.forwards == {x: "y"}'
    down

    add_server d subscriber 4 callmanager
    echo 'groups: [{name: home, members: [d]}]' >>"$site"
    run -0 "$REHOME" up --topology "$site" --no-wait
    [[ "$output" == *"forwards removed: x"* ]]
}
