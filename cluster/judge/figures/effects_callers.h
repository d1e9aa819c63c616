/* effects_callers: charges each pause of routing to a fault, a stall or an ordinary queue. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_CALLERS_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_CALLERS_H

#include "cluster/judge/figures/effects.h"

/* After effects_outages_take. */
void effects_callers_take(struct effects *all, const struct event *e);
void effects_callers_finish(struct effects *all, int64_t end_us);
/* Charge the present pause to a fault that was listed at `from_us`. */
void effects_callers_resume(struct effects *all);

#endif
