#include "cluster/lab/fault/userns.h"

#include "node/runtime/store/store_outside.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/nsfs.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#define MARKER "/run/rehome-userns"

static struct userns held = {-1, -1};
static bool in_outer;

bool userns_is_inside(void)
{
    return held.root >= 0 || access(MARKER, F_OK) == 0;
}

const char *userns_path(const char *path, char ret[PATH_MAX])
{
    if (held.root < 0) {
        return path;
    }

    snprintf(ret, PATH_MAX, "/proc/self/fd/%d%s", held.root, path);
    return ret;
}

int userns_root(void)
{
    return held.root;
}

static bool set_capabilities(uint32_t own, uint32_t inherited)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {
        {.permitted = own, .effective = own, .inheritable = inherited}};
    bool set = syscall(SYS_capset, &header, sets) == 0;

    /* An exec clears all but the ambient capabilities if the uid is not 0. */
    for (unsigned long i = 0; set && i < 32; i++) {
        if ((inherited >> i & 1) != 0) {
            set = prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, i, 0UL, 0UL) == 0;
        }
    }
    return set;
}

/* Drop the capabilities that nobody needs, so that file modes hold as they do outside. */
static bool keep_capabilities(void)
{
    const uint32_t for_faults = 1u << CAP_SYS_ADMIN | 1u << CAP_NET_ADMIN | 1u << CAP_NET_RAW;
    const uint32_t for_entering = 1u << CAP_SYS_CHROOT | 1u << CAP_SETGID;
    return set_capabilities(for_faults | for_entering, for_faults);
}

/* Without an outer namespace, a command that the program runs could not get them back. */
bool userns_drop(void)
{
    return !in_outer || set_capabilities(0, 0);
}

/* `process` is a descriptor of /proc/PID, which stays with its process if the pid is reused. */
static bool open_mounts(int process, struct userns *ret)
{
    ret->root = openat(process, "root", O_PATH | O_CLOEXEC);
    if (ret->root < 0) {
        return false;
    }

    ret->mounts = openat(process, "ns/mnt", O_RDONLY | O_CLOEXEC);
    if (ret->mounts < 0) {
        close(ret->root);
    }
    return ret->mounts >= 0;
}

static int open_process(long pid)
{
    char folder[32];
    snprintf(folder, sizeof folder, "/proc/%ld", pid);
    return open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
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
                          mkdir("/run/netns", 0755) == 0 && mkdir(MARKER, 0755) == 0 &&
                          mkdir(STORE_OUTSIDE, 0755) == 0;
    for (const struct dirent *e; replaced && (e = readdir(old)) != NULL;) {
        /* This skips what exists here already, and what has vanished there. */
        (void)carry_over(dirfd(old), e->d_name);
    }

    closedir(old);
    return replaced;
}

/* `more`: the flags of other namespaces, which the new user namespace owns. */
static bool unshare_user(int more)
{
    const uid_t user = geteuid();
    const gid_t group = getegid();
    return unshare(CLONE_NEWUSER | more) == 0 && write_text("/proc/self/setgroups", "deny") &&
           map_to_itself("/proc/self/uid_map", user) && map_to_itself("/proc/self/gid_map", group);
}

/* In a child. It sends its errno or 0, and lives until the parent closes the socket. */
[[noreturn]] static void make_inner(int parent)
{
    const bool made = unshare_user(CLONE_NEWNS) && replace_run() &&
                      mount("/", STORE_OUTSIDE, NULL, MS_BIND | MS_REC, NULL) == 0;
    int error = made ? 0 : errno;

    (void)send(parent, &error, sizeof error, MSG_NOSIGNAL);
    (void)recv(parent, &error, sizeof error, 0);
    _exit(0);
}

/* Returns an errno, or 0. */
static int hold_inner(pid_t child, int socket)
{
    int error = ECHILD;
    (void)recv(socket, &error, sizeof error, 0);
    if (error != 0) {
        return error;
    }

    const int process = open_process(child);
    error = open_mounts(process, &held) ? 0 : errno;
    close(process);
    return error;
}

bool userns_create(void)
{
    int ends[2];
    if (!unshare_user(0) || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return false;
    }
    in_outer = true;

    const pid_t child = fork();
    if (child == 0) {
        close(ends[0]);
        make_inner(ends[1]);
    }
    close(ends[1]);

    const int error = child > 0 ? hold_inner(child, ends[0]) : errno;
    close(ends[0]);
    if (child > 0) {
        (void)waitpid(child, NULL, 0);
    }

    errno = error;
    return error == 0 && keep_capabilities();
}

/* -- Joining. -- */

static bool sees(int process, const char *path)
{
    char there[PATH_MAX];
    struct stat st;
    snprintf(there, sizeof there, "root%s", path);
    return fstatat(process, there, &st, 0) == 0;
}

static bool open_through(long pid, uid_t owner, const char *path, struct userns *ret)
{
    const int process = open_process(pid);
    if (process < 0) {
        return false;
    }

    struct stat st;
    const bool found = fstat(process, &st) == 0 && st.st_uid == owner && sees(process, MARKER) &&
                       sees(process, path) && open_mounts(process, ret);
    close(process);
    return found;
}

bool userns_find(uid_t owner, pid_t likely, const char *path, struct userns *ret)
{
    DIR *all = opendir("/proc");
    if (all == NULL) {
        return false;
    }

    bool found = open_through(likely, owner, path, ret);
    for (const struct dirent *e; !found && (e = readdir(all)) != NULL;) {
        found = open_through(strtol(e->d_name, NULL, 10), owner, path, ret);
    }

    closedir(all);
    return found;
}

/* Enter the user namespace that owns the namespace `owned`. */
static bool enter_owner(int owned)
{
    const int user = ioctl(owned, NS_GET_USERNS);
    if (user < 0) {
        return false;
    }

    const bool entered = setns(user, CLONE_NEWUSER) == 0;
    close(user);
    return entered;
}

bool userns_join(struct userns found)
{
    held = found;
    const int inner = ioctl(held.mounts, NS_GET_USERNS);
    if (inner < 0) {
        return false;
    }

    /* The kernel refuses the first if this process is in the outer one already. */
    in_outer = enter_owner(inner);
    const bool entered = in_outer || setns(inner, CLONE_NEWUSER) == 0;
    close(inner);
    return entered && keep_capabilities();
}

/* -- Entering the mounts. -- */

/* The namespace knows only the group that its creator had, and its file systems refuse any other.
 * The user may have another one by now, as after `newgrp`. */
static bool take_known_group(void)
{
    char map[64] = "";
    const int fd = open("/proc/self/gid_map", O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    const bool known = read(fd, map, sizeof map - 1) > 0;
    close(fd);
    return known && setgid((gid_t)strtoul(map, NULL, 10)) == 0;
}

bool userns_enter(void)
{
    if (held.mounts < 0) {
        return true;
    }

    char folder[PATH_MAX];
    const bool named = getcwd(folder, sizeof folder) != NULL;
    if ((in_outer && !enter_owner(held.mounts)) || setns(held.mounts, CLONE_NEWNS) != 0) {
        return false;
    }
    in_outer = false;

    /* setns has changed the working directory to /, and REHOME_BIN may be relative. */
    err_ignore(named && chdir(folder) == 0 ? ERR_OK : ERR_IO, "it may be on a later mount");
    return take_known_group() && keep_capabilities();
}

enum err userns_run(const char *const argv[], const char *netns, const char *text,
                    struct subprocess_output *ret_output)
{
    return subprocess_run_after(userns_enter, argv, netns, text, ret_output);
}
