/* effects_blame: whether an outage is the cost of a fault, or has another reason. effects_cause.h
 * only finds the likeliest fault, and one that lasts is always likely. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_BLAME_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_BLAME_H

#include "cluster/judge/figures/effects.h"

/* Whether the fault ended a process, and the others have had the time to take over. */
bool effects_blame_is_settled(const struct effects *all, const struct effect *f, int64_t at_us);
/* Whether it is settled, and a stall is the better reason for what happens at that moment. */
bool effects_blame_is_stale(const struct effects *all, const struct effect *f, int64_t at_us);

/* Of an outage that begins with the present event. */
enum effects_blame effects_blame_at_start(const struct effects *all, uint32_t cause, int64_t at_us);
/* Of the whole outage. A stall does not explain one that goes on long after it. */
enum effects_blame effects_blame_at_end(const struct effects *all, enum effects_blame at_start,
                                        uint32_t cause, int64_t from_us, int64_t until_us);
/* The length of that outage in the account of its blame. */
int64_t effects_blame_length_us(const struct effects *all, enum effects_blame blame, uint32_t cause,
                                int64_t from_us, int64_t until_us);
/* Set `stalled` if a stall had a part in that outage. */
void effects_blame_note_stall(struct effects *all, enum effects_blame blame, int64_t from_us,
                              int64_t until_us);

#endif
