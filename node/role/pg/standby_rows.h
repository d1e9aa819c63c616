/* standby_rows: the standby's copy of the rows that the acting side has just written.
 *
 * The acting side may die before these rows are on its disk. So the standby keeps each for a
 * moment, and writes it when it takes over from a lost peer. Both sides give a row the same key,
 * and the first one that the controller stores wins. */
#ifndef NODE_ROLE_PG_STANDBY_ROWS_H
#define NODE_ROLE_PG_STANDBY_ROWS_H

#include "node/base/time.h"
#include "proto/msg.h"

#include <stdbool.h>

#define STANDBY_ROWS_ROWS 256     /* when full, drop the oldest row: it is most likely stored */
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
/* The acting peer is alive: drop the rows that it has had time to store. */
void standby_rows_expire(struct standby_rows *l, struct instant now);
/* Remove and return the oldest row; false if there is none. */
bool standby_rows_take(struct standby_rows *l, struct msg_record_tcd *ret_tcd);
void standby_rows_clear(struct standby_rows *l);

#endif
