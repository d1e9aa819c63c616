# untuned: the stages of `tests/machines/vagrant/run --untuned`. One machine, of those with the least memory, boots from the image of
# stock.bash, and gets what rehome depends on from this machine's source of packages.
#
#   untuned_proxy_start FOLDER   outside the namespaces: start a proxy, and a socket in FOLDER that leads to it
#   untuned_enter FOLDER         inside them: let Vagrant use that proxy, and Vagrant's usual shell
#
# shellcheck disable=SC1091,SC2016,SC2034,SC2154 # a file beside this one; commands for the machine; names of tests/machines/vagrant/run

source tests/machines/vagrant/tinyproxy.bash

untuned_proxy=127.0.0.1:3128

untuned_proxy_start() {
    tinyproxy_start "$1" || return
    socat "UNIX-LISTEN:$1/bridge,fork" "TCP:127.0.0.1:$tinyproxy_port" >/dev/null 2>&1 &
    until_true 30 test -S "$1/bridge"
}

untuned_enter() {
    socat "TCP-LISTEN:${untuned_proxy#*:},bind=${untuned_proxy%:*},fork,reuseaddr" "UNIX-CONNECT:$1/bridge" >/dev/null 2>&1 &
    sed -i -e '/ssh.shell/d' -e 's/boot_timeout = \(.*\)/boot_timeout = Integer(ENV.fetch("BOOT_TIMEOUT", \1))/' "$VAGRANT_HOME/Vagrantfile"
}

has_its_name_and_addresses() {
    told addresses on sub1 'hostname && ip -4 -o addr' || return
    grep -qx sub1 "$seen/addresses.txt" && [ "$(grep -cE 'inet 192\.168\.(5[678]\.201|5[67]\.12)/24' "$seen/addresses.txt")" = 5 ]
}

# VirtualBox keeps such a machine, and libvirt does with this option. Neither sets its name and addresses later. On a busy host,
# libvirt's wait for an address ends first.
the_first_boot_times_out() {
    ! BOOT_TIMEOUT=1 told timeout vagrant up sub1 --no-destroy-on-error || return
    grep -qE 'sub1 (did not come up in time|got no address)' "$seen/timeout.err" && runs sub1
}

the_next_vagrant_up_finishes_the_machine() {
    http_proxy=http://$tinyproxy_login@$untuned_proxy told up vagrant up sub1 || return
    grep -q 'Setting the addresses' "$seen/up.txt" && has_its_name_and_addresses
}

nothing_is_tuned_and_the_memory_suffices() {
    [ "$(virsh --connect qemu:///system dominfo "$(cat "$VAGRANT_DOTFILE_PATH/machines/sub1/libvirt/id")" |
        awk '/^Max memory/ { print $3 / 1024 }')" = 384 ] || return

    told machine on sub1 'set -ex
        uname -r
        free -m
        [ "$(df --output=size --block-size=G / | tr -dc 0-9)" -ge 15 ]
        [ -n "$XDG_SESSION_ID" ]
        [ -e /var/lib/systemd/linger/vagrant ]
        systemctl is-active systemd-logind systemd-udevd systemd-resolved
        grep -x "oom_kill 0" /proc/vmstat'
}

# Without keepalives, this ssh would outlast the time limit of the test.
a_command_ends_when_its_machine_loses_power() {
    on sub1 'cat /proc/sys/kernel/random/boot_id' >"$seen/boot.txt" || return
    told power timeout --foreground 10m vagrant --no-tty ssh sub1 -c 'sudo /srv/rehome/switch-off --now && sleep 1h' </dev/null
    [ $? = 255 ] && until_true 60 eval '! runs sub1'
}

the_machine_returns_with_all_that_was_installed() {
    told again vagrant up sub1 && has_its_name_and_addresses || return
    ! grep -e 'Getting what' -e 'Setting the addresses' "$seen/again.txt" || return

    [ "$(on sub1 'cat /proc/sys/kernel/random/boot_id')" != "$(cat "$seen/boot.txt")" ] || return
    on sub1 'set -ex
        [ -z "$(sudo dpkg --audit; sudo dpkg --verify rehome rehome-node nftables libzmq5)" ]
        /usr/libexec/rehome/rehome-node --version'
}

untuned=(
    the_first_boot_times_out
    the_next_vagrant_up_finishes_the_machine
    nothing_is_tuned_and_the_memory_suffices
    a_command_ends_when_its_machine_loses_power
    the_machine_returns_with_all_that_was_installed
    nothing_is_left
)
