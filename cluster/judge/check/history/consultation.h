/* consultation: a phone has two legs at once only while it consults. A gateway may have many. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_CONSULTATION_H
#define CLUSTER_JUDGE_CHECK_HISTORY_CONSULTATION_H

#include "cluster/judge/check/history/history.h"

/* The leg that the phone of `leg` had beside it at some time in from..until; or NULL. */
const struct history_leg *consultation_leg(const struct history *h, const struct history_leg *leg,
                                           int64_t from, int64_t until);

#endif
