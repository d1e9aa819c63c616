# engine: podman for tests, with a store and a Debian 13 base image of its own, so that no test pulls an image.
#
#   engine_possible    prints why this machine cannot run it, and fails
#   engine_start       configures podman through the environment, and exports REHOME_BASE_IMAGE
#
# The store is in ~/.cache/rehome/containers, so layers outlive a clone.

# shellcheck source=tests/machines/packages/root.bash
source tests/machines/packages/root.bash

engine_folder=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/containers
engine_base=localhost/rehome-test-base:13

engine_possible() {
    local tool
    [ "$(id -u)" = 0 ] || { echo "skip: the test's container engine needs root"; return 1; }
    for tool in podman runc mmdebstrap; do
        command -v "$tool" >/dev/null || { echo "skip: $tool is not installed"; return 1; }
    done
    unshare --mount --net true 2>/dev/null || { echo "skip: namespaces cannot be made here"; return 1; }
}

# These settings need neither systemd nor version 2 of control groups, and stay below a sandbox's hard limits.
engine_configure() {
    export CONTAINERS_CONF=$engine_folder/containers.conf CONTAINERS_STORAGE_CONF=$engine_folder/storage.conf
    cat >"$CONTAINERS_CONF.$$" <<CONF
[containers]
default_ulimits = ["nofile=20000:20000", "nproc=4096:4096"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_config_dir = "$engine_folder/networks"
CONF
    cat >"$CONTAINERS_STORAGE_CONF.$$" <<CONF
[storage]
driver = "overlay"
graphroot = "$engine_folder/store"
runroot = "/run/rehome-containers"
CONF

    # Replace the files atomically: another test may be reading them.
    mv "$CONTAINERS_CONF.$$" "$CONTAINERS_CONF" && mv "$CONTAINERS_STORAGE_CONF.$$" "$CONTAINERS_STORAGE_CONF"
}

# Builds the base image. Like debian:13-slim, it has apt but neither package lists nor documentation.
engine_import_base() {
    local root=$engine_folder/base
    ! podman image exists "$engine_base" || return 0

    root_make "$root" tzdata trixie || return
    rm -rf "$root"/usr/share/{doc,man,info,locale}/* "$root"/var/lib/apt/lists/* "$root"/var/cache/apt/*
    tar --create --directory "$root" . | podman import --quiet --change 'CMD ["bash"]' - "$engine_base" >/dev/null || return
    rm -rf --one-file-system "$root"
}

engine_start() {
    mkdir -p "$engine_folder" && engine_configure || return
    (flock 9 && engine_import_base) 9>"$engine_folder/lock" || return
    export REHOME_BASE_IMAGE=$engine_base
}
