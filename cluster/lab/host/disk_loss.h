/* disk_loss: brings back a process whose folder is gone, old or a stranger's, as disk_case.h
 * decides.
 *
 * The process continues the count of starts of its witness (disk_witness.h), from which the ids of
 * calls and records are made, and gets the markers of node/base/wiped.h. An old folder keeps its
 * records. Functions that return an int print their errors. */
#ifndef CLUSTER_LAB_HOST_DISK_LOSS_H
#define CLUSTER_LAB_HOST_DISK_LOSS_H

#include "cluster/lab/host/workdir.h"

/* Call before each start of a process, and before its disk is mounted. */
MUST_CHECK int disk_loss_prepare(const struct cluster *c, struct proc_id id);
/* Call when processes have started, so that a folder from before is known to be old. */
void disk_loss_note_starts(const struct cluster *c, uint64_t procs);
/* Call before a stopped cluster starts. Give it its id, and accept folders that were put back
 * together. */
MUST_CHECK int disk_loss_settle(const struct cluster *c);
/* Put the events and call logs back into the lost folders of this machine. */
void disk_loss_restore_events(const struct cluster *c);
/* Keep the call records in a copied folder out of a verdict, until its controller side starts. */
void disk_loss_mark_old_records(const struct cluster *c);
/* Remove what is kept of a process that has left the topology. */
void disk_loss_forget(const struct cluster *c, const char *name);

struct disk_loss {
    uint64_t lost;  /* they have lost their disks; a node is back when it has the log again */
    uint64_t old;   /* those of them that have an old folder */
    uint64_t aside; /* those of them whose old log was set aside, and may serve a recovery */
};

/* The losses among `procs`, as far as their machines answer. */
struct disk_loss disk_loss_survey(const struct cluster *c, uint64_t procs);
/* Only those that are `lost`. */
uint64_t disk_loss_find(const struct cluster *c, uint64_t procs);
/* The same for all nodes. */
uint64_t disk_loss_nodes(const struct cluster *c);

/* The log begins afresh, so no promise binds any more: each node may vote from its next start. */
MUST_CHECK int disk_loss_release(const struct cluster *c);
/* Whether some node has not started since that. */
bool disk_loss_is_released(const struct cluster *c);
/* Let a node vote at once, for any candidate. */
MUST_CHECK int disk_loss_let_vote(const struct cluster *c, struct proc_id id);
/* Let a running node vote for these `nodes` only, until it stops. */
MUST_CHECK int disk_loss_let_trust(const struct cluster *c, struct proc_id id, uint64_t nodes);

#endif
