#include "cluster/recording/lives.h"

#include <stdlib.h>

/* Clocks of one machine agree to this; machines that booted at different times do not. */
#define SAME_CLOCK_US INT64_C(5000000)

static bool is_guest(struct proc_id proc)
{
    return proc.v > PROCS_MAX;
}

static bool same_life(const struct event *a, const struct event *b)
{
    return proc_id_eq(a->proc, b->proc) && incarnation_eq(a->incarnation, b->incarnation);
}

/* Before there were numbers, an operator's events were all of incarnation 1. */
static int64_t clock_of(const struct event *e)
{
    if (is_guest(e->proc)) {
        return e->incarnation.v > 1 ? (int64_t)e->incarnation.v : 0;
    }
    return e->kind == EVENT_PROCESS_START ? e->value2 : 0;
}

static void list(struct lives *l, const struct event *events, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct event *e = &events[i];
        if (i == 0 || !same_life(e - 1, e)) {
            l->at[l->n++] = (struct life){
                .proc = e->proc, .incarnation = e->incarnation, .offset_us = e->wall_us - e->at.us};
        }
        struct life *life = &l->at[l->n - 1];
        life->clock = life->clock != 0 ? life->clock : clock_of(e);
    }
}

static int by_life(const void *a, const void *b)
{
    const struct life *x = a, *y = b;
    if (x->proc.v != y->proc.v) {
        return x->proc.v < y->proc.v ? -1 : 1;
    }
    return (x->incarnation.v > y->incarnation.v) - (x->incarnation.v < y->incarnation.v);
}

/* Whose clocks are those of the run: the first life of a fleet of which nothing else is known. */
static const struct life *reference(const struct lives *l, const struct topology *t)
{
    for (size_t i = 0; i < l->n; i++) {
        const struct topology_proc *p = topology_proc_of(t, l->at[i].proc);
        if (p != NULL && p->kind == PROC_FLEET) {
            return &l->at[i];
        }
    }
    return l->n > 0 ? &l->at[0] : NULL;
}

static int64_t shift_by(const struct lives *l, int64_t offset_us)
{
    int64_t apart_us = offset_us - l->clock.offset_us;
    return llabs(apart_us) > SAME_CLOCK_US ? apart_us : 0;
}

/* Another clock than that of the run is an earlier one of this machine, if it is the operator's, or
 * if the process has a later life on that of the run; else it is of a machine whose clock nobody
 * measured. */
static void place(struct lives *l)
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

enum err lives_find(struct lives *l, const struct topology *topology, struct lives_clock clock,
                    struct event *events, size_t n)
{
    *l = (struct lives){.clock = clock};
    size_t lives = n > 0 ? 1 : 0;
    for (size_t i = 1; i < n; i++) {
        lives += same_life(&events[i - 1], &events[i]) ? 0 : 1;
    }
    l->at = calloc(lives + 1, sizeof l->at[0]);
    if (l->at == NULL) {
        return ERR_MEMORY;
    }
    list(l, events, n);
    const struct life *first = clock.offset_us == 0 ? reference(l, topology) : NULL;
    l->clock.offset_us = first != NULL ? first->offset_us : clock.offset_us;
    place(l);
    for (size_t i = 0, life = 0; i < n; i++) {
        life += i > 0 && !same_life(&events[i - 1], &events[i]) ? 1 : 0;
        events[i].at.us = lives_moment(l, &l->at[life], 0, events[i].at.us);
    }
    if (l->n > 0) {
        qsort(l->at, l->n, sizeof l->at[0], by_life);
    }
    return ERR_OK;
}

void lives_free(struct lives *l)
{
    free(l->at);
    *l = (struct lives){.at = NULL};
}

const struct life *lives_of(const struct lives *l, struct proc_id proc,
                            struct incarnation incarnation)
{
    const struct life wanted = {.proc = proc, .incarnation = incarnation};
    return l->n > 0 ? bsearch(&wanted, l->at, l->n, sizeof l->at[0], by_life) : NULL;
}

int64_t lives_moment(const struct lives *l, const struct life *life, int64_t offset_us,
                     int64_t at_us)
{
    if (life == NULL) {
        return at_us + shift_by(l, offset_us);
    }
    return life->before ? LIVES_BEFORE : at_us + life->shift_us;
}
