/* recovery: two loggers that were apart give each other the rows that the other one lacks.
 *
 * Each row has a RecoveryKey, given when its record was ordered: the time, made unique; even from
 * side A, odd from side B. The rows of one side reach a database in the order of their keys, so
 * "held up to this key of A and that one of B" says what a database lacks. As long as the sides are
 * paired and nothing is missing a database holds everything up to its last rows (complete). When
 * they part, and at each start, the bounds are noted before anything newer is stored; when they
 * meet again each side asks for the rows after its bounds, page by page, and is complete when there
 * is no more. A row that comes twice changes nothing.
 *
 * A side's keys must never decrease, even if its clock is set back or its disk loses data;
 * otherwise its bound would hide rows. Keys are therefore reserved ahead (stored as a
 * RECOVERY_END), and the next start continues after the reservation. */
#ifndef NODE_ROLE_ICM_RECOVERY_H
#define NODE_ROLE_ICM_RECOVERY_H

#include "node/base/topology.h"
#include "proto/world.h"

#define RECOVERY_PAGE     64 /* rows between two questions */
#define RECOVERY_AHEAD_US INT64_C(60000000)

struct recovery {
    const struct topology *topology;
    const struct world *world;
    struct proc_id peer;
    int64_t held[2]; /* of side A, of side B */
    int64_t last[2]; /* the last key of each that was given to the store */
    int64_t given;   /* the last one that was made */
    int64_t reserved;
    bool complete;
    bool asking;
    uint64_t came;      /* rows, since it asked */
    uint64_t put;       /* the ticket of the last row that was given to the store */
    uint64_t stored;    /* the last ticket that is on disk */
    bool asked;         /* the other side waits for an answer: */
    uint64_t asked_put; /* rows up to this ticket must be on disk first */
    struct msg_recovery_ask question;
};

void recovery_init(struct recovery *r, const struct topology *topology, struct proc_id peer,
                   const struct world *world);
/* Restore a RECOVERY_HELD or RECOVERY_END stored before this start. */
void recovery_restore(struct recovery *r, const struct msg *msg);
void recovery_start(struct recovery *r);

/* A key for a record that is ordered by `side` at `wall_us`. */
int64_t recovery_key(struct recovery *r, enum side side, int64_t wall_us);
/* Give a record, which has its key, to the store; returns its ticket. */
uint64_t recovery_store(struct recovery *r, const struct msg *record);
void recovery_stored(struct recovery *r, uint64_t ticket);

/* The sides now serve as a pair; or the pairing has ended or changed. */
void recovery_paired(struct recovery *r);
void recovery_parted(struct recovery *r);
/* RECOVERY_ASK, RECOVERY_END and records of the other logger. Returns false for any other
 * message. */
bool recovery_message(struct recovery *r, const struct msg *msg);

#endif
