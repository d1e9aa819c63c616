/* expect: whether a leg is due a call record, and by when, from the fleet's log and the times of
 * the faults.
 *
 * A leg at an agent's phone is always due one. A caller is due one at a route point, unless the
 * call went on to an agent or never arrived. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_H
#define CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_H

#include "cluster/judge/check/history/history.h"

/* What is judged: a leg at a phone, or the caller's part of a call at a route point. */
struct expect_leg {
    const struct history_leg *leg;
    uint32_t pair;
    bool at_point;      /* the other fields are set only if this is */
    int64_t begin_us;   /* of the caller's last visit there */
    bool went_on;       /* the call left the route point for an agent */
    bool rang_late;     /* an agent's phone rang after the caller had left */
    bool sent_on;       /* the controller routed it to an agent whose phone never rang */
    bool never_offered; /* it ended before it could reach the route point */
};

/* How far apart two events must be in this run for their order to be certain. */
int64_t expect_slack_us(const struct history *h);
/* The longest time that an agent's wrap-up can delay the call record after the hang-up. */
int64_t expect_wrapup_max_us(const struct history *h);
/* When the leg's phone had no call left, at the latest at the end of the run. Wrap-up begins only
 * then, which after a consultation may be long after the leg's end. */
int64_t expect_idle_us(const struct history *h, const struct history_leg *leg);
/* The wrap-up of an agent that a CTI client drives has no limit. Returns when the agent left the
 * one after this leg, or the end of the run; the end of the leg if there was no such wrap-up. */
int64_t expect_wrapup_left_us(const struct history *h, const struct history_leg *leg);
/* The longest time that a process needs to detect a failed peer by missed heartbeats. */
int64_t expect_detection_us(const struct history *h);
/* Describe the last visit to the route point of a leg that dialled it. */
struct expect_leg expect_at_point(const struct history *h, const struct history_leg *leg,
                                  uint32_t pair, struct device_id point);
/* Whether a fault on the way of the leg, or a switch of its pair, may have affected it. */
bool expect_is_near_fault(const struct history *h, const struct expect_leg *what);
/* The proc_set of the fleets and the nodes, whose messages make and end the legs. */
uint64_t expect_call_carriers(const struct history *h);

#endif
