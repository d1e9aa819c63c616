#include "cluster/judge/figures/tradeoff.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"

#include <stdlib.h>

#define KEY(name, key, text)  #key,
#define TEXT(name, key, text) text,
static const char *const keys[] = {TRADEOFF_MAP(KEY)};
static const char *const texts[] = {TRADEOFF_MAP(TEXT)};
#undef KEY
#undef TEXT

/* A route point is always claimed before Raft has it, and nobody registers it. */
static bool is_provisional(const struct topology *t, const struct event *e)
{
    struct device_info info;
    return event_claimed_provisional(e) && topology_device_place(t, e->device, &info) &&
           info.kind != DEVICE_KIND_ROUTE_POINT;
}

/* Both nodes log a duplicate, each with its own counter first. */
static bool is_mirror(const struct event *first, const struct event *second)
{
    return proc_id_eq(first->proc, second->peer) && proc_id_eq(first->peer, second->proc) &&
           event_duplicate_counter(first) == event_duplicate_peer_counter(second);
}

void tradeoff_init(struct tradeoff_counter *c, const struct topology *t, int64_t from_us)
{
    *c = (struct tradeoff_counter){
        .topology = t, .from_us = from_us, .devices_n = topology_devices(t)};
    c->duplicates = memory_new(c->devices_n + 1, sizeof c->duplicates[0]);
}

void tradeoff_deinit(struct tradeoff_counter *c)
{
    free(c->duplicates);
    c->duplicates = NULL;
}

void tradeoff_take(struct tradeoff_counter *c, const struct event *e)
{
    if (e->at.us < c->from_us || e->device.v > c->devices_n) {
        return;
    }

    uint64_t *count = c->sum.count;
    struct event *last = &c->duplicates[e->device.v];
    switch ((int)e->kind) {
    case EVENT_KEY_REFUSED:
        count[TRADEOFF_CALLS_REFUSED] +=
            event_key_refused_key(e) == KEY_DIAL && e->reason == REASON_NO_QUORUM;
        break;
    case EVENT_CLAIMED:
        count[TRADEOFF_PROVISIONAL] += is_provisional(c->topology, e);
        break;
    case EVENT_DUPLICATE:
        count[TRADEOFF_DUPLICATES] += last->kind == EVENT_NONE || !is_mirror(last, e);
        *last = *e;
        break;
    case EVENT_RESET_SENT:
        count[TRADEOFF_RESETS] += e->reason == REASON_DUPLICATE;
        break;
    default:
        break;
    }
}

struct tradeoff tradeoff_of(const struct topology *t, const struct event *events, size_t n,
                            int64_t from_us)
{
    struct tradeoff_counter counter;
    tradeoff_init(&counter, t, from_us);
    for (size_t i = 0; i < n; i++) {
        tradeoff_take(&counter, &events[i]);
    }

    tradeoff_deinit(&counter);
    return counter.sum;
}

bool tradeoff_some(const struct tradeoff *tradeoff)
{
    for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
        if (tradeoff->count[f] > 0) {
            return true;
        }
    }
    return false;
}

const char *tradeoff_key(enum tradeoff_figure figure)
{
    return keys[figure];
}

const char *tradeoff_text(enum tradeoff_figure figure)
{
    return texts[figure];
}
