/* rehome-disk: the disk of one process (disk_fs.h), for deploy/faults/disk.
 *
 *     rehome-disk FOLDER mount | unmount     unless it is so already
 *     rehome-disk FOLDER FAULT [LATENCY]     a fault of a disk, `none`, or `power`
 *
 * The last prints how many writes the fault before it refused. */
#include "node/base/fault.h"
#include "node/main/disk_fs.h"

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

static bool give(const char *folder, struct disk_fs_order *order)
{
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool taken = fd >= 0 && ioctl(fd, DISK_FS_ORDER, order) == 0;
    int error = errno;
    if (fd >= 0) {
        close(fd);
    }
    errno = error;
    return taken;
}

/* One whose server was killed hides the folder: it goes. */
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

/* The server would stay for as long as any namespace has a copy of the mount. It holds nothing
 * back, so it may be killed. */
static int unmount(const char *folder)
{
    struct disk_fs_order order = {.fault = FAULT_NONE};
    if (!give(folder, &order) || umount2(folder, MNT_DETACH) != 0) {
        err(EX_OSERR, "cannot unmount %s", folder);
    }
    (void)kill(order.pid, SIGKILL);
    return EX_OK;
}

/* The kernel remembers for a second how long a file was. */
static int ask_anew(const char *path, const struct stat *known, int kind)
{
    (void)known, (void)kind;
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
        return mounted ? EX_OK : disk_fs_serve(argv[1]);
    }
    if (strcmp(argv[2], "unmount") == 0) {
        return mounted ? unmount(argv[1]) : EX_OK;
    }
    struct disk_fs_order order = {.fault = (int32_t)fault_named(argv[2]),
                                  .latency_us = argc > 3 ? strtoll(argv[3], NULL, 10) : 0};
    if (mounted ? !give(argv[1], &order) : order.fault != FAULT_NONE) {
        errx(EX_IOERR, "%s: %s", argv[1],
             mounted ? strerror(errno) : "no rehome disk is mounted there");
    }
    if (order.fault == FAULT_POWER) {
        (void)ftw(argv[1], ask_anew, 8);
    }
    printf("%lld\n", (long long)order.refused);
    return EX_OK;
}
