#include "cluster/judge/check/ledger/stored_rows.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <stdlib.h>

/* A row's position: its logger and RecoveryKey. `logger` is 0 if there is only one logger, whose
 * rows may not name it. */
struct place {
    const struct history_row *row;
    uint16_t logger;
    int64_t recovery_key;
};

static bool has_two_loggers(const struct history *h)
{
    uint32_t loggers = 0;
    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        loggers += h->topology->procs[i].kind == PROC_ICM;
    }
    return loggers > 1;
}

static int by_place(const void *a, const void *b)
{
    const struct place *x = a;
    const struct place *y = b;
    if (x->logger != y->logger) {
        return compare(x->logger, y->logger);
    }
    return compare(x->recovery_key, y->recovery_key);
}

static int by_key(const void *a, const void *b)
{
    const struct place *x = a;
    const struct place *y = b;
    if (x->logger != y->logger) {
        return compare(x->logger, y->logger);
    }
    return compare(x->row->key, y->row->key);
}

/* Missing rows first, then by call. */
static int by_call(const void *a, const void *b)
{
    const struct stored_row *x = a;
    const struct stored_row *y = b;
    if ((x->row == NULL) != (y->row == NULL)) {
        return x->row == NULL ? -1 : 1;
    }
    return compare(x->event->call.v, y->event->call.v);
}

static bool has_moved(const struct history *h, struct device_id device, struct call_id from,
                      struct call_id to)
{
    LEGS_EACH (leg, history_legs_moved_from(h, from)) {
        if (device_id_eq(leg->device, device) && call_id_eq(leg->call, to)) {
            return true;
        }
    }
    return false;
}

/* A transfer or a conference moves a leg to another call, and one PG side may have missed that. */
static bool is_same_leg(const struct history *h, const struct event *stored, struct call_id call)
{
    return call_id_eq(stored->call, call) || has_moved(h, stored->device, stored->call, call) ||
           has_moved(h, stored->device, call, stored->call);
}

/* Whether the device of a stored record belongs to another pair. Two pairs may give one call the
 * same key. */
static bool is_of_other_pair(const struct history *h, const struct event *stored, uint32_t pair)
{
    struct agent_info agent;
    struct device_info info;
    if (topology_agent_by_device(h->topology, stored->device, &agent)) {
        return agent.pair != pair;
    }
    return topology_device_place(h->topology, stored->device, &info) &&
           info.kind == DEVICE_KIND_ROUTE_POINT && h->topology->dialled[info.index].pair != pair;
}

/* The logger's row with the key and the leg of a stored record; NULL: it has none. */
static const struct place *row_of_record(const struct history *h, const struct place *sorted,
                                         size_t n, struct proc_id logger, const struct event *event)
{
    const struct history_row wanted = {.key = event_tcd_stored_key(event)};
    const struct place key = {.row = &wanted, .logger = logger.v};
    const struct place *found = bsearch(&key, sorted, n, sizeof sorted[0], by_key);

    /* bsearch finds any row of the key; go back to the first. */
    while (found != NULL && found > sorted && by_key(found - 1, &key) == 0) {
        found--;
    }

    for (; found != NULL && found < sorted + n && by_key(found, &key) == 0; found++) {
        if (is_same_leg(h, event, found->row->call) &&
            !is_of_other_pair(h, event, found->row->pair)) {
            return found;
        }
    }
    return NULL;
}

/* Whether a stored row was replaced by one with the same key and a lower RecoveryKey. If both PG
 * sides write the row of a failure, the one ordered first wins, even long after the other was
 * stored. */
static bool was_replaced(const struct history *h, const struct place *sorted, size_t n,
                         const struct event *event)
{
    const struct place *found = row_of_record(h, sorted, n, event->proc, event);
    return found != NULL && found->recovery_key < event_tcd_stored_recovery_key(event);
}

static const struct event *next_loss(const struct history *h, enum event_kind kind,
                                     const struct event *stored)
{
    const struct history *all = history_ending(h);
    const struct event *e = history_next(all, kind, stored->proc, history_from(all, stored->at.us));
    while (e != NULL && !wiped_is_loss(e)) {
        e = history_next(all, kind, stored->proc, (size_t)(e - all->events) + 1);
    }
    return e;
}

/* Where the logger first says that it has lost the database with this row; NULL: it has kept that.
 * Release 1.4.0 said so only in its start. */
static const struct event *loss_after(const struct history *h, const struct event *stored)
{
    const struct event *abstains = next_loss(h, EVENT_ABSTAINS, stored);
    return abstains != NULL ? abstains : next_loss(h, EVENT_PROCESS_START, stored);
}

/* Whether the row went with its logger's disk, and the record survives. The logger then stores the
 * other side's copy, with a new time and checksum, and TCD-3 compares the two. */
static bool outlived_its_disk(const struct history *h, const struct place *sorted, size_t n,
                              const struct event *event)
{
    if (loss_after(h, event) == NULL) {
        return false;
    }

    PROC_SET_EACH (id, design_kind(h->topology, PROC_ICM)) {
        const struct place key = {NULL, id.v, event_tcd_stored_recovery_key(event)};
        if (bsearch(&key, sorted, n, sizeof sorted[0], by_place) != NULL) {
            return true;
        }
    }
    return false;
}

static bool has_one_writer(const struct history *h, const struct event *stored)
{
    uint64_t writers = 0;

    EVENTS_EACH (e, history_call_events(h, stored->call)) {
        if (e->kind == EVENT_TCD_WRITTEN &&
            event_tcd_written_key(e) == event_tcd_stored_key(stored)) {
            writers |= proc_set_of(e->proc);
        }
    }
    return members_count(writers) == 1;
}

/* Whether the row went with its logger's disk before it was acknowledged. Its PG side has then
 * delivered the record again, which got a new RecoveryKey. */
static bool was_delivered_again(const struct history *h, const struct place *sorted, size_t n,
                                const struct event *event)
{
    if (loss_after(h, event) == NULL || !has_one_writer(h, event)) {
        return false;
    }

    PROC_SET_EACH (logger, design_kind(h->topology, PROC_ICM)) {
        if (row_of_record(h, sorted, n, logger, event) != NULL) {
            return true;
        }
    }
    return false;
}

static void find_rows(const struct history *h, struct place *places, size_t n,
                      struct stored_rows *s)
{
    const bool pair = has_two_loggers(h);
    for (size_t i = 0; i < n; i++) {
        const struct history_row *row = &h->rows[i];
        places[i] = (struct place){row, pair ? row->logger.v : 0, row->recovery_key};
    }
    if (n > 0) {
        qsort(places, n, sizeof places[0], by_place);
    }

    size_t left = 0;
    for (size_t i = 0; i < s->rows_n; i++) {
        const struct event *event = s->rows[i].event;
        if (pair && outlived_its_disk(h, places, n, event)) {
            continue;
        }

        const struct place key = {NULL, pair ? event->proc.v : 0,
                                  event_tcd_stored_recovery_key(event)};
        const struct place *found = bsearch(&key, places, n, sizeof places[0], by_place);
        s->rows[left++] = (struct stored_row){event, found != NULL ? found->row : NULL};
        s->gone_n += found == NULL;
    }
    s->rows_n = left;
    if (s->gone_n == 0 || !pair) {
        return;
    }

    /* With two loggers, a row that was replaced or delivered again is not missing. */
    if (n > 0) {
        qsort(places, n, sizeof places[0], by_key);
    }
    left = 0;
    for (size_t i = 0; i < s->rows_n; i++) {
        const struct stored_row *row = &s->rows[i];
        if (row->row == NULL && (was_replaced(h, places, n, row->event) ||
                                 was_delivered_again(h, places, n, row->event))) {
            s->gone_n--;
        } else {
            s->rows[left++] = *row;
        }
    }
    s->rows_n = left;
}

static int by_number(const void *a, const void *b)
{
    const struct event *x = ((const struct stored_row *)a)->event;
    const struct event *y = ((const struct stored_row *)b)->event;
    if (x->proc.v != y->proc.v) {
        return compare(x->proc.v, y->proc.v);
    }
    return compare(event_tcd_stored_recovery_key(x), event_tcd_stored_recovery_key(y));
}

void stored_rows_find(const struct history *h, struct stored_rows *ret_stored)
{
    struct stored_rows *s = ret_stored;
    size_t events_n = 0;
    size_t n = max(h->rows_all_n, h->rows_n);

    *s = (struct stored_rows){.rows = NULL};
    for (size_t i = 0; i < h->events_n; i++) {
        events_n += h->events[i].kind == EVENT_TCD_STORED;
    }

    s->rows = memory_new(events_n + 1, sizeof s->rows[0]);
    struct place *places = memory_new(n + 1, sizeof places[0]);

    for (size_t i = 0; i < h->events_n && h->rows_known; i++) {
        if (h->events[i].kind == EVENT_TCD_STORED) {
            s->rows[s->rows_n++].event = &h->events[i];
        }
    }

    if (s->rows_n > 0) {
        qsort(s->rows, s->rows_n, sizeof s->rows[0], by_number);
    }
    for (size_t i = 1; i < s->rows_n; i++) {
        s->twice += by_number(&s->rows[i], &s->rows[i - 1]) == 0 &&
                    loss_after(h, s->rows[i].event) == loss_after(h, s->rows[i - 1].event);
    }

    find_rows(h, places, n, s);
    free(places);
    if (s->rows_n > 0) {
        qsort(s->rows, s->rows_n, sizeof s->rows[0], by_call);
    }
}

void stored_rows_free(struct stored_rows *stored)
{
    free(stored->rows);
    *stored = (struct stored_rows){.rows = NULL};
}

bool stored_rows_lost(const struct stored_rows *stored, struct call_id call,
                      struct device_id device)
{
    size_t low = 0;
    size_t high = stored->gone_n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (stored->rows[middle].event->call.v < call.v) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    for (; low < stored->gone_n && call_id_eq(stored->rows[low].event->call, call); low++) {
        if (call_id_some(call) && device_id_eq(stored->rows[low].event->device, device)) {
            return true;
        }
    }
    return false;
}
