/* truncated: finds the call records that are marked as cut, although no loss was logged.
 *
 * A PG side cuts a leg when it gives up control, when it loses the side that had control, or when
 * the call loses a device or a node. Each of these leaves an event. The rule asks only for the
 * order of events, so it needs no estimate of how long the effects of a fault last. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_TRUNCATED_H
#define CLUSTER_JUDGE_CHECK_LEDGER_TRUNCATED_H

#include "cluster/judge/check/history/history.h"

/* False if the evidence is missing, as after a trim or for a side of release 1.0. */
bool truncated_without_cause(const struct history *h, const struct history_row *row);

#endif
