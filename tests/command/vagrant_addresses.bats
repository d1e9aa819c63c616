#!/usr/bin/env bats
# deploy/vagrant/machine/start on a stand-in for a machine: a network namespace whose link belongs to systemd-networkd.

bats_require_minimum_version 1.5.0
load helper
load undo

teardown() {
    stop_networkd
    [ -z "${space:-}" ] || ip netns del "$space"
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

    # A machine that is ready and is not the desk only sets its addresses.
    mkdir -p srv/rehome run/rehome bin
    touch run/rehome/ready srv/rehome/{names,desk} hosts
    echo pga >srv/rehome/machine
    echo 192.168.56.21/24 192.168.56.4 >srv/rehome/addresses
    ln -s /bin/false srv/rehome/outdated
    ln -s /usr/bin/env bin/sudo
    PATH=$PWD/bin:$PATH nsenter --net="/run/netns/$space" unshare --mount sh -ec \
        'mount --bind hosts /etc/hosts; mount --bind srv /srv; mount --bind run /run; sh' <"$BATS_TEST_DIRNAME/../../deploy/vagrant/machine/start"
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
