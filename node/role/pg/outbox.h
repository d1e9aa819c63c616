/* outbox: the records that a PG side wrote and the controller has not acknowledged yet.
 *
 *   added --stored--> durable --sent, at most OUTBOX_WINDOW ahead--> acknowledged: trimmed
 *
 * Numbering continues across a restart (incarnation << 32), because the controller acknowledges
 * cumulatively. When the controller is away for long, records of agent states are dropped first,
 * then all others; dropped records are counted and traced. */
#ifndef NODE_ROLE_PG_OUTBOX_H
#define NODE_ROLE_PG_OUTBOX_H

#include "node/base/topology.h"
#include "proto/world.h"

#define OUTBOX_MAX        65536 /* a power of two */
#define OUTBOX_STATES_MAX 49152 /* agent states are dropped from this fill level on */
#define OUTBOX_WINDOW     512

struct outbox_entry {
    uint64_t number, ticket;
    enum msg_kind kind;
    union {
        struct msg_record_tcd tcd;
        struct msg_record_logout logout;
        struct msg_record_state state;
    };
};

/* About 16 MiB; the caller provides the storage. */
struct outbox {
    const struct world *world;
    uint64_t last;   /* the last record number assigned */
    uint64_t head;   /* entries added since it was empty; it holds first .. head - 1 */
    uint64_t first;  /* the oldest unacknowledged entry */
    uint64_t stored; /* entries before this one are durable */
    uint64_t sent;   /* entries before this one were sent */
    uint64_t dropped;
    struct proc_id controller;
    struct outbox_entry entries[OUTBOX_MAX]; /* a ring; touched only as far as it fills */
};

void outbox_init(struct outbox *r, const struct world *world);
/* Restore a record stored before this start. */
void outbox_restore(struct outbox *r, const struct msg *msg);
void outbox_start(struct outbox *r, struct incarnation incarnation);
/* Make a record durable, then send it. */
void outbox_add(struct outbox *r, struct msg *msg);
void outbox_stored(struct outbox *r, uint64_t ticket);
/* Set the controller to send to (none: no path), and resend the unacknowledged records. */
void outbox_controller(struct outbox *r, struct proc_id controller);
void outbox_ack(struct outbox *r, uint64_t number);
uint64_t outbox_waiting(const struct outbox *r);
/* How many of the waiting records are not durable yet. They are the newest. */
uint32_t outbox_unstored(const struct outbox *r);

#endif
