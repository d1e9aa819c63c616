# Machines for the tests of the ssh backend. Each has its own namespaces (network, mounts, processes, monotonic clock), its
# own sshd, three interfaces (for ssh, visible, private), and a disk. Like a real disk, it keeps only synced data when the
# power is cut.

# The setup of a test: machines for a small site, powered off, and the array `up` that starts a cluster on them. An argument
# is a script of sed that changes the site.
machines_setup() {
    rehome_find
    rehome_daemons
    unshare --net --time true 2>/dev/null || skip "namespaces are for root"
    command -v nft >/dev/null || skip "nft is not installed"
    losetup --find >/dev/null 2>&1 || skip "loop devices are for root"
    [ -x /usr/sbin/sshd ] || skip "openssh-server is not installed"
    TOPOLOGY="$BATS_TEST_TMPDIR/machines.yaml"
    sed -e '/^recorders:/,/^$/d' -e 's/^name: small/name: machines/' -e "${1:-}" deploy/topologies/small.yaml >"$TOPOLOGY"
    printf 'networks: {visible: 192.168.56.0/24, private: 192.168.57.0/24}\n' >>"$TOPOLOGY"
    REHOME_HOME=$(mktemp -d /tmp/rehome-ssh.XXXXXX) # a short path, because it holds Unix sockets
    plugs=0
    machines_make "$TOPOLOGY"
    up=(up --topology "$TOPOLOGY" --backend ssh --ssh-config "$MACHINES/ssh" --prefix "$MACHINES/there"
        --power "$MACHINES/power")
}

machines_teardown() {
    rehome down --destroy --no-report >/dev/null 2>&1 || true
    machines_remove
    rm -rf "${REHOME_HOME:?}"
}

# machines_make TOPOLOGY: creates a powered-off machine for each process of the topology, and the operator's namespace.
machines_make() {
    local name host
    MACHINES="$BATS_TEST_TMPDIR/m"
    SPACE="rhm$$"
    mkdir -p "$MACHINES/there" "$MACHINES/disk"
    ssh-keygen -q -t ed25519 -N '' -f "$MACHINES/key"
    cp "$MACHINES/key.pub" "$MACHINES/authorized"
    cat >"$MACHINES/sshd" <<END
AuthorizedKeysFile $MACHINES/authorized
StrictModes no
UsePAM no
PermitRootLogin yes
PidFile none
SetEnv HOME=$MACHINES
END
    # A login prints a banner, as on many real machines. Commands that a test runs through `on` skip it.
    cat >"$MACHINES/.bashrc" <<'END'
[[ "$BASH_EXECUTION_STRING" == *"# by hand" ]] || { echo 3 updates; echo no locale >&2; }
END
    # The default key exchange would take most of the processor time of these tests.
    cat >"$MACHINES/ssh" <<END
Host *
    User root
    KexAlgorithms curve25519-sha256
    IdentityFile $MACHINES/key
    StrictHostKeyChecking no
    UserKnownHostsFile /dev/null
END
    ip netns add "$SPACE-op"
    ip -n "$SPACE-op" link set lo up
    for net in ssh visible private; do
        ip -n "$SPACE-op" link add "$net" type bridge forward_delay 0
        ip -n "$SPACE-op" link set "$net" up
    done
    ip -n "$SPACE-op" addr add 192.168.121.254/24 dev ssh
    ip -n "$SPACE-op" addr add 192.168.56.254/24 dev visible
    sed -n 's/.*{name: \([a-z0-9]*\),.* host: \([0-9]*\).*/\1 \2/p' "$1" >"$MACHINES/list"
    while read -r name host; do
        ip netns add "$SPACE-$name"
        ip -n "$SPACE-$name" link set lo up
        plug "$name" ssh "192.168.121.$host"
        plug "$name" visible "192.168.56.$host"
        plug "$name" private "192.168.57.$host"
        machine_silence "$name"
        ssh-keygen -q -t ed25519 -N '' -f "$MACHINES/$name.host" <<<y
        truncate --size 256M "$MACHINES/disk/$name.image"
        mkfs.ext4 -q "$MACHINES/disk/$name.image"
        mkdir "$MACHINES/disk/$name"
        mount -o loop "$MACHINES/disk/$name.image" "$MACHINES/disk/$name"
        mkdir "$MACHINES/disk/$name/libexec"
        ln -s "$(dirname "$(dirname "$REHOME")")/../node/main" "$MACHINES/disk/$name/libexec/rehome"
        sync --file-system "$MACHINES/disk/$name"
        printf 'Host %s\n    HostName 192.168.121.%s\n' "$name" "$host" >>"$MACHINES/ssh"
    done <"$MACHINES/list"
    cat >"$MACHINES/power" <<END
#!/usr/bin/env bash
MACHINES=$MACHINES SPACE=$SPACE
$(declare -f machine_on machine_silence machine_off disk_freeze disk_return)
"machine_\$1" "\$2"
END
    chmod +x "$MACHINES/power"
}

# plug MACHINE NETWORK ADDRESS
plug() {
    ip -n "$SPACE-op" link add "$2$((++plugs))" type veth peer name "$2" netns "$SPACE-$1"
    ip -n "$SPACE-op" link set "$2$plugs" master "$2" up
    ip -n "$SPACE-$1" addr add "$3/24" dev "$2"
    ip -n "$SPACE-$1" link set "$2" up
}

# Boots a machine. Its monotonic clock starts at a random value, as after a real boot.
machine_on() {
    local boot=$((1000 + RANDOM))
    ip netns exec "$SPACE-$1" nft flush ruleset
    nsenter --net="/run/netns/$SPACE-$1" unshare --mount --pid --time --monotonic "$boot" --fork --kill-child --mount-proc sh -c "
        mount --make-rprivate / && mount --bind '$MACHINES/disk/$1' '$MACHINES/there' &&
        mount -t tmpfs none /run && mkdir -p /run/sshd &&
        exec /usr/sbin/sshd -D -e -f '$MACHINES/sshd' -h '$MACHINES/$1.host'" </dev/null >>"$MACHINES/$1.log" 2>&1 3>&- &
    echo $! >"$MACHINES/$1.pid"
    disown
}

# The namespace outlives the machine. Without these rules its kernel would close and refuse connections, as no machine does that is off.
machine_silence() {
    ip netns exec "$SPACE-$1" nft 'flush ruleset
        add table inet off; add chain inet off out { type filter hook output priority 0; policy drop; }
        add table arp off; add chain arp off out { type filter hook output priority 0; policy drop; }'
}

# Cuts the power: the machine's processes and connections, its unsynced writes, its firewall rules and its slow links are lost.
machine_off() {
    local device
    machine_silence "$1"
    kill -KILL "$(cat "$MACHINES/$1.pid")"
    for device in lo visible private; do
        tc -n "$SPACE-$1" qdisc del dev "$device" clsact 2>/dev/null || true
    done
    while [ -n "$(ip netns pids "$SPACE-$1")" ]; do sleep 0.01; done
    disk_freeze "$MACHINES/disk/$1"
    disk_return "$MACHINES/disk/$1"
}

# disk_freeze FOLDER: the disk there takes no more writes, and loses those that are not synced (EXT4_IOC_SHUTDOWN).
disk_freeze() { python3 -c 'import fcntl, os, sys; fcntl.ioctl(os.open(sys.argv[1], 0), 0x8004587d, b"\2\0\0\0")' "$1"; }

# disk_return FOLDER: mounts what is left of FOLDER.image. The image is copied, because other namespaces may keep it mounted.
disk_return() {
    cp --sparse=always "$1.image" "$1.kept"
    umount "$1"
    mv "$1.kept" "$1.image"
    mount -o loop "$1.image" "$1"
}

# Powers a machine on without `rehome start`.
machine_back() {
    machine_on "$1"
    eventually 10 on "$1" true
}

# machine_anew NAME: replaces a machine by one that has only the programs.
machine_anew() {
    machine_off "$1"
    rm -r "${MACHINES:?}/disk/$1"/{etc,var}
    machine_on "$1"
    eventually 10 on "$1" true
}

machines_up() {
    local name
    while read -r name _; do
        machine_on "$name"
    done <"$MACHINES/list"
    while read -r name _; do
        eventually 10 on "$name" true
    done <"$MACHINES/list"
}

machines_remove() {
    local name space
    [ -n "${SPACE:-}" ] || return 0
    while read -r name _; do
        ! kill -0 "$(cat "$MACHINES/$name.pid")" 2>/dev/null || machine_off "$name"
        umount "$MACHINES/disk/$name"
    done <"$MACHINES/list"
    for space in $(ip netns list | sed -n "s/^\($SPACE-[a-z0-9]*\).*/\1/p"); do
        ip netns del "$space"
    done
}

# on MACHINE COMMAND...
on() {
    local name=$1
    shift
    ip netns exec "$SPACE-op" ssh -n -F "$MACHINES/ssh" -o LogLevel=ERROR -o ConnectTimeout=5 "$name" "$@ # by hand"
}

# there MACHINE COMMAND...: runs a command in the machine's network, without ssh.
there() { ip netns exec "$SPACE-$1" "${@:2}"; }

lose_ssh() {
    there "$1" nft 'add table inet wall; add chain inet wall c { type filter hook input priority 0; }
        add rule inet wall c tcp dport 22 reject with tcp reset'
}
regain_ssh() { there "$1" nft 'add table inet wall; delete table inet wall'; }

# rehome ARGUMENTS...: runs the command in the operator's namespace, which reaches the machines' networks and disks.
rehome() {
    nsenter --net="/run/netns/$SPACE-op" "$REHOME" "$@"
}
