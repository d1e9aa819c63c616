/* duplicates: finds the call records that repeat another under a new key. No fault explains that.
 *
 * The two differ only in the number of their leg: they have the same call, phone, time and outcome.
 * That needs no log of a fleet, so it shows for the legs of SIP phones too. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_DUPLICATES_H
#define CLUSTER_JUDGE_CHECK_LEDGER_DUPLICATES_H

#include "cluster/judge/check/history/history.h"

/* For each of h->rows, whether it repeats another; one of each two does. The caller frees it. */
bool *duplicates_find(const struct history *h);

#endif
