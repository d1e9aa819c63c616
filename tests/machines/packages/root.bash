# root: a root file system of a Debian release, for tests that need a system of their own.
#
#   root_suite                        this machine's release
#   root_depends PACKAGE...           what .deb files PACKAGE depend on, but for each other, as mmdebstrap wants it
#   root_make FOLDER INCLUDE SUITE... make one in FOLDER of the first SUITE, with the packages INCLUDE; it has the other
#                                     suites for sources, too. What was said is in FOLDER.log
#   root_quiet FOLDER UNIT...         nobody logs in there, and nothing happens by the clock; UNITs are off, too
#   root_enter FOLDER COMMAND...      run a command there, as root; all that it started ends with it

# shellcheck disable=SC1091 # a file of the system
root_suite() { (. /etc/os-release && echo "$VERSION_CODENAME"); }

root_depends() {
    local file
    for file; do dpkg-deb --field "$file" Depends; done | tr ',' '\n' | sed -e 's/(.*//' -e 's/|.*//' -e 's/ //g' |
        grep -v '^rehome' | sort -u | paste -sd,
}

# Where this machine has its own release from, there are the others, too.
root_make() {
    local folder=$1 include=$2 suite expiry
    shift 2
    rm -rf --one-file-system "$folder"
    mkdir -p "$(dirname "$folder")"
    for suite; do
        # shellcheck source=deploy/provision/packages
        (source deploy/provision/packages && derived /etc/apt "$(root_suite)" "$suite" && echo) || return
    done >"$folder.sources"

    # A machine whose archive is a snapshot accepts lists that have expired. The root has the same archive, so it gets the same setting.
    expiry=$(apt-config dump Acquire::Check-Valid-Until)
    mmdebstrap --variant=apt --dpkgopt=force-unsafe-io ${expiry:+"--aptopt=$expiry"} --include="$include" \
        "$1" "$folder" "$folder.sources" >"$folder.log" 2>&1 || { tail -n 20 "$folder.log"; return 1; }
    rm -f "$folder"/etc/hostname "$folder"/etc/resolv.conf
}

root_quiet() {
    local unit root=$1
    shift
    for unit in apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer fstrim.timer systemd-logind.service \
        systemd-timesyncd.service systemd-networkd-wait-online.service "$@"; do
        ln -sf /dev/null "$root/etc/systemd/system/$unit"
    done
}

# With the names of this machine's network; the rest of what a container has is there as it is here.
# The folder is moved onto /, because tests and podman cannot make or enter mount namespaces in a plain chroot.
root_enter() {
    local root=$1
    shift
    cp -L /etc/resolv.conf "$root/etc/resolv.conf"
    # shellcheck disable=SC2016 # for the shell in there
    unshare --mount --pid --fork --kill-child sh -c 'cd "$0" && mount --rbind . . && cd "$PWD" &&
        mount --rbind /dev dev && mount --rbind /sys sys && mount -t proc proc proc && mount -t tmpfs tmpfs tmp &&
        mount --no-mtab --move . / && exec chroot . "$@"' "$root" \
        env -i HOME=/root LC_ALL=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"
}
