/* baseline: what becomes of the waiting callers if the same seed goes on without a loss.
 *
 * Every loss of a seed meets the same calls, so one baseline serves them all. It ends as soon as
 * the last of those callers is answered or has left. */
#ifndef CLUSTER_STUDY_IMPACT_BASELINE_H
#define CLUSTER_STUDY_IMPACT_BASELINE_H

#include "cluster/judge/figures/site_state.h"

enum baseline_fate { BASELINE_WAITS, BASELINE_ANSWERED, BASELINE_LEAVES };

struct baseline_caller {
    struct call_id call;
    struct device_id gateway;
    enum baseline_fate fate;
};

struct baseline {
    struct baseline_caller *callers; /* sorted by call; at most one for each channel */
    size_t n, waiting;
};

/* The callers who still wait after these events. The caller frees `callers`. */
struct baseline baseline_begin(const struct site_state *site, const struct event *events, size_t n);
/* Take a later event of the run without a loss. */
void baseline_take(struct baseline *b, const struct event *e);
/* Whether the caller reaches no agent even without a loss. */
bool baseline_loses(const struct baseline *b, struct call_id call);

#endif
