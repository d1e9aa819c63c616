#include "cluster/lab/host/workdir/owner.h"

#include "cluster/lab/host/workdir/workdir.h"

#include <dirent.h>
#include <fcntl.h>
#include <grp.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define KEPT_MAX  4 /* a command works in one cluster, and writes one run */
#define DEPTH_MAX 8

static char kept[KEPT_MAX][WORKDIR_PATH_MAX];

/* Whether we are root and the folder belongs to another user. */
static bool is_anothers(const char *folder, struct stat *ret)
{
    return geteuid() == 0 && stat(folder, ret) == 0 && ret->st_uid != 0;
}

void owner_inherit(const char *path)
{
    char above[WORKDIR_PATH_MAX];
    struct stat st;
    snprintf(above, sizeof above, "%s", path);
    if (is_anothers(dirname(above), &st) && lchown(path, st.st_uid, st.st_gid) != 0) {
        return; /* ignored: the file system may have no owners */
    }
}

/* Chown root's files below the folder `fd`, and close `fd`. Works by descriptors and follows no
 * symlink, which the owner could redirect meanwhile. Skips files with a second hard link, which may
 * belong elsewhere. */
static void give(int fd, const struct stat *to, unsigned depth)
{
    DIR *dir = fdopendir(fd);
    if (dir == NULL) {
        close(fd);
        return;
    }

    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        struct stat st;
        if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0) {
            continue;
        }

        int one = openat(dirfd(dir), e->d_name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
        bool known = one >= 0 && fstat(one, &st) == 0;
        if (known && st.st_uid == 0 && (S_ISDIR(st.st_mode) || st.st_nlink == 1) &&
            fchownat(one, "", to->st_uid, to->st_gid, AT_EMPTY_PATH) != 0) {
            known = false;
        }

        int below = -1;
        if (known && S_ISDIR(st.st_mode) && depth < DEPTH_MAX) {
            below = openat(one, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        }
        if (one >= 0) {
            close(one);
        }
        if (below >= 0) {
            give(below, to, depth + 1);
        }
    }
    closedir(dir);
}

void owner_give(const char *folder)
{
    struct stat st;
    if (!is_anothers(folder, &st)) {
        return;
    }

    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        give(fd, &st, 0);
    }
}

static void give_kept(void)
{
    for (size_t i = 0; i < KEPT_MAX && kept[i][0] != '\0'; i++) {
        owner_give(kept[i]);
    }
}

void owner_keep(const char *folder)
{
    struct stat st;
    size_t i = 0;
    if (!is_anothers(folder, &st)) {
        return;
    }

    owner_give(folder);
    while (i < KEPT_MAX && kept[i][0] != '\0' && strcmp(kept[i], folder) != 0) {
        i++;
    }
    if (i < KEPT_MAX && kept[i][0] == '\0') {
        snprintf(kept[i], sizeof kept[i], "%s", folder);
        if (i == 0) {
            (void)atexit(give_kept);
        }
    }
}

/* Whether the user may execute the program. Some containers keep the programs out of the owner's
 * reach; the owner could not use the cluster then anyway, so its processes stay root's. */
static bool can_run(const struct stat *who, const char *program)
{
    bool can = setegid(who->st_gid) == 0 && seteuid(who->st_uid) == 0 &&
               faccessat(AT_FDCWD, program, X_OK, AT_EACCESS) == 0;
    return seteuid(0) == 0 && setegid(0) == 0 && can;
}

bool owner_become(const char *folder, const char *program)
{
    struct stat st;
    if (!is_anothers(folder, &st) || !can_run(&st, program)) {
        return true;
    }

    return setgroups(0, NULL) == 0 && setgid(st.st_gid) == 0 && setuid(st.st_uid) == 0;
}
