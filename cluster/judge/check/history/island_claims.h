/* island_claims: under the policy `islands`, which node served which device, and which nodes had an
 * SDL session with each other. Without that policy there are none of either. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_ISLAND_CLAIMS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_ISLAND_CLAIMS_H

#include "cluster/judge/check/history/history.h"

/* Fill in the claims and sessions. The outages must be known. */
void island_claims_find(struct history *h);

/* The last claim to the device with this counter that `node` had made by `at`; or NULL. */
const struct history_claim *island_claims_numbered(const struct history *h, struct device_id device,
                                                   struct proc_id node, int64_t counter,
                                                   int64_t at);
/* The last claim that `node` had made by the time of the event, to its device and under its epoch;
 * or NULL. With `provisional`, only such claims count. */
const struct history_claim *island_claims_under(const struct history *h, const struct event *e,
                                                struct proc_id node, bool provisional);
/* The latest of the claims that last at `at`, and its node; NULL and none if there is no claim. */
const struct history_claim *island_claims_latest(const struct history *h, struct device_id device,
                                                 int64_t at);
struct proc_id island_claims_owner(const struct history *h, struct device_id device, int64_t at);
/* Whether `node` lacked a session with `peer` at some time in from..until. */
bool island_claims_apart(const struct history *h, struct proc_id node, struct proc_id peer,
                         int64_t from, int64_t until);

#endif
