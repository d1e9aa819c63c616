/* missed_legs: legs that a PG side had to track, and did not.
 *
 * A side must track a leg at an agent's phone if it was active for a moment of that leg, with an
 * open way from the phone (connectivity.h). Faults elsewhere, or at other moments, are no
 * excuse. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_MISSED_LEGS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_MISSED_LEGS_H

#include "cluster/judge/check/history/history.h"

/* Whether a side of the pair missed the leg. Sides of release 1.0 do not log what they track, so
 * the answer for them is no. */
bool missed_legs_by_pair(const struct history *h, const struct history_leg *leg, uint32_t pair);
/* Whether the sides that had control at the begin and at the end of the leg log what they track. */
bool missed_legs_would_show(const struct history *h, const struct history_leg *leg, uint32_t pair);

#endif
