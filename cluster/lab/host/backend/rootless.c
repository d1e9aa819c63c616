#include "cluster/lab/host/backend/rootless.h"

#include "cluster/lab/fault/network_list.h"
#include "cluster/lab/fault/userns.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/proc_local.h"
#include "cluster/lab/host/workdir/owner.h"

#include <errno.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define KEEPER   "rehome-userns"
#define PID_FILE "userns.pid"

int rootless_begin(const struct cluster *c)
{
    char program[WORKDIR_PATH_MAX], folder[WORKDIR_PATH_MAX], pid_path[WORKDIR_PATH_MAX];
    if (!network_is_rootless()) {
        return OUTCOME_DONE;
    }
    if (!proc_find(KEEPER, program, sizeof program)) {
        return outcome_error(OUTCOME_UNREACHABLE, "build it, or say where it is in REHOME_BIN",
                             "the program " KEEPER " is not beside this one");
    }

    /* A command that plays several runs is inside from the first one on. */
    if (!userns_is_inside() && !userns_create()) {
        return outcome_error(OUTCOME_PRIVILEGES, NULL, "cannot make a user namespace: %s",
                             strerror(errno));
    }

    memcpy(folder, c->folder, sizeof folder);
    workdir_path(c, pid_path, sizeof pid_path, PID_FILE);
    char *const argv[] = {program, folder, NULL};
    const struct proc_local_daemon keeper = {
        .name = KEEPER, .argv = argv, .log = "/dev/null", .pid_path = pid_path, .input = -1};
    return proc_local_spawn(c, &keeper);
}

/* The namespace is known by the cluster's switch, so any of its processes leads there, also after
 * the keeper was killed. Returns false if there is nothing to join. */
static bool find(const struct cluster *c, struct userns *ret)
{
    char path[NETWORK_PATH_LEN], pid_path[WORKDIR_PATH_MAX], room[PATH_MAX];
    struct network n;
    struct stat folder;
    network_of(c->name, c->folder, &c->topology, &n);
    network_list_path(&n, NETWORK_SWITCH, path);
    if (access(userns_path(path, room), F_OK) == 0 || stat(c->folder, &folder) != 0) {
        return false;
    }

    struct proc_pid keeper;
    workdir_path(c, pid_path, sizeof pid_path, PID_FILE);
    (void)proc_local_read(c, pid_path, &keeper);
    return userns_find(folder.st_uid, keeper.pid, path, ret);
}

int rootless_join(const struct cluster *c)
{
    /* The backend is unknown if cluster.json is damaged. */
    if (c->backend[0] != '\0' && backend_of(c) != &backend_netns) {
        return OUTCOME_DONE;
    }

    struct userns found;
    if (!find(c, &found)) {
        return OUTCOME_DONE;
    }

    /* The owner decides what is mounted there, so root must run no program from it. */
    const bool is_owner = owner_become(c->folder, "/bin/sh") && geteuid() != 0;
    if (!is_owner || !userns_join(found)) {
        return outcome_error(OUTCOME_PRIVILEGES, "run as its owner, outside any sandbox",
                             "cannot enter the user namespace of cluster '%s': %s", c->name,
                             strerror(errno));
    }
    return OUTCOME_DONE;
}

/* A cluster whose files are damaged does not know its disks, and no later command could reach
 * them. The server of a disk exits when it is unmounted. */
static void detach_disks(const struct cluster *c)
{
    const pid_t child = fork();
    if (child == 0) {
        const struct workdir_names procs = workdir_procs(c);
        const bool entered = userns_enter();
        for (uint32_t i = 0; entered && i < procs.n; i++) {
            char folder[WORKDIR_PATH_MAX];
            workdir_proc_path(c, procs.at[i], "", folder, sizeof folder);
            (void)umount2(folder, MNT_DETACH);
        }
        _exit(0);
    }

    while (child > 0 && waitpid(child, NULL, 0) < 0 && errno == EINTR) {
    }
}

void rootless_end(const struct cluster *c)
{
    if (userns_is_inside()) {
        detach_disks(c);
    }

    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, PID_FILE);
    proc_local_stop(c, path);
    (void)unlink(path);
}
