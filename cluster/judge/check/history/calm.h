/* calm: the periods of a run in which service must be as good as without any fault.
 *
 * Processes may be down in such a period, but none is degraded, and nothing has changed for a
 * while: no fault, link, lease, leader, active side or owner of a route point. The checks of
 * outcomes judge only these periods, so they need no excuses for overlapping faults. LIVE-1 and
 * LIVE-2 see to it that the cluster gets there. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_CALM_H
#define CLUSTER_JUDGE_CHECK_HISTORY_CALM_H

#include "cluster/judge/check/history/history.h"

#include "cluster/judge/check/history/excuse.h"

/* Each uint64_t is a proc_set. */
struct calm_period {
    int64_t from, until;
    uint64_t nodes; /* that run a CallManager, and hold a lease */
    uint64_t sides; /* active PG sides with such a node, their desktop servers and a router */
    bool acts;      /* every fleet logs all acts of its people, as since 1.4.0 */
};

struct calm {
    const struct history *h;
    struct calm_period *periods; /* disjoint, in order of time */
    size_t n;
    bool logged; /* the run has the events that show a calm period */
};

/* A run of an older release has no calm period, because it logs too little of what people did. Nor
 * has one whose recording is incomplete. Free with calm_free. */
void calm_find(const struct history *h, struct calm *ret_calm);
void calm_free(struct calm *calm);

/* The first period that ends after `at`; the end of `periods` if there is none. */
const struct calm_period *calm_after(const struct calm *calm, int64_t at);
/* The period that holds from..until; or NULL. */
const struct calm_period *calm_during(const struct calm *calm, int64_t from, int64_t until);
/* Why there is none; EXCUSE_NONE if there is. */
enum excuse calm_excuse(const struct calm *calm, int64_t from, int64_t until);
/* The same, or else why calm_serves is false. */
enum excuse calm_excuse_device(const struct calm *calm, struct device_id device, int64_t from,
                               int64_t until);

/* Whether a phone, gateway or route point stayed with one of the period's nodes in from..until. It
 * is false for a SIP device, which may be switched off. */
bool calm_serves(const struct calm *calm, const struct calm_period *period, struct device_id device,
                 int64_t from, int64_t until);
/* Whether one of the period's sides belongs to the PG pair. */
bool calm_has_pair(const struct calm *calm, const struct calm_period *period, uint32_t pair);

#endif
