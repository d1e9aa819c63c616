/* custody: follows each call record from the PG side that wrote it to a logger's database.
 *
 * A record that was written must end as a row. Only what happened to its own side and to the
 * controller excuses a missing one: the side ended before its outbox could commit the record, or
 * has had no time in which to deliver it. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_CUSTODY_H
#define CLUSTER_JUDGE_CHECK_LEDGER_CUSTODY_H

#include "cluster/judge/check/history/history.h"

struct custody {
    const struct event **lost; /* one EVENT_TCD_WRITTEN for each record that has no row */
    size_t lost_n;
    size_t awaited; /* such events whose record was not due yet */
    /* Of those, one for each record that a fault keeps in its side's outbox. */
    const struct event **waiting;
    size_t waiting_n;
    bool *altered; /* by row: its call, device or outcome is not what was written */
};

/* Free with custody_free. The record databases must have been read. */
void custody_find(const struct history *h, struct custody *ret_custody);
void custody_free(struct custody *custody);

#endif
