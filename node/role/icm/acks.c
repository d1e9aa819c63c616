#include "node/role/icm/acks.h"

#include <string.h>

void acks_init(struct acks *o)
{
    memset(o, 0, sizeof *o);
}

static struct acks_side *side_of(struct acks *o, struct proc_id peer)
{
    ASSERT(peer.v >= 1);
    ASSERT(peer.v <= PROCS_MAX);
    return &o->sides[peer.v - 1];
}

void acks_add(struct acks *o, struct proc_id peer, uint64_t ticket, uint64_t outbox)
{
    struct acks_side *s = side_of(o, peer);
    struct acks_entry entry = {.ticket = ticket, .outbox = outbox};
    if (s->n == ACKS_WAITING_MAX) {
        s->waiting[(s->first + s->n - 1) % ACKS_WAITING_MAX] = entry;
        return;
    }

    s->waiting[(s->first + s->n) % ACKS_WAITING_MAX] = entry;
    s->n++;
}

uint64_t acks_stored(struct acks *o, struct proc_id peer, uint64_t ticket)
{
    struct acks_side *s = side_of(o, peer);
    uint64_t highest = 0;
    while (s->n > 0 && s->waiting[s->first].ticket <= ticket) {
        highest = s->waiting[s->first].outbox;
        s->first = (s->first + 1) % ACKS_WAITING_MAX;
        s->n--;
    }
    return highest;
}
