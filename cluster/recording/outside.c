#include "cluster/recording/outside.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* An event loop that is this late counts as a hang. Shorter delays are normal on a busy machine. */
#define HANG_MIN_US INT64_C(1000000)

/* What the events so far show about one process. */
struct watched {
    const struct event *last;         /* the last event that the process logged itself */
    int64_t missed_us;                /* when a peer lost its link to the process; 0: none has */
    int64_t heard_us;                 /* when a peer last received from it; 0: unknown */
    struct event *end;                /* the inferred end of its previous run, if it may move */
    int64_t began_us;                 /* when the current run started */
    bool ended;                       /* an ordered fault ended the current run */
    int64_t stopped_us;               /* when an ordered fault last paused it; 0: never */
    uint32_t cuts;                    /* its network faults that are not healed yet */
    uint32_t sessions[PROCS_MAX + 1]; /* open sessions with it, by the peer that logged them */
};

struct scan {
    struct watched of[PROCS_MAX + 1];
    struct event *found;
    size_t n;
    int64_t cut_us;
    uint64_t busy; /* the recorders of a trimmed run: following a trim may hold up their loop */
};

/* Add an inferred fault or heal. Its wall-clock time is derived from that of `reference`. */
static void add(struct scan *s, enum event_kind kind, uint16_t proc, enum fault_kind fault,
                int64_t at_us, const struct event *reference)
{
    struct event *e = &s->found[s->n++];
    *e = (struct event){.kind = kind,
                        .at = {at_us},
                        .wall_us = reference->wall_us + at_us - reference->at.us,
                        .proc = {PROCS_MAX + 1},
                        .incarnation = {1},
                        .peer = {proc},
                        .value = FAULT_PART_OUTSIDE,
                        .value2 = fault};
    fault_text(fault, SERVICE_NONE, e->text, sizeof e->text);
}

/* When the process ended. Peers detect a kill at once, because the kernel closes the sockets. They
 * detect a power cut only by a timeout, so a power cut is dated by the last message received. */
static int64_t end_of(const struct watched *w, bool power)
{
    const int64_t logged_us = w->last->at.us;
    if (w->last->kind == EVENT_PROCESS_STOP) {
        return logged_us;
    }

    if (power && w->heard_us != 0) {
        return max(logged_us, w->heard_us);
    }
    if (w->missed_us != 0) {
        return max(logged_us, w->missed_us - 1);
    }
    return logged_us;
}

/* Add the fault that ended the process, unless an ordered fault did. */
static void add_end(struct scan *s, uint16_t proc, bool power)
{
    struct watched *w = &s->of[proc];
    w->end = NULL;
    if (w->ended) {
        return;
    }

    if (w->last->kind == EVENT_PROCESS_STOP) {
        add(s, EVENT_FAULT, proc, FAULT_STOP, end_of(w, power), w->last);
        return;
    }

    add(s, EVENT_FAULT, proc, power ? FAULT_POWER : FAULT_CRASH, end_of(w, power), w->last);
    if (power || w->missed_us == 0) {
        w->end = &s->found[s->n - 1];
    }
}

/* After a quick restart, peers log the loss of the old link only when the new run has started.
 * The time of their last message can then postpone the inferred end of the previous run. */
static void note_heard(struct watched *w, int64_t heard_us)
{
    w->heard_us = max(w->heard_us, heard_us);

    if (w->end != NULL && w->end->at.us < heard_us && heard_us < w->began_us) {
        w->end->wall_us += heard_us - w->end->at.us;
        w->end->at.us = heard_us;
    }
}

static void apply_start(struct scan *s, const struct event *e)
{
    struct watched *w = &s->of[e->proc.v];
    if (w->last != NULL && e->at.us >= s->cut_us) {
        add_end(s, e->proc.v, strcmp(e->text, OUTSIDE_BOOT) == 0);
    }

    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        s->of[v].sessions[e->proc.v] = 0; /* the sessions of the previous run ended with it */
    }
    w->ended = false;
    w->began_us = e->at.us;
}

/* A very late event loop is a hang, unless an ordered fault paused the process at that time. */
static void apply_loop_late(struct scan *s, const struct event *e)
{
    const struct watched *w = &s->of[e->proc.v];
    const int64_t late_us = event_loop_late_late(e);

    if (late_us >= HANG_MIN_US && (w->stopped_us == 0 || w->stopped_us < e->at.us - 2 * late_us)) {
        add(s, EVENT_FAULT, e->proc.v, FAULT_HANG, e->at.us - late_us, e);
        add(s, EVENT_HEAL, e->proc.v, FAULT_HANG, e->at.us, e);
    }
}

/* Update the state of the process that logged the event. */
static void apply_to_source(struct scan *s, const struct event *e)
{
    if (e->kind == EVENT_PROCESS_START) {
        apply_start(s, e);
    } else if (e->kind == EVENT_LOOP_LATE && !proc_set_has(s->busy, e->proc)) {
        apply_loop_late(s, e);
    }

    struct watched *w = &s->of[e->proc.v];
    w->missed_us = 0;

    /* A process that stops may still log the end of its services, or its last commit. */
    if (w->last == NULL || w->last->kind != EVENT_PROCESS_STOP || e->kind == EVENT_PROCESS_START ||
        !incarnation_eq(w->last->incarnation, e->incarnation)) {
        w->last = e;
    }
}

static void apply_link_down(struct watched *w, uint16_t source, const struct event *e)
{
    if (w->sessions[source] > 0) {
        w->sessions[source]--;
    }

    const int64_t silent_us = event_link_down_silent(e);
    if (silent_us > 0) {
        note_heard(w, e->at.us - silent_us);
    }

    /* A process that closes a link in an orderly way is alive, or logs its own stop or restart. */
    if (e->reason != REASON_STALE_LINK && w->missed_us == 0) {
        w->missed_us = e->at.us;
    }
}

static bool cuts_network(const struct event *e)
{
    const struct fault_row *fault = fault_row(event_fault(e));
    return fault->life == FAULT_LIFE_RUNS || fault->life == FAULT_LIFE_ALONE;
}

static void apply_fault(struct watched *w, const struct event *e)
{
    const struct fault_row *fault = fault_row(event_fault(e));

    if (cuts_network(e)) {
        w->cuts++;
    }
    if (fault->life == FAULT_LIFE_ENDS && fault->target == FAULT_TARGET_PROCESS) {
        w->ended = true;
    }
    if (fault_survived(event_fault(e))) {
        w->stopped_us = e->at.us;
    }
}

/* Update the state of the process that the event is about. */
static void apply_to_peer(struct scan *s, const struct event *e)
{
    struct watched *w = &s->of[e->peer.v];
    const uint16_t source = e->proc.v <= PROCS_MAX ? e->proc.v : 0;

    if (e->kind == EVENT_LINK_UP) {
        w->sessions[source]++;
        w->missed_us = 0;
    } else if (e->kind == EVENT_LINK_DOWN) {
        apply_link_down(w, source, e);
    } else if (e->kind == EVENT_FAULT) {
        apply_fault(w, e);
    } else if (e->kind == EVENT_HEAL && cuts_network(e) && w->cuts > 0) {
        w->cuts--;
    }
}

/* Whether a peer that logged events after the process was lost still has a session with it. */
static bool has_live_session(const struct scan *s, const struct watched *w)
{
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (w->sessions[v] > 0 && s->of[v].last != NULL && s->of[v].last->at.us > w->missed_us) {
            return true;
        }
    }
    return false;
}

void outside_find(const struct topology *topology, const struct event *events, size_t n,
                  uint64_t away, int64_t cut_us, struct event **ret_events, size_t *ret_n)
{
    size_t capacity = PROCS_MAX + 1;
    for (size_t i = 0; i < n; i++) {
        if (events[i].kind == EVENT_PROCESS_START || events[i].kind == EVENT_LOOP_LATE) {
            capacity += 2;
        }
    }

    struct scan *s = memory_new(1, sizeof *s);
    s->found = memory_new(capacity, sizeof s->found[0]);
    s->cut_us = cut_us != 0 ? cut_us : INT64_MIN;
    s->busy = cut_us != 0 ? design_kind(topology, PROC_RECORDER) : 0;

    for (size_t i = 0; i < n; i++) {
        const struct event *e = &events[i];
        if (proc_id_some(e->peer) && e->peer.v <= PROCS_MAX) {
            apply_to_peer(s, e);
        }
        if (proc_id_some(e->proc) && e->proc.v <= PROCS_MAX) {
            apply_to_source(s, e);
        }
    }

    /* A process that is still lost has ended, unless a network fault explains the loss. */
    for (uint16_t v = 1; v <= topology->procs_n; v++) {
        const struct watched *w = &s->of[v];
        if (w->last != NULL && w->last->kind != EVENT_PROCESS_STOP && w->missed_us != 0 &&
            w->cuts == 0 && !has_live_session(s, w)) {
            add_end(s, v, (away >> v & 1) != 0);
        }
    }

    *ret_events = s->found;
    *ret_n = s->n;
    free(s);
}

static bool postpone(struct event *cut_or_null, int64_t alive_us)
{
    if (cut_or_null == NULL || alive_us <= cut_or_null->at.us) {
        return false;
    }

    cut_or_null->wall_us += alive_us - cut_or_null->at.us;
    cut_or_null->at.us = alive_us;
    return true;
}

bool outside_date_power_cuts(struct event *events, size_t n)
{
    struct event *cut_of[PROCS_MAX + 1] = {NULL}; /* the cut that ends the process's current run */
    bool moved = false;

    for (struct event *e = events; e < events + n; e++) {
        const uint16_t self = e->proc.v <= PROCS_MAX ? e->proc.v : 0;
        const uint16_t peer = e->peer.v <= PROCS_MAX ? e->peer.v : 0;
        if (e->kind == EVENT_PROCESS_START) {
            cut_of[self] = NULL;
        } else if (e->kind == EVENT_HEAL && event_fault(e) == FAULT_POWER) {
            cut_of[peer] = NULL;
        } else if (e->kind == EVENT_FAULT && event_fault(e) == FAULT_POWER && peer != 0) {
            cut_of[peer] = e;
        }

        moved |= postpone(cut_of[self], e->at.us);
        if (e->kind == EVENT_LINK_DOWN && event_link_down_silent(e) > 0) {
            moved |= postpone(cut_of[peer], e->at.us - event_link_down_silent(e));
        }
    }
    return moved;
}
