#include "cluster/judge/figures/timings.h"

#include "node/base/minmax.h"
#include "node/base/percentile.h"

struct timings timings_none(void)
{
#define NONE(field, key) .field = TIMINGS_NONE,
    return (struct timings){.fault_at = TIMINGS_NONE, .routed = TIMINGS_NONE, TIMINGS_MAP(NONE)};
}

struct timings timings_begin(int64_t fault_at)
{
    struct timings t = timings_none();
    t.fault_at = fault_at;
    t.steady = 0;
    t.phones_out = 0;
    t.agents_out = 0;
    t.callers_out = 0;
    t.phones_cost = 0;
    t.agents_cost = 0;
    t.callers_cost = 0;
    return t;
}

void timings_rehomed(struct timings *t, const int64_t *times)
{
    t->first_rehome = times[0];
    t->p50 = percentile_of(times, t->moved, 50);
    t->p99 = percentile_of(times, t->moved, 99);
    t->last_rehome = times[t->moved - 1];
}

void timings_first(const struct timings *t, int64_t *time, int64_t at_us)
{
    const int64_t after_us = at_us - t->fault_at;
    if (*time == TIMINGS_NONE || after_us < *time) {
        *time = after_us;
    }
}

void timings_unsteady(struct timings *t, int64_t at_us)
{
    t->steady = max(t->steady, at_us - t->fault_at);
}

void timings_add_worst(struct timings *all, const struct timings *one)
{
    const bool never_steady = all->steady == TIMINGS_NONE || one->steady == TIMINGS_NONE;

#define WORST(field, key) all->field = max(all->field, one->field);
    TIMINGS_MAP(WORST)
    if (never_steady) {
        all->steady = TIMINGS_NONE;
    }

    all->idle += one->idle;
    all->moved += one->moved;
    all->lost += one->lost;
    all->kept_in_call += one->kept_in_call;
}

static void take_earlier(struct timings *first, int64_t *time, const struct timings *later,
                         int64_t later_time)
{
    if (later_time != TIMINGS_NONE) {
        timings_first(first, time, later->fault_at + later_time);
    }
}

void timings_add_later(struct timings *first, const struct timings *later)
{
    take_earlier(first, &first->elect, later, later->elect);
    take_earlier(first, &first->pg_active, later, later->pg_active);
    take_earlier(first, &first->routed, later, later->routed);

    if (later->steady == TIMINGS_NONE) {
        first->steady = TIMINGS_NONE;
    } else if (first->steady != TIMINGS_NONE) {
        first->steady = max(first->steady, later->steady);
    }
}
