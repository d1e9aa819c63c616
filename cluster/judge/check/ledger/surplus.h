/* surplus: finds the call records that are one too many, by two rules that only count.
 *
 * A PG side closes a leg once, by a record or by passing the call on from its route point. If pga
 * passes a call on and then writes a record of the route point too, that record is surplus. So is
 * its second complete record of a phone that was in the call once.
 *
 * A caller gives up once. If pga writes "abandoned in the queue" and "abandoned while ringing" for
 * one call, the later record is surplus.
 *
 * Both rules count the events of one side, so no fault excuses a surplus. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_SURPLUS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_SURPLUS_H

#include "cluster/judge/check/history/history.h"

/* Whether a side that wrote the row broke one of the rules with it. */
bool surplus_is(const struct history *h, const struct history_row *row);

#endif
