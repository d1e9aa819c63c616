#define FUSE_USE_VERSION 312
#include "cluster/lab/main/disk_fs.h"

#include "cluster/lab/fault/unsynced.h"
#include "cluster/lab/main/disk_unnamed.h"
#include "node/base/fault.h"
#include "node/base/minmax.h"
#include "node/runtime/store/store_outside.h"

#include <dirent.h>
#include <err.h>
#include <errno.h>
#include <fnmatch.h>
#include <fuse.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#define THREADS_MAX 1000 /* every request that waits for a stalled disk holds a thread */
#define NAP_US      5000
#define SPARED      (UINT64_C(1) << 32) /* flag in a file handle: faults skip this file */

static struct {
    int under;     /* descriptor of the real folder, below the mount */
    bool bypassed; /* programs outside the namespace use that folder directly (store_outside.h) */
    atomic_int fault;
    atomic_int synced_fd; /* see was_just_synced; 0: none */
    _Atomic int64_t latency_us, refused;
    pthread_mutex_t lock; /* guards `unsynced`, and the writes that it tracks */
    struct unsynced unsynced;
} disk = {.lock = PTHREAD_MUTEX_INITIALIZER};

/* -- The faults. -- */

/* Files that faults do not affect: the records of the run, the markers of other faults, and
 * SQLite's shared memory. */
static bool is_spared(const char *path)
{
    static const char *const names[] = {"/events.jsonl", "/reached", "/log",
                                        "/pid*",         "/fault.*", "*-shm"};
    bool spared = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        spared = spared || fnmatch(names[i], path, 0) == 0;
    }
    return spared;
}

/* The errno that `fault` gives a change, or 0. A full disk fails only changes that need space. */
static int errno_of(int fault, bool grows)
{
    if (fault == FAULT_DISK_ERROR) {
        return EIO;
    }
    if (fault == FAULT_DISK_READ_ONLY) {
        return EROFS;
    }
    return fault == FAULT_DISK_FULL && grows ? ENOSPC : 0;
}

/* Whether the current fault makes a change fail. Sets errno, and counts the failure. */
static bool refuses(bool spared, bool grows)
{
    errno = spared ? 0 : errno_of(disk.fault, grows);
    disk.refused += errno != 0;
    return errno != 0;
}

/* Delay a sync on a slow disk, or block it on a stalled one. Sleeps in short steps, so that healing
 * the fault ends the wait. */
static void wait_for_medium(void)
{
    for (int64_t left_us = disk.latency_us; left_us > 0 && disk.fault == FAULT_DISK_SLOW;
         left_us -= NAP_US) {
        usleep((useconds_t)min(left_us, NAP_US));
    }

    while (disk.fault == FAULT_DISK_STALL) {
        usleep(NAP_US);
    }
}

static int on_ioctl(const char *, unsigned command, void *, struct fuse_file_info *, unsigned,
                    void *data)
{
    struct disk_fs_order *order = data;
    if (command != DISK_FS_ORDER) {
        return -ENOTTY;
    }

    order->pid = getpid();
    if (order->fault == FAULT_POWER) {
        pthread_mutex_lock(&disk.lock);
        enum err lost = unsynced_lose(&disk.unsynced);
        pthread_mutex_unlock(&disk.lock);
        return lost == ERR_OK ? 0 : -EIO;
    }

    disk.latency_us = order->latency_us;
    disk.fault = order->fault;
    order->refused = atomic_exchange(&disk.refused, 0);
    return 0;
}

/* -- Files. -- */

static const char *relative_path(const char *path)
{
    return path[1] != '\0' ? path + 1 : ".";
}

static int fuse_result(long result)
{
    return result < 0 ? -errno : (int)result;
}

static int fd_of(const struct fuse_file_info *file)
{
    return (int)(file->fh & ~SPARED);
}

static bool is_handle_spared(const struct fuse_file_info *file)
{
    return (file->fh & SPARED) != 0;
}

static void mark_synced(int fd)
{
    pthread_mutex_lock(&disk.lock);
    unsynced_keep(&disk.unsynced, fd);
    pthread_mutex_unlock(&disk.lock);
}

/* Give a new file or folder to the user that created it; this server may run as root. */
static int chown_to_caller(int at, const char *name)
{
    const struct fuse_context *caller = fuse_get_context();
    return fuse_result(
        fchownat(at, name, caller->uid, caller->gid, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH));
}

/* O_APPEND and O_DSYNC are not passed on: the kernel supplies the offset of an append, and sends a
 * sync request for O_DSYNC. */
static int open_named(const char *path, int asked, mode_t mode)
{
    const int changes = asked & (O_CREAT | O_EXCL | O_TRUNC);
    const int access = (asked & O_ACCMODE) == O_RDONLY ? O_RDONLY : O_RDWR;
    if (changes != 0 && refuses(is_spared(path), (changes & O_CREAT) != 0)) {
        return -1;
    }
    return openat(disk.under, relative_path(path), access | changes | O_NOFOLLOW, mode);
}

static int on_create(const char *path, mode_t mode, struct fuse_file_info *file)
{
    const bool unnamed = (file->flags & O_TMPFILE) == O_TMPFILE;
    int fd;
    if (unnamed) {
        fd = disk_unnamed_fd(path);
    } else {
        fd = open_named(path, file->flags, mode);
    }
    if (fd < 0) {
        return -errno;
    }

    if ((file->flags & O_TRUNC) != 0) {
        mark_synced(fd);
    }

    /* A program outside may write the WAL too, so the kernel must not cache it. */
    file->direct_io = disk.bypassed && fnmatch("*-wal", path, 0) == 0;

    int result = 0;
    if (unnamed || (file->flags & O_CREAT) != 0) {
        result = chown_to_caller(fd, "");
    }
    if (result != 0) {
        close(fd);
    }

    file->fh = (uint64_t)fd | (is_spared(path) ? SPARED : 0);
    return result;
}

static int on_open(const char *path, struct fuse_file_info *file)
{
    return on_create(path, 0, file);
}

static int on_release(const char *, struct fuse_file_info *file)
{
    return fuse_result(close(fd_of(file)));
}

static int on_read(const char *, char *bytes, size_t n, off_t at, struct fuse_file_info *file)
{
    return fuse_result(pread(fd_of(file), bytes, n, at));
}

/* Whether on_write has synced this file for the last write. Some kernels then ask for a sync as
 * well, which must not delay that write a second time. */
static bool was_just_synced(const struct fuse_file_info *file)
{
    int fd = fd_of(file);
    return atomic_compare_exchange_strong(&disk.synced_fd, &fd, 0);
}

static int on_fsync(const char *, int data_only, struct fuse_file_info *file)
{
    if (!is_handle_spared(file) && !was_just_synced(file)) {
        wait_for_medium();
    }

    if (refuses(is_handle_spared(file), false)) {
        return -errno;
    }

    mark_synced(fd_of(file));
    if (data_only != 0) {
        return fuse_result(fdatasync(fd_of(file)));
    }
    return fuse_result(fsync(fd_of(file)));
}

static int on_write(const char *path, const char *bytes, size_t n, off_t at,
                    struct fuse_file_info *file)
{
    if (refuses(is_handle_spared(file), true)) {
        return -errno;
    }

    pthread_mutex_lock(&disk.lock);
    int written;
    if (is_handle_spared(file) || unsynced_note(&disk.unsynced, fd_of(file), at, n) == ERR_OK) {
        written = fuse_result(pwrite(fd_of(file), bytes, n, at));
    } else {
        written = -errno;
    }
    pthread_mutex_unlock(&disk.lock);

    /* After a direct write, such as libraft's, the kernel may send no sync request for O_DSYNC. */
    if (written >= 0 && (file->flags & O_DIRECT) != 0 && (file->flags & O_DSYNC) != 0) {
        disk.synced_fd = 0;
        TRY(on_fsync(path, 1, file));
        disk.synced_fd = fd_of(file);
    }
    return written;
}

static int on_fallocate(const char *, int mode, off_t at, off_t n, struct fuse_file_info *file)
{
    if (refuses(is_handle_spared(file), true)) {
        return -errno;
    }
    return fuse_result(fallocate(fd_of(file), mode, at, n));
}

static int on_truncate(const char *path, off_t size, struct fuse_file_info *file)
{
    if (refuses(file != NULL ? is_handle_spared(file) : is_spared(path), false)) {
        return -errno;
    }

    int fd;
    if (file != NULL) {
        fd = dup(fd_of(file));
    } else {
        fd = openat(disk.under, relative_path(path), O_WRONLY | O_NOFOLLOW);
    }
    if (fd < 0) {
        return -errno;
    }

    mark_synced(fd);
    int result = fuse_result(ftruncate(fd, size));
    close(fd);
    return result;
}

/* -- Names. -- */

static int on_readlink(const char *path, char *ret, size_t size)
{
    char link[32], folder[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", disk.under);
    if (readlink(link, folder, sizeof folder - 1) < 0) {
        return -errno;
    }

    const int n = snprintf(ret, size, STORE_OUTSIDE "%s%s", folder, path);
    return (size_t)n < size ? 0 : -ENAMETOOLONG;
}

static int on_getattr(const char *path, struct stat *ret, struct fuse_file_info *file)
{
    /* The link exists before its database, so that SQLite creates the real file. */
    if (disk.bypassed && fnmatch("*.db", path, 0) == 0) {
        *ret = (struct stat){
            .st_mode = S_IFLNK | 0777, .st_nlink = 1, .st_uid = geteuid(), .st_gid = getegid()};
        return 0;
    }

    const int unnamed = disk_unnamed_fd(path);
    const int fd = file != NULL ? fd_of(file) : unnamed;

    int result;
    if (fd >= 0) {
        result = fuse_result(fstat(fd, ret));
    } else {
        result = fuse_result(fstatat(disk.under, relative_path(path), ret, AT_SYMLINK_NOFOLLOW));
    }

    /* A user namespace knows one group, and refuses writes to the files of any other. */
    if (geteuid() != 0) {
        ret->st_gid = getegid();
    }

    /* The kernel expects a new O_TMPFILE to have one link, which it then subtracts. */
    if (unnamed >= 0) {
        ret->st_nlink++;
    }
    return result;
}

static int on_link(const char *from, const char *to)
{
    if (refuses(false, true)) {
        return -errno;
    }

    const int unnamed = disk_unnamed_fd(from);
    if (unnamed >= 0) {
        return fuse_result(linkat(unnamed, "", disk.under, relative_path(to), AT_EMPTY_PATH));
    }
    return fuse_result(
        linkat(disk.under, relative_path(from), disk.under, relative_path(to), AT_EMPTY_PATH));
}

static int on_readdir(const char *path, void *list, fuse_fill_dir_t add, off_t,
                      struct fuse_file_info *, enum fuse_readdir_flags)
{
    struct dirent **entries = NULL;
    int n = fuse_result(scandirat(disk.under, relative_path(path), &entries, NULL, NULL));

    for (int i = 0; i < n; i++) {
        const struct stat kind = {.st_mode = (mode_t)DTTOIF(entries[i]->d_type)};
        /* Fails only without memory, which libfuse reports. */
        (void)add(list, entries[i]->d_name, &kind, 0, 0);
        free(entries[i]);
    }

    free(entries);
    return min(n, 0);
}

static int on_fsyncdir(const char *path, int, struct fuse_file_info *)
{
    int fd = openat(disk.under, relative_path(path), O_RDONLY | O_DIRECTORY);
    if (fd < 0) {
        return -errno;
    }

    int result = fuse_result(fsync(fd));
    close(fd);
    return result;
}

static int on_mkdir(const char *path, mode_t mode)
{
    if (refuses(false, true) || mkdirat(disk.under, relative_path(path), mode) != 0) {
        return -errno;
    }
    return chown_to_caller(disk.under, relative_path(path));
}

static int on_rmdir(const char *path)
{
    if (refuses(false, false)) {
        return -errno;
    }
    return fuse_result(unlinkat(disk.under, relative_path(path), AT_REMOVEDIR));
}

static int on_unlink(const char *path)
{
    if (refuses(is_spared(path), false)) {
        return -errno;
    }

    int fd = openat(disk.under, relative_path(path), O_PATH | O_NOFOLLOW);
    if (fd >= 0) {
        mark_synced(fd); /* a deleted file has no writes for a power loss to undo */
        close(fd);
    }

    return fuse_result(unlinkat(disk.under, relative_path(path), 0));
}

static int on_rename(const char *from, const char *to, unsigned flags)
{
    if (refuses(is_spared(from), false)) {
        return -errno;
    }
    return fuse_result(
        renameat2(disk.under, relative_path(from), disk.under, relative_path(to), flags));
}

static int on_chmod(const char *path, mode_t mode, struct fuse_file_info *)
{
    return fuse_result(fchmodat(disk.under, relative_path(path), mode, AT_SYMLINK_NOFOLLOW));
}

static int on_chown(const char *path, uid_t user, gid_t group, struct fuse_file_info *)
{
    return fuse_result(fchownat(disk.under, relative_path(path), user, group, AT_SYMLINK_NOFOLLOW));
}

static int on_utimens(const char *path, const struct timespec times[2], struct fuse_file_info *)
{
    return fuse_result(utimensat(disk.under, relative_path(path), times, AT_SYMLINK_NOFOLLOW));
}

static int on_statfs(const char *, struct statvfs *ret)
{
    int result = fuse_result(fstatvfs(disk.under, ret));
    if (disk.fault == FAULT_DISK_FULL) {
        ret->f_bfree = ret->f_bavail = 0;
    }
    return result;
}

int disk_fs_serve(const char *folder)
{
    static const struct fuse_operations operations = {.ioctl = on_ioctl,
                                                      .create = on_create,
                                                      .open = on_open,
                                                      .release = on_release,
                                                      .read = on_read,
                                                      .write = on_write,
                                                      .fsync = on_fsync,
                                                      .fallocate = on_fallocate,
                                                      .truncate = on_truncate,
                                                      .getattr = on_getattr,
                                                      .readlink = on_readlink,
                                                      .readdir = on_readdir,
                                                      .fsyncdir = on_fsyncdir,
                                                      .mkdir = on_mkdir,
                                                      .rmdir = on_rmdir,
                                                      .unlink = on_unlink,
                                                      .link = on_link,
                                                      .rename = on_rename,
                                                      .chmod = on_chmod,
                                                      .chown = on_chown,
                                                      .utimens = on_utimens,
                                                      .statfs = on_statfs};

    char name[] = "rehome-disk";
    char options[] = "-oallow_other,default_permissions";
    char uncached[] = "-oentry_timeout=0,attr_timeout=0";
    char *argv[] = {name, options, uncached, NULL};
    disk.bypassed = access(STORE_OUTSIDE, F_OK) == 0;
    struct fuse_args args = FUSE_ARGS_INIT(disk.bypassed ? 3 : 2, argv);

    closefrom(STDERR_FILENO + 1);
    disk.under = open(folder, O_RDONLY | O_DIRECTORY);
    if (disk.under < 0) {
        err(EX_IOERR, "%s", folder);
    }

    umask(0); /* the kernel has already applied the caller's umask */
    struct fuse *fs = fuse_new(&args, &operations, sizeof operations, NULL);
    struct fuse_loop_config *loop = fuse_loop_cfg_create();
    if (fs == NULL || loop == NULL || fuse_mount(fs, folder) != 0 ||
        !disk_unnamed_begin(fuse_get_session(fs), disk.under) || fuse_daemonize(0) != 0) {
        errx(EX_OSERR, "cannot mount a disk on %s", folder);
    }

    fuse_loop_cfg_set_max_threads(loop, THREADS_MAX);
    return fuse_loop_mt(fs, loop) == 0 ? EX_OK : EX_OSERR;
}
