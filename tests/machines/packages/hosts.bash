# hosts: machines with a systemd of their own on this one, for tests: systemd-nspawn over one root file system.
#
# Each host has its own files (an overlay), network namespace, cgroup and journal. A switch connects them with three networks:
# visible, private and a third. Everything is named after $hosts_id, so hosts_remove can clean up after any failure.
#
#   hosts_possible                 fails, and prints why, if this machine cannot run hosts
#   hosts_prepare PACKAGE...       make the root file system, with the dependencies of these .deb files and $hosts_more
#   hosts_start NAME=NUMBER...     boot the hosts, keeping their earlier files; NUMBER is the last byte of their addresses
#   on NAME COMMAND...             run a command there, as root
#   hosts_root NAME                where the files of a host are
#   hosts_pid NAME                 the pid of the host's rehome daemon, in this machine's pid namespace
#   operator COMMAND...            run a command in the switch's namespace, which reaches all hosts by ssh (hosts_ssh)
#   hosts_stop NAME...             as if the power was cut

# shellcheck source=tests/machines/packages/root.bash
source tests/machines/packages/root.bash

hosts_id=rehome-hosts-$$
hosts_cache=$PWD/build/hosts
hosts_folder=
hosts_visible=10.77.1
hosts_private=10.77.2
hosts_third=10.77.3
hosts_more=
hosts_suite=$(root_suite)

hosts_possible() {
    local tool
    [ "$(id -u)" = 0 ] || { echo "skip: systemd hosts need root"; return 1; }
    for tool in systemd-nspawn mmdebstrap ip nsenter ssh; do
        command -v "$tool" >/dev/null || { echo "skip: $tool is not installed"; return 1; }
    done
    unshare --mount --net true 2>/dev/null || { echo "skip: namespaces cannot be made here"; return 1; }
    local group
    for group in $(hosts_cgroups probe); do
        { mkdir "$group" && rmdir "$group"; } 2>/dev/null || { echo "skip: control groups cannot be made here"; return 1; }
    done
}

# The root file system is made once for a list of packages.
hosts_prepare() {
    local depends suites=("$hosts_suite")
    [ "$hosts_suite" != bookworm ] || suites+=(bookworm-backports) # for libraft
    # shellcheck disable=SC2086 # split into words on purpose
    depends=$(printf '%s\n' $(root_depends "$@") $hosts_more | paste -sd,)
    hosts_base=$hosts_cache/$(sha256sum <<<"$hosts_suite $depends" | cut -c 1-12)
    [ ! -f "$hosts_base.done" ] || return 0
    root_make "$hosts_base" "systemd-sysv,dbus,libnss-systemd,iproute2,nftables,openssh-server,init-system-helpers,$depends" \
        "${suites[@]}" || return
    root_quiet "$hosts_base" console-getty.service
    touch "$hosts_base.done"
}

hosts_ssh() { echo "$hosts_folder/ssh"; }

# Creates the ssh key and configuration with which the operator logs in to every host as root.
hosts_allow_ssh() {
    ssh-keygen -q -t ed25519 -N '' -f "$hosts_folder/key"
    cat >"$(hosts_ssh)" <<END
Host *
    User root
    IdentityFile $hosts_folder/key
    StrictHostKeyChecking no
    UserKnownHostsFile /dev/null
END
}

# The pids are kept in files, so that every subshell can read them.
hosts_nspawn() { cat "$hosts_folder/$1/nspawn" 2>/dev/null; }
hosts_leader() { cat "$hosts_folder/$1/leader" 2>/dev/null; }

hosts_root() { echo "$hosts_folder/$1/root"; }

# hosts_cgroups NAME: the folder of the host in each cgroup hierarchy.
hosts_cgroups() {
    local folder
    for folder in /sys/fs/cgroup /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
        [ ! -f "$folder/cgroup.procs" ] || echo "$folder/$hosts_id-$1"
    done
}

hosts_plug() { # hosts_plug NAME NUMBER: creates the host's network interfaces
    local net
    local -A block=([visible]=$hosts_visible [private]=$hosts_private [third]=$hosts_third)
    ip netns add "$hosts_id-$1"
    ip -n "$hosts_id-$1" link set lo up
    for net in "${!block[@]}"; do
        # The namespace of an earlier boot keeps its interfaces until its last socket has timed out. A machine keeps its MAC address.
        ip -n "$hosts_id-switch" link del "$net$2" 2>/dev/null || true
        ip link add "$net" address "$(printf '02:00:00:00:%02x:%02x' "${block[$net]##*.}" "$2")" netns "$hosts_id-$1" \
            type veth peer name "$net$2" netns "$hosts_id-switch"
        ip -n "$hosts_id-switch" link set "$net$2" master "$net" up
        ip -n "$hosts_id-$1" addr add "${block[$net]}.$2/24" dev "$net"
        ip -n "$hosts_id-$1" link set "$net" up
    done
}

hosts_boot() { # hosts_boot NAME
    local folder=$hosts_folder/$1
    mkdir -p "$folder"/{upper,work,root}
    mount -t overlay overlay -o "lowerdir=$hosts_base,upperdir=$folder/upper,workdir=$folder/work" "$folder/root"
    echo "$1" >"$folder/root/etc/hostname"
    install -D -m 600 "$hosts_folder/key.pub" "$folder/root/root/.ssh/authorized_keys"
    (
        for group in $(hosts_cgroups "$1"); do
            mkdir -p "$group"
            echo $BASHPID >"$group/cgroup.procs"
        done
        SYSTEMD_NSPAWN_API_VFS_WRITABLE=network exec systemd-nspawn --quiet --register=no --keep-unit --link-journal=no --directory="$folder/root" \
            --hostname="$1" --capability=CAP_NET_ADMIN --network-namespace-path="/run/netns/$hosts_id-$1" --boot systemd.log_level=warning
    ) </dev/null >"$folder/console" 2>&1 &
    echo $! >"$folder/nspawn"
}

hosts_up() { # hosts_up NAME: whether systemd has booted and sshd is running
    [ -s "$hosts_folder/$1/leader" ] || pgrep -P "$(hosts_nspawn "$1")" | head -n 1 >"$hosts_folder/$1/leader"
    [ -s "$hosts_folder/$1/leader" ] && on "$1" systemctl is-active multi-user.target ssh.service
}

hosts_switch() {
    local one
    hosts_folder=$(mktemp -d "/tmp/$hosts_id.XXXX")
    hosts_allow_ssh
    ip netns add "$hosts_id-switch"
    for one in visible private third; do
        ip -n "$hosts_id-switch" link add "$one" type bridge
        ip -n "$hosts_id-switch" link set "$one" up
    done
    ip -n "$hosts_id-switch" link set lo up
    ip -n "$hosts_id-switch" addr add "$hosts_visible.254/24" dev visible
    ip -n "$hosts_id-switch" addr add "$hosts_third.254/24" dev third
}

hosts_start() {
    local one
    [ -n "$hosts_folder" ] || hosts_switch
    for one; do
        hosts_plug "${one%=*}" "${one#*=}"
        hosts_boot "${one%=*}"
    done
    for one; do
        until_true 120 hosts_up "${one%=*}" || { tail -n 20 "$hosts_folder/${one%=*}/console"; return 1; }
    done
}

on() {
    local leader
    leader=$(hosts_leader "$1")
    shift
    nsenter --target "$leader" --mount --uts --ipc --net --pid --cgroup --root --wd env -i LC_ALL=C.UTF-8 \
        PATH=/usr/sbin:/usr/bin:/sbin:/bin SYSTEMD_COLORS=0 SYSTEMD_PAGER=cat DEBIAN_FRONTEND=noninteractive "$@"
}

operator() { ip netns exec "$hosts_id-switch" "$@"; }

hosts_pid() {
    local pid
    for pid in $(ip netns pids "$hosts_id-$1"); do
        case $(cat "/proc/$pid/comm" 2>/dev/null) in rehome-*) echo "$pid" ;; esac
    done
}

hosts_cgroup_gone() {
    [ ! -d "$1" ] || find "$1" -depth -type d -exec rmdir {} + 2>/dev/null
}

hosts_stop() {
    local name group
    for name; do
        [ -z "$(hosts_leader "$name")" ] || kill -KILL "$(hosts_leader "$name")" 2>/dev/null || true
        [ -z "$(hosts_nspawn "$name")" ] || { kill -TERM "$(hosts_nspawn "$name")" 2>/dev/null || true; tail --pid="$(hosts_nspawn "$name")" -f /dev/null; }
        rm -f "$hosts_folder/$name"/{leader,nspawn}
        for group in $(hosts_cgroups "$name"); do
            until_true 5 hosts_cgroup_gone "$group" || echo "cannot remove $group"
        done
        umount "$hosts_folder/$name/root" 2>/dev/null || umount --lazy "$hosts_folder/$name/root" 2>/dev/null || true
        ip netns del "$hosts_id-$name" 2>/dev/null || true
    done
}

hosts_remove() {
    local folder names=()
    [ -n "$hosts_folder" ] || return 0
    for folder in "$hosts_folder"/*/; do
        names+=("$(basename "$folder")")
    done
    hosts_stop "${names[@]}"
    ip netns del "$hosts_id-switch" 2>/dev/null || true
    rm -rf --one-file-system "$hosts_folder"
    hosts_folder=
}
