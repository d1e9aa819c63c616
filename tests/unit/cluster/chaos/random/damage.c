#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/pieces/external_faults.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define SITES_TRIED  200
#define ROWS_ADDED   4
#define AFTERMATH_US INT64_C(2000000) /* still counts as during a fault */

const struct damage *damage_kind(size_t nth)
{
    const struct damage *const lists[] = {damage_registry, damage_homes,  damage_records,
                                          damage_control,  damage_agents, damage_outcomes};

    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        for (const struct damage *kind = lists[i]; kind->name != NULL; kind++) {
            if (nth-- == 0) {
                return kind;
            }
        }
    }
    return NULL;
}

/* -- Edits. -- */

struct event *damaged_event(struct damaged *d, const struct event *sound)
{
    return &d->events[sound - d->sound->events];
}

void damaged_drop(struct damaged *d, const struct event *sound)
{
    damaged_event(d, sound)->kind = EVENT_NONE;
}

struct event *damaged_add(struct damaged *d, enum event_kind kind, struct proc_id proc, int64_t at)
{
    const struct history *h = d->sound;
    const struct event *start = history_last(h, EVENT_PROCESS_START, proc, history_from(h, at + 1));
    d->events = memory_grow(d->events, d->events_n, &d->events_room, sizeof d->events[0]);

    struct event *e = &d->events[d->events_n];
    *e = (struct event){.kind = kind, .at = {at}, .proc = proc, .seq = UINT32_MAX + d->events_n};
    if (start != NULL) {
        e->incarnation = start->incarnation;
    }
    d->events_n++;
    return e;
}

void damaged_drop_row(struct damaged *d, size_t row)
{
    d->rows[row].key = 0;
}

struct history_row *damaged_add_row(struct damaged *d, const struct history_row *like)
{
    ASSERT(d->rows_n < d->sound->rows_n + ROWS_ADDED);
    d->rows[d->rows_n] = *like;
    return &d->rows[d->rows_n++];
}

/* -- Searches. -- */

struct proc_id damaged_any(struct damaged *d, enum proc_kind kind, struct proc_id but)
{
    const uint32_t n = d->sound->topology->procs_n;
    const uint64_t first = rand_below(d->rand, n);

    for (uint32_t i = 0; i < n; i++) {
        const struct proc_id id = {(uint16_t)((first + i) % n + 1)};
        if (history_kind(d->sound, id) == kind && !proc_id_eq(id, but)) {
            return id;
        }
    }
    return (struct proc_id){0};
}

struct device_id damaged_any_phone(struct damaged *d, int64_t at)
{
    const struct history *h = d->sound;
    const struct device_id id = {(uint32_t)rand_below(d->rand, h->topology->phones_n) + 1};
    return proc_id_some(history_server(h, id, at)) ? id : (struct device_id){0};
}

const struct event *damage_next(const struct history *h, const struct event *e,
                                struct device_id device, enum event_kind kind)
{
    const struct key_index_row events = history_device_events(h, device);

    EVENTS_EACH (next, key_index_from(events, (size_t)(e - h->events) + 1)) {
        if (next->kind == kind) {
            return next;
        }
    }
    return NULL;
}

const struct event *damage_last(const struct history *h, const struct event *e,
                                struct device_id device, enum event_kind kind)
{
    const struct key_index_row events = history_device_events(h, device);

    EVENTS_EACH_BACK (last, key_index_before(events, (size_t)(e - h->events))) {
        if (last->kind == kind) {
            return last;
        }
    }
    return NULL;
}

/* -- A damaged run. -- */

static void *copy_of(const void *items, size_t n, size_t room, size_t size)
{
    void *copy = memory_new(room, size);
    if (n > 0) {
        memcpy(copy, items, n * size);
    }
    return copy;
}

/* The order in which the loader puts events. */
static bool is_before(const struct event *x, const struct event *y)
{
    const uint16_t p = x->proc.v > PROCS_MAX ? 0 : x->proc.v;
    const uint16_t q = y->proc.v > PROCS_MAX ? 0 : y->proc.v;
    return x->at.us != y->at.us ? x->at.us < y->at.us : p < q;
}

/* Few events are out of place, so an insertion sort is the fastest. */
static void put_in_order(struct damaged *d)
{
    size_t n = 0;
    for (size_t i = 0; i < d->events_n; i++) {
        const struct event e = d->events[i];
        if (e.kind == EVENT_NONE || e.at.us > d->until_us) {
            continue;
        }

        size_t place = n++;
        for (; place > 0 && is_before(&e, &d->events[place - 1]); place--) {
            d->events[place] = d->events[place - 1];
        }
        d->events[place] = e;
    }
    d->events_n = n;
}

/* A bug leaves no gap in the numbers of a process's events. */
static void renumber(struct damaged *d)
{
    uint64_t next[PROCS_MAX + 1] = {0};
    for (struct event *e = d->events; e < d->events + d->events_n; e++) {
        if (e->proc.v > PROCS_MAX) {
            continue;
        }
        if (e->kind == EVENT_PROCESS_START || next[e->proc.v] == 0) {
            next[e->proc.v] = e->seq;
        }
        e->seq = next[e->proc.v]++;
    }
}

static void infer_faults(struct damaged *d)
{
    struct event *more = NULL;
    size_t n = 0;
    struct external_faults *scan = external_faults_new(d->sound->topology, 0);
    for (size_t i = 0; i < d->events_n; i++) {
        external_faults_take(scan, &d->events[i]);
    }
    external_faults_finish(&scan, 0, &more, &n);

    for (size_t i = 0; i < n; i++) {
        *damaged_add(d, more[i].kind, more[i].proc, more[i].at.us) = more[i];
    }
    free(more);
    put_in_order(d);
}

static void finish(struct damaged *d)
{
    const struct history *h = d->sound;
    put_in_order(d);
    renumber(d);
    if (d->infer_faults) {
        infer_faults(d);
    }

    size_t rows_n = 0;
    for (size_t i = 0; i < d->rows_n; i++) {
        if (d->rows[i].key != 0) {
            d->rows[rows_n] = d->rows[i];
            d->rows[rows_n++].copy = false;
        }
    }
    history_row_mark_copies(d->rows, rows_n);

    d->history = (struct history){.topology = h->topology,
                                  .events = d->events,
                                  .events_n = d->events_n,
                                  .legs = d->legs,
                                  .legs_n = h->legs_n,
                                  .rows = d->rows,
                                  .rows_n = rows_n,
                                  .rows_known = true,
                                  .exact = h->exact,
                                  .asked_us = min(h->end_us, d->until_us),
                                  .delivered_us = d->until_us < h->end_us ? 0 : h->delivered_us};
    history_prepare(&d->history);
}

static bool is_in_fault(const struct history *h, const struct event *e)
{
    for (HISTORY_OUTAGES(i, h, e->at.us - AFTERMATH_US, e->at.us)) {
        if (h->outages[i].injected) {
            return true;
        }
    }
    return false;
}

/* The events at which the damage may begin; the caller frees them. */
static const struct event **sites_of(const struct damage *kind, const struct history *h,
                                     bool in_fault, size_t *ret_n)
{
    const struct event **sites = memory_new(h->events_n + 1, sizeof sites[0]);
    *ret_n = 0;

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if ((e->kind == kind->site || kind->site == EVENT_NONE) &&
            (!in_fault || is_in_fault(h, e))) {
            sites[(*ret_n)++] = e;
        }
    }
    return sites;
}

const struct event *damage_make(const struct damage *kind, const struct history *sound,
                                bool in_fault, struct rand_state *rand, struct damaged *ret)
{
    const struct history *h = sound;
    size_t n = 0;
    const struct event **sites = sites_of(kind, h, in_fault, &n);
    *ret = (struct damaged){.sound = h, .until_us = HISTORY_FOREVER, .rand = rand};
    if (n == 0) {
        free(sites);
        return NULL;
    }

    ret->events_n = h->events_n;
    ret->events_room = h->events_n + PROCS_MAX;
    ret->rows_n = h->rows_n;
    ret->events = copy_of(h->events, h->events_n, ret->events_room, sizeof h->events[0]);
    ret->legs = copy_of(h->legs, h->legs_n, h->legs_n + 1, sizeof h->legs[0]);
    ret->rows = copy_of(h->rows, h->rows_n, h->rows_n + ROWS_ADDED, sizeof h->rows[0]);

    const struct event *site = NULL;
    for (size_t tried = 0; site == NULL && n > 0 && tried < SITES_TRIED; tried++) {
        const size_t drawn = rand_below(rand, n);
        if (kind->apply(ret, sites[drawn])) {
            site = sites[drawn];
        }
        sites[drawn] = sites[--n];
    }
    free(sites);

    if (site != NULL) {
        finish(ret);
    }
    return site;
}

void damaged_free(struct damaged *d)
{
    history_free(&d->history);
    free(d->events);
    free(d->legs);
    free(d->rows);
}
