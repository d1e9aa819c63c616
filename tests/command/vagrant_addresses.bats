#!/usr/bin/env bats
# deploy/vagrant/machine/start on a stand-in for a machine: a network namespace whose link belongs to systemd-networkd.

bats_require_minimum_version 1.5.0
load helper
load undo

teardown() {
    stop_networkd
    [ -z "${space:-}" ] || ip netns del "$space"
    [ -z "${other:-}" ] || ip netns del "$other"
}

# Runs the script as a machine that is ready and is not the desk, which only sets its addresses.
start() {
    mkdir -p srv/rehome run/rehome bin
    touch run/rehome/ready srv/rehome/{names,desk} hosts
    echo pga >srv/rehome/machine
    echo 192.168.56.21/24 192.168.56.4 >srv/rehome/addresses
    ln -sf /bin/false srv/rehome/outdated
    ln -sf /usr/bin/env bin/sudo
    PATH=$PWD/bin:$PATH nsenter --net="/run/netns/$space" unshare --mount sh -ec \
        'mount --bind hosts /etc/hosts; mount --bind srv /srv; mount --bind run /run; sh' <"$BATS_TEST_DIRNAME/../../deploy/vagrant/machine/start"
}

# bats test_tags=no-program
@test "an address that a machine of another lab has is named, and is taken once that machine has gone" {
    unshare --net --mount true 2>/dev/null || skip "namespaces are for root"
    cd "$BATS_TEST_TMPDIR"
    space=rhv$$ other=rho$$
    ip netns add "$space"
    ip netns add "$other"
    ip -n "$space" link add eth1 up type veth peer name eth1 address 02:00:00:00:00:07 netns "$other"
    ip -n "$space" addr add 192.168.56.4/24 dev eth1
    ip -n "$other" addr add 192.168.56.21/24 dev eth1
    ip -n "$other" link set eth1 up

    run -1 start
    [[ "$output" == "pga needs the address 192.168.56.21, but another machine has it"*02:00:00:00:00:07*"next:  halt that machine"* ]]
    run -1 has_address "$space" 192.168.56.21

    ip -n "$other" addr flush dev eth1
    start
    has_address "$space" 192.168.56.21

    # The other lab starts later than ours.
    ip -n "$other" addr add 192.168.56.21/24 dev eth1
    run -1 start
    [[ "$output" == *"another machine has it"* ]]
}

# bats test_tags=no-program
@test "a machine keeps the addresses of its processes when systemd-networkd restarts" {
    unshare --net --mount true 2>/dev/null || skip "namespaces are for root"
    [ -x /lib/systemd/systemd-networkd ] || skip "systemd is not installed"
    cd "$BATS_TEST_TMPDIR"
    space=rhv$$
    ip netns add "$space"
    ip -n "$space" link add eth1 type veth peer name other
    ip -n "$space" link set other up

    is_configured() { grep -qx ADMIN_STATE=configured run/systemd/netif/links/*; }
    network_file run eth1 192.168.56.4/24
    start_networkd "$space" "$PWD/run"
    eventually 30 is_configured

    start
    has_address "$space" 192.168.56.21

    stop_networkd
    start_networkd "$space" "$PWD/run"
    eventually 30 is_configured
    has_address "$space" 192.168.56.21

    # Version 257 removes an address that is not its own at a restart, and 252 does not. Either must set this one by itself.
    stop_networkd
    ip -n "$space" addr flush dev eth1
    start_networkd "$space" "$PWD/run"
    eventually 30 has_address "$space" 192.168.56.21
}
