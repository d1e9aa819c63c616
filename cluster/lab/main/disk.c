/* rehome-disk: the disk of one process (disk_fs.h), for deploy/faults/disk.
 *
 *     rehome-disk FOLDER mount | unmount     does nothing if the folder is already in that state
 *     rehome-disk FOLDER FAULT [LATENCY]     a disk fault, `none`, or `power`
 *
 * The second form prints how many writes the previous fault refused. */
#include "cluster/lab/main/disk_fs.h"
#include "node/base/fault.h"

#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <linux/magic.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <sysexits.h>
#include <unistd.h>

static bool send_order(const char *folder, struct disk_fs_order *order)
{
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    bool taken = ioctl(fd, DISK_FS_ORDER, order) == 0;
    int error = errno;
    close(fd);
    errno = error;
    return taken;
}

/* A mount whose FUSE server was killed (ENOTCONN) hides the folder, so it is unmounted here. */
static bool is_mounted(const char *folder)
{
    struct statfs fs;
    struct statx st;
    if (statfs(folder, &fs) != 0) {
        if (errno == ENOTCONN && umount2(folder, MNT_DETACH) != 0) {
            err(EX_OSERR, "cannot unmount %s", folder);
        }
        return false;
    }

    return fs.f_type == FUSE_SUPER_MAGIC && statx(AT_FDCWD, folder, 0, 0, &st) == 0 &&
           (st.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

/* The FUSE server would keep running while any namespace has a copy of the mount, so kill it. That
 * is safe, because it buffers no writes. */
static int unmount(const char *folder)
{
    struct disk_fs_order order = {.fault = FAULT_NONE};
    if (!send_order(folder, &order) || umount2(folder, MNT_DETACH) != 0) {
        err(EX_OSERR, "cannot unmount %s", folder);
    }

    (void)kill(order.pid, SIGKILL);
    return EX_OK;
}

/* The kernel caches a file's size for a second; make it fetch the size again after a power loss. */
static int refresh_attributes(const char *path, const struct stat *, int)
{
    struct statx st;
    (void)statx(AT_FDCWD, path, AT_STATX_FORCE_SYNC, STATX_BASIC_STATS, &st);
    return 0;
}

int main(int argc, char **argv)
{
    if (argc < 3) {
        errx(EX_USAGE, "this is started by `rehome up --disks`");
    }

    const bool mounted = is_mounted(argv[1]);
    if (strcmp(argv[2], "mount") == 0) {
        if (mounted) {
            return EX_OK;
        }
        return disk_fs_serve(argv[1]);
    }
    if (strcmp(argv[2], "unmount") == 0) {
        if (!mounted) {
            return EX_OK;
        }
        return unmount(argv[1]);
    }

    struct disk_fs_order order = {.fault = (int32_t)fault_named(argv[2]),
                                  .latency_us = argc > 3 ? strtoll(argv[3], NULL, 10) : 0};
    if (!mounted && order.fault != FAULT_NONE) {
        errx(EX_IOERR, "%s: no rehome disk is mounted there", argv[1]);
    }
    if (mounted && !send_order(argv[1], &order)) {
        errx(EX_IOERR, "%s: %s", argv[1], strerror(errno));
    }

    if (order.fault == FAULT_POWER) {
        (void)ftw(argv[1], refresh_attributes, 8);
    }

    printf("%lld\n", (long long)order.refused);
    return EX_OK;
}
