/* standby_rows: the rows that the acting side has just written from inputs that both sides have.
 * That side may die before they are on its disk, so the standby keeps each for a moment and writes
 * it when it takes over from a peer that is gone: the keys are the same, and the first one that the
 * controller stores wins. */
#ifndef NODE_ROLE_PG_STANDBY_ROWS_H
#define NODE_ROLE_PG_STANDBY_ROWS_H

#include "node/base/time.h"
#include "proto/msg.h"

#include <stdbool.h>

#define STANDBY_ROWS_ROWS 256 /* when full, the oldest row is dropped: it has had the most time */
#define STANDBY_ROWS_US   1000000 /* a working disk stores a row in much less time */

struct standby_rows_row {
    struct instant at;
    struct msg_record_tcd tcd;
};

struct standby_rows {
    uint32_t first, n;
    struct standby_rows_row rows[STANDBY_ROWS_ROWS]; /* a ring */
};

void standby_rows_keep(struct standby_rows *l, struct instant now,
                       const struct msg_record_tcd *tcd);
/* The acting peer is alive, so it has stored the older rows. */
void standby_rows_heard(struct standby_rows *l, struct instant now);
/* Remove and return the oldest row; false if there is none. */
bool standby_rows_take(struct standby_rows *l, struct msg_record_tcd *ret_tcd);
void standby_rows_clear(struct standby_rows *l);

#endif
