#include "cluster/judge/check/ledger/custody.h"

#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/ledger/ledger.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

/* What identifies a record. `event` is NULL for a row. */
struct record {
    uint32_t pair;
    int64_t key;
    const struct event *event;
};

static int by_key(const void *a, const void *b)
{
    const struct record *x = a;
    const struct record *y = b;
    if (x->pair != y->pair) {
        return compare(x->pair, y->pair);
    }
    return compare(x->key, y->key);
}

/* Records with the same key come in the order of their events. */
static int by_key_and_time(const void *a, const void *b)
{
    const struct record *x = a;
    const struct record *y = b;
    const int order = by_key(x, y);
    return order != 0 ? order : compare(x->event - y->event, 0);
}

/* Whether the side ended before it could commit the record. A hang, or trouble with its disk or
 * processor, postpones the commit. So does a disk fault that has just ended, because the record
 * waits behind earlier ones for the store's next try. */
static bool ended_before_commit(const struct history *h, const struct event *written)
{
    /* A harmless delay holds up both this commit and the one before it. */
    const int64_t exact_us = TOLERANCE_COMMIT_EXACT_US + 2 * h->harmless_us;
    int64_t committed_us = written->at.us + (h->exact ? exact_us : TOLERANCE_COMMIT_US);

    for (HISTORY_OUTAGES(i, h, written->at.us - TOLERANCE_COMMIT_US, committed_us)) {
        const struct history_outage *o = &h->outages[i];
        const enum fault_target target = fault_row(o->fault)->target;
        const bool stalls =
            history_hangs(o) || target == FAULT_TARGET_DISK || target == FAULT_TARGET_MACHINE;
        const bool over = o->until < written->at.us && target != FAULT_TARGET_DISK;
        if (!proc_id_eq(o->proc, written->proc) || (o->degraded && !stalls) || over) {
            continue;
        }

        if (!stalls) {
            return true;
        }
        committed_us = max(committed_us, history_plus(o->until, TOLERANCE_COMMIT_US));
    }
    return false;
}

/* Whether the side and all controller sides worked for the time that a delivery takes. */
static bool could_deliver(const struct history *h, struct proc_id side, int64_t until_us)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const bool takes_part = proc_id_eq(id, side) || history_kind(h, id) == PROC_ICM;
        if (takes_part &&
            !history_healthy(h, id, until_us - TOLERANCE_RECORD_DELIVERY_US, until_us)) {
            return false;
        }
    }
    return true;
}

/* The latest time up to which all records of the side must have arrived. */
static int64_t due_until(const struct history *h, struct proc_id side)
{
    int64_t emptied_us = INT64_MIN;
    if (h->delivered_us != 0 && history_up(h, side, SERVICE_NONE, h->delivered_us)) {
        emptied_us = h->delivered_us;
    }

    /* The last good period ends with the run, or where an outage begins. */
    int64_t until_us = h->end_us;
    for (uint32_t i = h->outages_n; !could_deliver(h, side, until_us); i--) {
        if (i == 0) {
            return emptied_us;
        }
        until_us = min(until_us, h->outages[i - 1].from - 1);
    }
    return max(emptied_us, until_us - TOLERANCE_RECORD_DELIVERY_US);
}

/* The last moment before `at` at which an outage began or ended; begin_us if there is none. */
static int64_t last_change_us(const struct history *h, int64_t at)
{
    int64_t last = h->begin_us;
    for (const struct history_outage *o = h->outages; o < h->outages + h->outages_n; o++) {
        if (o->from < at) {
            last = max(last, o->until < at ? o->until : o->from);
        }
    }
    return last;
}

/* From when on the side's records may wait in its outbox, because faults have left it no way to a
 * serving controller side since. Unlike due_until, this ignores the faults beside that way. */
static int64_t blocked_since(const struct history *h, struct proc_id side)
{
    const int64_t needed_us = h->topology->timers.live_bound.us + TOLERANCE_RECORD_DELIVERY_US;
    int64_t open_until = h->end_us;

    for (int64_t at = h->end_us; at > h->begin_us && open_until - at < needed_us;) {
        struct expected_service p;
        at = last_change_us(h, at);
        expected_service_init(&p, h, at);
        if ((p.links[side.v] & p.routers) == 0) {
            open_until = at;
        }
    }
    return open_until == h->end_us ? HISTORY_FOREVER : open_until - TOLERANCE_RECORD_DELIVERY_US;
}

/* The rows from before the cut of a trimmed run are not read. A side that was away may write such a
 * record again much later, and the logger then reports that it has the record. */
static bool was_stored_before_cut(const struct history *h, const struct event *written)
{
    if (h->part.cut_us == 0) {
        return false;
    }

    EVENTS_EACH (e, history_call_events(h, written->call)) {
        if (e->kind == EVENT_TCD_DUPLICATE &&
            event_tcd_duplicate_key(e) == event_tcd_written_key(written)) {
            return true;
        }
    }
    return false;
}

static struct record *sorted_rows(const struct history *h, size_t n)
{
    struct record *rows = memory_new(n + 1, sizeof rows[0]);
    for (size_t i = 0; i < n; i++) {
        rows[i] = (struct record){.pair = h->rows[i].pair, .key = h->rows[i].key};
    }

    qsort(rows, n, sizeof rows[0], by_key);
    return rows;
}

/* The records that were written, and have no row. */
struct missing {
    struct record *lost, *waiting;
    size_t lost_n, waiting_n, awaited;
};

static void add_missing(const struct history *h, struct proc_id side, const struct record *rows,
                        size_t rows_n, struct missing *missing)
{
    const uint32_t pair = topology_proc_of(h->topology, side)->pair;
    const int64_t due_us = due_until(history_ending(h), side);
    int64_t blocked_us = INT64_MIN; /* found only if a record is awaited */

    EVENTS_EACH (e, history_events(h, EVENT_TCD_WRITTEN, side)) {
        if (!history_covers(h, e->at.us)) {
            continue;
        }

        const struct record record = {.pair = pair, .key = event_tcd_written_key(e), .event = e};
        if (bsearch(&record, rows, rows_n, sizeof rows[0], by_key) != NULL ||
            ended_before_commit(h, e) || was_stored_before_cut(h, e)) {
            continue;
        }

        if (e->at.us <= due_us) {
            missing->lost[missing->lost_n++] = record;
            continue;
        }

        if (blocked_us == INT64_MIN) {
            blocked_us = blocked_since(history_ending(h), side);
        }
        missing->awaited++;
        if (e->at.us >= blocked_us) {
            missing->waiting[missing->waiting_n++] = record;
        }
    }
}

/* One event for each of the records, which both sides of a pair may have written. */
static const struct event **first_events(struct record *records, size_t n, size_t *ret_n)
{
    const struct event **events = memory_new(n + 1, sizeof events[0]);
    qsort(records, n, sizeof records[0], by_key_and_time);

    *ret_n = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || by_key(&records[i - 1], &records[i]) != 0) {
            events[(*ret_n)++] = records[i].event;
        }
    }
    return events;
}

static bool is_as_written(const struct history *h, const struct history_row *row,
                          const struct event *written)
{
    return call_id_eq(row->call, written->call) &&
           device_id_eq(topology_number(h->topology, row->instrument), written->device) &&
           row->disposition == event_tcd_written_disposition(written) &&
           row->partial == event_tcd_written_partial(written);
}

/* Whether a logger got a second record under the row's key. */
static bool came_twice(const struct history *h, const struct history_row *row)
{
    EVENTS_EACH (e, history_call_events(h, row->call)) {
        const bool other = e->kind == EVENT_TCD_STORED && strcmp(e->text, row->hash) != 0;
        if ((e->kind == EVENT_TCD_DUPLICATE || other) && event_record_key(e) == row->key) {
            return true;
        }
    }
    return false;
}

/* Whether the row may be the record of the other side, which died then and lost its event. The
 * record of `written` must then have come second, or not at all. */
static bool may_be_the_peers(const struct history *h, const struct history_row *row,
                             const struct event *written)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind == PROC_PG && p->pair == row->pair && !proc_id_eq(id, written->proc) &&
            outages_unlogged(h, id, row->at_us - TOLERANCE_COMMIT_US,
                             written->at.us + TOLERANCE_COMMIT_US)) {
            return came_twice(h, row) || ended_before_commit(h, written) ||
                   written->at.us > due_until(h, written->proc);
        }
    }
    return false;
}

/* Whether the row differs from what each side wrote under its key. */
static bool is_altered(const struct history *h, const struct history_row *row)
{
    const struct event *written = NULL;
    bool by_both = false;

    EVENTS_EACH (e, history_record_events(h, row->key)) {
        if (e->kind != EVENT_TCD_WRITTEN || history_kind(h, e->proc) != PROC_PG ||
            topology_proc_of(h->topology, e->proc)->pair != row->pair) {
            continue;
        }
        if (is_as_written(h, row, e)) {
            return false;
        }

        by_both = by_both || (written != NULL && !proc_id_eq(written->proc, e->proc));
        written = e;
    }
    return written != NULL && (by_both || !may_be_the_peers(h, row, written));
}

void custody_find(const struct history *h, struct custody *ret_custody)
{
    size_t written_n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        written_n += h->events[i].kind == EVENT_TCD_WRITTEN;
    }

    const size_t rows_n = max(h->rows_all_n, h->rows_n);
    struct record *rows = sorted_rows(h, rows_n);
    struct missing missing = {.lost = memory_new(written_n + 1, sizeof missing.lost[0]),
                              .waiting = memory_new(written_n + 1, sizeof missing.waiting[0])};

    for (struct proc_id side = {1}; side.v <= h->topology->procs_n; side.v++) {
        if (history_kind(h, side) == PROC_PG) {
            add_missing(h, side, rows, rows_n, &missing);
        }
    }

    *ret_custody = (struct custody){.awaited = missing.awaited};
    ret_custody->lost = first_events(missing.lost, missing.lost_n, &ret_custody->lost_n);
    ret_custody->waiting =
        first_events(missing.waiting, missing.waiting_n, &ret_custody->waiting_n);

    ret_custody->altered = memory_new(h->rows_n + 1, sizeof ret_custody->altered[0]);
    for (size_t i = 0; i < h->rows_n; i++) {
        ret_custody->altered[i] = is_altered(h, &h->rows[i]);
    }

    free(missing.lost);
    free(missing.waiting);
    free(rows);
}

void custody_free(struct custody *custody)
{
    free(custody->lost);
    free(custody->waiting);
    free(custody->altered);
    *custody = (struct custody){.lost = NULL};
}
