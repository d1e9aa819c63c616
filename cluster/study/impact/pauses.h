/* pauses: the part of each routing pause (routing_pause.h) that a loss answers for.
 *
 * While every agent is in service, and the router queues each caller because none is ready for it,
 * the site is busy, not broken.
 * While only some numbers or gateways fail, their callers do not pause the routing of the rest. */
#ifndef CLUSTER_STUDY_IMPACT_PAUSES_H
#define CLUSTER_STUDY_IMPACT_PAUSES_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/figures/routing_pause.h"

/* All but `history` is zero at first, and again whenever a caller reaches an agent. */
struct pauses {
    const struct history *history;
    struct routing_pause routing;
    struct call_id queued; /* the last call that the router queued */
    bool queues;           /* the router has queued a caller, and has ignored none since */
    bool impaired;         /* at present, an agent or every number is out of service */
    int64_t asked_us;      /* the first caller whom the router has not queued */
    int64_t fair_us;       /* the first caller who dialled while no number and no gateway failed */
    int64_t busy_us;       /* until then, callers only queued */
    int64_t broken_us;     /* the last moment with a sign of the loss */
};

struct pauses_found {
    struct routing_span some; /* the loss kept callers from the agents */
    struct routing_span all;  /* the part of `some` in which it kept all callers from them */
};

/* As routing_pause_take. `unrouted`: some gateway reaches no number, while others do. */
struct pauses_found pauses_take(struct pauses *p, const struct site_state *s, const struct event *e,
                                bool unrouted);
/* As routing_pause_open. */
struct pauses_found pauses_open(const struct pauses *p, const struct site_state *s, int64_t now_us);
/* Whether callers now wait only because their agents are busy. */
bool pauses_is_busy(const struct pauses *p, const struct site_state *s, int64_t now_us);

#endif
