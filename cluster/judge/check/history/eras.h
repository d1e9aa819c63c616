/* eras: the recoveries and restores of a run. Each begins an era of the registry, in which every
 * index, term and epoch is above those of the eras before. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_ERAS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_ERAS_H

#include "cluster/judge/check/history/history.h"

/* The first raft_era event of the next era after `last` (NULL: from the start of the run); NULL if
 * there is none. Every start of a node repeats the event, so one whose term a node has already
 * reported begins nothing. */
const struct event *eras_next(const struct history *h, const struct event *last);
/* The same event by event: whether `e` begins an era. `*term` is the highest so far, 0 at first. */
bool eras_take(int64_t *term, const struct event *e);

/* The first term of the era in which the node that logged `e` was at that time; 0: the first era.
 * An old member that missed a recovery stays in the old era. */
int64_t eras_term_at(const struct history *h, const struct event *e);
/* When `node` left the era in which it was at the time of `e`; h->end_us if it never did. */
int64_t eras_left_us(const struct history *h, struct proc_id node, const struct event *e);

#endif
