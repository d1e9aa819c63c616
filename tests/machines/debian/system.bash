# system: a Debian root file system in which this tree is built and tested.
#
# It is made once and kept in ~/.cache/rehome/NAME, where all clones take turns with it. The tree is mounted there, with
# build/releases/NAME.build as its build folder.
#
#   system_take NAME RELEASE [TOOL...]   wait for the turn; ends the script with a skip if this machine lacks root or a tool
#   the_root_file_system_is_made         the first test of each script
#   there COMMAND...                     run a command in the tree, on that system, with this machine's compiler cache
#   system_apt ARGUMENT...               apt-get there, without questions
#
# shellcheck disable=SC1091 # files beside this one
source tests/stages.bash
source tests/machines/packages/root.bash

system_take() {
    local tool
    release=$2
    folder=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/$1
    built=$PWD/build/releases/$1.build

    [ -z "${REHOME_RELEASE:-}" ] || { echo "skip: this is such a system already"; exit 0; }
    for tool in mmdebstrap unshare "${@:3}"; do
        command -v "$tool" >/dev/null || { echo "skip: $tool is not installed"; exit 0; }
    done
    unshare --mount true 2>/dev/null || { echo "skip: namespaces are for root"; exit 0; }

    mkdir -p "${folder%/*}" && exec 9>"$folder.lock" && flock 9 || exit 1
}

the_root_file_system_is_made() {
    [ ! -f "$folder.done" ] || return 0
    root_make "$folder" ca-certificates "$release" && touch "$folder.done"
}

there() {
    local cache size
    cache=$(ccache --get-config cache_dir) && size=$(ccache --get-config max_size) || return
    mkdir -p "$cache" "$built" "$folder"/{ccache,rehome}
    # shellcheck disable=SC2016 # for the shell in the other namespace
    unshare --mount sh -c 'mount --bind "$1" "$2/ccache" && mount --bind . "$2/rehome" && mount --bind "$0" "$2/rehome/build" &&
        shift && . tests/machines/packages/root.bash && root_enter "$@"' "$built" "$cache" "$folder" \
        env CCACHE_DIR=/ccache CCACHE_MAXSIZE="$size" REHOME_RELEASE="$release" REHOME_WERROR=ON \
        sh -c 'cd /rehome && exec "$@"' sh "$@"
}

system_apt() { there env DEBIAN_FRONTEND=noninteractive apt-get --quiet --yes --no-install-recommends "$@"; }
