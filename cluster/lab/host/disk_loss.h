/* disk_loss: brings back a process whose folder is gone: it was wiped, or its machine is new.
 *
 * The events of its earlier lives show that it had a folder. Those of another machine were fetched,
 * and those of this one have a second hard link outside the folder. The new folder continues the
 * count of starts, from which the ids of calls and records are made, and gets the markers of
 * node/base/wiped.h. Functions that return an int print their errors. */
#ifndef CLUSTER_LAB_HOST_DISK_LOSS_H
#define CLUSTER_LAB_HOST_DISK_LOSS_H

#include "cluster/judge/recording/cluster_status.h"
#include "cluster/lab/host/workdir.h"

/* Call before each start of a process, and before its disk is mounted. */
MUST_CHECK int disk_loss_prepare(const struct cluster *c, struct proc_id id);
/* Put the events and call logs back into the wiped folders of this machine. */
void disk_loss_restore_events(const struct cluster *c);
/* Note that a process has joined the topology, so that its lack of a folder is no loss. */
MUST_CHECK int disk_loss_introduce(const struct cluster *c, const char *name);
/* Remove what is kept of a process that has left the topology. */
void disk_loss_forget(const struct cluster *c, const char *name);

/* Those of `procs` that have lost their disks and are not back, as far as their machines answer. A
 * node is back when it has the log again. */
uint64_t disk_loss_find(const struct cluster *c, uint64_t procs);
/* The same for all nodes. */
uint64_t disk_loss_nodes(const struct cluster *c);
/* The log begins afresh, so no promise binds any more: each node may vote from its next start. */
MUST_CHECK int disk_loss_release(const struct cluster *c);
/* If too few voters have kept their disks, let just enough of the empty ones vote. A leader then
 * needs the vote of every survivor, and so has the newest log that is left. */
MUST_CHECK int disk_loss_regain_quorum(const struct cluster *c, const struct cluster_status *s);
/* If a majority runs, but waits for a node that has kept its disk, say so and name the ways out. */
void disk_loss_explain_wait(const struct cluster *c, const struct cluster_status *s);
/* Fail, and name the way out, if only standbys have kept their disks. */
int disk_loss_check_quorum(const struct cluster *c, const struct cluster_status *s);

#endif
