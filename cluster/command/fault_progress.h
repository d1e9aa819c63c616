/* fault_progress: prints the effects of a fault as they happen, and waits until the cluster
 * settles. */
#ifndef CLUSTER_COMMAND_FAULT_PROGRESS_H
#define CLUSTER_COMMAND_FAULT_PROGRESS_H

#include "cluster/lab/query/cluster_view.h"

#define FAULT_PROGRESS_STEADY_MS 300 /* nothing may change for this long */

/* Print events from `t0_us` on until the registry, the PG and the phones have been settled for
 * `steady_ms`, it takes too long, or the fault is to end (`for_ms`; 0: never). Nothing is printed
 * if `quiet`. */
void fault_progress_watch(struct view *s, int64_t t0_us, uint32_t steady_ms, uint32_t for_ms,
                          bool quiet);
/* Finish a command whose fault is detected only by a timeout: print its effects, undo it after
 * `for_ms` (0: never) unless it was healed meanwhile, and print its JSON. Returns the exit code. */
int fault_progress_follow(struct view *s, const struct options *o, const struct fault *f,
                          uint32_t for_ms);
/* Undo faults whose time is over, also after an error, and without waiting for machines that they
 * do not need. The last comes first: an entry needs its fleet. Returns the first error. */
MUST_CHECK int fault_progress_undo(const struct view *s, const struct fault *faults, uint32_t n);
/* Wait until a restarted or reconnected node holds a lease again. Returns at once for a spare, for
 * a process that is not a node, and without a quorum. */
void fault_progress_lease(struct view *s, struct proc_id id);
/* After processes were started: say what nodes without their disks still wait for. Returns an exit
 * code, which is an error if no start can end that wait. */
MUST_CHECK int fault_progress_lost_disks(struct view *s);
/* After a command has failed: say which faults of `before` it has undone all the same. */
void fault_progress_undone(const struct cluster *c, const struct faults *before);
/* Sleep until `until_us`, or until ^C; then it returns false. That ^C is used up, so that the
 * caller can still wait for the undoing of its fault. */
bool fault_progress_until(int64_t until_us);

#endif
