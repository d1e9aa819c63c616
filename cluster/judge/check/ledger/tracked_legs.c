#include "cluster/judge/check/ledger/tracked_legs.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/ledger/ledger.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

#include <stdlib.h>
#include <string.h>

#define KEY_EPOCH_SHIFT 36 /* of the PG epoch, in the key of a record */

/* A sign that a leg was tracked, or that its record is no longer owed. */
struct mark {
    uint32_t pair, device;
    int64_t key;
    const struct event *event; /* NULL: a row */
};

struct marks {
    struct mark *at;
    size_t n;
};

static int by_leg(const void *a, const void *b)
{
    const struct mark *x = a;
    const struct mark *y = b;
    if (x->key != y->key) {
        return compare(x->key, y->key);
    }
    return x->pair != y->pair ? compare(x->pair, y->pair) : compare(x->device, y->device);
}

static bool is_route_point(const struct history *h, struct device_id device)
{
    struct device_info info;
    return topology_device_place(h->topology, device, &info) &&
           info.kind == DEVICE_KIND_ROUTE_POINT;
}

/* A call that is lost after its route point gets a record under a new leg number, so only the
 * ICRCallKey identifies a leg there. */
static struct mark mark_of(const struct history *h, uint32_t pair, struct device_id device,
                           int64_t key)
{
    if (is_route_point(h, device)) {
        key = tcd_key(tcd_key_call(key), 0, 0);
    }
    return (struct mark){.pair = pair, .device = device.v, .key = key};
}

static struct mark mark_of_event(const struct history *h, const struct event *e)
{
    const uint32_t pair = topology_proc_of(h->topology, e->proc)->pair;
    struct mark mark = mark_of(h, pair, e->device, event_record_key(e));
    mark.event = e;
    return mark;
}

static struct mark mark_of_row(const struct history *h, const struct history_row *row)
{
    return mark_of(h, row->pair, topology_number(h->topology, row->instrument), row->key);
}

/* The place of the first mark that is not before `wanted`. */
static size_t place_of(const struct marks *marks, const struct mark *wanted)
{
    size_t low = 0;
    size_t high = marks->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (by_leg(&marks->at[middle], wanted) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static void collect(const struct history *h, struct marks *ret_opened, struct marks *ret_closed)
{
    const size_t rows_n = max(h->rows_all_n, h->rows_n);
    size_t most = 1;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        most += e->kind == EVENT_LEG_TRACKED || e->kind == EVENT_LEG_PASSED ||
                e->kind == EVENT_TCD_WRITTEN;
    }

    *ret_opened = (struct marks){.at = memory_new(most, sizeof(struct mark))};
    *ret_closed = (struct marks){.at = memory_new(most + rows_n, sizeof(struct mark))};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        const bool closes = e->kind == EVENT_LEG_PASSED || e->kind == EVENT_TCD_WRITTEN;
        if ((closes || e->kind == EVENT_LEG_TRACKED) && history_kind(h, e->proc) == PROC_PG) {
            struct marks *marks = closes ? ret_closed : ret_opened;
            marks->at[marks->n++] = mark_of_event(h, e);
        }
    }
    for (size_t i = 0; i < rows_n; i++) {
        ret_closed->at[ret_closed->n++] = mark_of_row(h, &h->rows[i]);
    }

    qsort(ret_opened->at, ret_opened->n, sizeof(struct mark), by_leg);
    qsort(ret_closed->at, ret_closed->n, sizeof(struct mark), by_leg);
}

/* ---- Records that are owed ---- */

/* A call may come to one route point twice, so what its side logged earlier does not count. */
static bool is_closed(const struct marks *closed, const struct mark *leg)
{
    for (size_t i = place_of(closed, leg); i < closed->n && by_leg(&closed->at[i], leg) == 0; i++) {
        const struct event *e = closed->at[i].event;
        if (e == NULL || e > leg->event || !proc_id_eq(e->proc, leg->event->proc)) {
            return true;
        }
    }
    return false;
}

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

static bool shows_leg(const struct event *e)
{
    return e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_STATE;
}

/* When a fleet or a node last logged that the device had left the call; FOREVER if it may be in
 * it. */
static int64_t left_us(const struct history *h, struct device_id device, struct call_id first)
{
    const struct history_leg *leg = history_leg(h, device, first, HISTORY_FOREVER);
    const struct call_id call = leg != NULL ? leg->call : first;
    int64_t at = HISTORY_FOREVER;

    EVENTS_EACH (e, history_call_events(h, call)) {
        if (!device_id_eq(e->device, device)) {
            continue;
        }

        if (e->kind == EVENT_CALL_END) {
            at = e->at.us;
        } else if (shows_leg(e)) {
            at = HISTORY_FOREVER;
        }
    }
    return at;
}

/* When the side's CTI Manager learned that the route point of the leg had lost its node; or
 * FOREVER. In an island it does not go by the registry. */
static int64_t point_lost_us(const struct history *h, const struct event *tracked)
{
    if (topology_has_islands(h->topology)) {
        return HISTORY_FOREVER;
    }

    const struct proc_id manager = topology_proc_of(h->topology, tracked->proc)->ctimanager_node;
    const struct event *e;
    for (uint32_t i = history_owner_since(h, tracked->device, tracked->at.us);
         (e = history_owner_change(h, tracked->device, i)) != NULL; i++) {
        if (proc_id_eq(e->proc, manager) && !proc_id_some(e->peer)) {
            return e->at.us;
        }
    }
    return HISTORY_FOREVER;
}

/* When the leg was surely over. A route point logs nothing, so its leg ends with the last party. */
static int64_t ended_us(const struct history *h, const struct event *tracked)
{
    if (!is_route_point(h, tracked->device)) {
        return max(left_us(h, tracked->device, tracked->call), tracked->at.us);
    }

    int64_t last = INT64_MIN;
    EVENTS_EACH (e, history_call_events(h, tracked->call)) {
        if (shows_leg(e)) {
            last = max(last, left_us(h, e->device, e->call));
        }
    }

    /* Nobody logs the end of a SIP caller whose node has died. */
    if (last == INT64_MIN || last == HISTORY_FOREVER) {
        return point_lost_us(h, tracked);
    }
    return max(last, tracked->at.us);
}

/* Whether the router sent the call on from the leg's route point, by a time. */
static bool was_sent_on(const struct history *h, const struct event *tracked, int64_t by)
{
    if (!is_route_point(h, tracked->device)) {
        return false;
    }

    EVENTS_EACH (e, history_until(h, history_call_events(h, tracked->call), by)) {
        if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL) {
            return true;
        }
    }
    return false;
}

/* Whether the side had the agent at this phone out of calls and wrap-up at some time after it began
 * to track the leg, and before the event `end`. It then holds no leg of that phone. */
static bool agent_was_free(const struct history *h, const struct event *tracked, size_t end)
{
    const struct key_index_row events = history_device_events(h, tracked->device);
    bool busy = false;

    EVENTS_EACH (e, key_index_between(events, index_of(h, tracked), end)) {
        if (e->kind != EVENT_AGENT_STATE || !proc_id_eq(e->proc, tracked->proc)) {
            continue;
        }

        const enum agent_state state = event_agent_state_state(e);
        const bool free = state == AGENT_STATE_READY || state == AGENT_STATE_NOT_READY;
        if (free && busy && e->at.us < h->events[end - 1].at.us) {
            return true;
        }
        busy = busy || (!free && state != AGENT_STATE_LOGGED_OFF && state != AGENT_STATE_LOGGED_ON);
    }
    return false;
}

static bool is_in_wrapup(const struct history *h, const struct event *tracked, size_t end)
{
    EVENTS_EACH_BACK (e, key_index_before(history_device_events(h, tracked->device), end)) {
        if (e->kind == EVENT_AGENT_STATE && proc_id_eq(e->proc, tracked->proc)) {
            const enum agent_state state = event_agent_state_state(e);
            return state != AGENT_STATE_READY && state != AGENT_STATE_NOT_READY &&
                   state != AGENT_STATE_LOGGED_OFF;
        }
    }
    return false;
}

static bool path_was_healthy(const struct history *h, const struct event *tracked, int64_t from,
                             int64_t until)
{
    const struct proc_id owner = history_owner(h, tracked->device, tracked->at.us);
    const struct proc_id manager = topology_proc_of(h->topology, tracked->proc)->ctimanager_node;
    const uint64_t path = proc_set_of(call_id_owner(tracked->call)) | proc_set_of(owner) |
                          proc_set_of(manager) | proc_set_of(tracked->proc);

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const bool on_the_way = history_kind(h, id) == PROC_FLEET || proc_set_has(path, id);
        if (on_the_way && !history_healthy(h, id, from, until - 1)) {
            return false;
        }
    }
    return true;
}

/* Whether the side must have heard of the leg's end by `until`: the way to it was sound for long
 * enough after that end. A side waits for a call that it sent on. */
static bool heard_the_end(const struct history *h, const struct event *tracked, int64_t until)
{
    const int64_t wait_us = h->exact ? TOLERANCE_EITHER_ORDER_US : TOLERANCE_RECORD_DELIVERY_US;
    int64_t ended = ended_us(h, tracked);
    if (was_sent_on(h, tracked, until)) {
        ended = history_plus(ended, h->topology->timers.reserve_timeout.us);
    }
    if (ended == HISTORY_FOREVER || ended + wait_us > until) {
        return false;
    }

    /* A sound period ends at `until`, or where an outage begins. */
    for (HISTORY_OUTAGES(i, h, ended, until)) {
        const int64_t end = h->outages[i].from;
        if (end - wait_us >= ended && path_was_healthy(h, tracked, end - wait_us, end)) {
            return true;
        }
    }
    return path_was_healthy(h, tracked, until - wait_us, until);
}

/* Whether the side showed before the event `end` that it had let go of the leg: it logged the agent
 * out for a lost phone, or tracked the call anew at a route point that had not sent it on. */
static bool was_cut(const struct history *h, const struct event *tracked, size_t end)
{
    const struct key_index_row events = history_device_events(h, tracked->device);

    EVENTS_EACH (e, key_index_between(events, index_of(h, tracked) + 1, end)) {
        if (!proc_id_eq(e->proc, tracked->proc) || e->at.us == h->events[end - 1].at.us) {
            continue;
        }

        const bool anew = e->kind == EVENT_LEG_TRACKED && call_id_eq(e->call, tracked->call) &&
                          is_route_point(h, e->device) && !was_sent_on(h, tracked, e->at.us);
        if (anew ||
            (e->kind == EVENT_AGENT_LOGOUT && event_agent_logout_code(e) == LOGOUT_PHONE_LOST)) {
            return true;
        }
    }
    return false;
}

/* A side writes the records of all its legs before it logs that it gives up. So they are in its log
 * even if that was its last event. */
static bool gave_up(const struct history *h, const struct event *tracked, int64_t until)
{
    const struct event *standby =
        history_next(h, EVENT_PG_STANDBY, tracked->proc, index_of(h, tracked));
    return standby != NULL && standby->at.us <= until;
}

/* Whether the leg was over at the side when the run found the site quiet, by `until`.
 *
 * That look sees the agents, but not the queue. For example, a SIP caller may still wait there. Or
 * the route point's node has died, and without a quorum nobody has told the side. */
static bool was_drained(const struct history *h, const struct event *tracked, int64_t until)
{
    const int64_t quiet_us = h->delivered_us;
    if (quiet_us <= tracked->at.us || until < quiet_us) {
        return false;
    }
    if (!is_route_point(h, tracked->device) || point_lost_us(h, tracked) < quiet_us) {
        return true;
    }
    return ended_us(h, tracked) <= quiet_us &&
           path_was_healthy(h, tracked, tracked->at.us, quiet_us + 1);
}

/* Whether the side itself had to write the record by `until`, at which it still ran. */
static bool was_due(const struct history *h, const struct event *tracked, int64_t until)
{
    const size_t end = history_from(h, until + 1);
    if (agent_was_free(h, tracked, end) || was_cut(h, tracked, end)) {
        return true;
    }
    return !is_in_wrapup(h, tracked, end) &&
           (was_drained(h, tracked, until) || heard_the_end(h, tracked, until));
}

static struct proc_id other_side(const struct history *h, struct proc_id side)
{
    const uint32_t pair = topology_proc_of(h->topology, side)->pair;
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_PG && topology_proc_of(h->topology, id)->pair == pair &&
            !proc_id_eq(id, side)) {
            return id;
        }
    }
    return (struct proc_id){0};
}

/* Whether the standby logged anything in `first..end - 1` that voids its copy. */
static bool lost_copy(const struct history *h, struct proc_id side, size_t first, size_t end)
{
    static const enum event_kind kinds[] = {EVENT_PROCESS_START, EVENT_PG_STANDBY, EVENT_LINK_DOWN};

    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        for (const struct event *e = history_next(h, kinds[k], side, first);
             e != NULL && index_of(h, e) < end;
             e = history_next(h, kinds[k], side, index_of(h, e) + 1)) {
            if (e->kind != EVENT_LINK_DOWN || strcmp(e->text, "private") == 0) {
                return true;
            }
        }
    }
    return false;
}

/* Whether a fault kept the sides from exchanging inputs in from..until. That needs no disk. */
static bool were_parted(const struct history *h, struct proc_id side, struct proc_id peer,
                        int64_t from, int64_t until)
{
    const uint32_t kinds = DISTURBANCE_DELAYS & ~DISTURBANCE_DISK;
    return disturbance_towards(h, side, peer, kinds, from - 1, until) != NULL ||
           disturbance_towards(h, peer, side, kinds, from - 1, until) != NULL;
}

/* Whether the standby slept between two of its events. It then discards its copy as stale. */
static bool slept(const struct history *h, const struct event *first, const struct event *last)
{
    const int64_t heartbeat_us = h->topology->timers.private_heartbeat.us;

    if (disturbance_in(h, proc_set_of(first->proc), DISTURBANCE_ASLEEP, first->at.us - 1,
                       last->at.us)) {
        return true;
    }
    for (const struct event *e = history_next(h, EVENT_LOOP_LATE, first->proc, index_of(h, first));
         e != NULL && e < last;
         e = history_next(h, EVENT_LOOP_LATE, first->proc, index_of(h, e) + 1)) {
        if (event_loop_late_late(e) >= heartbeat_us * (h->topology->timers.private_misses - 2)) {
            return true;
        }
    }
    return false;
}

/* Whether the other side had a copy of the leg when the tracking side died, and lived until it had
 * taken over, or had a new copy. By then it has written the records of the dead side. */
static bool peer_owes(const struct history *h, const struct event *tracked, int64_t died)
{
    const struct proc_id peer = other_side(h, tracked->proc);
    const size_t death = history_from(h, died);
    const struct event *synced = history_last(h, EVENT_PG_SYNCED, peer, death);
    const struct event *resigned =
        history_last(h, EVENT_PG_STANDBY, tracked->proc, index_of(h, tracked));
    const struct event *active = history_next(h, EVENT_PG_ACTIVE, peer, death);
    const struct event *again = history_next(h, EVENT_PG_SYNCED, peer, death);
    if (active == NULL || (again != NULL && again < active)) {
        active = again;
    }

    /* The peer never had a copy, or never came to use it. */
    if (synced == NULL || active == NULL) {
        return false;
    }

    /* Its copy is of an earlier activation. */
    if (resigned != NULL && resigned > synced) {
        return false;
    }
    if (lost_copy(h, peer, index_of(h, synced), death) || slept(h, synced, active)) {
        return false;
    }

    const int64_t sent = max(tracked->at.us, synced->at.us);
    const int64_t timeout_us = timeouts_private_us(&h->topology->timers);

    /* A real link that holds an input back for its timeout goes down. */
    const int64_t copy_us =
        h->exact ? TOLERANCE_LEG_COPY_EXACT_US + h->harmless_us
                 : timeout_us * 3 / 2 + history_clock_error_us(h, tracked->proc, died);

    /* An earlier fault either ended the link, or the link has delivered all since. A fault that
     * ended before the copy arrived cannot hold a later input back for a whole timeout. */
    int64_t from = max(sent, died - 2 * timeout_us) - 2 * timeout_us;
    if (!h->exact && tracked > synced) {
        from = max(from, synced->at.us);
    }

    return tracked->at.us + copy_us < died &&
           incarnation_eq(active->incarnation, synced->incarnation) &&
           !were_parted(h, tracked->proc, peer, from, died - 1);
}

/* The end of the side that tracked the leg; NULL if it still runs. */
static const struct history_outage *death_of(const struct history *h, const struct event *tracked)
{
    return disturbance_first(h, proc_set_of(tracked->proc), DISTURBANCE_ENDED, tracked->at.us,
                             HISTORY_FOREVER);
}

static bool is_owed(const struct history *h, const struct event *tracked)
{
    const struct history_outage *death = death_of(h, tracked);
    if (death == NULL) {
        return gave_up(h, tracked, h->end_us) || was_due(h, tracked, h->end_us);
    }

    if (gave_up(h, tracked, death->from) || was_due(h, tracked, death->logged)) {
        return true;
    }

    /* A killed side loses its last events, so a route point's leg may have passed on unseen. */
    return peer_owes(h, tracked, death->from) &&
           (h->exact || !was_sent_on(h, tracked, death->from + TOLERANCE_KILL_US));
}

/* ---- Records that nobody owed ---- */

/* Whether a side logged the legs that it tracked in the activation that gave out this key. */
static bool logs_legs(const struct marks *opened, const struct mark *row)
{
    const int64_t epoch = row->key >> KEY_EPOCH_SHIFT;
    const struct mark first = {.key = epoch << KEY_EPOCH_SHIFT};

    for (size_t i = place_of(opened, &first);
         i < opened->n && opened->at[i].key >> KEY_EPOCH_SHIFT == epoch; i++) {
        if (opened->at[i].pair == row->pair) {
            return true;
        }
    }
    return false;
}

/* Whether the side that gave out the row's key logged that it tracked this call at this device. */
static bool is_leg_logged(const struct history *h, const struct history_row *row)
{
    const struct device_id device = topology_number(h->topology, row->instrument);

    EVENTS_EACH (e, history_call_events(h, row->call)) {
        if (e->kind == EVENT_LEG_TRACKED && device_id_eq(e->device, device) &&
            event_leg_tracked_key(e) >> KEY_EPOCH_SHIFT == row->key >> KEY_EPOCH_SHIFT) {
            return true;
        }
    }
    return false;
}

int64_t tracked_legs_earliest_us(const struct history *h, const struct history_row *row)
{
    /* A side that wakes ends its legs as of the time at which it stopped. */
    const struct history_outage *hang =
        disturbance_first(h, design_kind(h->topology, PROC_PG), DISTURBANCE_SILENT,
                          row->at_us - expect_detection_us(h), row->at_us);
    const int64_t end = hang != NULL ? hang->from : row->at_us;

    const int64_t lasted_us = ((int64_t)row->duration_s + row->work_s) * 1000000;
    return end - lasted_us - expect_detection_us(h);
}

/* Whether a side of the pair may have tracked the row's leg, and lost that event by its death. */
static bool may_be_unlogged(const struct history *h, const struct history_row *row)
{
    const int64_t from = tracked_legs_earliest_us(h, row);
    if (history_is_trimmed(h, from)) {
        return true;
    }

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind == PROC_PG && p->pair == row->pair &&
            outages_unlogged(h, id, from, row->at_us)) {
            return !is_leg_logged(h, row);
        }
    }
    return false;
}

static bool is_unowed(const struct history *h, const struct marks *opened,
                      const struct history_row *row)
{
    const struct mark mark = mark_of_row(h, row);
    const size_t place = place_of(opened, &mark);
    if (place < opened->n && by_leg(&opened->at[place], &mark) == 0) {
        return false;
    }
    return (h->exact || logs_legs(opened, &mark)) && !may_be_unlogged(h, row);
}

void tracked_legs_find(const struct history *h, struct tracked_legs *ret_tracked)
{
    struct tracked_legs *t = ret_tracked;
    struct marks opened, closed;
    collect(h, &opened, &closed);
    *t = (struct tracked_legs){.unwritten = memory_new(opened.n + 1, sizeof t->unwritten[0]),
                               .open = memory_new(opened.n + 1, sizeof t->open[0]),
                               .unowed = memory_new(h->rows_n + 1, sizeof t->unowed[0])};

    for (const struct mark *leg = opened.at; leg < opened.at + opened.n; leg++) {
        if (!history_covers(h, leg->event->at.us) || is_closed(&closed, leg)) {
            continue;
        }

        if (is_owed(h, leg->event)) {
            t->unwritten[t->unwritten_n++] = leg->event;
        } else if (death_of(h, leg->event) == NULL) {
            t->open[t->open_n++] = leg->event;
        }
    }
    for (size_t i = 0; i < h->rows_n; i++) {
        t->unowed[i] = is_unowed(h, &opened, &h->rows[i]);
    }

    free(opened.at);
    free(closed.at);
}

bool tracked_legs_is_open(const struct tracked_legs *tracked, struct call_id call)
{
    for (size_t i = 0; i < tracked->open_n; i++) {
        if (call_id_eq(tracked->open[i]->call, call)) {
            return true;
        }
    }
    return false;
}

void tracked_legs_free(struct tracked_legs *tracked)
{
    free(tracked->open);
    free(tracked->unwritten);
    free(tracked->unowed);
    *tracked = (struct tracked_legs){.unwritten = NULL};
}
