/* acks: which of a PG side's records are on disk, so that they can be acknowledged.
 *
 * A record is accepted under any epoch: a record written at a failure must never be lost. Pending
 * records are kept in a bounded ring. When it is full, the last entry also covers the new record,
 * which merely delays the acknowledgement. */
#ifndef NODE_ROLE_ICM_ACKS_H
#define NODE_ROLE_ICM_ACKS_H

#include "node/base/topology.h"
#include "proto/world.h"

#define ACKS_WAITING_MAX 1024

struct acks_entry {
    uint64_t ticket;
    uint64_t outbox;
};

struct acks_side {
    uint32_t first, n;
    struct acks_entry waiting[ACKS_WAITING_MAX];
};

struct acks {
    struct acks_side sides[PROCS_MAX];
};

void acks_init(struct acks *o);
/* A record of `peer` was given to the store. Records come in the order of their outbox numbers. */
void acks_add(struct acks *o, struct proc_id peer, uint64_t ticket, uint64_t outbox);
/* The highest outbox number of `peer` that `ticket` made durable since the last call; 0: none. */
uint64_t acks_stored(struct acks *o, struct proc_id peer, uint64_t ticket);

#endif
