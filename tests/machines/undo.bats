#!/usr/bin/env bats
# `heal` and `up` undo whatever rehome has broken on ssh hosts. The host sub2 gets its addresses from systemd-networkd.

bats_require_minimum_version 1.5.0
load ../command/helper
load ../command/undo
load machines

setup() {
    rehome_find
    rehome_daemons
    unshare --net --time true 2>/dev/null || skip "namespaces are for root"
    losetup --find >/dev/null 2>&1 || skip "loop devices are for root"
    [ -x /usr/sbin/sshd ] || skip "openssh-server is not installed"
    [ -x /lib/systemd/systemd-networkd ] || skip "systemd is not installed"

    TOPOLOGY="$BATS_TEST_TMPDIR/machines.yaml"
    { cat deploy/topologies/small.yaml && echo 'networks: {visible: 192.168.56.0/24, private: 192.168.57.0/24}'; } >"$TOPOLOGY"
    REHOME_HOME=$(mktemp -d /tmp/rehome-ssh.XXXXXX) # a short path, because it holds Unix sockets
    plugs=0
    machines_make "$TOPOLOGY"
    machines_up

    ip -n "$SPACE-sub2" addr flush dev visible
    ip -n "$SPACE-sub2" addr flush dev private
    network_file "$MACHINES/run" visible 192.168.56.3/24
    network_file "$MACHINES/run" private 192.168.57.3/24
    start_networkd "$SPACE-sub2" "$MACHINES/run"
    eventually 30 has_address "$SPACE-sub2" 192.168.56.3
    eventually 30 has_address "$SPACE-sub2" 192.168.57.3

    COMMAND=(nsenter --net="/run/netns/$SPACE-op" "$REHOME")
    HOSTS=(sub2 pgb)
    up=(up --topology "$TOPOLOGY" --backend ssh --prefix "$MACHINES/there" --power "$MACHINES/power" --quiet)
}

teardown() {
    "${COMMAND[@]}" down --destroy --no-report >/dev/null 2>&1 || true
    stop_networkd
    machines_remove
    rm -rf "${REHOME_HOME:?}"
}

in_host() { on "$1" "$2"; }
folder_of() { echo "$MACHINES/there/var/lib/rehome/$1"; }
on_disk() { echo "$MACHINES/disk/$1/var/lib/rehome/$1"; }
listed() { rehome faults --json | jq -r '[.faults[].how] | join(" ")'; }

@test "heal restores the hosts and the registry after each kind of fault of a killed run" {
    rehome "${up[@]}" --ssh-config "$MACHINES/ssh" --disks
    note_state

    for kind in $(all_kinds | grep -vx power); do heal_undoes "$kind"; done
    heal_undoes clock 'link_latency: 2ms'
    [ "$(on sub2 nft list tables)" = "table inet mine" ]

    # A boot costs a host the rules that were set by hand. The power is off once no process is left there.
    stop_networkd
    on sub2 nft delete table inet mine
    eventually 60 note_settled_state
    heal_undoes power
}

@test "a fault stays in the list while its host cannot be reached, or lacks its addresses" {
    rehome "${up[@]}" --ssh-config "$MACHINES/ssh"
    rehome kill sub1 --service callmanager --no-wait --quiet
    rehome kill sub1 --how hang --no-wait --quiet
    ip netns exec "$SPACE-sub1" nft 'add table inet wall; add chain inet wall c { type filter hook input priority 0; }
        add rule inet wall c tcp dport 22 reject with tcp reset'

    run -69 rehome heal
    [ "$(listed)" = "crash hang" ]
    ip netns exec "$SPACE-sub1" nft delete table inet wall
    rehome heal

    rehome kill pgb --how unplug --no-wait --quiet
    on pgb ip addr flush dev private
    run -74 rehome heal
    [ "$(listed)" = unplug ]
    on pgb ip addr add 192.168.57.22/24 dev private
    rehome heal
    rehome wait healthy --timeout 60s
}

@test "start brings back a host that was unplugged and then lost its power" {
    rehome "${up[@]}" --ssh-config "$MACHINES/ssh"
    rehome kill pgb --how unplug --no-wait --quiet
    rehome kill pgb --how power --no-wait --quiet

    rehome start pgb
    [ -z "$(listed)" ]
}

@test "cuts and slow links spare the ssh of a command that runs on one of the hosts" {
    COMMAND=(nsenter --net="/run/netns/$SPACE-fleet" "$REHOME")
    sed 's/192.168.121/192.168.56/' "$MACHINES/ssh" >"$MACHINES/ssh.visible"
    "${COMMAND[@]}" "${up[@]}" --ssh-config "$MACHINES/ssh.visible"

    "${COMMAND[@]}" partition "sub2 / rest" --no-wait
    "${COMMAND[@]}" partition "sub1 / rest" --reject --no-wait
    "${COMMAND[@]}" slow "pgb / fleet" --loss 100% --no-wait
    run -74 "${COMMAND[@]}" kill pga --how unplug
    [[ "$output" == *"ssh itself comes over"* ]]

    "${COMMAND[@]}" heal
    "${COMMAND[@]}" wait healthy --timeout 60s
}
