#!/usr/bin/env bats
# What the provisioner writes survives a power cut. Its scripts run in an overlay of this system, whose changes go to a disk of their own.

# bats file_tags=no-program
bats_require_minimum_version 1.5.0
load machines

setup() {
    losetup --find >/dev/null 2>&1 || skip "loop devices are for root"
    command -v nft >/dev/null || skip "nft is not installed"
    deploy=$BATS_TEST_DIRNAME/../../deploy
    cd "$BATS_TEST_TMPDIR"

    truncate --size 256M disk.image
    mkfs.ext4 -q disk.image
    mkdir disk root
    mount -o loop disk.image disk
    mkdir disk/{upper,work}
}

teardown() { ! mountpoint -q "$BATS_TEST_TMPDIR/disk" || umount "$BATS_TEST_TMPDIR/disk"; }

# on_machine SCRIPT: runs it in the overlay, and cuts the power before the overlay is unmounted, which would sync it.
on_machine() {
    # shellcheck disable=SC2016 # for the inner shell
    unshare --mount --net bash -ec "$(declare -f disk_freeze)"'
        mount -t overlay none -o lowerdir=/,upperdir=disk/upper,workdir=disk/work root
        mount -t tmpfs none root/run
        mount --rbind /dev root/dev
        mkdir -p root/run/{rehome,bin} root/home/user
        cp bin/* root/run/bin/
        [ ! -d kit ] || cp -r kit root/home/user/.rehome
        chroot root env -i HOME=/home/user PATH=/run/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -ec "cd; $0"
        disk_freeze disk' "$1"
    disk_return disk
}

@test "the files of both steps of the provisioner survive a power cut right after it" {
    mkdir bin kit
    printf '#!/bin/sh\nexec "$@"\n' >bin/sudo
    printf '#!/bin/sh\nexit 255\n' >bin/ssh
    cp "$deploy"/vagrant/machine/* kit/
    printf '#!/bin/sh\n' >kit/packages
    chmod +x bin/*
    for name in key key.pub machines desk names third provider power-hints topology.yaml sources machine ssh; do echo "the $name" >"kit/$name"; done
    : >kit/addresses

    on_machine .rehome/provision
    cmp kit/key disk/upper/home/user/.ssh/rehome
    cmp kit/ssh disk/upper/etc/ssh/ssh_config.d/rehome.conf
    cmp kit/rehome disk/upper/usr/local/bin/rehome
    cmp kit/sources disk/upper/srv/rehome/sources

    rm -r kit
    on_machine 'echo profile=slow >/srv/rehome/settings; /srv/rehome/start'
    grep -x 'the names' disk/upper/etc/hosts
    grep -x profile=slow disk/upper/srv/rehome/settings
}
