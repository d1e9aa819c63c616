#include "cluster/judge/figures/throughput.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdckdint.h>

#define US_PER_S 1000000
#define GRAIN_US 10000

/* A damaged file may have any numbers. */
static int64_t sum_of(int64_t a, int64_t b)
{
    int64_t sum;
    return ckd_add(&sum, a, b) ? INT64_MAX : sum;
}

static void merge(struct throughput_sample *into, const struct throughput_sample *s)
{
    into->offered_us = sum_of(into->offered_us, s->offered_us);
    into->bound_us = sum_of(into->bound_us, s->bound_us);
    into->succeeded += s->succeeded;
    into->entries += s->entries;
    into->timed += s->timed;
    into->given_up += s->given_up;
    into->waited_us = sum_of(into->waited_us, s->waited_us);
    into->longest_us = max(into->longest_us, s->longest_us);
}

static void add(struct throughput *t, int64_t at_us, struct throughput_sample s)
{
    if (t->n > 0 && at_us / GRAIN_US <= t->at[t->n - 1].at_us / GRAIN_US) {
        merge(&t->at[t->n - 1], &s);
        return;
    }

    s.at_us = at_us;
    t->at = memory_grow(t->at, t->n, &t->room, sizeof *t->at);
    t->at[t->n++] = s;
}

/* -- Events. -- */

static void take_load(struct throughput *t, const struct event *e)
{
    struct throughput_sample s = {0};
    if (e->kind == EVENT_LOAD_ANSWERED) {
        s.offered_us = max(event_load_answered_took(e), 0);
        s.bound_us = e->reason != REASON_NONE ? s.offered_us : 0;
        s.succeeded = (uint64_t)max(event_load_answered_times(e), 0);
        s.entries = e->epoch;
    } else if (e->reason != REASON_NONE) {
        s.given_up = event_load_waited_count(e);
    } else {
        s.timed = event_load_waited_count(e);
        s.longest_us = event_load_waited_longest(e);
        if (ckd_mul(&s.waited_us, s.timed, s.longest_us - e->epoch)) {
            s.waited_us = INT64_MAX;
        }
    }

    t->is_load = true;
    add(t, e->at.us, s);
}

/* A schedule makes at least one write a second, so a longer pause lies between two runs. */
static void take_due(struct throughput *t, const struct event *e)
{
    const int64_t since_us = e->at.us - t->due_us;
    if (t->due_us != 0 && since_us >= 0 && since_us < INT64_C(2) * US_PER_S) {
        add(t, e->at.us, (struct throughput_sample){.offered_us = since_us});
    }
    t->due_us = e->at.us;
}

static void take_schedule(struct throughput *t, const struct event *e)
{
    if (e->kind == EVENT_WRITE_DUE) {
        take_due(t, e);
    } else if (e->kind == EVENT_WRITE_ANSWERED && e->reason == REASON_NONE) {
        t->request = event_write_answered_request(e);
        t->index = e->epoch;
    } else if (e->kind == EVENT_OPERATION_DONE && t->request != 0 &&
               event_operation_done_request(e) == t->request) {
        const bool is_new = t->index != t->counted_index;
        add(t, e->at.us, (struct throughput_sample){.succeeded = 1, .entries = is_new ? 1 : 0});
        t->request = 0;
        t->counted_index = t->index;
    }
}

void throughput_take(struct throughput *writes, struct throughput *reads, const struct event *e)
{
    if (e->kind == EVENT_LOAD_ANSWERED || e->kind == EVENT_LOAD_WAITED) {
        take_load(event_load_is_of_reads(e) ? reads : writes, e);
    } else {
        take_schedule(writes, e);
    }
}

/* The index of the first sample at or after a moment. */
static size_t first_from(const struct throughput *t, int64_t at_us)
{
    size_t low = 0;
    size_t high = t->n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (t->at[middle].at_us < at_us) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void throughput_rewind(struct throughput *t, int64_t at_us)
{
    t->n = first_from(t, at_us + 1);
    t->due_us = t->request = 0;
}

void throughput_deinit(struct throughput *t)
{
    free(t->at);
    *t = (struct throughput){0};
}

/* -- Figures. -- */

struct throughput_sample throughput_slice(const struct throughput *t, int64_t from_us,
                                          int64_t until_us)
{
    struct throughput_sample slice = {.at_us = from_us};
    for (size_t i = first_from(t, from_us); i < t->n && t->at[i].at_us < until_us; i++) {
        merge(&slice, &t->at[i]);
    }
    return slice;
}

double throughput_per_s(const struct throughput_sample *s)
{
    return s->offered_us > 0 ? (double)s->succeeded * US_PER_S / (double)s->offered_us : -1;
}

double throughput_per_entry(const struct throughput_sample *s)
{
    return s->entries > 0 ? (double)s->succeeded / (double)s->entries : -1;
}

int64_t throughput_mean_us(const struct throughput_sample *s)
{
    return s->timed > 0 ? (int64_t)((uint64_t)s->waited_us / s->timed) : -1;
}

bool throughput_is_generator_bound(const struct throughput_sample *s)
{
    return s->bound_us > s->offered_us / 2;
}
