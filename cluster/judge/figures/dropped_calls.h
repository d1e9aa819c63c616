/* dropped_calls: the legs and the outside callers whose call a failure ended.
 *
 * A fleet logs the end of each of its legs. The only witness of a SIP device is its node, and a
 * node that dies logs nothing. So the legs of SIP devices are followed here, and those that are
 * unanswered when their CallManager ends count as dropped. */
#ifndef CLUSTER_JUDGE_FIGURES_DROPPED_CALLS_H
#define CLUSTER_JUDGE_FIGURES_DROPPED_CALLS_H

#include "cluster/judge/figures/site_state.h"

/* Begins as all zero, apart from `from_us`. */
struct dropped_calls {
    int64_t from_us;               /* earlier drops are not counted */
    uint64_t fleet_legs, sip_legs; /* dropped while their call was being set up or changed */

    /* The remaining fields are private. */
    uint64_t callers_ended, callers_kept;
    struct dropped_calls_leg *open; /* at most those of the last two lives of each node */
    size_t open_n, open_room;
    uint64_t witnesses; /* the nodes that have logged a leg in their CallManager's present life */
};

void dropped_calls_deinit(struct dropped_calls *all);
/* `s` has taken the event already. */
void dropped_calls_take(struct dropped_calls *all, const struct site_state *s,
                        const struct event *e);
/* The callers who were disconnected, of simulated and of real trunks. */
uint64_t dropped_calls_callers(const struct dropped_calls *all);

#endif
