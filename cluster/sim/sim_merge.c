#include "cluster/sim/sim_merge.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define OPERATOR (PROCS_MAX + 1)

/* Copy the rows of all controllers, with their times converted to true time, and add them to the
 * digest. Returns their number. */
static size_t gather_rows(struct sim_shared *shared, struct sim_proc *const *procs,
                          struct history_row **rows)
{
    size_t total = 0;
    *rows = NULL;
    for (uint16_t v = 1; v <= shared->topology->procs_n; v++) {
        if (shared->topology->procs[v - 1].kind != PROC_ICM) {
            continue;
        }

        size_t n = 0;
        const struct sim_db_row *from = sim_db_rows(sim_proc_store(procs[v]), &n);
        *rows = memory_more(*rows, total + n + 1, sizeof **rows);

        for (size_t i = 0; i < n; i++) {
            struct history_row *row = &(*rows)[total++];
            *row = from[i].row;
            row->logger.v = v;
            row->skew_us = sim_proc_record_skew(procs[from[i].sender.v], from[i].outbox);
            row->at_us -= SIM_CLOCK_WALL_US + row->skew_us;
            sim_history_row(&shared->history, row);
        }
    }

    history_row_mark_copies(*rows, total);
    return total;
}

/* The order of a recorded run: by time, and for equal times by process, the operator first. */
static int by_time(const void *a, const void *b)
{
    const struct event *x = a;
    const struct event *y = b;
    if (x->at.us != y->at.us) {
        return compare(x->at.us, y->at.us);
    }

    const uint16_t p = x->proc.v == OPERATOR ? 0 : x->proc.v;
    const uint16_t q = y->proc.v == OPERATOR ? 0 : y->proc.v;
    if (p != q) {
        return compare(p, q);
    }

    if (x->incarnation.v != y->incarnation.v) {
        return compare(x->incarnation.v, y->incarnation.v);
    }
    return compare(x->seq, y->seq);
}

/* The events were traced in the order of time, so only those of one instant need sorting. */
static void sort_events(struct event *events, size_t n)
{
    for (size_t first = 0, end = 0; first < n; first = end) {
        bool sorted = true;
        for (end = first + 1; end < n && events[end].at.us == events[first].at.us; end++) {
            sorted = sorted && by_time(&events[end - 1], &events[end]) <= 0;
        }

        ASSERT(end == n || events[end].at.us > events[first].at.us);
        if (!sorted) {
            qsort(&events[first], end - first, sizeof events[0], by_time);
        }
    }
}

size_t sim_merge_past(struct sim_history *r, size_t most)
{
    if (r->events_n == 0) {
        return 0;
    }

    size_t n = min(most, r->events_n - 1);
    while (n > 0 && r->events[n - 1].at.us == r->events[n].at.us) {
        n--;
    }
    sort_events(r->events, n);
    return n;
}

void sim_merge_history(struct sim_shared *shared, struct sim_proc *const *procs,
                       struct history *ret_history, struct history_row **ret_rows)
{
    const struct sim_history *r = &shared->history;
    const size_t rows_n = gather_rows(shared, procs, ret_rows);
    sort_events(r->events, r->events_n);

    *ret_history = (struct history){.topology = shared->topology,
                                    .events = r->events,
                                    .events_n = r->events_n,
                                    .legs = r->legs,
                                    .legs_n = r->legs_n,
                                    .rows = *ret_rows,
                                    .rows_n = rows_n,
                                    .rows_known = true,
                                    .exact = true};
}
