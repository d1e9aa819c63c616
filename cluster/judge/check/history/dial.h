/* dial: what became of a call after a simulated person dialled a number, or transferred to one. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_DIAL_H
#define CLUSTER_JUDGE_CHECK_HISTORY_DIAL_H

#include "cluster/judge/check/history/forwards.h"

struct dial {
    const struct event *ring; /* the first at a phone; NULL: none rang */
    const struct event *end;  /* of the caller's leg; NULL: it is not in the history */
    int64_t hops;             /* how many forwards a node says that it followed until then */
    int64_t waited_until;     /* the ring, or else the end of the leg or of its fleet */
};

/* Whether a simulated phone or gateway logs with `e` that it has dialled through a node. */
bool dial_begins(const struct history *h, const struct event *e);
/* Follow the call of `e`, which either dial_begins or is the key of a blind transfer. */
struct dial dial_follow(const struct history *h, const struct event *e);
/* Whether the caller was served: the phone of an agent rang. */
bool dial_is_served(const struct history *h, const struct dial *dial);
/* Whether a node says that it followed a forward at any time in the caller's call, or may have
 * followed one without a trace: it was of an older release, or its events are missing. */
bool dial_may_be_forwarded(const struct history *h, const struct history_leg *caller);
/* As dial_may_be_forwarded, but without a trace only if the run shows a forward of a number to
 * which the call was dialled, transferred or routed. */
bool dial_was_forwarded(const struct forwards *forwards, struct call_id call);
/* Whether the caller hung up before the node had named the call, so that the fleet logs no leg. */
bool dial_was_left_unnamed(const struct history *h, struct call_id call);
/* The dialled number that `number` is; or NULL. */
const struct topology_dialled *dial_route_point(const struct history *h, const char *number);

#endif
