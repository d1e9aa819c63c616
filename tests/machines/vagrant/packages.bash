# packages: the Debian 13 packages of this tree, for guests that have no internet and are too slow to compile.
#
# A root file system of Debian 13 stands in for the first machine: it gets the same sources (deploy/vagrant/kit.rb) and runs
# the same script in the same memory. The root keeps what it compiled, and all clones take turns with it.
#
#   packages_make    put them into build/packages, and print the names of the two that a machine installs
#   packages_memory  print the MiB that the build may take

# shellcheck source=tests/machines/packages/root.bash
source tests/machines/packages/root.bash

packages_root=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/vagrant/builder

# What the kernel, the system and a running node take of the first machine. tests/machines/vagrant/run checks it there.
packages_system_mib=224

# Prints the digest of the sources. Only files whose content changed get a new mtime, so only they are compiled again.
packages_send_sources() {
    local unpacked result
    unpacked=$(mktemp -d) || return

    ruby -r ./deploy/vagrant/kit -e '
        sources = Rehome::Kit.sources(".")
        File.open(ARGV[0], "wb") { |file| Rehome::Kit.write(file, sources) }
        puts Rehome::Kit.digest(sources)' "$unpacked.tar" &&
        tar --extract --touch --file "$unpacked.tar" --directory "$unpacked" &&
        rsync --recursive --perms --checksum --delete --exclude=/build "$unpacked/" "$packages_root/rehome/"
    result=$?

    rm -rf "$unpacked" "$unpacked.tar"
    return "$result"
}

packages_memory() {
    ruby -r ./deploy/vagrant/plan -e '
        puts Rehome::Plan.new("deploy/topologies/vagrant.yaml").machines.first.memory - Integer(ARGV[0])' "$packages_system_mib"
}

# packages_limited MIB COMMAND...: run the command in a control group with that much memory and no swap.
packages_limited() {
    local group result
    local -A limits
    if [ -d /sys/fs/cgroup/memory ]; then
        group=/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)/rehome-build-$$
        limits=([limit_in_bytes]=$1M [swappiness]=0)
    else
        group=/sys/fs/cgroup/rehome-build-$$
        limits=([max]=$1M [swap.max]=0)
    fi

    mkdir "$group" || return
    (
        for name in "${!limits[@]}"; do
            echo "${limits[$name]}" >"$group/memory.$name" || exit
        done
        echo "$BASHPID" >"$group/cgroup.procs" && "${@:2}"
    )
    result=$?

    if grep -qs '^oom_kill [1-9]' "$group"/memory.{oom_control,events}; then
        echo "The build does not fit $1 MiB. The memory of the first machine is set in deploy/vagrant/plan.rb."
        result=1
    fi
    rmdir "$group"
    return "$result"
}

# packages_build DIGEST: with the first machine's memory and its two processors; nproc obeys OMP_NUM_THREADS. The compiler cache is
# the root's own, so every object in it was compiled within that memory.
packages_build() {
    rm -rf "$packages_root/rehome/build/packages"
    packages_limited "$(packages_memory)" root_enter "$packages_root" env OMP_NUM_THREADS=2 DPKG_DEB_THREADS_MAX=2 \
        /rehome/deploy/vagrant/machine/build "$1"
}

packages_make() (
    local digest built=$packages_root/rehome/build/packages
    mkdir -p "${packages_root%/*}" build/packages && exec 9>"$packages_root.lock" && flock 9 || return

    if [ ! -f "$packages_root.done" ]; then
        root_make "$packages_root" ca-certificates trixie >&2 && touch "$packages_root.done" || return
    fi

    digest=$(packages_send_sources) || return
    compgen -G "$built/rehome_*~tree${digest}_*.changes" >/dev/null || packages_build "$digest" >&2 || return

    cp "$built"/*"~tree$digest"_*.{deb,changes} build/packages/ || return
    printf '%s\n' build/packages/rehome{-node,}_*"~tree$digest"_*.deb
)
