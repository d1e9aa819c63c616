/* incident_leg: what the fault of a scenario did to a call leg.
 *
 * The answers come from the times of the legs and from what the other parties did. The reason that
 * a device logs for its own act excuses nothing. There must be a fault. */
#ifndef CLUSTER_JUDGE_CHECK_PROMISE_INCIDENT_LEG_H
#define CLUSTER_JUDGE_CHECK_PROMISE_INCIDENT_LEG_H

#include "cluster/judge/check/history/history.h"

/* When the fault reached the CallManager of the leg's device. Several nodes fail one by one. */
int64_t incident_leg_struck_us(const struct history *h, const struct history_leg *leg);
/* Whether the leg was up when the fault took down the CallManager of its device. */
bool incident_leg_was_hit(const struct history *h, const struct history_leg *leg);
/* Whether it was, and then went on without that CallManager. */
bool incident_leg_outlived(const struct history *h, const struct history_leg *leg);
/* Whether an answered leg may have been in setup again at its end: its phone was in a consultation,
 * or another party had transferred the call, and the leg was not connected since. */
bool incident_leg_was_in_transfer(const struct history *h, const struct history_leg *leg);
/* Whether the leg ended a plain call of two simulated people sooner than either would hang up. */
bool incident_leg_ended_early(const struct history *h, const struct history_leg *leg);
/* For how long the leg went on after its device had stopped all its media. */
int64_t incident_leg_muted_us(const struct history *h, const struct history_leg *leg);

#endif
