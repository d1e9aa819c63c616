/* twins: finds the call records that repeat another one under a new key. No fault explains that.
 *
 * The two differ only in the number of their leg: they have the same call, phone, time and outcome.
 * That needs no log of a fleet, so it shows for the legs of SIP phones too. */
#ifndef CLUSTER_CHECK_LEDGER_TWINS_H
#define CLUSTER_CHECK_LEDGER_TWINS_H

#include "cluster/check/history/history.h"

/* For each of h->rows, whether it repeats another; of two twins, one does. The caller frees it. */
bool *twins_find(const struct history *h);

#endif
