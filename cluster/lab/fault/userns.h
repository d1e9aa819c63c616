/* userns: the user namespaces in which an ordinary user may make networks and mount disks.
 *
 *     the user's shell
 *       outer    the command, and the user's programs; they keep the mounts of the shell
 *         inner  the daemons and tools; it owns the networks, and mounts with /run/netns and disks
 *
 * Only a process that has capabilities can enter a network, so the command has to leave the shell's
 * namespace. A user's program has none. A command that it runs gets them by entering the inner one.
 *
 * Everybody keeps their uid. Only a process with one thread can enter, and it cannot leave. */
#ifndef CLUSTER_LAB_FAULT_USERNS_H
#define CLUSTER_LAB_FAULT_USERNS_H

#include "cluster/lab/shell/subprocess.h"

#include <limits.h>
#include <sys/types.h>

/* Descriptors of the inner mount namespace and of its root folder. They keep it alive. */
struct userns {
    int mounts, root;
};

/* Whether this process has created or joined such namespaces, or was started by a daemon. */
bool userns_is_inside(void);
/* Make both, and move this process into the outer one. false: see errno; it may be half way in. */
bool userns_create(void);
/* Find those in which the file `path` exists, through the process `likely` (0: none) or any other
 * of the user `owner`. The caller passes the result to userns_join. */
bool userns_find(uid_t owner, pid_t likely, const char *path, struct userns *ret);
/* Move this process into the outer one, or from there into the inner one. Its mounts stay.
 * false: see errno. */
bool userns_join(struct userns found);

/* The others also work for a process that has no such namespaces. */

/* The path by which this process reaches a file of the inner mounts. */
const char *userns_path(const char *path, char ret[PATH_MAX]);
/* The descriptor that such a path needs; -1: none. */
int userns_root(void);
/* In a child that becomes a daemon or a tool: move to the inner mounts. false: see errno. */
bool userns_enter(void);
/* subprocess_run, among the inner mounts. */
MUST_CHECK enum err userns_run(const char *const argv[], const char *netns, const char *text,
                               struct subprocess_output *ret_output);
/* In a child that becomes a user's program: give up the capabilities. false: see errno. */
bool userns_drop(void);

#endif
