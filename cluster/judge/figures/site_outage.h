/* site_outage: who has no service now, and why, in one sentence for every view. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_OUTAGE_H
#define CLUSTER_JUDGE_FIGURES_SITE_OUTAGE_H

#include "cluster/judge/figures/site_state.h"

#define SITE_OUTAGE_LEN 512

struct site_outage {
    /* "60 phones, 20 agents and all callers have no service (sub1 has no lease)". Empty if nobody
     * misses service (site_service_is_missed). */
    char text[SITE_OUTAGE_LEN];
    uint32_t agents_talking; /* out of service, but in a call, so the text leaves them out */
    bool recovers;           /* one of the causes is a recovery that is under way */
};

struct site_outage site_outage_of(const struct site_state *s);

#endif
