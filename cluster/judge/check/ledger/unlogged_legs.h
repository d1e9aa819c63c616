/* unlogged_legs: the legs of stored runs of release 1.0 or older, whose PG sides did not log what
 * they tracked.
 *
 * Near a fault, no event shows whether such a leg has the right records. So the ledger accepts only
 * the usual number: a cut record for each PG switch during the leg, and one more for its end. Any
 * other number may be right or wrong, and the run is then inconclusive. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_UNLOGGED_LEGS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_UNLOGGED_LEGS_H

#include "cluster/judge/check/ledger/ledger.h"

/* Whether the entry has such a leg, with an unusual number of records. */
bool unlogged_legs_is_doubtful(const struct history *h, const struct ledger_entry *entry);

#endif
