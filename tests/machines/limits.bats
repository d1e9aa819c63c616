#!/usr/bin/env bats
# deploy/faults/starve under a real systemd, in a container that shares this machine's /usr.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0

setup() {
    command -v systemd-nspawn >/dev/null || skip "systemd-container is not installed"
    [ "$(id -u)" = 0 ] || skip "containers are for root"

    root=$BATS_TEST_TMPDIR/root
    units=$root/etc/systemd/system
    mkdir -p "$root/usr/lib" "$units/node.service.d"
    for folder in bin sbin lib lib64; do ln -s "usr/$folder" "$root/$folder"; done
    cp -L /etc/os-release "$root/etc/"
    echo root:x:0:0::/:/bin/sh >"$root/etc/passwd"
    tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
    cp "$BATS_TEST_DIRNAME/../../deploy/faults/starve" "$root/"
    printf '%s\n' '[Unit]' DefaultDependencies=no '[Service]' 'ExecStart=/bin/sleep 600' >"$units/node.service"

    groups=()
    for group in /sys/fs/cgroup{,/systemd,/unified}; do
        [ ! -f "$group/cgroup.procs" ] || groups+=("$group/rehome-test-$$")
    done
}

teardown() { [ "${#groups[@]}" = 0 ] || find "${groups[@]}" -depth -type d -delete; }

# in_container: runs the script on stdin while node.service runs, and prints its output.
in_container() {
    cat - <(echo 'echo end') >"$root/script"
    printf '%s\n' '[Unit]' DefaultDependencies=no {Wants,After}=node.service {Success,Failure}Action=exit-force \
        '[Service]' Type=oneshot 'ExecStart=/bin/sh -e /script' StandardOutput=file:/said >"$units/script.service"

    (
        for group in "${groups[@]}"; do mkdir "$group" && echo "$BASHPID" >"$group/cgroup.procs"; done
        exec timeout 300 systemd-nspawn --quiet --register=no --keep-unit --link-journal=no --private-network --bind-ro=/usr \
            --directory "$root" /usr/lib/systemd/systemd --system --unit=script.service
    ) </dev/null >&2 || true
    paste -sd ' ' "$root/said"
}

@test "undoing starve gives a unit the administrator's limits back, and leaves no file" {
    printf '[Service]\nCPUQuota=80%%\nMemoryMax=300M\n' >"$units/node.service.d/override.conf"

    run --separate-stderr in_container <<'END'
export UNIT=node.service STATE=/ CPU=2000 PID=1 KIND=starve_cpu
show() { systemctl show --value -p "$1" $UNIT; }

# A limit from a file.
sh /starve on; sh /starve on; show CPUQuotaPerSecUSec
sh /starve off; show CPUQuotaPerSecUSec
find /run/systemd/system.control -mindepth 1

# Limits of memory, set as `starve on` sets them: this container may count no memory.
mkdir -p /run/systemd/system.control/$UNIT.before-rehome-memory
systemctl set-property --runtime $UNIT MemoryMax=1G MemorySwapMax=0
KIND=starve_memory sh /starve off; show MemoryMax; show MemorySwapMax

# A limit that was set as rehome sets its own, with and without a fault.
rm /etc/systemd/system/node.service.d/override.conf
systemctl daemon-reload
systemctl set-property --runtime $UNIT CPUQuota=70%
sh /starve off; show CPUQuotaPerSecUSec
sh /starve on; sh /starve off; show CPUQuotaPerSecUSec
END
    echo "$output"
    [ "$output" = "20ms 800ms 314572800 infinity 700ms 700ms end" ]
}
