/* effects_due: for how long the event of each timing was due.
 *
 * A timing is absent both if its event was not needed and if it never came, and it tells only of
 * the faults after which it came. A bound must know the difference.
 *
 *   detection     a fault has silenced a link for longer than any keepalive allows
 *   election      a fault has left no leader, for longer than an election timeout
 *   PG switch     a fault has left a pair without control, for longer than its sides wait
 *   re-homing     a device has lost its server
 *   steady        an election or a switch is due, or a device is lost
 *   end of outage a fault has put a user out of service */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_DUE_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_DUE_H

#include "cluster/judge/figures/effects.h"

#define EFFECTS_DUE_NEVER INT64_MAX /* it was still due at the end of the run */

/* For effects.c: after the state and the faults have taken an event. */
void effects_due_take(struct effects *all, int64_t at_us);
/* The same: a process has reported the loss of one of these processes, or is one of them. */
void effects_due_notice(struct effects *all, uint64_t procs, int64_t at_us);
/* The same: before the outages that are still open are counted. */
void effects_due_finish(struct effects *all, int64_t end_us);

/* After effects_finish: for each timing the longest wait, or TIMINGS_NONE. A wait that the timing
 * has measured itself may be missing. In place of each wait, `*ret_due_to` has the number of its
 * fault, or 0 if that is not known. */
struct timings effects_due(const struct effects *all, struct timings *ret_due_to);

#endif
