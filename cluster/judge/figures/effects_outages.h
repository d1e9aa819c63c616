/* effects_outages: the part of the effects that times each outage, and charges it to a fault. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_OUTAGES_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_OUTAGES_H

#include "cluster/judge/figures/effects.h"

/* After the state has taken the event, and its fault is listed. */
void effects_outages_take(struct effects *all, const struct event *e);
/* Count the present outages from `from_us` on. */
void effects_outages_resume(struct effects *all);
/* Count the outages that are still open at the end of the run. */
void effects_outages_finish(struct effects *all, int64_t end_us);
void effects_outages_add(struct effects_outages *outages, int64_t length_us,
                         const struct effect *cause_or_null);

#endif
