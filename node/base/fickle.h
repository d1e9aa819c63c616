/* fickle: the simulated people who do not oblige (traffic.fickle_percent). Without them, nothing is
 * drawn, so that a seed keeps its traffic. */
#ifndef NODE_BASE_FICKLE_H
#define NODE_BASE_FICKLE_H

#include "node/base/rand.h"
#include "node/base/topology.h"

static inline bool fickle_draw(struct rand_state *r, const struct topology_traffic *t)
{
    return t->fickle_percent > 0 && rand_below(r, 100) < t->fickle_percent;
}

/* Whether the caller who dials now will hang up at a random moment, whatever the call does by then.
 * Only then is `ret_hangup_at` set. Half of them leave about as the phone rings. */
static inline bool fickle_caller(struct rand_state *r, const struct topology_traffic *t,
                                 struct instant now, struct instant *ret_hangup_at)
{
    if (!fickle_draw(r, t)) {
        return false;
    }

    int64_t latest_us = t->ring_mean.us * 3 / 2;
    if (rand_below(r, 2) == 0) {
        latest_us += t->talk_mean.us;
    }
    ret_hangup_at->us = now.us + 1 + rand_between(r, 0, latest_us);
    return true;
}

#endif
