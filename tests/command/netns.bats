#!/usr/bin/env bats
# Clusters in network namespaces: creation, partitions, healing and complete cleanup.

bats_require_minimum_version 1.5.0
load helper

setup() {
    rehome_find
    rehome_daemons
    unshare --net true 2>/dev/null || skip "network namespaces are for root"
    command -v nft >/dev/null || skip "nft is not installed"
}

teardown() {
    "$REHOME" down --destroy --no-report >/dev/null 2>&1 || true
}

# The namespaces of the cluster of this home.
namespaces() {
    local name
    name=$(jq -r .name "$REHOME_HOME"/clusters/*/cluster.json)
    find /run/netns -name "rehome-$name-*" -printf '%f\n' 2>/dev/null
}

# within NAME COMMAND...: in the namespace of a process, or of the _switch.
within() {
    local space
    space=$(namespaces | grep -- "-$1\$")
    shift
    nsenter --net=/run/netns/"$space" "$@"
}

# Other files of tests make namespaces meanwhile, for clusters of other names.
ours() { find /run/netns -name 'rehome-small-*' -o -name 'rehome-duplex-*' 2>/dev/null | sort; }

nothing_is_left() {
    run processes_of "$REHOME_HOME"
    echo "processes: $output"
    [ -z "$output" ]
    run diff "$BATS_TEST_TMPDIR/before" <(ours)
    echo "namespaces: $output"
    [ "$status" = 0 ]
}

remember_namespaces() {
    ours >"$BATS_TEST_TMPDIR/before"
}

@test "up creates a namespace per process and two networks, with the PG pair on the private one; down removes all" {
    remember_namespaces
    ip link >"$BATS_TEST_TMPDIR/links"
    run --separate-stderr "$REHOME" up --topology small --backend netns --json
    echo "$stderr"
    [ "$status" = 0 ]
    [ "$(jq -r '.backend, .healthy' <<<"$output" | paste -sd' ')" = "netns true" ]
    diff "$BATS_TEST_TMPDIR/links" <(ip link)
    [ "$(namespaces | wc -l)" = 9 ]
    for pid in "$REHOME_HOME"/clusters/small/proc/*/pid; do
        read -r number _ <"$pid"
        readlink "/proc/$number/ns/net"
    done | sort >"$BATS_TEST_TMPDIR/spaces"
    [ "$(uniq <"$BATS_TEST_TMPDIR/spaces" | wc -l)" = 8 ]
    run ! grep -qxF "$(readlink /proc/self/ns/net)" "$BATS_TEST_TMPDIR/spaces"

    # The heartbeats of the pair, and nothing else, are on the private network.
    run within pga ss -Htn state established
    echo "$output"
    [[ "$output" == *"10.78.0."*":43004"* ]]
    [ "$(grep -c '10\.78\.0\.' <<<"$output")" = "$(grep -c ':43004' <<<"$output")" ]
    [[ "$output" == *"10.77.0."*":2748"* ]]
    run within sub1 ss -Htln
    [[ "$output" == *"10.77.0."*":9000"* ]]
    [[ "$output" != *"10.78.0."* ]]

    run "$REHOME" status
    [ "$status" = 0 ]
    run "$REHOME" down --destroy
    [ "$status" = 0 ]
    nothing_is_left
}

@test "up --backend netns as a root without CAP_SYS_ADMIN exits 77 and creates nothing" {
    mkdir "$REHOME_HOME"
    remember_namespaces
    run -77 setpriv --bounding-set -sys_admin --inh-caps -sys_admin "$REHOME" up --topology small --backend netns
    [[ "${lines[0]}" == "rehome: network namespaces take CAP_SYS_ADMIN"* ]]
    [[ "${lines[1]}" == *"--backend local"* ]]
    [ -z "$(ls -A "$REHOME_HOME")" ]
    nothing_is_left
}

@test "the next command cleans up the namespaces of an up or down that was killed half way" {
    remember_namespaces
    # While namespaces are made, and while processes start.
    for moment in cluster.json proc/pga/pid; do
        "$REHOME" up --topology small --backend netns --quiet 3>&- &
        up=$!
        as_soon_as "$up" test -s "$REHOME_HOME/clusters/small/$moment"
        kill -KILL "$up"
        wait "$up" || true
        run "$REHOME" down --destroy --no-report
        echo "$moment: $status $output"
        [ "$status" = 0 ]
        nothing_is_left
    done
    # The leftovers of a killed `up` do not block the next `up`.
    "$REHOME" up --topology small --backend netns --quiet 3>&- &
    up=$!
    as_soon_as "$up" eval '[ -n "$(namespaces 2>/dev/null)" ]'
    kill -KILL "$up" || wait "$up" # on a busy machine it may have succeeded already
    wait "$up" || true
    if [ -z "$(processes_of "$REHOME_HOME")" ]; then
        "$REHOME" up --topology small --backend local --quiet
        [ -z "$(namespaces)" ]
        "$REHOME" down --quiet --no-report
    fi
    "$REHOME" down --destroy --no-report
    "$REHOME" up --topology small --backend netns --quiet
    "$REHOME" down --destroy --no-report 3>&- &
    down=$!
    as_soon_as "$down" eval '[[ "$(processes_of "$REHOME_HOME")" != *rehome-pg* ]]'
    kill -KILL "$down" || true # it may have come to its end already
    wait "$down" || true
    [ ! -e "$REHOME_HOME/clusters/small" ] || "$REHOME" down --destroy --no-report
    nothing_is_left
}

@test "clusters in two REHOME_HOME folders use the same addresses without disturbing each other" {
    remember_namespaces
    "$REHOME" up --topology small --backend netns --quiet
    REHOME_HOME="$BATS_TEST_TMPDIR/other" "$REHOME" up --topology small --backend netns --quiet
    REHOME_HOME="$BATS_TEST_TMPDIR/other" "$REHOME" kill sub1 --quiet --no-wait
    run "$REHOME" status
    here=$status
    there=$(REHOME_HOME="$BATS_TEST_TMPDIR/other" "$REHOME" faults --json | jq '.faults | length')
    REHOME_HOME="$BATS_TEST_TMPDIR/other" "$REHOME" down --destroy --no-report
    [ "$here" = 0 ]
    [ "$there" = 1 ]
    run "$REHOME" status
    [ "$status" = 0 ]
    "$REHOME" down --destroy --no-report
    nothing_is_left
}

# datagrams FROM TO: how many of 20 datagrams arrive. The end marker comes from the switch, which is never cut off.
datagrams() {
    local to send
    to=$(within "$2" ip -4 -o addr show dev visible | sed -n 's/.*inet \([0-9.]*\).*/\1/p')
    : >"$BATS_TEST_TMPDIR/ready" # the listener may open it late, and an earlier one has written there
    within "$2" timeout 120 python3 -c '
import socket, sys
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.bind((sys.argv[1], 5999))
print("listening", file=sys.stderr, flush=True)
n = 0
while s.recv(100) != b"end":
    n += 1
print(n)' "$to" >"$BATS_TEST_TMPDIR/arrived" 2>"$BATS_TEST_TMPDIR/ready" &
    listener=$!
    eventually 20 grep -q listening "$BATS_TEST_TMPDIR/ready"
    send='
import socket, sys
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for i in range(int(sys.argv[3])):
    s.sendto(sys.argv[2].encode(), (sys.argv[1], 5999))'
    within "$1" python3 -c "$send" "$to" "twenty of these" 20
    within _switch python3 -c "$send" "$to" end 1
    wait "$listener"
    cat "$BATS_TEST_TMPDIR/arrived"
}

packets() {
    "$REHOME" faults --json | jq ".faults[] | select(.id == $1) | .packets"
}

has_lease() {
    [ "$("$REHOME" raft --json | jq -r ".nodes[] | select((.node // .name) == \"$1\") | .lease")" = "$2" ]
}

@test "a partition drops and counts a node's packets, appears in status and events, and is undone by heal" {
    "$REHOME" up --topology small --backend netns --quiet
    run --separate-stderr "$REHOME" partition "sub1 / rest" --no-wait --json
    echo "$output $stderr"
    [ "$status" = 0 ]
    [ "$(jq -r '.undo' <<<"$output")" = "rehome heal 1" ]
    [[ "$stderr" == *"undo:  rehome heal 1"* ]]
    eventually 5 has_lease sub1 false
    # The operator is not cut off, the others go on. If sub1 led, they first need an election.
    eventually 5 has_lease sub2 true
    # A write reports the node that has not applied it.
    run "$REHOME" forward 1002 1050 --node sub2
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"sub1 has not heard of it after 2 s"* ]]
    [ "$(packets 1)" -gt 0 ]
    within _switch nft list table netdev rehome | grep -q 'counter name "cut1" drop'
    [ "$(datagrams sub1 sub2)" = 0 ]
    [ "$(datagrams pub sub2)" = 20 ]
    run --separate-stderr "$REHOME" status
    [[ "$output" == *"partition sub1 / pub,sub2,"*"undo: rehome heal 1"* ]]
    eventually 5 sh -c '"$REHOME" events --kind link_down | grep -q "sub2 *link_down *.*peer=sub1"'

    run "$REHOME" heal 1
    echo "$output"
    [ "$status" = 0 ]
    has_lease sub1 true
    [ "$("$REHOME" faults --json | jq '.faults | length')" = 0 ]
    [[ "$(within _switch nft list table netdev rehome)" != *drop* ]]
    [ "$(datagrams sub1 sub2)" = 20 ]
    # Each process on either side has one fault event and one heal event.
    faults=$("$REHOME" events --kind fault | grep -c 'partition$')
    heals=$("$REHOME" events --kind heal | grep -c 'partition$')
    echo "$faults faults, $heals heals"
    [ "$faults" = 8 ]
    [ "$heals" = 8 ]
    run --separate-stderr "$REHOME" check --json
    [ "$(jq '[.checks[] | select(.verdict == "fail")] | length' <<<"$output")" = 0 ]
}

@test "a cut whose rules someone else has flushed is set again, and the run does not pass" {
    "$REHOME" up --topology small --backend netns --quiet
    "$REHOME" partition "sub1 / rest" --no-wait --quiet
    within _switch nft flush ruleset

    "$REHOME" faults --json | jq_true '.faults[0].lapsed'
    [ "$(datagrams sub1 sub2)" = 0 ]
    "$REHOME" heal --quiet
    "$REHOME" check --json | jq_true '.verdict == "inconclusive" and .ending.reasons[0].check == "LAPSE"'
}

# without_family FAMILY: an nft that fails as on a kernel that lacks that family of tables.
without_family() {
    mkdir -p "$BATS_TEST_TMPDIR/bin"
    cat >"$BATS_TEST_TMPDIR/bin/nft" <<END
#!/bin/sh
rules=\$(cat)
case "\$* \$rules" in *" $1 "*) echo "Error: Could not process rule: Operation not supported" && exit 1 ;; esac
echo "\$rules" | $(command -v nft) "\$@"
END
    chmod +x "$BATS_TEST_TMPDIR/bin/nft"
    PATH=$BATS_TEST_TMPDIR/bin:$PATH
}

@test "cuts work on a kernel without the bridge family, as that of WSL2" {
    without_family bridge
    "$REHOME" up --topology small --backend netns --quiet
    "$REHOME" partition "sub1 / rest" --no-wait --quiet
    eventually 5 has_lease sub1 false
    [ "$(packets 1)" -gt 0 ]
}

@test "on a kernel that cannot cut, netns is refused before it starts, and chaos goes on without cuts" {
    without_family netdev
    run -77 "$REHOME" up --topology small --backend netns
    [[ "$output" == *"families inet and netdev"*"next:  rehome up --backend local"* ]]

    run -0 "$REHOME" chaos --topology small --seed 1 --print
    echo "$output"
    [[ "$output" == *"without network faults: nft cannot load"* && "$output" == *"not drawn here: "*partition* ]]
}

@test "the time that a slow machine takes to make a cut is logged as a stall" {
    "$REHOME" up --topology small --backend netns --quiet
    printf '#!/bin/sh\nsleep 0.3\nexec %s "$@"\n' "$(command -v nft)" >"$BATS_TEST_TMPDIR/nft"
    chmod +x "$BATS_TEST_TMPDIR/nft"

    PATH=$BATS_TEST_TMPDIR:$PATH "$REHOME" partition "pub / sub2" --no-wait --quiet

    jq_true -s '.[-1].kind == "loop_late" and .[-1].value2 >= 300000 and .[-1].at_us - .[-1].value2 == .[0].at_us' \
        <"$REHOME_HOME/clusters/small/proc/operator/events.jsonl"
    "$REHOME" check --json | jq_true 'all(.checks[]; .id != "RECORD")'
}

@test "partition supports --one-way, --reject, --net private and --for, and refuses invalid sides" {
    "$REHOME" up --topology small --backend netns --quiet
    "$REHOME" partition "pub / sub2" --one-way --no-wait --quiet
    [ "$(datagrams pub sub2)" = 0 ]
    [ "$(datagrams sub2 pub)" = 20 ]
    [ "$(packets 1)" -ge 20 ]
    "$REHOME" heal --quiet

    # With --reject, a connection across the cut is refused at once; other connections still work.
    "$REHOME" partition "pub / sub2" --reject --no-wait --quiet
    knock='
import socket, sys
try:
    socket.create_connection((sys.argv[1], 9000), 2)
    print("in")
except ConnectionRefusedError:
    print("refused")'
    sub2=$(within sub2 ip -4 -o addr show dev visible | sed -n 's/.*inet \([0-9.]*\).*/\1/p')
    [ "$(within pub python3 -c "$knock" "$sub2")" = refused ]
    [ "$(within sub1 python3 -c "$knock" "$sub2")" = in ]
    [ "$(packets 2)" -gt 0 ]

    # A second cut leaves the first as it is; each is undone by its number.
    run "$REHOME" partition "pga / pgb" --net private --for 1500ms --no-wait
    echo "$output"
    [ "$status" = 0 ]
    [ "$("$REHOME" faults --json | jq -c '[.faults[].id]')" = "[2]" ]
    [ "$("$REHOME" events --kind link_down | grep -c 'pg[ab] *link_down.*peer=pg[ab] .*private')" -ge 1 ]
    [ "$("$REHOME" events --kind heal | grep -c 'partition private$')" = 2 ]
    [ "$(within pub python3 -c "$knock" "$sub2")" = refused ]
    run "$REHOME" heal 3
    [ "$status" = 64 ]
    "$REHOME" heal 2 --quiet
    [ "$(within pub python3 -c "$knock" "$sub2")" = in ]

    for wrong in "sub1" "sub1 / sub1" "sub1 / " "sub1 / sup2" "a / b / c" "rest / rest"; do
        run "$REHOME" partition "$wrong"
        echo "$wrong: $output"
        [ "$status" = 64 ]
    done
    run "$REHOME" partition "sub1 / rest" --net private
    echo "$output"
    [ "$status" = 64 ]
    [[ "$output" == *"sub1 / pub,sub2,"*"only the two sides of a Peripheral Gateway"*"next:"* ]]
    [ "$("$REHOME" faults --json | jq -c '[.faults[].id]')" = "[]" ]
}

@test "unplug drops the carrier and moves the phones until start; a power loss kills every process in the namespace" {
    "$REHOME" up --topology small --backend netns --quiet
    run "$REHOME" kill sub1 --how unplug
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"unplugged"*"undo:  rehome start sub1"*"fault   sub1: unplug"* ]]
    within sub1 ip -o link show visible | grep -q NO-CARRIER
    within sub1 ip -o link show private | grep -q NO-CARRIER
    run --separate-stderr "$REHOME" status --json
    [ "$status" = 1 ]
    [ "$(jq -r '.nodes[] | select(.name == "sub2") | .phones' <<<"$output")" = 60 ]
    [ "$(jq -r '.faults[0] | [.kind, .target, .how] | join(" ")' <<<"$output")" = "kill sub1 unplug" ]
    run "$REHOME" start sub1
    [ "$status" = 0 ]
    [[ "$(within sub1 ip -o link show visible)" != *NO-CARRIER* ]]
    has_lease sub1 true
    "$REHOME" events --kind heal | grep -q 'peer=sub1.*unplug$'

    # A power loss also kills processes in the namespace that are not part of the cluster.
    nsenter --net="/run/netns/$(namespaces | grep -- '-pga$')" sleep 60 3>&- &
    guest=$!
    eventually 5 sh -c "[ \"\$(readlink /proc/$guest/ns/net)\" != \"\$(readlink /proc/self/ns/net)\" ]"
    run "$REHOME" kill pga --how power --no-wait
    echo "$output"
    [ "$status" = 0 ]
    [[ "$output" == *"SIGKILL to all in its namespace at once"* ]]
    status=0
    wait "$guest" || status=$?
    [ "$status" = 137 ]
    [ "$("$REHOME" status --json | jq -r '.pg[] | select(.name == "pga") | .state')" = down ]
    run "$REHOME" heal
    [ "$status" = 0 ]
    [ "$("$REHOME" status --json | jq -r '.pg[] | select(.name == "pga") | .state')" = up ]
}

controllers_are() {
    local is
    is=$("$REHOME" status --json | jq -r '[.icm[].mds] | join(" ")')
    [ "$is" = "$1" ] || { echo "controller sides are $is, not $1" && false; }
}

# controllers WANT: the MDS states of the two controller sides must become WANT within six seconds.
controllers() {
    eventually 6 controllers_are "$1"
}

@test "the private network of a controller pair is cut: A serves alone, then both serve again" {
    "$REHOME" up --topology duplex-icm --phones 60 --agents 20 --backend netns >/dev/null
    controllers "paired_enabled paired_disabled"
    "$REHOME" partition "icma / icmb" --net private --no-wait
    controllers "isolated_enabled isolated_disabled"
    [ "$("$REHOME" status --json | jq -r '[.pg[] | select(.active)] | length')" = 1 ]
    "$REHOME" heal --all
    controllers "paired_enabled paired_disabled"
    "$REHOME" kill icma --no-wait
    controllers "none isolated_enabled"
    "$REHOME" start icma
    controllers "paired_disabled paired_enabled"
}

@test "network faults on the backend local exit 78 and advise netns" {
    "$REHOME" up --topology small --quiet
    for command in 'partition "sub1 / sub2"' 'kill sub1 --how unplug' 'kill sub1 --how power'; do
        run eval "$REHOME $command"
        echo "$output"
        [ "$status" = 78 ]
        [[ "${lines[0]}" == *"the backend local has none" ]]
        [[ "${lines[1]}" == *"rehome up --topology small --backend netns" ]]
    done
    [ "$("$REHOME" faults --json | jq '.faults | length')" = 0 ]
    run "$REHOME" up --backend netsn
    [ "$status" = 64 ]
    [[ "$output" == *"'netns'"* ]]
    "$REHOME" down --destroy --no-report --cluster small # after a failed up, it needs the name
}
