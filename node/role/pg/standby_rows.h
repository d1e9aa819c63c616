/* standby_rows: the standby's copy of the rows that the acting side has just written.
 *
 * The acting side may die before these rows are on its disk. So the standby keeps each for a
 * moment, and for as long as the peer reports that its disk is behind. It writes what it has kept
 * when it loses the peer. Both sides give a row the same key, and the first one that the controller
 * stores wins. */
#ifndef NODE_ROLE_PG_STANDBY_ROWS_H
#define NODE_ROLE_PG_STANDBY_ROWS_H

#include "node/base/time.h"
#include "proto/msg.h"

#define STANDBY_ROWS_ROWS 256     /* when full, the standby writes the oldest row itself */
#define STANDBY_ROWS_US   1000000 /* a working disk stores a row in much less time */
/* A side reports its disk from then on, so that the report arrives before a row expires. */
#define STANDBY_ROWS_BEHIND_US (STANDBY_ROWS_US / 2)

struct standby_rows_row {
    struct instant at;
    struct msg_record_tcd tcd;
};

struct standby_rows {
    uint32_t first, n;
    uint32_t unstored; /* of the peer's newest records, as reported ahead of its next status */
    struct standby_rows_row rows[STANDBY_ROWS_ROWS]; /* a ring */
};

/* There must be room. */
void standby_rows_keep(struct standby_rows *l, struct instant now,
                       const struct msg_record_tcd *tcd);
/* The peer has sent a status: drop the rows that it has stored. */
void standby_rows_expire(struct standby_rows *l, struct instant now);
/* Remove and return the oldest row; false if there is none. */
bool standby_rows_take(struct standby_rows *l, struct msg_record_tcd *ret_tcd);
void standby_rows_clear(struct standby_rows *l);

#endif
