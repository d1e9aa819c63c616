/* tracked_legs: compares the legs that the PG sides tracked with the call records that they wrote.
 *
 * The active side logs each leg that it begins to track, with the key of its record. From then on
 * the pair owes that record, whatever happens to other processes. Only the death of this side
 * excuses it, and only if the other side cannot have had a copy. The reverse holds too: a record
 * that no side ever owed is one too many.
 *
 * Release 1.0 did not log these events, so nothing is known of its sides. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_TRACKED_LEGS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_TRACKED_LEGS_H

#include "cluster/judge/check/history/history.h"

struct tracked_legs {
    const struct event **unwritten; /* the EVENT_LEG_TRACKED of each record that is still owed */
    size_t unwritten_n;
    const struct event **open; /* likewise, if its side still tracks the leg and may yet write it */
    size_t open_n;
    bool *unowed; /* by row: no side tracked its leg */
};

/* Free with tracked_legs_free. The record databases must have been read. */
void tracked_legs_find(const struct history *h, struct tracked_legs *ret_tracked);
void tracked_legs_free(struct tracked_legs *tracked);

/* Whether one of the `open` legs is of this call. */
bool tracked_legs_is_open(const struct tracked_legs *tracked, struct call_id call);

/* The earliest time at which the leg of a record may have begun. */
int64_t tracked_legs_earliest_us(const struct history *h, const struct history_row *row);

#endif
