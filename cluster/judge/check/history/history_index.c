#include "cluster/judge/check/history/history.h"
#include "node/base/event_values.h"

static uint64_t call_of(const void *event)
{
    return ((const struct event *)event)->call.v;
}

static uint64_t device_of(const void *event)
{
    return ((const struct event *)event)->device.v;
}

static uint64_t proc_key(enum event_kind kind, struct proc_id proc)
{
    return (uint64_t)kind << 32 | proc.v;
}

/* Grants and NODE_DOWN are indexed under the process that they are about, other events under their
 * source. */
static uint64_t proc_key_of(const void *event)
{
    const struct event *e = event;
    bool about = e->kind == EVENT_PG_GRANTED || e->kind == EVENT_NODE_DOWN;
    return proc_key(e->kind, about ? e->peer : e->proc);
}

static uint64_t value_of(const void *event)
{
    const struct event *e = event;
    switch ((int)e->kind) {
    case EVENT_AGENT_STATE:
    case EVENT_AGENT_AFTER:
    case EVENT_AGENT_LOGOUT:
    case EVENT_ROUTED:
        return event_agent(e).v;
    case EVENT_TCD_WRITTEN:
    case EVENT_TCD_STORED:
        return (uint64_t)event_record_key(e);
    default:
        return 0;
    }
}

static uint64_t call_of_leg(const void *leg)
{
    return ((const struct history_leg *)leg)->call.v;
}

static uint64_t origin_of_leg(const void *leg)
{
    return ((const struct history_leg *)leg)->moved_from.v;
}

static uint64_t call_of_row(const void *row)
{
    return ((const struct history_row *)row)->call.v;
}

void history_index_make(struct history *h)
{
    const struct {
        const void *list;
        size_t n, item_size;
        key_index_key *key;
        struct key_index *index;
    } all[] = {{h->events, h->events_n, sizeof h->events[0], call_of, &h->index.by_call},
               {h->events, h->events_n, sizeof h->events[0], device_of, &h->index.by_device},
               {h->events, h->events_n, sizeof h->events[0], proc_key_of, &h->index.by_proc},
               {h->events, h->events_n, sizeof h->events[0], value_of, &h->index.by_value},
               {h->legs, h->legs_n, sizeof h->legs[0], call_of_leg, &h->index.legs_by_call},
               {h->legs, h->legs_n, sizeof h->legs[0], origin_of_leg, &h->index.legs_by_origin},
               {h->rows, h->rows_n, sizeof h->rows[0], call_of_row, &h->index.rows_by_call}};

    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        key_index_make(all[i].list, all[i].n, all[i].item_size, all[i].key, all[i].index);
    }

    h->index.lacks_eras = true;
    for (size_t i = 0; i < h->events_n && h->index.lacks_eras; i++) {
        h->index.lacks_eras = h->events[i].kind != EVENT_RAFT_ERA;
    }
}

static uint32_t first_fault(const struct history *h, bool outside)
{
    uint32_t i = 0;
    while (i < h->outages_all_n && (!h->outages[i].injected || h->outages[i].outside != outside ||
                                    h->outages[i].from < h->rehearsed_us)) {
        i++;
    }
    return i;
}

void history_index_outages(struct history *h)
{
    intervals_make(h->outages_n, &h->index.outages_last);
    for (uint32_t i = 0; i < h->outages_n; i++) {
        intervals_set(&h->index.outages_last, i, h->outages[i].until);
    }

    h->index.first_fault = first_fault(h, false);
    if (h->index.first_fault == h->outages_all_n) {
        h->index.first_fault = first_fault(h, true);
    }
}

void history_index_free(struct history_index *index)
{
    intervals_free(&index->outages_last);
    key_index_free(&index->by_call);
    key_index_free(&index->by_device);
    key_index_free(&index->by_proc);
    key_index_free(&index->by_value);
    key_index_free(&index->legs_by_call);
    key_index_free(&index->legs_by_origin);
    key_index_free(&index->rows_by_call);
}

struct key_index_row history_call_events(const struct history *h, struct call_id call)
{
    return key_index_of(&h->index.by_call, call.v);
}

struct key_index_row history_device_events(const struct history *h, struct device_id device)
{
    return key_index_of(&h->index.by_device, device.v);
}

struct key_index_row history_agent_events(const struct history *h, struct agent_id agent)
{
    return key_index_of(&h->index.by_value, agent.v);
}

struct key_index_row history_record_events(const struct history *h, int64_t key)
{
    return key_index_of(&h->index.by_value, (uint64_t)key);
}

struct key_index_row history_call_legs(const struct history *h, struct call_id call)
{
    return key_index_of(&h->index.legs_by_call, call.v);
}

struct key_index_row history_legs_moved_from(const struct history *h, struct call_id call)
{
    return key_index_of(&h->index.legs_by_origin, call.v);
}

struct key_index_row history_call_rows(const struct history *h, struct call_id call)
{
    return key_index_of(&h->index.rows_by_call, call.v);
}

struct key_index_row history_since(const struct history *h, struct key_index_row events,
                                   int64_t from)
{
    return key_index_from(events, history_from(h, from));
}

struct key_index_row history_before(const struct history *h, struct key_index_row events,
                                    int64_t end)
{
    return key_index_before(events, history_from(h, end));
}

struct key_index_row history_until(const struct history *h, struct key_index_row events,
                                   int64_t until)
{
    return history_before(h, events, history_plus(until, 1));
}

struct key_index_row history_during(const struct history *h, struct key_index_row events,
                                    int64_t from, int64_t until)
{
    return history_until(h, history_since(h, events, from), until);
}

struct key_index_row history_events(const struct history *h, enum event_kind kind,
                                    struct proc_id proc)
{
    return key_index_of(&h->index.by_proc, proc_key(kind, proc));
}

const struct event *history_next(const struct history *h, enum event_kind kind, struct proc_id proc,
                                 size_t place)
{
    return key_index_first(key_index_from(history_events(h, kind, proc), place));
}

const struct event *history_last(const struct history *h, enum event_kind kind, struct proc_id proc,
                                 size_t place)
{
    return key_index_last(key_index_before(history_events(h, kind, proc), place));
}

const struct history_leg *history_leg(const struct history *h, struct device_id device,
                                      struct call_id call, int64_t at)
{
    const struct key_index_row rows[] = {history_call_legs(h, call),
                                         history_legs_moved_from(h, call)};
    const struct history_leg *found = NULL;

    for (size_t k = 0; k < sizeof rows / sizeof rows[0]; k++) {
        LEGS_EACH (leg, rows[k]) {
            bool up =
                at == HISTORY_FOREVER || (leg->begin_us <= at && (leg->open || leg->end_us >= at));
            if (device_id_eq(leg->device, device) && up &&
                (found == NULL || leg->begin_us < found->begin_us)) {
                found = leg;
            }
        }
    }

    return found;
}

uint32_t history_outage(const struct history *h, uint32_t i, int64_t from, int64_t until)
{
    uint32_t next = intervals_next(&h->index.outages_last, i, from);
    return next < h->outages_n && h->outages[next].from <= until ? next : h->outages_n;
}

static const struct history_pair *pair_of(const struct history *h, uint32_t pair)
{
    static const struct history_pair none;
    for (uint32_t p = 0; p < h->index.pairs_n; p++) {
        if (h->index.pairs[p].pair == pair) {
            return &h->index.pairs[p];
        }
    }
    return &none;
}

/* A binary search works because the windows of a pair do not overlap. */
struct history_span history_windows(const struct history *h, uint32_t pair, int64_t from,
                                    int64_t until)
{
    struct history_span all = pair_of(h, pair)->windows;
    uint32_t low = all.first;
    uint32_t high = all.first + all.n;
    uint32_t end = high;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (h->windows[middle].until < from) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    struct history_span found = {.first = low};
    while (low + found.n < end && h->windows[low + found.n].from <= until) {
        found.n++;
    }
    return found;
}
