/* expect: how many call records a leg must leave, from the fleet's log and the fault times alone.
 *
 * A PG pair tracks a leg while one of its sides is active and the leg's phone has a CallManager.
 * Each time that tracking stops, the PG writes a truncated record (`partial` in the code). If the
 * leg ends while it is tracked, the PG writes a complete record (`whole`):
 *
 *   begin ── tracked ── end                                            one complete record
 *   begin ── tracked ── no side active ── end                          one truncated record
 *   begin ── tracked ── no side active ── tracked again ── end         one of each
 *   no side active ── begin ── end                                     none
 *
 * Where the effects of faults overlap, or the network delayed messages, the order of events is
 * unknown. Then each fault and each PG switch may explain one truncated record, and the end of the
 * leg one complete record, or two if both sides were active.
 *
 * A call is tracked at a route point until it goes on to an agent, and then leaves no record at the
 * route point.
 *
 * Near a fault this prediction fails only the legs of release 1.0 (ledger.h), so it needs no cases
 * for new faults. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_H
#define CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_H

#include "cluster/judge/check/history/history.h"

#define EXPECT_PARTIALS_MAX 20
#define EXPECT_WHOLES_MAX   2
/* An outcome is a number of truncated (`partial`) and of complete (`whole`) call records. A set of
 * outcomes has one bit for each. Counts above EXPECT_PARTIALS_MAX are treated as that maximum. */
#define EXPECT_BIT(partial, whole)                                                        \
    (UINT64_C(1) << ((EXPECT_WHOLES_MAX + 1) * ((uint32_t)(partial) < EXPECT_PARTIALS_MAX \
                                                    ? (uint32_t)(partial)                 \
                                                    : EXPECT_PARTIALS_MAX) +              \
                     (uint32_t)(whole)))

/* What is judged: a leg at a phone, or the caller's part of a call at a route point. */
struct expect_leg {
    const struct history_leg *leg;
    uint32_t pair;
    struct device_id device; /* the phone, or the route point */
    bool at_point;
    int64_t begin_us, end_us; /* of the leg's time at `device` */
    bool went_on;             /* the call left the route point for an agent */
    bool rang_late;           /* an agent's phone rang after the caller had left */
    bool crossed;             /* rang_late, because routing and hang-up coincided */
    bool sent_on;             /* the controller routed it to an agent whose phone never rang */
    bool never_offered;       /* it ended before it could reach the route point */
};

/* The one of those two that holds for this run. */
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
/* Describe a leg at a phone that this PG pair monitors. */
struct expect_leg expect_at_phone(const struct history_leg *leg, uint32_t pair);
/* Describe the time at the route point of a leg that dialled it, from a gateway or a phone.
 * `since_us` is the start of the leg, or a time at which its call returned there. */
struct expect_leg expect_at_point(const struct history *h, const struct history_leg *leg,
                                  uint32_t pair, struct device_id point, int64_t since_us);
/* The set of outcomes (EXPECT_BIT) that the leg may have. *ret_exact is the single outcome that
 * follows from the logged times without any tolerance. */
uint64_t expect_rows(const struct history *h, const struct expect_leg *what, uint64_t *ret_exact);
/* Whether a fault on the way of the leg, or a switch of its pair, may have affected it. */
bool expect_is_near_fault(const struct history *h, const struct expect_leg *what);
/* The proc_set of the fleets and the nodes, whose messages make and end the legs. */
uint64_t expect_call_carriers(const struct history *h);

#endif
