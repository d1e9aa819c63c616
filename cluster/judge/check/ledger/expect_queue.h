/* expect_queue: a caller whom an agent does not take returns to the route point. Each visit there
 * is expected on its own (expect.h), and the caller's records are the sum. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_QUEUE_H
#define CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_QUEUE_H

#include "cluster/judge/check/ledger/expect.h"

/* As expect_rows, over all visits. `what` is the first visit, and becomes the last. */
uint64_t expect_queue_rows(const struct history *h, struct expect_leg *what, uint64_t *ret_exact);

#endif
