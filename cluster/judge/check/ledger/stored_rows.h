/* stored_rows: compares the rows that the loggers logged as stored with the rows in their
 * databases. A row that was stored and is missing is lost, however recent it is. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_STORED_ROWS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_STORED_ROWS_H

#include "cluster/judge/check/history/history.h"

struct stored_row {
    const struct event *event;     /* EVENT_TCD_STORED */
    const struct history_row *row; /* NULL: it is gone */
};

struct stored_rows {
    struct stored_row *rows; /* missing rows first, then by call */
    size_t rows_n, gone_n;
    uint64_t twice; /* RecoveryKeys that a logger gave to two rows */
};

/* Free with stored_rows_free. A run without a record database has no missing rows. */
void stored_rows_find(const struct history *h, struct stored_rows *ret_stored);
void stored_rows_free(struct stored_rows *stored);
/* Whether a row of this call at this phone or route point is gone. */
bool stored_rows_lost(const struct stored_rows *stored, struct call_id call,
                      struct device_id device);

#endif
