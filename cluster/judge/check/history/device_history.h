/* device_history: for each device, its nodes, its owners in the registry, and the times of its
 * calls. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_DEVICE_HISTORY_H
#define CLUSTER_JUDGE_CHECK_HISTORY_DEVICE_HISTORY_H

#include "cluster/judge/check/history/history.h"

/* Fill moves, owned, leg_index and busy, with their spans. */
void device_history_find(struct history *h);

#endif
