/* pg_windows: finds, from the events alone, the periods in which a PG pair had no active side
 * (windows). */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_PG_WINDOWS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_PG_WINDOWS_H

#include "cluster/judge/check/history/history.h"

/* Fill h->windows . h->outages must be filled already. */
void pg_windows_find(struct history *h);

#endif
