/* stays: a caller whom an agent does not take returns to the route point. Each stay there is
 * expected on its own (expect.h), and the caller's records are the sum. */
#ifndef CLUSTER_CHECK_LEDGER_STAYS_H
#define CLUSTER_CHECK_LEDGER_STAYS_H

#include "cluster/check/ledger/expect.h"

/* As expect_rows, over all stays. `what` is the first stay, and becomes the last. */
uint64_t stays_rows(const struct history *h, struct expect_leg *what, uint64_t *ret_exact);

#endif
