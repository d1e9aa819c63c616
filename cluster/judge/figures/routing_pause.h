/* routing_pause: the times in which callers could not reach any agent.
 *
 * A pause begins when the last dialled number goes out of service, or with the first caller who
 * does not get through. It ends when a routed call rings at an agent's phone, or when a number is
 * in service and the last caller has left. So no call reaches an agent inside a pause. A wait for
 * busy agents is a pause only if it is longer than the site's traffic explains. */
#ifndef CLUSTER_JUDGE_FIGURES_ROUTING_PAUSE_H
#define CLUSTER_JUDGE_FIGURES_ROUTING_PAUSE_H

#include "cluster/judge/figures/site_state.h"

/* The longest time from dialling to ringing that needs no explanation. */
#define ROUTING_PAUSE_SETUP_US 300000
/* So many of the newest callers are followed. They tell whether anybody waits. */
#define ROUTING_PAUSE_CALLERS 16

struct routing_span {
    int64_t from_us, until_us; /* equal: there is no pause */
    int64_t usual_us;          /* a shorter wait would have been none */
    bool all_queued; /* the numbers were in service, and the router queued those who called */
};

/* Those who have dialled, and have neither got through nor left; the oldest first. */
struct routing_callers {
    uint32_t n;
    struct {
        struct call_id call;
        struct device_id device;
    } at[ROUTING_PAUSE_CALLERS];
};

/* All zero at first. The times are since a caller last reached an agent. */
struct routing_pause {
    bool tried, closed, reopened;
    uint32_t dialled, queued;    /* callers */
    int64_t tried_us, closed_us; /* the first attempt; the first moment without a number */
    int64_t reopened_us;         /* since when a number has been in service again */
    int64_t failed_us;           /* the last sign that callers did not get through */
    int64_t asked_us;            /* the first caller since the router last queued one; 0: none */
    struct call_id last_queued;
    uint64_t reached;
    struct routing_callers waiting;
};

/* After the state has taken the event. Returns the pause that ends with it. */
struct routing_span routing_pause_take(struct routing_pause *p, const struct site_state *s,
                                       const struct event *e);
/* The pause that has not ended by `now_us`, as far as it is certain. */
struct routing_span routing_pause_open(const struct routing_pause *p, const struct site_state *s,
                                       int64_t now_us);
/* The part of the present pause that lies before `until_us`. */
struct routing_span routing_pause_until(const struct routing_pause *p, const struct site_state *s,
                                        int64_t until_us);
/* Whether a number is in service, and the router queues those who call. */
bool routing_pause_queues(const struct routing_pause *p, const struct site_state *s,
                          int64_t now_us);

/* How long one call keeps an agent, on average. */
int64_t routing_pause_call_us(const struct topology *t);
/* The longest time between two routed calls that this site's traffic explains. */
int64_t routing_pause_usual_us(const struct topology *t);

#endif
