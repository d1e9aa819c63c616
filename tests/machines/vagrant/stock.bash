# stock: a disk image of Debian 13's own packages and settings, as a likeness of the `generic` image that Debian publishes.
#
# Unlike that of image.bash, nothing in it is tuned: it has Debian's kernel, initramfs, GRUB, PAM, udev and logind, and lacks package
# lists and most of what rehome depends on. It differs from the published file in that mmdebstrap makes it, and only a BIOS boots it.
#
#   stock_make    print the folder that has the image and its SHA512SUMS. It is made once, and all clones share it.

# shellcheck source=tests/machines/vagrant/image.bash
source tests/machines/vagrant/image.bash

stock_packages=(linux-image-amd64 grub-cloud-amd64 cloud-init cloud-guest-utils cloud-initramfs-growroot netplan.io
    init libpam-systemd polkitd apparmor systemd-resolved systemd-timesyncd libnss-resolve libnss-myhostname linux-sysctl-defaults
    openssh-server ssh-import-id sudo e2fsprogs dosfstools zstd xz-utils apt-utils apt-listchanges unattended-upgrades ca-certificates
    netbase iptables iputils-ping bind9-host curl socat tcpdump traceroute ethtool pciutils psmisc uuid-runtime
    bash-completion less man-db manpages nano reportbug screen vim vim-tiny whiptail)

# stock_put FILE LINE...
stock_put() { printf '%s\n' "${@:2}" | install -D -m 644 /dev/stdin "$1"; }

# grub-mkconfig asks grub-probe about the disk, which does not exist yet. This one answers for it.
stock_grub() {
    local root=$1
    stock_put "$root/etc/default/grub.d/10_cloud.cfg" GRUB_DISABLE_LINUX_UUID=true GRUB_DISABLE_LINUX_PARTUUID= GRUB_TIMEOUT=0
    stock_put "$root/run/grub/grub-mkconfig_lib" 'export grub_probe=/run/grub/probe' '. /usr/lib/grub/grub-mkconfig_lib'
    install /dev/stdin "$root/run/grub/probe" <<PROBE
#!/bin/sh
case "\$*" in
    *=compatibility_hint*) echo hd0,gpt1 ;;
    *=device*) echo PARTUUID=$image_partition_id ;;
    *=partuuid*) echo $image_partition_id ;;
    *=partmap*) echo gpt ;;
    *=fs_uuid*) echo $image_file_system_id ;;
    *=fs*) echo ext2 ;;
esac
PROBE

    mkdir -p "$root/boot/grub" && cp -r "$root/usr/lib/grub/i386-pc" "$root/boot/grub/" || return
    pkgdatadir=/run/grub chroot "$root" grub-mkconfig >"$root/boot/grub/grub.cfg" || return
    chroot "$root" grub-mkimage --format i386-pc --output /boot/grub/core.img --prefix '(,gpt1)/boot/grub' biosdisk part_gpt ext2
}

stock_configure() {
    local root=$1
    rm -f "$root/etc/dpkg/dpkg.cfg.d/99mmdebstrap"
    stock_put "$root/etc/default/locale" LANG=C.UTF-8
    stock_put "$root/etc/modprobe.d/blacklist.conf" 'blacklist pcspkr' 'blacklist floppy'
    stock_put "$root/etc/fstab" "PARTUUID=$image_partition_id / ext4 rw,discard,errors=remount-ro,x-systemd.growfs 0 1"
    chroot "$root" systemctl enable --quiet systemd-networkd.service systemd-resolved.service || return
    ln -sf ../run/systemd/resolve/stub-resolv.conf "$root/etc/resolv.conf"
    stock_grub "$root" || return

    image_forget_identity "$root"
    rm -rf "${root:?}"/{run,var/cache/apt,var/lib/apt/lists}/*
}

stock_root() {
    root_make "$1" "$(IFS=, && echo "${stock_packages[*]}")" trixie trixie-updates && stock_configure "$1"
}

stock_make() { image_cached "$(cat tests/machines/vagrant/stock.bash)" stock_root; }
