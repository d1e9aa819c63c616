/* disk_loss: brings back a process whose folder is gone, old or a stranger's, as disk_case.h
 * decides. It lets no node vote that has lost its log. It deletes no record, and no log but the
 * one that an earlier loss has left in raft.old-copy.
 *
 * The process continues the count of starts of its witness (disk_witness.h), from which the ids of
 * calls and records are made, and gets the markers of node/base/wiped.h. An old folder keeps its
 * records. Functions that return an int print their errors. */
#ifndef CLUSTER_LAB_HOST_DISK_DISK_LOSS_H
#define CLUSTER_LAB_HOST_DISK_DISK_LOSS_H

#include "cluster/lab/host/disk/disk_plan.h"
#include "cluster/lab/host/process/proc.h"

/* Call before a stopped cluster starts, when the plan has been admitted. Give the cluster its id,
 * accept folders that were put back together, and give all sound ones the same new mark. */
MUST_CHECK int disk_loss_settle(const struct cluster *c, const struct disk_plan *plan);
/* Call before each start of a process, and before its disk is mounted. A folder that was lost
 * always gets a new mark (start_mark.h), and a sound one only with `mark_sound`. For `admit`, see
 * proc_start. */
MUST_CHECK int disk_loss_prepare(const struct cluster *c, struct proc_id id, bool mark_sound,
                                 proc_admit *admit);
/* Call when processes have started, so that a folder from before is known to be old. */
void disk_loss_note_starts(const struct cluster *c, uint64_t procs);
/* Call when the processes `stopped` have ended, so that a copy from while they ran is known to be
 * old. They share their new mark with the other `procs`. A failure only weakens that test. */
void disk_loss_note_stops(const struct cluster *c, uint64_t procs, uint64_t stopped);

/* Put the events and call logs back into the lost folders of this machine. */
void disk_loss_restore_events(const struct cluster *c);
/* Keep the call records in a copied folder out of a verdict, until its controller side starts. */
void disk_loss_mark_old_records(const struct cluster *c);
/* Remove what is kept of a process that has left the topology. */
void disk_loss_forget(const struct cluster *c, const char *name);

/* Those of `procs` that have lost their disks, as far as their machines answer. A node is back when
 * it has the log again. */
uint64_t disk_loss_find(const struct cluster *c, uint64_t procs);
/* The same for all nodes. */
uint64_t disk_loss_nodes(const struct cluster *c);

/* The log begins afresh, so no promise binds any more: each node may vote from its next start. */
MUST_CHECK int disk_loss_release(const struct cluster *c);
/* The nodes that had no log of their own then, and have not started since. */
uint64_t disk_loss_released(const struct cluster *c);

#endif
