#include "cluster/judge/pieces/external_faults.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/fault_event.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* An event loop that is this late counts as a hang. Shorter delays are normal on a busy machine. */
#define HANG_MIN_US INT64_C(1000000)

/* What the events so far show about one process. */
struct watched {
    const struct event *last;         /* the last event that the process logged itself, or NULL */
    struct event copy;                /* what `last` points to */
    int64_t missed_us;                /* when a peer lost its link to the process; 0: none has */
    int64_t heard_us;                 /* when a peer last received from it; 0: unknown */
    size_t end;                       /* 1 + the index of its last inferred end, if that may move */
    int64_t began_us;                 /* when the current run started */
    bool ended;                       /* an ordered fault ended the current run */
    int64_t stopped_us;               /* when an ordered fault last paused it; 0: never */
    uint32_t cuts;                    /* its network faults that are not healed yet */
    uint64_t missed_by;               /* the peers that have lost it since missed_us */
    uint32_t sessions[PROCS_MAX + 1]; /* open sessions with it, by the peer that logged them */
};

/* A network fault between two parts of the site. Each is a proc_set. */
struct sides {
    uint32_t id;
    uint64_t parts[2];
};

struct external_faults {
    struct sides *sides; /* of the faults that are not healed yet */
    size_t sides_n, sides_capacity;
    struct watched of[PROCS_MAX + 1];
    struct event *found;
    size_t n, capacity;
    const struct topology *topology;
    int64_t cut_us;
    bool trusts_ends;
    uint64_t busy; /* the recorders of a trimmed run: following a trim may hold up their loop */
};

/* Add an inferred fault or heal. Its wall-clock time is derived from that of `reference`. */
static void add(struct external_faults *s, enum event_kind kind, uint16_t proc,
                enum fault_kind fault, int64_t at_us, const struct event *reference)
{
    s->found = memory_grow(s->found, s->n, &s->capacity, sizeof s->found[0]);
    struct event *e = &s->found[s->n++];
    *e = (struct event){.kind = kind,
                        .at = {at_us},
                        .wall_us = reference->wall_us + at_us - reference->at.us,
                        .proc = {PROCS_MAX + 1},
                        .incarnation = {1}};
    fault_event_write(&(struct fault_event){.kind = fault, .outside = true}, (struct proc_id){proc},
                      e);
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
static void add_end(struct external_faults *s, uint16_t proc, bool power)
{
    struct watched *w = &s->of[proc];
    w->end = 0;
    if (w->ended) {
        return;
    }

    if (w->last->kind == EVENT_PROCESS_STOP) {
        add(s, EVENT_FAULT, proc, FAULT_STOP, end_of(w, power), w->last);
        return;
    }

    add(s, EVENT_FAULT, proc, power ? FAULT_POWER : FAULT_CRASH, end_of(w, power), w->last);
    if (power || w->missed_us == 0) {
        w->end = s->n;
    }
}

/* After a quick restart, peers log the loss of the old link only when the new run has started.
 * The time of their last message can then postpone the inferred end of the previous run. */
static void note_heard(struct external_faults *s, struct watched *w, int64_t heard_us)
{
    w->heard_us = max(w->heard_us, heard_us);

    struct event *end = w->end != 0 ? &s->found[w->end - 1] : NULL;
    if (end != NULL && end->at.us < heard_us && heard_us < w->began_us) {
        end->wall_us += heard_us - end->at.us;
        end->at.us = heard_us;
    }
}

static void apply_start(struct external_faults *s, const struct event *e)
{
    struct watched *w = &s->of[e->proc.v];
    if (w->last != NULL && e->at.us >= s->cut_us) {
        add_end(s, e->proc.v, wiped_is_start(e) || strcmp(e->text, EXTERNAL_FAULTS_BOOT) == 0);
        if (wiped_is_start(e) && w->end != 0) {
            snprintf(s->found[w->end - 1].text, EVENT_TEXT_LEN, WIPED_FAULT_TEXT);
        }
    }

    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        s->of[v].sessions[e->proc.v] = 0; /* the sessions of the previous run ended with it */
    }
    w->ended = false;
    w->began_us = e->at.us;
}

/* A very late event loop is a hang, unless an ordered fault paused the process at that time. */
static void apply_loop_late(struct external_faults *s, const struct event *e)
{
    const struct watched *w = &s->of[e->proc.v];
    const int64_t late_us = event_loop_late_late(e);

    if (late_us >= HANG_MIN_US && (w->stopped_us == 0 || w->stopped_us < e->at.us - 2 * late_us)) {
        add(s, EVENT_FAULT, e->proc.v, FAULT_HANG, e->at.us - late_us, e);
        add(s, EVENT_HEAL, e->proc.v, FAULT_HANG, e->at.us, e);
    }
}

/* Update the state of the process that logged the event. */
static void apply_to_source(struct external_faults *s, const struct event *e)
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
        w->copy = *e;
        w->last = &w->copy;
    }
}

static void apply_link_down(struct external_faults *s, struct watched *w, uint16_t source,
                            const struct event *e)
{
    if (w->sessions[source] > 0) {
        w->sessions[source]--;
    }

    const int64_t silent_us = event_link_down_silent(e);
    if (silent_us > 0) {
        note_heard(s, w, e->at.us - silent_us);
    }

    /* A process that closes a link in an orderly way is alive, or logs its own stop or restart. */
    if (e->reason == REASON_STALE_LINK) {
        return;
    }

    if (w->missed_us == 0) {
        w->missed_us = e->at.us;
        w->missed_by = 0;
    }
    if (source != 0) {
        w->missed_by |= proc_set_of(e->proc);
    }
}

static bool cuts_network(const struct external_faults *s, const struct event *e)
{
    const struct fault_event fault = fault_event_read(e);
    const enum fault_life life = fault_row(fault.kind)->life;
    return (life == FAULT_LIFE_RUNS || life == FAULT_LIFE_ALONE) &&
           !fault_event_is_harmless(s->topology, &fault, e->peer);
}

/* Put the peer of a fault into its part, or take the peer of a heal out of it. */
static void note_side(struct external_faults *s, const struct event *e)
{
    if (event_fault_id(e) == 0 || !fault_has_parts(event_fault(e))) {
        return;
    }

    size_t i = 0;
    while (i < s->sides_n && s->sides[i].id != event_fault_id(e)) {
        i++;
    }
    if (i == s->sides_n) {
        s->sides = memory_grow(s->sides, s->sides_n, &s->sides_capacity, sizeof s->sides[0]);
        s->sides[s->sides_n++] = (struct sides){.id = event_fault_id(e)};
    }

    struct sides *cut = &s->sides[i];
    if (e->kind == EVENT_FAULT) {
        cut->parts[event_fault_part(e)] |= proc_set_of(e->peer);
        return;
    }

    cut->parts[0] &= ~proc_set_of(e->peer);
    cut->parts[1] &= ~proc_set_of(e->peer);
    if ((cut->parts[0] | cut->parts[1]) == 0) {
        *cut = s->sides[--s->sides_n];
    }
}

static void apply_fault(struct external_faults *s, struct watched *w, const struct event *e)
{
    const struct fault_row *fault = fault_row(event_fault(e));

    if (cuts_network(s, e)) {
        w->cuts++;
        note_side(s, e);
    }
    if (fault->life == FAULT_LIFE_ENDS && fault->target == FAULT_TARGET_PROCESS) {
        w->ended = true;
    }
    if (fault_survived(event_fault(e))) {
        w->stopped_us = e->at.us;
    }
}

/* Update the state of the process that the event is about. */
static void apply_to_peer(struct external_faults *s, const struct event *e)
{
    struct watched *w = &s->of[e->peer.v];
    const uint16_t source = e->proc.v <= PROCS_MAX ? e->proc.v : 0;

    if (e->kind == EVENT_LINK_UP) {
        w->sessions[source]++;
        w->missed_us = 0;
    } else if (e->kind == EVENT_LINK_DOWN) {
        apply_link_down(s, w, source, e);
    } else if (e->kind == EVENT_FAULT) {
        apply_fault(s, w, e);
    } else if (e->kind == EVENT_HEAL && cuts_network(s, e) && w->cuts > 0) {
        w->cuts--;
        note_side(s, e);
    }
}

/* Whether a peer that logged events after the process was lost still has a session with it. A
 * peer that went away too had no time to close its own. */
static bool has_live_session(const struct external_faults *s, const struct watched *w,
                             uint64_t away)
{
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (w->sessions[v] > 0 && s->of[v].last != NULL && s->of[v].last->at.us > w->missed_us &&
            (away >> v & 1) == 0) {
            return true;
        }
    }
    return false;
}

struct external_faults *external_faults_new(const struct topology *topology, int64_t cut_us)
{
    struct external_faults *s = memory_new(1, sizeof *s);
    s->topology = topology;
    s->cut_us = cut_us != 0 ? cut_us : INT64_MIN;
    s->busy = cut_us != 0 ? design_kind(topology, PROC_RECORDER) : 0;
    return s;
}

void external_faults_take(struct external_faults *s, const struct event *e)
{
    if (proc_id_some(e->peer) && e->peer.v <= PROCS_MAX) {
        apply_to_peer(s, e);
    }
    if (proc_id_some(e->proc) && e->proc.v <= PROCS_MAX) {
        apply_to_source(s, e);
    }
}

/* Whether a network fault explains why the process is lost. A cut does not, if a peer on the
 * process's own side has lost it too. */
static bool is_cut_off(const struct external_faults *s, uint16_t proc)
{
    const struct watched *w = &s->of[proc];
    uint32_t sided = 0;
    uint64_t beyond = 0;

    for (const struct sides *cut = s->sides; cut != NULL && cut < s->sides + s->sides_n; cut++) {
        for (int part = 0; part < 2; part++) {
            if (proc_set_has(cut->parts[part], (struct proc_id){proc})) {
                sided++;
                beyond |= cut->parts[1 - part];
            }
        }
    }
    return w->cuts > sided || (sided > 0 && (w->missed_us == 0 || (w->missed_by & ~beyond) == 0));
}

void external_faults_trust_ends(struct external_faults *s)
{
    s->trusts_ends = true;
}

/* Whether a process failed and did not start again. */
static bool has_failed(const struct external_faults *s, uint16_t proc, uint64_t away)
{
    const struct watched *w = &s->of[proc];
    const bool went_away = (away >> proc & 1) != 0;
    if (w->last == NULL || s->trusts_ends) {
        return false;
    }

    /* A last stop belongs to the end of the run, unless the machine was shut down. */
    if (w->last->kind == EVENT_PROCESS_STOP) {
        return went_away;
    }

    return (w->missed_us != 0 || went_away) && !is_cut_off(s, proc) &&
           !has_live_session(s, w, went_away ? away : 0);
}

void external_faults_finish(struct external_faults **scan, uint64_t away, struct event **ret_events,
                            size_t *ret_n)
{
    struct external_faults *s = *scan;

    for (uint16_t v = 1; v <= s->topology->procs_n; v++) {
        if (has_failed(s, v, away)) {
            add_end(s, v, (away >> v & 1) != 0);
        }
    }

    *ret_events = s->found;
    *ret_n = s->n;
    free(s->sides);
    free(s);
    *scan = NULL;
}

static void postpone(struct external_faults_cuts *cuts, uint16_t proc, int64_t alive_us)
{
    struct event *cut = cuts->of[proc] != 0 ? &cuts->at[cuts->of[proc] - 1] : NULL;
    if (cut != NULL && alive_us > cut->at.us) {
        cut->wall_us += alive_us - cut->at.us;
        cut->at.us = alive_us;
    }
}

bool external_faults_is_power_cut(const struct event *e)
{
    return e->kind == EVENT_FAULT && event_fault(e) == FAULT_POWER && proc_id_some(e->peer) &&
           e->peer.v <= PROCS_MAX;
}

void external_faults_cuts_take(struct external_faults_cuts *cuts, const struct event *e)
{
    const uint16_t self = e->proc.v <= PROCS_MAX ? e->proc.v : 0;
    const uint16_t peer = e->peer.v <= PROCS_MAX ? e->peer.v : 0;
    if (e->kind == EVENT_PROCESS_START) {
        cuts->of[self] = 0;
    } else if (e->kind == EVENT_HEAL && event_fault(e) == FAULT_POWER) {
        cuts->of[peer] = 0;
    } else if (external_faults_is_power_cut(e)) {
        cuts->at = memory_grow(cuts->at, cuts->n, &cuts->capacity, sizeof *e);
        cuts->at[cuts->n++] = *e;
        cuts->of[peer] = cuts->n;
    }

    postpone(cuts, self, e->at.us);
    if (e->kind == EVENT_LINK_DOWN && event_link_down_silent(e) > 0) {
        postpone(cuts, peer, e->at.us - event_link_down_silent(e));
    }
}
