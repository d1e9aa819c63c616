#include "cluster/recording/row_times.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

static int by_key(const void *a, const void *b)
{
    const int64_t x = event_tcd_written_key(*(struct event *const *)a);
    const int64_t y = event_tcd_written_key(*(struct event *const *)b);
    return compare(x, y);
}

/* Find the TCD_WRITTEN event of a row in `all`, which is sorted by key; NULL if there is none. Both
 * PG sides may have written the row, so take the event nearest in wall-clock time. */
static const struct event *find_written_event(const struct load *l, const struct event *const *all,
                                              size_t n, const struct history_row *row)
{
    const struct event wanted = {.kind = EVENT_TCD_WRITTEN, .value = row->key};
    const struct event *key = &wanted;
    const struct event *const *found = bsearch(&key, all, n, sizeof all[0], by_key);
    if (found == NULL) {
        return NULL;
    }
    while (found > all && event_tcd_written_key(found[-1]) == row->key) {
        found--;
    }

    const struct event *best = NULL;
    for (; found < all + n && event_tcd_written_key(*found) == row->key; found++) {
        const struct topology_proc *p = topology_proc_of(l->history.topology, (*found)->proc);
        if (p != NULL && p->pair == row->pair &&
            (best == NULL ||
             llabs((*found)->wall_us - row->at_us) < llabs(best->wall_us - row->at_us))) {
            best = *found;
        }
    }
    return best;
}

static bool is_part(const struct history *h)
{
    return h->part.cut_us != 0 || h->part.until_us != 0;
}

static int by_number(const void *a, const void *b)
{
    return compare(*(const int64_t *)a, *(const int64_t *)b);
}

/* What the loggers reported as stored; both lists are sorted. */
struct reported {
    int64_t *recovery_keys, *calls;
    size_t n;
};

static struct reported reported_in(const struct load *l)
{
    size_t n = 0;
    for (size_t i = 0; i < l->history.events_n; i++) {
        n += l->events[i].kind == EVENT_TCD_STORED;
    }

    struct reported r = {.recovery_keys = memory_new(n + 1, sizeof(int64_t)),
                         .calls = memory_new(n + 1, sizeof(int64_t))};
    for (size_t i = 0; i < l->history.events_n; i++) {
        const struct event *e = &l->events[i];
        if (e->kind == EVENT_TCD_STORED) {
            r.recovery_keys[r.n] = event_tcd_stored_recovery_key(e);
            r.calls[r.n++] = (int64_t)e->call.v;
        }
    }

    qsort(r.recovery_keys, r.n, sizeof(int64_t), by_number);
    qsort(r.calls, r.n, sizeof(int64_t), by_number);
    return r;
}

static bool has(const int64_t *sorted, size_t n, int64_t number)
{
    return bsearch(&number, sorted, n, sizeof sorted[0], by_number) != NULL;
}

/* Whether the row is a further record of a call of this part, and arrived during it without an
 * event. RecoveryKeys rise in the order of arrival, so no other part will judge that row. */
static bool is_unreported(const struct history *h, const struct history_row *row,
                          const struct reported *r)
{
    if (!has(r->calls, r->n, (int64_t)row->call.v) ||
        has(r->recovery_keys, r->n, row->recovery_key)) {
        return false;
    }

    const bool after_cut = h->part.cut_us == 0 || row->recovery_key > r->recovery_keys[0];
    return after_cut && row->recovery_key < r->recovery_keys[r->n - 1];
}

/* Convert the wall-clock time of a row to the run's clock. The row's TCD_WRITTEN event has a time
 * on both clocks, so it gives the best conversion; it may be NULL. */
static int64_t row_moment(const struct load *l, const struct history_row *row,
                          const struct event *e, bool unreported)
{
    struct proc_id writer = e != NULL ? e->proc : row->logger;
    const char *name = proc_id_some(writer) ? topology_name(l->history.topology, writer) : "";
    int64_t wall_us = row->at_us + run_clock_wall_shift(&l->clocks, name);

    if (e != NULL) {
        return e->at.us == LIVES_BEFORE ? LIVES_BEFORE : e->at.us + wall_us - e->wall_us;
    }
    if (l->limited && is_part(&l->history) && !unreported) {
        return LIVES_BEFORE; /* it is of another part, though a skewed clock may date it in this */
    }
    if (l->limited) {
        return wall_to_monotonic(&l->wall, wall_us);
    }
    return wall_us - l->lives.clock.offset_us;
}

void row_times_convert(struct load *l)
{
    struct history *h = &l->history;
    const struct event **all = memory_new(h->events_n + 1, sizeof *all);
    size_t n = 0;

    for (size_t i = 0; i < h->events_n && l->limited; i++) {
        if (l->events[i].kind == EVENT_TCD_WRITTEN) {
            all[n++] = &l->events[i];
        }
    }
    if (n > 0) {
        qsort(all, n, sizeof *all, by_key);
    }

    const struct reported reported = reported_in(l);
    for (size_t i = 0; i < h->rows_n; i++) {
        struct history_row *row = &l->rows[i];
        const struct event *e = find_written_event(l, all, n, row);
        row->at_us = row_moment(l, row, e, is_unreported(h, row, &reported));
    }

    free(reported.recovery_keys);
    free(reported.calls);
    free(all);
}
