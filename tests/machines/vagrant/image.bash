# image: a disk image of the kind that Debian publishes, made on the spot and tuned for emulated machines.
#
# Like Debian's, it is a compressed qcow2 of 3 GiB with Debian 13, a GPT whose last partition is the root, GRUB, cloud-init,
# netplan and systemd-networkd, and with no user, host key or network configuration. Unlike Debian's, it has what rehome's
# packages depend on, because the guests have no internet, and it leaves out what only makes an emulated boot slow.
#
#   image_make PACKAGE...    print the folder that has the image and its SHA512SUMS. It is made once for each list of what
#                            the .deb files PACKAGE depend on, and all clones share it.

# shellcheck source=tests/machines/packages/root.bash
source tests/machines/packages/root.bash

image_cache=${XDG_CACHE_HOME:-$HOME/.cache}/rehome/vagrant/images
image_name=debian-13-generic-amd64.qcow2

image_packages=systemd-sysv,dbus,udev,kmod,linux-image-cloud-amd64,grub-pc-bin,cloud-init,cloud-guest-utils,netplan.io,e2fsprogs
image_packages+=,openssh-server,sudo,iproute2,nftables,init-system-helpers

# Each of these units costs an emulated machine a second of its boot, or more.
image_needless=(getty@tty1.service getty-static.service serial-getty@ttyS0.service systemd-udev-settle.service
    systemd-pstore.service kmod-static-nodes.service modprobe@{configfs,dm_mod,drm,efi_pstore,fuse,loop}.service
    systemd-{binfmt,journal-flush,network-generator,random-seed,sysusers,modules-load,hostnamed,remount-fs}.service
    systemd-{tmpfiles-setup-dev,tmpfiles-setup-dev-early,udev-load-credentials,journal-catalog-update,hwdb-update}.service
    grub-common.service systemd-networkd-persistent-storage.service
    ldconfig.service e2scrub_reap.service systemd-tmpfiles-clean.timer proc-sys-fs-binfmt_misc.automount
    dev-{hugepages,mqueue}.mount sys-kernel-{config,debug,tracing}.mount sys-fs-fuse-connections.mount)

# The time stamp counter is the only clock that an emulated machine reads cheaply, and the kernel's watchdog would distrust it
# when five machines share two cores.
image_kernel="root=/dev/vda1 rw console=ttyS0 quiet mitigations=off 8250.nr_uarts=1 random.trust_cpu=on init_on_alloc=0"
image_kernel+=" tsc=reliable clocksource=tsc hpet=disable nowatchdog rcupdate.rcu_expedited=1 apparmor=0 audit=0 no_timer_check"
image_kernel+=" preempt=none cryptomgr.notests module_blacklist=kvm,kvm_amd,evdev,button,serio_raw"

# The first sectors of the partitions, as in Debian's image.
image_grub_sector=2048
image_root_sector=262144

# Debian's boot configuration finds the root by these.
image_partition_id=7e400000-0000-4000-8000-000000000001
image_file_system_id=7e400000-0000-4000-8000-000000000002

# Starting a program costs an emulated machine a tenth of a second or more. Vagrant gives two dozen commands to a machine, each
# to a login shell in sudo in a login shell.
image_speed_up_commands() {
    local root=$1

    echo 'export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' >"$root/etc/profile"
    rm -f "$root"/etc/profile.d/* "$root"/{root,etc/skel}/.{profile,bashrc}

    printf '%s sufficient pam_permit.so\n' auth account session | tee "$root/etc/pam.d/sudo" >"$root/etc/pam.d/sshd"
    echo 'Defaults !syslog, !pam_session, !pam_setcred, !use_pty' >"$root/etc/sudoers.d/swift"
    echo 'KexAlgorithms curve25519-sha256,ecdh-sha2-nistp256' >"$root/etc/ssh/sshd_config.d/swift.conf"
    echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/swift"

    # hostnamectl takes twenty seconds. Without it, Vagrant uses hostname(1).
    rm "$root/usr/bin/hostnamectl"
}

image_speed_up_boot() {
    local root=$1

    # cloud-init and netplan wait for the network as they do in Debian's image.
    root_quiet "$root" "${image_needless[@]}"
    rm "$root/etc/systemd/system/systemd-networkd-wait-online.service"
    find "$root/usr/lib/systemd/system-generators" ! -type d ! -name 'cloud-init*' ! -name 'netplan*' -delete

    # Only the network links and the disks need udev. The kernel makes the other devices.
    find "$root/usr/lib/udev/rules.d" -type f ! -name 50-udev-default.rules ! -name 75-net-description.rules \
        ! -name 80-net-setup-link.rules ! -name 99-systemd.rules -delete
    mkdir "$root/etc/systemd/system/systemd-udev-trigger.service.d" || return
    printf '%s\n' '[Service]' ExecStart= 'ExecStart=udevadm trigger --action=add --subsystem-match=net --subsystem-match=block' \
        >"$root/etc/systemd/system/systemd-udev-trigger.service.d/needed.conf"
}

# The initrd only mounts the disk. Debian's own takes longer than the rest of the boot.
image_initrd() {
    local root=$1 tree=$2 kernel path
    kernel=$(basename "$root"/lib/modules/*)
    mkdir -p "$tree"/{bin,modules,dev,root}
    cp /bin/busybox "$tree/bin/busybox"

    chroot "$root" modprobe --set-version "$kernel" --show-depends --all virtio_pci virtio_blk ext4 virtio_net >"$tree/found" || return
    while IFS= read -r path; do
        xz --decompress --stdout "$root$path" >"$tree/modules/$(basename "$path" .xz)" || return
        basename "$path" .xz
    done < <(awk '$1 == "insmod" && !seen[$2]++ { print $2 }' "$tree/found") >"$tree/modules/order"

    cat >"$tree/init" <<'INIT'
#!/bin/busybox sh
busybox=/bin/busybox
$busybox mount -t devtmpfs dev /dev
while read -r module; do $busybox insmod "/modules/$module"; done </modules/order
until [ -b /dev/vda1 ]; do $busybox usleep 10000; done
$busybox mount -t ext4 -o noinit_itable /dev/vda1 /root
exec $busybox switch_root /root /sbin/init
INIT
    chmod +x "$tree/init"

    rm -f "$root"/boot/initrd*
    (cd "$tree" && find . | cpio --create --format=newc --quiet) >"$root/boot/initrd"
}

image_configure() {
    local root=$1
    chroot "$root" systemctl enable --quiet systemd-networkd.service ssh.service || return
    image_speed_up_commands "$root" && image_speed_up_boot "$root" || return

    mkdir -p "$root/boot/grub"
    printf '%s\n' "linux /boot/$(basename "$root"/boot/vmlinuz-*) $image_kernel" 'initrd /boot/initrd' boot >"$root/boot/grub/grub.cfg"
    chroot "$root" grub-mkimage --format i386-pc --output /boot/grub/core.img --prefix '(hd0,gpt1)/boot/grub' \
        biosdisk part_gpt ext2 normal linux || return

    image_forget_identity "$root"
    echo '127.0.0.1 localhost' >"$root/etc/hosts"
    rm -rf "$root"/var/cache/apt/archives/*.deb "$root"/usr/share/{doc,man,locale}/*
}

image_forget_identity() {
    : >"$1/etc/hostname"
    : >"$1/etc/machine-id"
    rm -f "$1"/etc/ssh/ssh_host_* "$1"/var/lib/dbus/machine-id
}

# image_put DISK OFFSET: write the standard input into DISK at that byte.
image_put() { dd of="$1" oflag=seek_bytes seek="$2" conv=notrunc status=none; }

image_sector_number() { ruby -e 'print [Integer(ARGV[0])].pack("Q<")' "$1"; }

# grub-install would need a loop device, so GRUB's two parts are written here. The boot sector has the place of the core at
# byte 92, and the first sector of the core has the place of its other sectors at byte 500.
image_disk() {
    local root=$1 disk=$2 core=$((image_grub_sector * 512)) sectors=$((3 * 2 ** 21 - image_root_sector - 2048))

    truncate --size 3G "$disk" || return
    sfdisk --quiet "$disk" <<TABLE || return
label: gpt
${disk}14 : start=$image_grub_sector, size=6144, type="BIOS boot"
${disk}15 : start=8192, size=253952, type="EFI System"
${disk}1 : start=$image_root_sector, size=$sectors, type="Linux root (x86-64)", uuid=$image_partition_id
TABLE
    mkfs.ext4 -q -F -U "$image_file_system_id" -d "$root" -E "offset=$((image_root_sector * 512))" "$disk" "$((sectors / 2))k" || return

    head -c 440 "$root/usr/lib/grub/i386-pc/boot.img" | image_put "$disk" 0 &&
        image_sector_number "$image_grub_sector" | image_put "$disk" 92 &&
        image_put "$disk" "$core" <"$root/boot/grub/core.img" &&
        image_sector_number $((image_grub_sector + 1)) | image_put "$disk" $((core + 500))
}

# image_cached KEY COMMAND...: print the folder of the image whose root file system `COMMAND... FOLDER` makes, once for each KEY.
image_cached() (
    local folder work=$image_cache/making
    folder=$image_cache/$(cat tests/machines/vagrant/image.bash tests/machines/packages/root.bash - <<<"$1" | sha256sum | cut -c 1-12)
    mkdir -p "$image_cache" && exec 9>"$image_cache.lock" && flock 9 || return

    if [ ! -d "$folder" ]; then
        rm -rf --one-file-system "$work"
        mkdir -p "$work/published"
        {
            "${@:2}" "$work/root" && image_disk "$work/root" "$work/disk" &&
                qemu-img convert -c -f raw -O qcow2 -o compat=1.1 "$work/disk" "$work/published/$image_name" &&
                (cd "$work/published" && sha512sum "$image_name" >SHA512SUMS) && mv "$work/published" "$folder"
        } >&2 || return
        rm -rf --one-file-system "$work"
    fi

    echo "$folder"
)

# image_root INCLUDE FOLDER
image_root() { root_make "$2" "$1" trixie && image_configure "$2" && image_initrd "$2" "$2.initrd"; }

image_make() {
    local include
    include=$image_packages,$(root_depends "$@")
    image_cached "$include" image_root "$include"
}
