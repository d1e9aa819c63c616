#include "cluster/judge/check/history/pg_windows.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

/* The state of one PG pair during the scan of the events. */
struct pair_scan {
    struct history *h;
    uint32_t pair;
    struct proc_id active;    /* the side that was active last */
    struct proc_id granted;   /* the side that takes over, while a window is open */
    struct history_window *w; /* the open window, or NULL */
    bool paused;              /* the window was opened by a fault that the side may survive */
    bool asleep;              /* that fault is a hang of the side itself */
    struct proc_id by;        /* the target of that fault: the side, or its CTI Manager's node */
    int64_t by_us;            /* the start of that fault */
    int64_t healed_us;        /* the end of that fault, or FOREVER */
    int64_t first_us;         /* when the first fault was injected, or FOREVER */
    bool unsure;              /* the side hung so long that it needs a new grant to act */
    int64_t acts_under[PROCS_MAX + 1]; /* by side: the epoch in which it is active; 0: none */
    struct proc_id beside; /* the side that was active when `active` regained its old epoch */
    /* The last hang after which the controller confirmed the side: its start, and that moment. */
    int64_t slept_from_us, confirmed_us;
};

static bool of_pair(const struct pair_scan *scan, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(scan->h->topology, proc);
    return p != NULL && p->kind == PROC_PG && p->pair == scan->pair;
}

/* Whether this event stops the CTI events to the PG side `side`: that side or its CTI Manager fails
 * or stops, or the side goes to standby. */
static bool blinds(const struct pair_scan *scan, struct proc_id side, const struct event *e)
{
    const struct topology_proc *p = topology_proc_of(scan->h->topology, side);
    if (p == NULL) {
        return false;
    }

    bool its_node = proc_id_eq(e->peer, p->ctimanager_node);
    if (e->kind == EVENT_FAULT) {
        return (proc_id_eq(e->peer, side) || its_node) && !fault_leaves_running(event_fault(e));
    }
    if (e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROVIDER_DOWN ||
        e->kind == EVENT_PROCESS_STOP) {
        return proc_id_eq(e->proc, side);
    }
    if (e->kind == EVENT_SERVICE_CRASH || e->kind == EVENT_SERVICE_STOP) {
        return proc_id_eq(e->proc, p->ctimanager_node);
    }
    return false;
}

static void note_cause(struct pair_scan *scan, const struct event *e)
{
    scan->by = e->peer;
    scan->by_us = e->at.us;
    scan->paused = e->kind == EVENT_FAULT && fault_survived(event_fault(e));
    scan->asleep = scan->paused && proc_id_eq(e->peer, scan->active) &&
                   fault_row(event_fault(e))->life == FAULT_LIFE_SLEEPS;
    scan->healed_us = HISTORY_FOREVER;
}

static void open_window(struct pair_scan *scan, struct proc_id before, const struct event *e)
{
    struct history *h = scan->h;
    scan->w = &h->windows[h->windows_n++];
    *scan->w = (struct history_window){
        .pair = scan->pair, .before = before, .from = e->at.us, .until = HISTORY_FOREVER};
    scan->w->injected = scan->first_us <= e->at.us || e->reason == REASON_PLANNED;

    scan->granted = (struct proc_id){0};
    scan->unsure = false;
    note_cause(scan, e);
}

static void close_window(struct pair_scan *scan, struct proc_id after, int64_t at)
{
    scan->w->until = at;
    scan->w->after = after;
    scan->w = NULL;
}

/* Discard the open window: the PG side resumed after a hang and stayed active. */
static void drop_window(struct pair_scan *scan)
{
    ASSERT(scan->w == &scan->h->windows[scan->h->windows_n - 1]);
    scan->h->windows_n--;
    scan->w = NULL;
}

/* After a hang this long, a PG side must assume that its partner declared it dead. It then buffers
 * its input, which it processes only if the controller grants it control again. */
static int64_t sleep_max_us(const struct history *h)
{
    const struct topology_timers *t = &h->topology->timers;
    return t->private_heartbeat.us * (t->private_misses - 1);
}

static bool hang_ends_at(const struct history *h, struct proc_id proc, int64_t at)
{
    const struct history_outage *hang =
        disturbance_first(h, proc_set_of(proc), DISTURBANCE_SILENT, at - 1, at);
    return hang != NULL && hang->until == at;
}

/* Whether the fault that opened the window ends here. A heal is logged after it took effect, so a
 * process that hung may show earlier that it runs again. */
static bool ends_pause(const struct pair_scan *scan, const struct event *e)
{
    if (e->kind == EVENT_LOOP_LATE) {
        return proc_id_eq(e->proc, scan->by) && hang_ends_at(scan->h, scan->by, e->at.us);
    }
    return e->kind == EVENT_HEAL && fault_survived(event_fault(e)) && proc_id_eq(e->peer, scan->by);
}

static void wake(struct pair_scan *scan, const struct event *e)
{
    scan->healed_us = e->at.us;
    if (scan->asleep && e->at.us - scan->by_us >= sleep_max_us(scan->h)) {
        scan->unsure = true;
    }
}

/* Handle an event during a window that a hang or partition opened, after which the active PG side
 * may still resume. */
static void while_paused(struct pair_scan *scan, const struct event *e)
{
    bool healed = scan->healed_us != HISTORY_FOREVER;
    /* An event this long after the fault ended is not caused by that fault. */
    bool late = healed && e->at.us - scan->healed_us > TOLERANCE_PG_AWAKE_US && !scan->unsure;

    if (ends_pause(scan, e)) {
        wake(scan, e);
    } else if (e->kind == EVENT_PG_GRANTED && proc_id_eq(e->peer, scan->active)) {
        if (healed) {
            scan->slept_from_us = scan->w->from;
            scan->confirmed_us = scan->unsure ? e->at.us : 0;
            drop_window(scan); /* the controller confirmed the side */
        }
    } else if (blinds(scan, scan->active, e)) {
        if (late || (healed && e->kind == EVENT_FAULT && !scan->unsure)) {
            drop_window(scan);
            open_window(scan, scan->active, e);
        } else {
            note_cause(scan, e);
        }
    } else if (e->kind == EVENT_PG_GRANTED && of_pair(scan, e->peer)) {
        if (late) {
            drop_window(scan);
            open_window(scan, scan->active, e);
        }
        scan->paused = false;
    }
}

static void while_open(struct pair_scan *scan, const struct event *e)
{
    if (e->kind == EVENT_PG_GRANTED && of_pair(scan, e->peer) &&
        !proc_id_eq(e->peer, scan->granted)) {
        scan->granted = e->peer;
    } else if (blinds(scan, scan->granted, e) &&
               !(e->kind == EVENT_FAULT && fault_survived(event_fault(e)))) {
        /* The PG side that was granted control lost its CTI events before it became active, and may
         * not have detected that yet. */
        struct proc_id side = scan->granted;
        close_window(scan, side, e->at.us);
        open_window(scan, side, e);
    }
}

/* The process that can no longer act as an active PG side after this event, or none. */
static struct proc_id stops_acting(const struct event *e)
{
    if (e->kind == EVENT_FAULT && fault_row(event_fault(e))->life == FAULT_LIFE_ENDS) {
        return e->peer;
    }
    if (e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROVIDER_DOWN ||
        e->kind == EVENT_PROCESS_STOP) {
        return e->proc;
    }
    return (struct proc_id){0};
}

/* Track which sides consider themselves active, and under which epoch. */
static void note_acting(struct pair_scan *scan, const struct event *e)
{
    struct proc_id gone = stops_acting(e);
    if (e->kind == EVENT_PG_ACTIVE && of_pair(scan, e->proc)) {
        scan->acts_under[e->proc.v] = event_pg_epoch(e);
    } else if (of_pair(scan, gone)) {
        scan->acts_under[gone.v] = 0;
    } else if (e->kind == EVENT_PROCESS_START && of_pair(scan, e->proc)) {
        scan->acts_under[e->proc.v] = 0;
    }
}

/* The PG side that is active from this event on, or none. Either the side logs PG_ACTIVE, or it
 * never went to standby, and a controller that missed its replacement grants it its old epoch
 * again. */
static struct proc_id begins_to_act(const struct pair_scan *scan, const struct event *e)
{
    if (e->kind == EVENT_PG_ACTIVE && of_pair(scan, e->proc)) {
        return e->proc;
    }

    if (e->kind != EVENT_PG_GRANTED || !of_pair(scan, e->peer) ||
        proc_id_eq(e->peer, scan->active)) {
        return (struct proc_id){0};
    }

    const int64_t epoch = event_pg_epoch(e);
    const bool again = epoch != 0 && scan->acts_under[e->peer.v] == epoch;
    return again ? e->peer : (struct proc_id){0};
}

/* Whether the side that was just blinded is a replaced one that had regained its old epoch. The
 * side that replaced it never stopped acting, so no window opens; it becomes scan->active. */
static bool yields_to_successor(struct pair_scan *scan)
{
    if (scan->acts_under[scan->beside.v] == 0) {
        return false;
    }

    scan->active = scan->beside;
    scan->beside.v = 0;
    return true;
}

/* Open a window for the active side. If it finds its provider gone just after the controller has
 * confirmed it, it may have received nothing since its hang began. */
static void lose_active(struct pair_scan *scan, const struct event *e)
{
    open_window(scan, scan->active, e);
    if (e->kind == EVENT_PROVIDER_DOWN && scan->confirmed_us != 0 &&
        e->at.us - scan->confirmed_us <= TOLERANCE_PG_AWAKE_US) {
        scan->w->from = scan->slept_from_us;
    }
    scan->confirmed_us = 0;
}

static void pair_windows(struct history *h, uint32_t pair)
{
    struct pair_scan scan = {.h = h, .pair = pair, .first_us = HISTORY_FOREVER};
    const struct event start = {.at = {h->events_n > 0 ? h->events[0].at.us : h->begin_us}};
    const struct history_outage *first =
        disturbance_next(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY | DISTURBANCE_IF_FAULT,
                         INT64_MIN, HISTORY_FOREVER);
    if (first != NULL) {
        scan.first_us = first->from;
    }

    open_window(&scan, scan.active, &start);
    scan.w->injected = false; /* the start of the cluster is no fault */

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        struct proc_id acts = begins_to_act(&scan, e);
        note_acting(&scan, e);

        if (proc_id_some(acts)) {
            bool again = e->kind == EVENT_PG_GRANTED && scan.w == NULL;
            scan.beside = again ? scan.active : (struct proc_id){0};
            scan.active = acts;
            if (scan.w != NULL) {
                close_window(&scan, acts, e->at.us);
            }
        } else if (scan.w != NULL) {
            if (scan.paused) {
                while_paused(&scan, e);
            }
            if (scan.w != NULL && !scan.paused) {
                while_open(&scan, e);
            }
        } else if (blinds(&scan, scan.active, e) && !yields_to_successor(&scan)) {
            lose_active(&scan, e);
        }
    }

    if (scan.w != NULL && scan.paused && scan.healed_us != HISTORY_FOREVER) {
        drop_window(&scan);
    }
}

/* Grow h->windows by the most that the PG pairs can need: for each, one window for the start
 * of the run, and one for each event that can take control from a side or grant it. */
static void make_room(struct history *h)
{
    size_t most = 1;
    for (size_t i = 0; i < h->events_n; i++) {
        enum event_kind kind = h->events[i].kind;
        most += kind == EVENT_FAULT || kind == EVENT_PG_STANDBY || kind == EVENT_PROVIDER_DOWN ||
                kind == EVENT_PROCESS_STOP || kind == EVENT_SERVICE_CRASH ||
                kind == EVENT_SERVICE_STOP || kind == EVENT_PG_GRANTED;
    }

    most *= PG_SIDES_MAX;
    h->windows = memory_more(h->windows, h->windows_n + most, sizeof h->windows[0]);
}

/* An agent ends a wrap-up only at its desktop, which needs a desktop server in service. Overlapping
 * faults of such servers count as one. */
static int64_t desktops_away_us(const struct history *h)
{
    const struct topology *t = h->topology;
    if (design_kind(t, PROC_DESKTOP) == 0) {
        return 0;
    }

    const int64_t back_us =
        t->timers.desktop_recovery.us + INT64_C(1000000) * t->agents_n / t->timers.sign_ins_per_s;
    int64_t longest = back_us;
    int64_t from = 0;
    int64_t until = INT64_MIN;
    for (const struct history_outage *o = h->outages; o < h->outages + h->outages_n; o++) {
        const enum proc_kind kind = history_kind(h, o->proc);
        if (kind != PROC_DESKTOP && kind != PROC_ADMIN) {
            continue;
        }

        if (o->from > until) {
            from = o->from;
        }
        until = max(until, min(o->until, h->end_us) + back_us);
        longest = max(longest, until - from);
    }
    return longest;
}

void pg_windows_find(struct history *h)
{
    h->desktops_away_us = desktops_away_us(h);
    make_room(h);

    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        const struct topology_proc *p = &h->topology->procs[i];
        if (p->kind == PROC_PG && p->side != SIDE_B) {
            struct history_pair *pair = &h->index.pairs[h->index.pairs_n++];
            *pair = (struct history_pair){.pair = p->pair, .windows.first = h->windows_n};
            pair_windows(h, p->pair);
            pair->windows.n = h->windows_n - pair->windows.first;
        }
    }
}
