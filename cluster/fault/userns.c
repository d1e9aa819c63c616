#include "cluster/fault/userns.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/capability.h>
#include <linux/nsfs.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define MARKER "/run/rehome-userns"

bool userns_is_inside(void)
{
    return access(MARKER, F_OK) == 0;
}

/* Drop the capabilities that faults do not need, so that file modes hold as they do outside. The
 * others become ambient, because an exec clears all but those if the uid is not 0. */
static bool keep_capabilities(void)
{
    static const unsigned long needed[] = {CAP_SYS_ADMIN, CAP_NET_ADMIN, CAP_NET_RAW};
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {{0}};
    for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++) {
        sets[0].permitted |= 1u << needed[i];
    }
    sets[0].effective = sets[0].permitted;
    sets[0].inheritable = sets[0].permitted;

    bool kept = syscall(SYS_capset, &header, sets) == 0;
    for (size_t i = 0; kept && i < sizeof needed / sizeof needed[0]; i++) {
        kept = prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, needed[i], 0UL, 0UL) == 0;
    }
    return kept;
}

/* -- Creating. -- */

static bool write_text(const char *path, const char *text)
{
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    const bool written = write(fd, text, strlen(text)) >= 0;
    close(fd);
    return written;
}

static bool map_to_itself(const char *path, unsigned id)
{
    char line[32];
    snprintf(line, sizeof line, "%u %u 1", id, id);
    return write_text(path, line);
}

/* Make an entry of the machine's /run, which is open as `old`, appear in ours. */
static bool carry_over(int old, const char *name)
{
    char from[PATH_MAX], to[PATH_MAX];
    struct stat st;
    snprintf(from, sizeof from, "/proc/self/fd/%d/%s", old, name);
    snprintf(to, sizeof to, "/run/%s", name);
    if (lstat(from, &st) != 0) {
        return false;
    }

    if (S_ISLNK(st.st_mode)) {
        char target[PATH_MAX] = "";
        return readlink(from, target, sizeof target - 1) > 0 && symlink(target, to) == 0;
    }

    const int made = S_ISDIR(st.st_mode) ? mkdir(to, 0700) : mknod(to, S_IFREG | 0600, 0);
    return made == 0 && mount(from, to, NULL, MS_BIND | MS_REC, NULL) == 0;
}

/* `ip netns` needs /run/netns, which may not exist and which only root can create. So /run is
 * replaced. Its entries stay, because the user's files may be in /run/user or /run/media. */
static bool replace_run(void)
{
    DIR *old = opendir("/run");
    if (old == NULL) {
        return false;
    }

    const bool replaced = mount("rehome", "/run", "tmpfs", MS_NOSUID | MS_NODEV, "mode=755") == 0 &&
                          mkdir("/run/netns", 0755) == 0 && mkdir(MARKER, 0755) == 0;
    for (const struct dirent *e; replaced && (e = readdir(old)) != NULL;) {
        /* This skips what exists here already, and what has vanished there. */
        (void)carry_over(dirfd(old), e->d_name);
    }

    closedir(old);
    return replaced;
}

bool userns_create(void)
{
    const uid_t user = geteuid();
    const gid_t group = getegid();
    if (unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) {
        return false;
    }

    const bool mapped = write_text("/proc/self/setgroups", "deny") &&
                        map_to_itself("/proc/self/uid_map", user) &&
                        map_to_itself("/proc/self/gid_map", group);
    return mapped && replace_run() && keep_capabilities();
}

/* -- Joining. -- */

static bool sees(int process, const char *path)
{
    char there[PATH_MAX];
    struct stat st;
    snprintf(there, sizeof there, "root%s", path);
    return fstatat(process, there, &st, 0) == 0;
}

/* Open the mount namespace of a process, if it is the wanted one. The descriptor of /proc/PID stays
 * with its process, even if the pid is reused. */
static int open_through(long pid, uid_t owner, const char *path)
{
    char folder[32];
    snprintf(folder, sizeof folder, "/proc/%ld", pid);
    const int process = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (process < 0) {
        return -1;
    }

    struct stat st;
    int found = -1;
    const bool is_owners = fstat(process, &st) == 0 && st.st_uid == owner;
    if (is_owners && sees(process, MARKER) && sees(process, path)) {
        found = openat(process, "ns/mnt", O_RDONLY | O_CLOEXEC);
    }

    close(process);
    return found;
}

int userns_find(uid_t owner, pid_t likely, const char *path)
{
    DIR *all = opendir("/proc");
    if (all == NULL) {
        return -1;
    }

    int found = open_through(likely, owner, path);
    for (const struct dirent *e; found < 0 && (e = readdir(all)) != NULL;) {
        found = open_through(strtol(e->d_name, NULL, 10), owner, path);
    }

    closedir(all);
    return found;
}

/* setns also changes the working directory. If that has no path that the user may follow, its
 * descriptor leads back; one that the user cannot open was of no use before either. */
static bool enter_mounts(int found)
{
    char path[PATH_MAX];
    const bool named = getcwd(path, sizeof path) != NULL;
    const int here = open(".", O_PATH | O_CLOEXEC);

    bool entered = setns(found, CLONE_NEWNS) == 0;
    if (here >= 0) {
        entered = entered && ((named && chdir(path) == 0) || fchdir(here) == 0);
        close(here);
    }
    return entered;
}

bool userns_join(int found)
{
    const int user = ioctl(found, NS_GET_USERNS);
    if (user < 0) {
        return false;
    }

    const bool entered = setns(user, CLONE_NEWUSER) == 0;
    close(user);
    return entered && enter_mounts(found) && keep_capabilities();
}
