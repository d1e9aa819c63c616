#include "cluster/check/windows.h"

#include <stdlib.h>
#include <string.h>

/* A side that wakes up knows within this time whether it is what it was. */
#define AWAKE_US INT64_C(2000000)

/* What is known of one pair while its events pass by. */
struct watch {
    struct history *h;
    uint32_t pair;
    struct proc_id active;    /* the side that was active last */
    struct proc_id granted;   /* the side that takes over, while a window is open */
    struct history_window *w; /* the open one, or NULL */
    bool paused;              /* it was opened by a fault that the side may survive */
    struct proc_id by;        /* whom that fault met: the side, or its CTI Manager's node */
    int64_t by_us;            /* when */
    int64_t healed_us;        /* the end of that fault, or FOREVER */
    int64_t first_us;         /* when the first fault was injected, or FOREVER */
    bool unsure;              /* the side slept for so long that it only acts when it is granted */
    int64_t acts_under[PROCS_MAX + 1]; /* the epoch in which a side says that it acts; 0: none */
    struct proc_id beside; /* who was active when `active` was granted its old epoch again */
};

static bool of_pair(const struct watch *k, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(k->h->topology, proc);
    return p != NULL && p->kind == PROC_PG && p->pair == k->pair;
}

/* Whether this event takes a side its view of the calls. */
static bool blinds(const struct watch *k, struct proc_id side, const struct event *e)
{
    const struct topology_proc *p = topology_proc_of(k->h->topology, side);
    if (p == NULL) {
        return false;
    }
    bool its_node = proc_id_eq(e->peer, p->ctimanager_node);
    if (e->kind == EVENT_FAULT) {
        return (proc_id_eq(e->peer, side) || its_node) && !fault_spares(event_fault(e));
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

static void met_by(struct watch *k, const struct event *e)
{
    k->by = e->peer;
    k->by_us = e->at.us;
    k->paused = e->kind == EVENT_FAULT && fault_survived(event_fault(e));
    k->healed_us = HISTORY_FOREVER;
}

static void open_window(struct watch *k, struct proc_id before, const struct event *e)
{
    struct history *h = k->h;
    k->w = &h->windows[h->windows_n++];
    *k->w = (struct history_window){.pair = k->pair,
                                    .before = before,
                                    .from = e->at.us,
                                    .told_until = e->at.us,
                                    .until = HISTORY_FOREVER,
                                    .seen_from = HISTORY_FOREVER};
    k->w->injected = k->first_us <= e->at.us;
    k->granted = (struct proc_id){0};
    k->unsure = false;
    met_by(k, e);
}

static void close_window(struct watch *k, struct proc_id after, int64_t at)
{
    k->w->until = at;
    k->w->after = after;
    if (k->w->seen_from == HISTORY_FOREVER) {
        k->w->seen_from = at;
    }
    k->w = NULL;
}

/* The side went on after a pause as if nothing had been. */
static void forget_window(struct watch *k)
{
    ASSERT(k->w == &k->h->windows[k->h->windows_n - 1]);
    k->h->windows_n--;
    k->w = NULL;
}

/* So long its peer may have missed a side that sleeps: what it hears then it holds back until the
 * controller has granted it anew, and forgets if that never happens. */
static int64_t sleep_max_us(const struct history *h)
{
    const struct topology_timers *t = &h->topology->timers;
    return t->private_heartbeat.us * (t->private_misses - 1);
}

static void wake(struct watch *k, const struct event *e)
{
    bool itself =
        proc_id_eq(k->by, k->active) && fault_row(event_fault(e))->life == FAULT_LIFE_SLEEPS;
    k->healed_us = e->at.us;
    k->unsure = k->unsure || (itself && e->at.us - k->by_us >= sleep_max_us(k->h));
}

/* The side hangs or is cut off, or was: does it come to an end by that? */
static void while_paused(struct watch *k, const struct event *e)
{
    bool healed = k->healed_us != HISTORY_FOREVER;
    bool late = healed && e->at.us - k->healed_us > AWAKE_US && !k->unsure; /* another cause */
    if (e->kind == EVENT_HEAL && fault_survived(event_fault(e)) && proc_id_eq(e->peer, k->by)) {
        wake(k, e);
    } else if (e->kind == EVENT_PG_GRANTED && proc_id_eq(e->peer, k->active)) {
        if (healed) {
            forget_window(k); /* the controller said so */
        }
    } else if (blinds(k, k->active, e)) {
        if (late || (healed && e->kind == EVENT_FAULT && !k->unsure)) {
            forget_window(k);
            open_window(k, k->active, e);
        } else {
            k->w->told_until = healed && !k->unsure ? e->at.us : k->w->from;
            met_by(k, e);
        }
    } else if (e->kind == EVENT_PG_GRANTED && of_pair(k, e->peer)) {
        if (late) {
            forget_window(k);
            open_window(k, k->active, e);
        } else if (healed && !k->unsure) {
            k->w->told_until = e->at.us;
        }
        k->paused = false;
    }
}

static void while_open(struct watch *k, const struct event *e)
{
    if (e->kind == EVENT_PG_GRANTED && of_pair(k, e->peer) && !proc_id_eq(e->peer, k->granted)) {
        k->w->seen_from = e->at.us;
        k->granted = e->peer;
    } else if (blinds(k, k->granted, e) &&
               !(e->kind == EVENT_FAULT && fault_survived(event_fault(e)))) {
        /* It had begun to look, and sees no more before it was active; it may not know yet. */
        struct proc_id side = k->granted;
        close_window(k, side, e->at.us);
        open_window(k, side, e);
    }
}

/* The process that acts no more after this event; none: none. */
static struct proc_id lets_go(const struct event *e)
{
    bool ended = e->kind == EVENT_FAULT && fault_row(event_fault(e))->life == FAULT_LIFE_ENDS;
    bool told = e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROVIDER_DOWN ||
                e->kind == EVENT_PROCESS_STOP;
    return ended ? e->peer : told ? e->proc : (struct proc_id){0};
}

/* Which side says that it acts, and under which epoch. */
static void note_acting(struct watch *k, const struct event *e)
{
    struct proc_id gone = lets_go(e);
    if (e->kind == EVENT_PG_ACTIVE && of_pair(k, e->proc)) {
        k->acts_under[e->proc.v] = e->value;
    } else if (of_pair(k, gone)) {
        k->acts_under[gone.v] = 0;
    } else if (e->kind == EVENT_PROCESS_START && of_pair(k, e->proc)) {
        k->acts_under[e->proc.v] = 0;
    }
}

/* The side that acts from now on: one that becomes active, or one that never ceased to be and is
 * granted its epoch again, by a controller that does not know that it was replaced; none: none. */
static struct proc_id begins_to_act(const struct watch *k, const struct event *e)
{
    if (e->kind == EVENT_PG_ACTIVE && of_pair(k, e->proc)) {
        return e->proc;
    }
    bool again = e->kind == EVENT_PG_GRANTED && of_pair(k, e->peer) && e->value != 0 &&
                 !proc_id_eq(e->peer, k->active) && k->acts_under[e->peer.v] == e->value;
    return again ? e->peer : (struct proc_id){0};
}

/* The side that was granted its old epoch again hears of its successor, which never ceased to act.
 */
static bool lets_successor(struct watch *k, const struct event *e)
{
    bool told = e->kind == EVENT_PG_STANDBY && proc_id_eq(e->proc, k->active);
    if (!told || k->acts_under[k->beside.v] == 0) {
        return false;
    }
    k->active = k->beside;
    k->beside.v = 0;
    return true;
}

static void pair_windows(struct history *h, uint32_t pair)
{
    struct watch k = {.h = h, .pair = pair, .first_us = HISTORY_FOREVER};
    const struct event start = {.at = {h->begin_us}};
    for (uint32_t i = 0; i < h->outages_n && k.first_us == HISTORY_FOREVER; i++) {
        k.first_us = h->outages[i].injected ? h->outages[i].from : k.first_us;
    }
    open_window(&k, k.active, &start);
    k.w->injected = false; /* the start of the cluster is no fault */
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        struct proc_id acts = begins_to_act(&k, e);
        note_acting(&k, e);
        if (proc_id_some(acts)) {
            bool again = e->kind == EVENT_PG_GRANTED && k.w == NULL;
            k.beside = again ? k.active : (struct proc_id){0};
            k.active = acts;
            if (k.w != NULL) {
                close_window(&k, acts, e->at.us);
            }
        } else if (k.w != NULL) {
            if (k.paused) {
                while_paused(&k, e);
            }
            if (k.w != NULL && !k.paused) {
                while_open(&k, e);
            }
        } else if (blinds(&k, k.active, e) && !lets_successor(&k, e)) {
            open_window(&k, k.active, e);
        }
    }
    if (k.w != NULL && k.paused && k.healed_us != HISTORY_FOREVER) {
        forget_window(&k);
    }
}

/* Whether a process ends at some time in from..until, or has ended: by a crash, or (`polite`) by
 * being told to. One that hangs is still there. */
static bool gone(const struct history *h, struct proc_id proc, bool polite, int64_t from,
                 int64_t until)
{
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        bool counts = !o->degraded && !history_hangs(o) && o->service == SERVICE_NONE &&
                      (polite || fault_row(o->fault)->notice != FAULT_NOTICE_FAREWELL);
        if (counts && proc_id_eq(o->proc, proc) && o->from < until && o->until > from) {
            return true;
        }
    }
    return false;
}

/* Whether a standby slept at some time in from..until, or before, for so long that it does not
 * trust what it held, and has not got it again by `from`. */
static bool slept(const struct history *h, struct proc_id side, int64_t from, int64_t until)
{
    const struct event *synced = history_last(h, EVENT_PG_SYNCED, side, history_from(h, from + 1));
    int64_t since = synced != NULL ? synced->at.us + 1 : h->begin_us;
    for (HISTORY_OUTAGES(i, h, since, until)) {
        const struct history_outage *o = &h->outages[i];
        bool long_one = o->until == HISTORY_FOREVER || o->until - o->from >= sleep_max_us(h);
        if (proc_id_eq(o->proc, side) && o->from < until && long_one &&
            fault_row(o->fault)->life == FAULT_LIFE_SLEEPS) {
            return true;
        }
    }
    return false;
}

/* Whether a standby held the active side's state at `at`. */
static bool synced(const struct history *h, struct proc_id side, int64_t at)
{
    size_t end = history_from(h, at + 1);
    const struct event *synced = history_last(h, EVENT_PG_SYNCED, side, end);
    const struct event *start = history_last(h, EVENT_PROCESS_START, side, end);
    const struct event *standby = history_last(h, EVENT_PG_STANDBY, side, end);
    if (synced == NULL || (start != NULL && start > synced) ||
        (standby != NULL && standby > synced)) {
        return false;
    }
    struct key_index_row row = history_told(h, EVENT_LINK_DOWN, side);
    for (uint32_t i = key_index_before(row, (size_t)(synced - h->events)); i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->at.us > at) {
            break;
        }
        if (e->kind == EVENT_LINK_DOWN && proc_id_eq(e->proc, side) &&
            strstr(e->text, "private") != NULL) {
            return false;
        }
    }
    return true;
}

/* One that was replaced while it hung wakes up unsure, and acts no more. */
static bool hangs(const struct history *h, struct proc_id proc, int64_t at)
{
    for (HISTORY_OUTAGES(i, h, at, at)) {
        const struct history_outage *o = &h->outages[i];
        if (proc_id_eq(o->proc, proc) && fault_row(o->fault)->life == FAULT_LIFE_SLEEPS &&
            o->from <= at && at < o->until) {
            return true;
        }
    }
    return false;
}

static void add_both(struct history *h, uint32_t pair, int64_t from, int64_t until)
{
    h->both[h->both_n++] = (struct history_both){pair, from, until};
}

static void find_both(struct history *h, uint32_t pair)
{
    struct proc_id holder = {0}, former = {0};
    int64_t since = 0; /* the former one was replaced */
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const struct topology_proc *p =
            e->kind == EVENT_PG_GRANTED ? topology_proc_of(h->topology, e->peer) : NULL;
        if (p != NULL && p->pair == pair) {
            if (proc_id_some(former) && proc_id_eq(e->peer, former)) {
                add_both(h, pair, since, e->at.us); /* it was the next one to be granted */
                former.v = 0;
            }
            /* Else the former one, if there is one, still has not heard of it. */
            if (!proc_id_some(former) && proc_id_some(holder) && !proc_id_eq(e->peer, holder)) {
                former = hangs(h, holder, e->at.us) ? former : holder;
                since = e->at.us;
            }
            holder = e->peer;
        }
        struct proc_id gone = lets_go(e);
        if (proc_id_some(former) && proc_id_eq(gone, former)) {
            add_both(h, pair, since, e->at.us);
            former = (struct proc_id){0};
        } else if (proc_id_some(gone) && proc_id_eq(gone, holder)) {
            holder = (struct proc_id){0};
        }
    }
    if (proc_id_some(former)) {
        add_both(h, pair, since, HISTORY_FOREVER);
    }
}

static struct proc_id other_side(const struct history *h, struct proc_id side, uint32_t pair)
{
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct topology_proc *p = &h->topology->procs[v - 1];
        if (p->kind == PROC_PG && p->pair == pair && v != side.v) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

/* When the side itself let go of what it had in view, and wrote it; FOREVER: never. */
static int64_t wrote_at(const struct history *h, const struct history_window *w)
{
    const struct event *e = history_next(h, EVENT_PG_STANDBY, w->before, history_from(h, w->from));
    return e != NULL ? e->at.us : HISTORY_FOREVER;
}

/* The side died before it had written. The other one writes when it is granted: until then it must
 * live, and know. */
static bool is_unwritten(const struct history *h, const struct history_window *w)
{
    struct proc_id other = other_side(h, w->before, w->pair);
    const struct event *taken = history_next(h, EVENT_PG_GRANTED, other, history_from(h, w->from));
    int64_t granted = taken != NULL ? taken->at.us : w->seen_from, wrote = wrote_at(h, w);
    int64_t by = granted < wrote ? granted : wrote;
    return proc_id_some(w->before) &&
           gone(h, w->before, false, w->from, by > w->from ? by : w->from + 1) &&
           (!proc_id_some(other) || gone(h, other, true, w->from, granted) ||
            slept(h, other, w->from, granted) || !synced(h, other, w->from));
}

/* Room for as many as one pair more can have: one at the start, and one by each event that takes a
 * side its view, or grants another one. */
static enum err make_room(struct history *h)
{
    size_t most = 1;
    for (size_t i = 0; i < h->events_n; i++) {
        enum event_kind kind = h->events[i].kind;
        most += kind == EVENT_FAULT || kind == EVENT_PG_STANDBY || kind == EVENT_PROVIDER_DOWN ||
                kind == EVENT_PROCESS_STOP || kind == EVENT_SERVICE_CRASH ||
                kind == EVENT_SERVICE_STOP || kind == EVENT_PG_GRANTED;
    }
    struct history_window *windows =
        realloc(h->windows, (h->windows_n + most) * sizeof h->windows[0]);
    h->windows = windows != NULL ? windows : h->windows;
    struct history_both *both = realloc(h->both, (h->both_n + most) * sizeof h->both[0]);
    h->both = both != NULL ? both : h->both;
    return windows != NULL && both != NULL ? ERR_OK : ERR_MEMORY;
}

enum err windows_find(struct history *h)
{
    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        const struct topology_proc *p = &h->topology->procs[i];
        if (p->kind == PROC_PG && p->side != SIDE_B) {
            if (make_room(h) != ERR_OK) {
                return ERR_MEMORY;
            }
            struct history_pair *pair = &h->index.pairs[h->index.pairs_n++];
            *pair = (struct history_pair){
                .pair = p->pair, .windows.first = h->windows_n, .both.first = h->both_n};
            pair_windows(h, p->pair);
            find_both(h, p->pair);
            pair->windows.n = h->windows_n - pair->windows.first;
            pair->both.n = h->both_n - pair->both.first;
        }
    }
    for (uint32_t i = 0; i < h->windows_n; i++) {
        h->windows[i].unwritten = is_unwritten(h, &h->windows[i]);
    }
    return ERR_OK;
}
