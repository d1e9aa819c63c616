/* call_outcomes: the outcomes of the calls that were up at the moment of a loss. */
#ifndef CLUSTER_STUDY_IMPACT_CALL_OUTCOMES_H
#define CLUSTER_STUDY_IMPACT_CALL_OUTCOMES_H

#include "cluster/judge/figures/routing_pause.h"
#include "cluster/study/impact/loss_cost.h"

/* Adds each call to FIGURE_CALLS_GO_ON, _PRESERVED or _DROPPED. A queued call that is abandoned
 * counts as dropped only within `paused`: from the first routing pause to the end of the last.
 * Even then it does not count if the baseline loses it, too. */
void call_outcomes_count(const struct history *h, const struct loss *loss, int64_t lost_us,
                         struct routing_span paused, const struct baseline *baseline,
                         struct loss_cost *ret);

#endif
