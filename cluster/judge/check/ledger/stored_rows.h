/* stored: compares the rows that the loggers logged as stored with the rows in their databases. A
 * row that was stored and is missing is lost, however recent it is. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_STORED_H
#define CLUSTER_JUDGE_CHECK_LEDGER_STORED_H

#include "cluster/judge/check/history/history.h"

struct stored_row {
    const struct event *event;     /* EVENT_TCD_STORED */
    const struct history_row *row; /* NULL: it is gone */
};

struct stored {
    struct stored_row *rows; /* missing rows first, then by call */
    size_t rows_n, gone_n;
    uint64_t twice; /* RecoveryKeys that a logger gave to two rows */
};

/* Free with stored_free. A run without a record database has no missing rows. */
void stored_find(const struct history *h, struct stored *ret_stored);
void stored_free(struct stored *stored);
/* Whether a row of this call at this phone or route point is gone. */
bool stored_lost(const struct stored *stored, struct call_id call, struct device_id device);

#endif
