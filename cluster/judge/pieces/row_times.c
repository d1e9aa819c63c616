#include "cluster/judge/pieces/row_times.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* The wall clock of a process, and its last step. */
struct stepped {
    int64_t offset_us; /* from the run's clock; 0: no event yet */
    int64_t seen_us, by_us;
};

/* Of a TCD_WRITTEN event. */
struct written {
    int64_t key, at_us, wall_us;
    int64_t step_seen_us, step_us;
    struct proc_id side;
};

struct row_times {
    const struct run_outline *whole;
    struct written *written;
    size_t written_n, capacity;
    struct sorted_keys recovery_keys, calls; /* what the loggers reported as stored */
    struct stepped clocks[PROCS_MAX + 2];    /* by proc.v; the last is the guest's */
};

struct row_times *row_times_new(const struct run_outline *whole)
{
    struct row_times *t = memory_new(1, sizeof *t);
    t->whole = whole;
    t->written = memory_grow(NULL, 0, &t->capacity, sizeof t->written[0]);
    return t;
}

void row_times_free(struct row_times **times)
{
    free((*times)->written);
    free((*times)->recovery_keys.at);
    free((*times)->calls.at);
    free(*times);
    *times = NULL;
}

static void read_clock(struct stepped *clock, const struct event *e)
{
    const int64_t offset_us = e->wall_us - e->at.us;
    if (clock->offset_us != 0 && llabs(offset_us - clock->offset_us) > WALL_STEP_US) {
        clock->seen_us = e->at.us;
        clock->by_us = offset_us - clock->offset_us;
    }
    clock->offset_us = offset_us;
}

void row_times_take(struct row_times *t, const struct event *e)
{
    struct stepped *clock = &t->clocks[min((int)e->proc.v, PROCS_MAX + 1)];
    if (e->at.us != LIFE_CLOCKS_BEFORE) {
        read_clock(clock, e);
    }

    if (e->kind == EVENT_TCD_WRITTEN) {
        t->written = memory_grow(t->written, t->written_n, &t->capacity, sizeof t->written[0]);
        t->written[t->written_n++] = (struct written){
            event_tcd_written_key(e), e->at.us, e->wall_us, clock->seen_us, clock->by_us, e->proc};
    } else if (e->kind == EVENT_TCD_STORED) {
        sorted_keys_add(&t->recovery_keys, event_tcd_stored_recovery_key(e));
        sorted_keys_add(&t->calls, (int64_t)e->call.v);
    }
}

static int by_key(const void *a, const void *b)
{
    return compare(((const struct written *)a)->key, ((const struct written *)b)->key);
}

void row_times_sort(struct row_times *t)
{
    qsort(t->written, t->written_n, sizeof t->written[0], by_key);
    sorted_keys_sort(&t->recovery_keys);
    sorted_keys_sort(&t->calls);
}

/* NULL if no event tells of the row's writing. Both PG sides may have written it, so take the event
 * nearest in wall-clock time. */
static const struct written *find_written(const struct row_times *t, const struct history_row *row)
{
    const struct written wanted = {.key = row->key};
    const struct written *found = bsearch(&wanted, t->written, t->written_n, sizeof wanted, by_key);
    if (found == NULL) {
        return NULL;
    }
    while (found > t->written && found[-1].key == row->key) {
        found--;
    }

    const struct written *best = NULL;
    for (; found < t->written + t->written_n && found->key == row->key; found++) {
        const struct topology_proc *p = topology_proc_of(t->whole->blank.topology, found->side);
        if (p != NULL && p->pair == row->pair &&
            (best == NULL ||
             llabs(found->wall_us - row->at_us) < llabs(best->wall_us - row->at_us))) {
            best = found;
        }
    }
    return best;
}

bool row_times_is_named(const struct row_times *t, const struct history_row *row)
{
    return find_written(t, row) != NULL || sorted_keys_have(&t->recovery_keys, row->recovery_key) ||
           sorted_keys_have(&t->calls, (int64_t)row->call.v);
}

/* Whether the row is a further record of a call of this piece, and arrived during it without an
 * event. RecoveryKeys rise in the order of arrival, so no other piece will judge that row. */
static bool is_unreported(const struct row_times *t, const struct history_row *row)
{
    const struct sorted_keys *keys = &t->recovery_keys;
    if (!sorted_keys_have(&t->calls, (int64_t)row->call.v) ||
        sorted_keys_have(keys, row->recovery_key)) {
        return false;
    }

    const bool after_cut = t->whole->blank.part.cut_us == 0 || row->recovery_key > keys->at[0];
    return after_cut && row->recovery_key < keys->at[keys->n - 1];
}

/* A standby dates a row at the end of its leg, and writes it only when it takes over. Its clock may
 * have stepped in between, so take the last time before the event at which it showed `wall_us`. */
static int64_t dated_at(const struct written *w, int64_t wall_us)
{
    const int64_t by_new_us = w->at_us + wall_us - w->wall_us;
    const int64_t by_old_us = by_new_us + w->step_us;
    if (by_old_us > w->step_seen_us) {
        return by_new_us;
    }
    return by_new_us > w->at_us + WALL_STEP_US ? by_old_us : max(by_old_us, by_new_us);
}

/* The row's TCD_WRITTEN event has a time on both clocks, so it gives the best conversion. */
int64_t row_times_moment(const struct row_times *t, const struct history_row *row)
{
    const struct run_outline *s = t->whole;
    const struct history *h = &s->blank;
    const bool has_clock = s->outline.clocks.here.offset_us != 0;
    const struct written *w = has_clock ? find_written(t, row) : NULL;

    const struct proc_id writer = w != NULL ? w->side : row->logger;
    const char *name = proc_id_some(writer) ? topology_name(h->topology, writer) : "";
    const int64_t wall_us = row->at_us + run_clock_wall_shift(&s->outline.clocks, name);

    if (!has_clock) {
        return wall_us - s->survey.lives.clock.offset_us;
    }
    if (w != NULL) {
        return w->at_us == LIFE_CLOCKS_BEFORE ? LIFE_CLOCKS_BEFORE : dated_at(w, wall_us);
    }
    if ((h->part.cut_us != 0 || h->part.until_us != 0) && !is_unreported(t, row)) {
        /* No event of this piece wrote the row, so another piece judges it. The row's own time
         * cannot decide that, because the PG's clock may have been wrong. */
        return LIFE_CLOCKS_BEFORE;
    }
    return wall_to_monotonic(&s->outline.wall, wall_us);
}
