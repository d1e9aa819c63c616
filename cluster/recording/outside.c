#include "cluster/recording/outside.h"

#include "node/base/memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Whose loop was late by so much stood still. Less happens to everybody on a busy machine. */
#define STILL_US INT64_C(1000000)

struct watched {
    const struct event *last;     /* that it told itself */
    int64_t missed_us;            /* since when others have lost it; 0: they have not */
    int64_t heard_us;             /* when others heard it last; 0: they did not say */
    struct event *end;            /* of the life before, until others say that it was later */
    int64_t began_us;             /* this life */
    bool ended;                   /* the command ended this life */
    int64_t stopped_us;           /* the command stopped it for a while, last; 0: never */
    uint32_t cuts;                /* of its network that are not healed */
    uint32_t held[PROCS_MAX + 1]; /* sessions with it, by who told of them */
};

struct look {
    struct watched of[PROCS_MAX + 1];
    struct event *found;
    size_t n;
};

static void add(struct look *l, enum event_kind kind, uint16_t proc, enum fault_kind fault,
                int64_t at_us, const struct event *like)
{
    struct event *e = &l->found[l->n++];
    *e = (struct event){.kind = kind,
                        .at = {at_us},
                        .wall_us = like->wall_us + at_us - like->at.us,
                        .proc = {PROCS_MAX + 1},
                        .incarnation = {1},
                        .peer = {proc},
                        .value = FAULT_PART_OUTSIDE,
                        .value2 = fault};
    fault_text(fault, SERVICE_NONE, e->text, sizeof e->text);
}

/* Who is killed is lost at once, since his machine hangs up for him. One that is off does not: it
 * is lost when it was silent for too long, and ended when it was heard last. */
static int64_t end_of(const struct watched *w, bool power)
{
    int64_t said_us = w->last->at.us;
    int64_t end_us = power && w->heard_us != 0 ? w->heard_us
                     : w->missed_us != 0       ? w->missed_us - 1
                                               : said_us;
    return w->last->kind != EVENT_PROCESS_STOP && end_us > said_us ? end_us : said_us;
}

static void add_end(struct look *l, uint16_t proc, bool power)
{
    struct watched *w = &l->of[proc];
    bool polite = w->last->kind == EVENT_PROCESS_STOP;
    w->end = NULL;
    if (!w->ended) {
        enum fault_kind end = polite ? FAULT_STOP : power ? FAULT_POWER : FAULT_CRASH;
        add(l, EVENT_FAULT, proc, end, end_of(w, power), w->last);
        w->end = polite || (w->missed_us != 0 && !power) ? NULL : &l->found[l->n - 1];
    }
}

/* Who is back soon is lost when he begins anew, by those who had heard him before. */
static void note_heard(struct watched *w, int64_t heard_us)
{
    w->heard_us = heard_us > w->heard_us ? heard_us : w->heard_us;
    if (w->end != NULL && w->end->at.us < heard_us && heard_us < w->began_us) {
        w->end->wall_us += heard_us - w->end->at.us;
        w->end->at.us = heard_us;
    }
}

static void take_own(struct look *l, const struct event *e)
{
    struct watched *w = &l->of[e->proc.v];
    if (e->kind == EVENT_PROCESS_START) {
        if (w->last != NULL) {
            add_end(l, e->proc.v, strcmp(e->text, OUTSIDE_BOOT) == 0);
        }
        for (uint16_t v = 1; v <= PROCS_MAX; v++) {
            l->of[v].held[e->proc.v] = 0; /* its sessions ended with it */
        }
        w->ended = false;
        w->began_us = e->at.us;
    }
    if (e->kind == EVENT_LOOP_LATE && e->value >= STILL_US &&
        (w->stopped_us == 0 || w->stopped_us < e->at.us - 2 * e->value)) {
        add(l, EVENT_FAULT, e->proc.v, FAULT_HANG, e->at.us - e->value, e);
        add(l, EVENT_HEAL, e->proc.v, FAULT_HANG, e->at.us, e);
    }
    w->last = e;
    w->missed_us = 0;
}

static void take_news(struct look *l, const struct event *e)
{
    struct watched *w = &l->of[e->peer.v];
    const struct fault_row *fault = fault_row(event_fault(e));
    bool cuts = fault->life == FAULT_LIFE_RUNS || fault->life == FAULT_LIFE_ALONE;
    bool ends = fault->life == FAULT_LIFE_ENDS && fault->target == FAULT_TARGET_PROCESS;
    if (e->kind == EVENT_LINK_UP) {
        w->held[e->proc.v <= PROCS_MAX ? e->proc.v : 0]++;
        w->missed_us = 0;
    } else if (e->kind == EVENT_LINK_DOWN) {
        uint32_t *held = &w->held[e->proc.v <= PROCS_MAX ? e->proc.v : 0];
        *held -= *held > 0 ? 1 : 0;
        if (e->value > 0) {
            note_heard(w, e->at.us - e->value);
        }
        /* Who says goodbye lives on, or says himself that he ends or begins anew. */
        bool lost = e->reason != REASON_STALE_LINK;
        w->missed_us = lost && w->missed_us == 0 ? e->at.us : w->missed_us;
    } else if (e->kind == EVENT_FAULT) {
        w->cuts += cuts ? 1 : 0;
        w->ended = w->ended || ends;
        w->stopped_us = fault_survived(event_fault(e)) ? e->at.us : w->stopped_us;
    } else if (e->kind == EVENT_HEAL) {
        w->cuts -= cuts && w->cuts > 0 ? 1 : 0;
    }
}

/* Somebody who was there later had a session with it. */
static bool is_held(const struct look *l, const struct watched *w)
{
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (w->held[v] > 0 && l->of[v].last != NULL && l->of[v].last->at.us > w->missed_us) {
            return true;
        }
    }
    return false;
}

void outside_find(const struct topology *topology, const struct event *events, size_t n,
                  uint64_t away, struct event **ret_events, size_t *ret_n)
{
    size_t most = PROCS_MAX + 1;
    for (size_t i = 0; i < n; i++) {
        most += events[i].kind == EVENT_PROCESS_START || events[i].kind == EVENT_LOOP_LATE ? 2 : 0;
    }
    struct look *l = memory_new(1, sizeof *l);
    struct event *found = memory_new(most, sizeof found[0]);
    l->found = found;
    for (size_t i = 0; i < n; i++) {
        const struct event *e = &events[i];
        if (proc_id_some(e->peer) && e->peer.v <= PROCS_MAX) {
            take_news(l, e);
        }
        if (proc_id_some(e->proc) && e->proc.v <= PROCS_MAX) {
            take_own(l, e);
        }
    }
    for (uint16_t v = 1; v <= topology->procs_n; v++) {
        const struct watched *w = &l->of[v];
        if (w->last != NULL && w->last->kind != EVENT_PROCESS_STOP && w->missed_us != 0 &&
            w->cuts == 0 && !is_held(l, w)) {
            add_end(l, v, (away >> v & 1) != 0);
        }
    }
    *ret_events = found;
    *ret_n = l->n;
    free(l);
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
    struct event *cut_of[PROCS_MAX + 1] = {NULL}; /* the cut that ends the process's present life */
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
        if (e->kind == EVENT_LINK_DOWN && e->value > 0) {
            moved |= postpone(cut_of[peer], e->at.us - e->value);
        }
    }
    return moved;
}
