/* awake: the time that counts towards a timeout of a process. A hung process cannot act, and it
 * does not take its own hang for the silence of a peer.
 *
 * For example, pgb gives up a silent link after 90 s. If the link falls silent at 10 s, and pgb
 * hangs from 20 s to 50 s, it may wait until 130 s. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_AWAKE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_AWAKE_H

#include "cluster/judge/check/history/history.h"

/* When a timeout of `proc` that runs out at `at` has started. */
int64_t awake_start(const struct history *h, struct proc_id proc, int64_t at, int64_t timeout_us);
/* How long a timeout of `proc` takes if it starts at `from`: longer by each hang within it. */
int64_t awake_timeout_us(const struct history *h, struct proc_id proc, int64_t from,
                         int64_t timeout_us);

#endif
