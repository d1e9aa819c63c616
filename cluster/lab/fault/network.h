/* network: the network namespaces of a cluster: one for each process, and one with a switch between
 * them.
 *
 *     sub1                 _switch                     pga
 *     visible 10.77.0.11 ─ visible11 ┐   ┌ visible21 ─ visible 10.77.0.21
 *                              bridge visible 10.77.255.1 (the operator's address)
 *     private 10.78.0.11 ─ private11 ┐   ┌ private21 ─ private 10.78.0.21
 *                              bridge private
 *
 * Each is named PREFIX plus the process's name in /run/netns. Nothing else of the network exists
 * outside them, so the names are enough to remove it. Clusters can use the same addresses, because
 * they share no network. */
#ifndef CLUSTER_LAB_FAULT_NETWORK_H
#define CLUSTER_LAB_FAULT_NETWORK_H

#include "cluster/lab/fault/cut.h"
#include "cluster/lab/shell/subprocess.h"

#define NETWORK_PREFIX_LEN 80
#define NETWORK_PATH_LEN   (NETWORK_PREFIX_LEN + NAME_LEN + 48)
#define NETWORK_SWITCH     "_switch" /* no process can have this name */

struct network {
    char prefix[NETWORK_PREFIX_LEN]; /* "rehome-small-8d1f22c0a1b3-" */
    const struct topology *topology; /* borrowed */
};

/* The network of the cluster `name` whose state is in `folder`; no other folder has the same
 * prefix. */
void network_of(const char *name, const char *folder, const struct topology *topology,
                struct network *ret);
/* Check that the caller may create namespaces as it is: ERR_PERMISSION if not. */
MUST_CHECK enum err network_permitted(void);
/* Whether the caller's networks belong in a user namespace (userns.h). */
bool network_is_rootless(void);
/* Whether namespaces can be made, nft can load the kinds of table that cuts need, and the kernel
 * can delay packets. A child tries it, in a user namespace if that is needed. */
bool network_can_make(void);
bool network_can_cut(void);
bool network_has_netem(void);

/* Make all namespaces of the topology, with nothing cut. What is left of an earlier network has to
 * be removed before.
 * Errors  as subprocess_run; part of the network may remain */
MUST_CHECK enum err network_make(const struct network *n, struct subprocess_output *ret_output);
/* Kill everything left in the processes' namespaces, and delete every namespace with the prefix,
 * whether or not the topology lists it. Succeeds if there is nothing to do.
 * Errors  as subprocess_run, ERR_TIMEOUT */
MUST_CHECK enum err network_remove(const struct network *n, struct subprocess_output *ret_output);
/* How many namespaces with the network's prefix exist. */
uint32_t network_found(const struct network *n);

/* Move this thread into the namespace of `who`: a process, or NETWORK_SWITCH.
 * Errors  as subprocess_enter */
MUST_CHECK enum err network_enter(const struct network *n, const char *who);
/* Plug a process in, or unplug it so that it sees no carrier.
 * Errors  as subprocess_run */
MUST_CHECK enum err network_plug(const struct network *n, struct proc_id proc, bool in,
                                 struct subprocess_output *ret_output);
/* Whether the process is plugged in; true if unknown. */
bool network_plugged(const struct network *n, struct proc_id proc);
/* Send SIGKILL at once to everything in a process's namespace; returns the count. */
uint32_t network_kill(const struct network *n, struct proc_id proc);
/* Replace the active cuts with these.
 * Errors  as subprocess_run */
MUST_CHECK enum err network_cut(const struct network *n, const struct cut *cuts, uint32_t cuts_n,
                                struct subprocess_output *ret_output);
/* How many packets a cut dropped or refused; -1 if no cut ever had this number, or the count is
 * unknown. */
int64_t network_counted(const struct network *n, const struct cut *cut);

#endif
