/* expect: how many records a leg must leave, from the fleet's log and the fault times alone.
 *
 * A leg is in view of its PG pair while a side is active and its phone is served. It leaves a
 * partial row each time that it falls out of view, and a whole row if it ends in view:
 *
 *   begin ── in view ── end                                                    one whole row
 *   begin ── in view ── no side active ── end                                  one partial row
 *   begin ── in view ── no side active ── in view again ── end    a partial and a whole one
 *   no side active ── begin ── end                                                 none
 *
 * Where the effects of faults overlap, or the network delayed messages, the order is unknown. Then
 * each fault and each PG switch may explain one partial row, and the end of the leg one whole row,
 * or two if both sides were active.
 *
 * A call at a route point is in view there until it goes on to an agent, and leaves no row then. */
#ifndef CLUSTER_CHECK_EXPECT_H
#define CLUSTER_CHECK_EXPECT_H

#include "cluster/check/history.h"

/* Within this distance of a boundary either outcome is accepted. There is no other tolerance. */
#define EXPECT_SLACK_US     INT64_C(700000)
#define EXPECT_PARTIALS_MAX 20
#define EXPECT_WHOLES_MAX   2
/* A set of outcomes has a bit for each combination of a number of partial rows and of whole rows.
 * More than EXPECT_PARTIALS_MAX partial rows count as that maximum. */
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
    bool went_on;             /* from the route point to an agent */
    bool rang_late;           /* an agent's phone rang after the caller had left */
    bool crossed;             /* rang_late, just after the controller routed the call there */
    bool sent_on;             /* the controller routed it to an agent whose phone never rang */
    bool never_offered;       /* it ended before it could reach the route point */
};

/* The longest time for which a leg continues at its agent after the parties hung up. */
int64_t expect_wrapup_max_us(const struct history *h);
/* How long a party may act on stale state before it notices that its peer is silent. */
int64_t expect_detection_us(const struct history *h);
/* A leg of a phone that a PG pair watches. */
struct expect_leg expect_at_phone(const struct history_leg *leg, uint32_t pair);
/* A leg at a gateway, or at any phone, that dialled a route point of a pair. */
struct expect_leg expect_at_point(const struct history *h, const struct history_leg *leg,
                                  uint32_t pair, struct device_id point);
/* The allowed outcomes. *ret_exact: the single outcome that the times give without tolerance. */
uint64_t expect_rows(const struct history *h, const struct expect_leg *what, uint64_t *ret_exact);

#endif
