#include "cluster/judge/reader/life_clocks.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* Wall-clock offsets that differ by less than this are taken to be of the same boot of one
 * machine. */
#define SAME_CLOCK_US INT64_C(5000000)

static bool is_guest(struct proc_id proc)
{
    return proc.v > PROCS_MAX;
}

static bool same_life(const struct event *a, const struct event *b)
{
    return proc_id_eq(a->proc, b->proc) && incarnation_eq(a->incarnation, b->incarnation);
}

/* The clock number that the event reports, or 0. An operator's events carry it as their
 * incarnation; in older recordings that is always 1. */
static int64_t clock_of(const struct event *e)
{
    if (is_guest(e->proc)) {
        return e->incarnation.v > 1 ? (int64_t)e->incarnation.v : 0;
    }
    if (e->kind != EVENT_PROCESS_START) {
        return 0;
    }
    return event_process_start_clock(e);
}

static void collect_lives(struct life_clocks *l, const struct event *events, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct event *e = &events[i];
        if (i == 0 || !same_life(e - 1, e)) {
            l->at[l->n++] = (struct life){
                .proc = e->proc, .incarnation = e->incarnation, .offset_us = e->wall_us - e->at.us};
        }

        struct life *life = &l->at[l->n - 1];
        if (life->clock == 0) {
            life->clock = clock_of(e);
        }
    }
}

static int by_life(const void *a, const void *b)
{
    const struct life *x = a;
    const struct life *y = b;
    if (x->proc.v != y->proc.v) {
        return compare(x->proc.v, y->proc.v);
    }
    return compare(x->incarnation.v, y->incarnation.v);
}

/* The life that supplies the run's clock if none was recorded: the first of a fleet, or else the
 * first of all. */
static const struct life *reference_life(const struct life_clocks *l, const struct topology *t)
{
    for (size_t i = 0; i < l->n; i++) {
        const struct topology_proc *p = topology_proc_of(t, l->at[i].proc);
        if (p != NULL && p->kind == PROC_FLEET) {
            return &l->at[i];
        }
    }
    return l->n > 0 ? &l->at[0] : NULL;
}

static int64_t shift_by(const struct life_clocks *l, int64_t offset_us)
{
    int64_t apart_us = offset_us - l->clock.offset_us;
    return llabs(apart_us) > SAME_CLOCK_US ? apart_us : 0;
}

/* A life on another clock than the run's predates the run if it is an operator's, or if the same
 * process has a later life on the run's clock. Otherwise it ran on a machine whose clock was not
 * measured, and is shifted by its wall clock. */
static void compute_shifts(struct life_clocks *l)
{
    for (size_t i = l->n; i > 0; i--) {
        struct life *life = &l->at[i - 1];
        const struct life *next =
            i < l->n && proc_id_eq(l->at[i].proc, life->proc) ? &l->at[i] : NULL;
        bool known = l->clock.number != 0 && life->clock != 0;
        if (known && life->clock == l->clock.number) {
            continue;
        }

        life->before =
            known && (is_guest(life->proc) ||
                      (next != NULL && (next->before || next->clock == l->clock.number)));
        life->shift_us = shift_by(l, life->offset_us);
    }
}

void life_clocks_find(struct life_clocks *l, const struct topology *topology,
                      struct life_clocks_clock clock, struct event *events, size_t n)
{
    *l = (struct life_clocks){.clock = clock};
    size_t lives = 0;
    for (size_t i = 0; i < n; i++) {
        lives += i == 0 || !same_life(&events[i - 1], &events[i]);
    }

    l->at = memory_new(lives + 1, sizeof l->at[0]);

    collect_lives(l, events, n);
    const struct life *first = reference_life(l, topology);
    if (clock.offset_us == 0 && first != NULL) {
        l->clock.offset_us = first->offset_us;
    }
    compute_shifts(l);

    for (size_t i = 0, life = 0; i < n; i++) {
        if (i > 0 && !same_life(&events[i - 1], &events[i])) {
            life++;
        }
        events[i].at.us = life_clocks_moment(l, &l->at[life], 0, events[i].at.us);
    }

    if (l->n > 0) {
        qsort(l->at, l->n, sizeof l->at[0], by_life);
    }
}

void life_clocks_free(struct life_clocks *l)
{
    free(l->at);
    *l = (struct life_clocks){.at = NULL};
}

const struct life *life_clocks_of(const struct life_clocks *l, struct proc_id proc,
                                  struct incarnation incarnation)
{
    const struct life wanted = {.proc = proc, .incarnation = incarnation};
    if (l->n == 0) {
        return NULL;
    }
    return bsearch(&wanted, l->at, l->n, sizeof l->at[0], by_life);
}

int64_t life_clocks_moment(const struct life_clocks *l, const struct life *life, int64_t offset_us,
                           int64_t at_us)
{
    if (life == NULL) {
        return at_us + shift_by(l, offset_us);
    }
    return life->before ? LIFE_CLOCKS_BEFORE : at_us + life->shift_us;
}
