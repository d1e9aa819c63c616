# One test for every fault: note what the hosts and the registry hold, make the fault in a run, kill the run, heal, and compare.
# undo.bats runs it in network namespaces, and tests/machines/undo.bats on ssh hosts. Each of them sets the array COMMAND, which
# starts rehome, and defines `in_host NAME SCRIPT`, and the folder of a process as its host and this one see it: `folder_of NAME`, `on_disk NAME`.

all_kinds() { grep -oP '^    [PX]\([A-Z_]+, \K[a-z_]+' node/base/fault.h; }

# Every fault hits sub2 or pgb, so only their hosts are compared.
fields_of() {
    case $1 in
        service_*) echo "target: sub2, service: callmanager" ;;
        partition | one_way) echo "sides: sub2 / pgb" ;;
        private) echo "sides: pga / pgb" ;;
        slow) echo "sides: sub2 / pgb, latency: 5ms" ;;
        disk_slow) echo "target: sub2, latency: 5ms" ;;
        clock) echo "target: sub2, skew: +3s" ;;
        starve_cpu) echo "target: sub2, cpu: 50%" ;;
        starve_memory) echo "target: sub2, memory: 256m" ;;
        entry) echo "target: gw1" ;;
        *) echo "target: sub2" ;;
    esac
}

NETWORK_STATE='
    printf "%s\n" addr "route show table all" rule link | ip -4 -o -batch -
    tc qdisc
    nft list ruleset | grep -E "drop|reject|accept$" || true'

# What the publisher has applied. A backup would hide the keys of the workload.
registry() {
    grep -F '"config_written"' "$(on_disk pub)/events.jsonl" | grep -oP '"text":"\K[^"]*' |
        awk -F = '{ last[$1] = $2 } END { for (key in last) if (last[key] != "") print key "=" last[key] }' | sort
}

registry_is() { [ "$(registry | paste -sd ' ')" = "$1" ]; }
has_keys() { [[ "$(registry)" == *rehome-trial* ]]; }

state() {
    local name
    for name in "${HOSTS[@]}"; do in_host "$name" "$NETWORK_STATE"; done

    in_host sub2 "cd '$(folder_of sub2)' && read -r pid _ <pid
        grep -F \"\$PWD\" /proc/mounts; grep rehome- /proc/\$pid/cgroup; echo fault.*
        echo probe | timeout 10 dd of=probe conv=fsync status=none && echo the disk takes writes"

    registry
    "${COMMAND[@]}" status --json | jq -c '.healthy, .faults, .gone, (.nodes[] | [.name, .state, .services, .raft.member]), [.pg[].state]'
}

is_as_before() { diff "$BATS_TEST_TMPDIR/before" <(state); }

# Fails unless the cluster was healthy in this very reading. The kernel sets the state of a link up to a second after its carrier.
note_settled_state() {
    state | tee "$BATS_TEST_TMPDIR/before"
    grep -qx true "$BATS_TEST_TMPDIR/before" && ! grep -qP 'BROADCAST.*LOWER_UP.* state (?!UP)' "$BATS_TEST_TMPDIR/before"
}

# Gives the registry and a host something of the user's, and notes the state.
note_state() {
    "${COMMAND[@]}" forward 1060 1059 --quiet
    "${COMMAND[@]}" config set note.mine=kept --quiet
    in_host sub2 "ip route add 192.0.2.0/24 dev visible && nft 'add table inet mine; add chain inet mine c; add rule inet mine c accept'"

    eventually 20 registry_is "1060=1059 note.mine=kept"
    eventually 60 note_settled_state
}

# A fault that is only half made has a step.
is_under_way() {
    grep -q '"how"' "$REHOME_HOME"/clusters/*/faults.json && ! grep -q '"step"' "$REHOME_HOME"/clusters/*/faults.json && has_keys
}

# kill_run KIND [LINE]: plays a scenario with that fault and one more line, and kills it while the fault is on and the workload writes.
kill_run() {
    local step='{step: look_on, within: 10ms, text: a moment has passed}' player
    cat >"$BATS_TEST_TMPDIR/killed.yaml" <<END
name: killed
number: 0
title: A run that is killed
backends: [netns]
topology: small
target: leader
lose_quorum: true
triggers: [{name: crash, how: crash, text: unused}]
given: [{step: quorum, within: 60s, text: all nodes have a lease}]
when: [{step: faults, within: 15s, text: the fault came and went}]
then: [$step]
finally: [$step]
faults: [{at: 0s, for: 600s, fault: $1, $(fields_of "$1")}]
${2:-}
END

    "${COMMAND[@]}" scenario run "$BATS_TEST_TMPDIR/killed.yaml" --here --quiet 3>&- &
    player=$!
    eventually 60 is_under_way || { kill -KILL "$player" && return 1; }

    kill -KILL "$player"
    wait "$player" || [ $? = 137 ]
}

# heal_undoes KIND [LINE]
heal_undoes() {
    echo "== $*"
    kill_run "$@"
    "${COMMAND[@]}" heal --quiet
    eventually 60 is_as_before
}

# start_networkd NETNS RUN: systemd-networkd in that namespace, with the folder RUN as its /run. Sets $networkd to its pid.
# With a read-only /sys it does not wait for udev.
start_networkd() {
    # shellcheck disable=SC2016 # for the inner shell
    nsenter --net="/run/netns/$1" unshare --mount sh -ec \
        'mount --bind "$0" /run; mount -t sysfs -o ro none /sys; exec /lib/systemd/systemd-networkd' "$2" >&2 3>&- &
    networkd=$!
}

stop_networkd() {
    [ -z "${networkd:-}" ] || { kill "$networkd" && wait "$networkd"; } || true
    networkd=
}

# network_file RUN LINK ADDRESS
network_file() {
    printf '[Match]\nName=%s\n[Network]\nAddress=%s\nLinkLocalAddressing=no\n' "$2" "$3" |
        install -D -m 644 /dev/stdin "$1/systemd/network/10-$2.network"
}

has_address() { [ -n "$(ip -n "$1" -4 -o addr show to "$2")" ]; }
