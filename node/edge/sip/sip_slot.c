#include "node/edge/sip/sip_slot.h"

#include "node/base/memory.h"

struct sip_transactions *sip_slot_table_new(void)
{
    struct sip_transactions *all =
        memory_new(1, sizeof *all + alarm_size(SIP_TRANSACTIONS_MAX + 1));
    alarm_init(&all->alarm, SIP_TRANSACTIONS_MAX + 1, all->alarm_memory);
    return all;
}

static uint32_t slot_of(struct sip_transaction_id id)
{
    return id.v & UINT16_MAX;
}

struct sip_slot *sip_slot_find(const struct sip_edge *e, struct sip_transaction_id id)
{
    if (!e->running || slot_of(id) > SIP_TRANSACTIONS_MAX) {
        return NULL;
    }

    struct sip_slot *t = &e->transactions->slots[slot_of(id)];
    return t->id.v == id.v && t->state != SIP_SLOT_FREE ? t : NULL;
}

void sip_slot_end(struct sip_edge *e, struct sip_slot *t)
{
    struct sip_transactions *all = e->transactions;
    uint32_t *link = &all->buckets[t->key % SIP_SLOT_BUCKETS];
    while (*link != slot_of(t->id)) {
        link = &all->slots[*link].next;
    }
    *link = t->next;

    sip_store_drop(e->store, &t->echo);
    sip_store_drop(e->store, &t->last);
    alarm_set(&all->alarm, slot_of(t->id), INSTANT_NEVER);

    all->done_n -= t->state == SIP_SLOT_DONE;
    t->state = SIP_SLOT_FREE;
    t->next = all->free;
    all->free = slot_of(t->id);
}

struct sip_slot *sip_slot_begin(struct sip_edge *e, enum sip_slot_state state, uint64_t key)
{
    struct sip_transactions *all = e->transactions;
    while (all->free == 0 && all->slots_n == SIP_TRANSACTIONS_MAX && all->done_n > 0) {
        all->hand = all->hand % SIP_TRANSACTIONS_MAX + 1;
        if (all->slots[all->hand].state == SIP_SLOT_DONE) {
            sip_slot_end(e, &all->slots[all->hand]);
        }
    }

    uint32_t slot = all->free;
    if (slot != 0) {
        all->free = all->slots[slot].next;
    } else if (all->slots_n < SIP_TRANSACTIONS_MAX) {
        slot = ++all->slots_n;
    } else {
        return NULL;
    }

    struct sip_slot *t = &all->slots[slot];
    const uint32_t uses = (t->id.v >> 16) + 1;
    uint32_t *bucket = &all->buckets[key % SIP_SLOT_BUCKETS];
    *t = (struct sip_slot){.id = {uses << 16 | slot}, .state = state, .key = key, .next = *bucket};
    *bucket = slot;
    return t;
}

void sip_slot_arm(struct sip_edge *e, const struct sip_slot *t)
{
    const struct instant repeat = t->pause.us > 0 ? instant_add(e->now, t->pause) : INSTANT_NEVER;
    alarm_set(&e->transactions->alarm, slot_of(t->id), instant_min(repeat, t->until));
}

void sip_slot_wait(struct sip_edge *e, struct sip_slot *t, int64_t limit_ms, bool repeats)
{
    t->until = instant_add(e->now, duration_ms(limit_ms));
    t->pause = duration_ms(repeats ? SIP_T1_MS : 0);
    sip_slot_arm(e, t);
}

void sip_slot_finish(struct sip_edge *e, struct sip_slot *t, int64_t linger_ms)
{
    if (linger_ms == 0) {
        sip_slot_end(e, t);
        return;
    }

    t->state = SIP_SLOT_DONE;
    e->transactions->done_n++;
    sip_slot_wait(e, t, linger_ms, false);
}

bool sip_slot_send(struct sip_edge *e, struct sip_slot *t)
{
    const struct sip_text text = sip_writer_all(&e->writer);
    if (e->writer.overflow || !sip_store_put(e->store, &t->last, text)) {
        e->counts[SIP_COUNT_NO_ROOM]++;
        sip_store_drop(e->store, &t->last);
    }

    if (e->writer.overflow) {
        sip_refusal_trace(e, &t->path, t->owner,
                          SIP_REFUSAL(0, "the node's own message would be too long"));
    } else {
        sip_edge_send(e, &t->path, text);
    }
    return !e->writer.overflow;
}

void sip_slot_repeat(struct sip_edge *e, const struct sip_slot *t)
{
    if (t->last.n > 0) {
        sip_writer_reset(&e->writer);
        sip_store_get(e->store, t->last, &e->writer);
        sip_edge_send(e, &t->path, sip_writer_all(&e->writer));
    }
}
