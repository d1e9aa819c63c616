# A machine of the Vagrantfile as a container: Debian 13 with systemd and sshd. deploy/vagrant/docker.rb builds it, and writes
# packages.txt for it: what rehome is built with, so that the machines need no network once the image exists.
ARG BASE=docker.io/library/debian:13
FROM $BASE

# The engines pass http_proxy and its kin without an ARG. With one, the image's history would keep the proxy's password.
ARG REHOME_MIRROR=
COPY packages archive.bash packages.txt /lists/
RUN printf '%s\n' systemd systemd-sysv dbus openssh-server sudo iproute2 nftables procps >>/lists/packages.txt \
    && bash /lists/packages --image /lists/packages.txt \
    && apt-get clean \
    && rm -rf /var/lib/apt/lists/* /lists

# The kernel belongs to the host. These units would set its parameters, devices, modules, file systems or clock, or use its
# consoles. The timers are useless in a machine that lives for a day.
RUN systemctl mask \
        systemd-sysctl.service systemd-modules-load.service modprobe@.service kmod-static-nodes.service \
        systemd-udevd.service systemd-udev-trigger.service systemd-udevd-control.socket systemd-udevd-kernel.socket \
        systemd-binfmt.service proc-sys-fs-binfmt_misc.automount proc-sys-fs-binfmt_misc.mount \
        sys-kernel-config.mount sys-kernel-debug.mount sys-kernel-tracing.mount sys-fs-fuse-connections.mount dev-hugepages.mount \
        systemd-remount-fs.service systemd-random-seed.service systemd-pstore.service systemd-journald-audit.socket \
        systemd-timesyncd.service systemd-timedated.service \
        getty.target getty@.service console-getty.service systemd-logind.service systemd-firstboot.service \
        apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer fstrim.timer man-db.timer \
    && systemctl set-default multi-user.target

# Each machine makes its own identity at its first boot. Debian's container images forbid packages to start services.
RUN useradd --uid 1000 --create-home --shell /bin/bash --password '*' vagrant \
    && install -d -o vagrant -g vagrant /home/vagrant/.cache \
    && echo 'vagrant ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/vagrant \
    && rm -f /etc/ssh/ssh_host_* /var/lib/dbus/machine-id /usr/sbin/policy-rc.d \
    && echo LANG=C.UTF-8 >/etc/default/locale \
    && : >/etc/machine-id

COPY boot /usr/local/sbin/boot

ENV container=docker
STOPSIGNAL SIGRTMIN+3
CMD ["/bin/sh", "/usr/local/sbin/boot"]
