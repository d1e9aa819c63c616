# packages: the Debian 13 packages of this tree, for guests that have no internet and are too slow to compile.
#
# A root file system of Debian 13 stands in for the first machine: it gets the same sources (deploy/vagrant/kit.rb) and runs
# the same script. The root keeps what it compiled, and all clones take turns with it.
#
#   packages_make    put them into build/packages, and print the names of the two that a machine installs

# shellcheck source=tests/packages/root.bash
source tests/packages/root.bash

packages_root=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/vagrant/builder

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

# packages_build DIGEST: with the compiler cache of this machine.
packages_build() {
    local cache size
    cache=$(ccache --get-config cache_dir) && size=$(ccache --get-config max_size) || return
    mkdir -p "$cache" "$packages_root/ccache"
    rm -rf "$packages_root/rehome/build/packages"

    # shellcheck disable=SC2016 # for the shell in the other namespace
    unshare --mount bash -c 'mount --bind "$0" "$1/ccache" && source tests/packages/root.bash && root_enter "$@"' \
        "$cache" "$packages_root" env CCACHE_DIR=/ccache CCACHE_MAXSIZE="$size" DEB_BUILD_OPTIONS=noautodbgsym \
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
