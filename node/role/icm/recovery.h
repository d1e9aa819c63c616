/* recovery: two loggers that were isolated send each other the rows that they lack.
 *
 * Each row has a RecoveryKey, assigned when its record was ordered: the time, made unique; even
 * from side A, odd from side B. The rows of one side reach a database in the order of their keys,
 * so two bounds, "held up to this key of A and that key of B", describe what a database lacks.
 *
 * While the sides are paired and no row is missing, a database is "complete". When the pair splits,
 * and at each start, the bounds are stored before any newer row. When the pair forms again, each
 * side requests the rows after its bounds, page by page, and is complete after the last page. A
 * duplicate row changes nothing.
 *
 * A side's keys must never decrease, even if its clock is set back or its disk loses data;
 * otherwise its bound would hide rows. Keys are therefore reserved ahead (stored as a
 * RECOVERY_END), and the next start continues after the reservation. */
#ifndef NODE_ROLE_ICM_RECOVERY_H
#define NODE_ROLE_ICM_RECOVERY_H

#include "node/base/topology.h"
#include "proto/world.h"

#define RECOVERY_PAGE     64 /* rows sent for one request */
#define RECOVERY_AHEAD_US INT64_C(60000000)

struct recovery {
    const struct topology *topology;
    const struct world *world;
    struct proc_id peer;
    int64_t held[2]; /* all rows up to these keys are stored; of side A, of side B */
    int64_t last[2]; /* the highest key of each side that was passed to the store */
    int64_t given;   /* the last key issued */
    int64_t reserved;
    bool complete;
    bool asking;
    uint64_t received;  /* rows received in this recovery */
    uint64_t put;       /* the ticket of the last row that was passed to the store */
    uint64_t stored;    /* the last ticket that is on disk */
    bool asked;         /* the other side waits for an answer to `question` */
    uint64_t asked_put; /* the answer waits until this ticket is on disk */
    struct msg_recovery_ask question;
};

void recovery_init(struct recovery *r, const struct topology *topology, struct proc_id peer,
                   const struct world *world);
/* Restore a RECOVERY_HELD or RECOVERY_END stored before this start. */
void recovery_restore(struct recovery *r, const struct msg *msg);
void recovery_start(struct recovery *r);

/* The highest key of either side that this logger has stored. */
int64_t recovery_newest(const struct recovery *r);
/* Issue only keys above the other logger's `newest`. A lost disk has taken the reservation. */
void recovery_go_on_after(struct recovery *r, int64_t newest);

/* A key for a record that is ordered by `side` at `wall_us`. */
int64_t recovery_key(struct recovery *r, enum side side, int64_t wall_us);
/* Give a record, which has its key, to the store; returns its ticket. */
uint64_t recovery_store(struct recovery *r, const struct msg *record);
void recovery_stored(struct recovery *r, uint64_t ticket);

/* The sides have formed a pair; or the pair has split or changed. */
void recovery_paired(struct recovery *r);
void recovery_unpaired(struct recovery *r);
/* RECOVERY_ASK, RECOVERY_END and records of the other logger. Returns false for any other
 * message. */
bool recovery_message(struct recovery *r, const struct msg *msg);

#endif
