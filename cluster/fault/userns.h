/* userns: a user namespace, in which an ordinary user may make networks and mount disks.
 *
 * It comes with a mount namespace that has a /run/netns of its own, and otherwise the machine's
 * files. The caller keeps its uid and its network, and the programs that it starts inherit its
 * capabilities. Only a process with one thread can enter, and it cannot leave again. */
#ifndef CLUSTER_FAULT_USERNS_H
#define CLUSTER_FAULT_USERNS_H

#include <stdbool.h>
#include <sys/types.h>

/* Whether this process is in such a namespace. */
bool userns_is_inside(void);
/* Move this process into a new one. false: see errno; the process may be half way in. */
bool userns_create(void);
/* Find the one in which the file `path` exists, through the process `likely` (0: none) or any other
 * of the user `owner`. Returns a descriptor that the caller closes, or -1. */
int userns_find(uid_t owner, pid_t likely, const char *path);
/* Move this process into one that was found. false: see errno. */
bool userns_join(int found);

#endif
