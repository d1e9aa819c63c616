#include "cluster/judge/check/history/outages.h"

#include "cluster/judge/check/history/tolerance.h"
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

static_assert(FAULT_EVENT_HARMLESS_US * FAULT_EVENT_HARMLESS_PART <=
                  TOLERANCE_EITHER_ORDER_EXACT_US,
              "the news of a leg passes several links, and each may have a harmless delay");

struct finder {
    struct history *h;
    uint32_t *open; /* indices of the outages that have not ended, in the order found */
    uint32_t open_n;
    const struct event *last[PROCS_MAX + 1]; /* by process: its last event so far */
    int64_t back[PROCS_MAX + 1];             /* by process: when its last outage ended */
};

/* Whether the outage ends with the heal itself, without a restart. */
static bool comes_back_by_heal(const struct history_outage *o)
{
    return o->degraded || history_hangs(o);
}

static struct history_outage *open_outage(const struct finder *f, struct proc_id proc,
                                          enum service service)
{
    for (uint32_t i = f->open_n; i > 0; i--) {
        struct history_outage *o = &f->h->outages[f->open[i - 1]];
        if (proc_id_eq(o->proc, proc) && o->service == service && !o->degraded) {
            return o;
        }
    }
    return NULL;
}

/* Insert an open outage, keeping h->outages sorted by start. */
static struct history_outage *add(struct finder *f, int64_t from)
{
    struct history *h = f->h;
    uint32_t at = h->outages_n++;
    for (; at > 0 && h->outages[at - 1].from > from; at--) {
        h->outages[at] = h->outages[at - 1];
    }

    /* The outages from `at` on have moved up by one. */
    for (uint32_t i = 0; i < f->open_n && at + 1 < h->outages_n; i++) {
        if (f->open[i] >= at) {
            f->open[i]++;
        }
    }

    f->open[f->open_n++] = at;
    return &h->outages[at];
}

/* The process of an event that logs the other part of the same cut as `fault`; else none. */
static uint64_t if_beyond(const struct event *fault, const struct event *e_or_null)
{
    const bool beyond = e_or_null != NULL && event_fault_id(e_or_null) == event_fault_id(fault) &&
                        event_fault_part(e_or_null) != event_fault_part(fault);
    return beyond ? proc_set_of(e_or_null->peer) : 0;
}

/* The processes in the other part of the event's fault. The events of one fault follow each
 * other. */
static uint64_t other_part(const struct history *h, const struct event *fault)
{
    const struct key_index_row faults = history_events(h, EVENT_FAULT, fault->proc);
    struct key_index_row earlier = key_index_before(faults, (size_t)(fault - h->events));
    struct key_index_row later = key_index_from(faults, (size_t)(fault - h->events));
    uint64_t others = 0;

    for (uint32_t i = 0; i < PROCS_MAX; i++) {
        others |= if_beyond(fault, key_index_take_last(&earlier));
        others |= if_beyond(fault, key_index_take_first(&later));
    }
    return others;
}

/* Add what the event of a fault tells about its network, its sides and its strength. */
static void describe_fault(struct history *h, const struct event *e, struct history_outage *o)
{
    const struct fault_event fault = fault_event_read(e);
    o->outside = fault.outside;
    o->net = fault.net;
    if (fault_has_parts(fault.kind) && fault.id != 0) {
        o->fault_id = fault.id;
        o->beyond = other_part(h, e);
        o->heard = fault.kind == FAULT_ONE_WAY && fault.parts[1] != 0;
    }

    /* A side uses the private network only for its partner. */
    const bool partner_near = fault.net == FAULT_NET_PRIVATE && o->beyond != 0 &&
                              history_kind(h, o->proc) != PROC_NONE &&
                              (o->beyond & design_sides(h->topology, o->proc)) == 0;
    o->harmless = partner_near || fault_event_is_harmless(h->topology, &fault, o->proc);

    if (fault_event_is_harmless(h->topology, &fault, (struct proc_id){0})) {
        h->harmless_us = max(h->harmless_us, fault.amounts.amount + fault.amounts.jitter_us);
    }
}

static void begin_outage(struct finder *f, const struct event *e, struct proc_id proc,
                         enum service service, bool injected)
{
    bool network = fault_leaves_running(event_fault(e));
    struct history_outage *known = network ? NULL : open_outage(f, proc, service);
    if (known != NULL) {
        /* A second fault replaces the first, as when a hung process is killed. Any other event is
         * the process's own report of the known fault. */
        if (e->kind == EVENT_FAULT) {
            known->fault = event_fault(e);
            known->undone = HISTORY_FOREVER;
            memcpy(known->what, e->text, sizeof known->what);
        } else if (known->struck == known->from) {
            known->struck = e->at.us;
        }
        return;
    }

    struct history_outage *o = add(f, e->at.us);
    *o = (struct history_outage){.proc = proc,
                                 .service = service,
                                 .from = e->at.us,
                                 .until = HISTORY_FOREVER,
                                 .struck = e->at.us,
                                 .logged = e->at.us,
                                 .degraded = network,
                                 .injected = injected,
                                 .fault = event_fault(e)};
    memcpy(o->what, e->text, sizeof o->what);

    /* No fault is behind a service that only its node reports as ended. */
    o->undone = service != SERVICE_NONE && e->kind != EVENT_FAULT ? o->from : HISTORY_FOREVER;
    if (e->kind == EVENT_FAULT) {
        describe_fault(f->h, e, o);
    }

    if (!f->h->exact && proc.v <= PROCS_MAX && f->last[proc.v] != NULL) {
        o->logged = f->last[proc.v]->at.us - 1;
    }
    if (o->fault == FAULT_CRASH && !o->outside) {
        o->logged = max(o->logged, o->from - TOLERANCE_LOG_BUFFER_US);
    }
}

/* End the nth open outage. */
static void end_outage(struct finder *f, uint32_t nth, int64_t at)
{
    struct history_outage *o = &f->h->outages[f->open[nth]];
    o->until = at;
    o->undone = min(o->undone, at);
    if (!o->degraded && o->proc.v <= PROCS_MAX) {
        f->back[o->proc.v] = at;
    }

    f->open_n--;
    memmove(&f->open[nth], &f->open[nth + 1], (f->open_n - nth) * sizeof f->open[0]);
}

/* When the heal took effect. The command logs it after its signal, so on a busy machine a process
 * that hung may run earlier. That process then finds its loop late by most of the hang. */
static int64_t healed_at(const struct history *h, const struct history_outage *o,
                         const struct event *heal)
{
    if (fault_row(o->fault)->life != FAULT_LIFE_SLEEPS) {
        return heal->at.us;
    }

    const struct key_index_row late = history_events(h, EVENT_LOOP_LATE, o->proc);
    const int64_t half_us = (heal->at.us - o->from) / 2;

    EVENTS_EACH (e, history_during(h, late, o->from + half_us, heal->at.us - 1)) {
        if (event_loop_late_late(e) >= half_us) {
            return e->at.us;
        }
    }
    return heal->at.us;
}

/* End the open outage that the healed fault began; false if there is none. When two faults overlap,
 * healing one must not end the other. */
static bool end_same(struct finder *f, const struct event *e)
{
    for (uint32_t i = 0; i < f->open_n; i++) {
        const struct history_outage *o = &f->h->outages[f->open[i]];
        if (!proc_id_eq(o->proc, e->peer) || o->from > e->at.us || !comes_back_by_heal(o)) {
            continue;
        }

        /* An outage without the id of its fault is matched by the kind alone. */
        if (o->fault == event_fault(e) && (o->fault_id == 0 || o->fault_id == event_fault_id(e))) {
            end_outage(f, i, healed_at(f->h, o, e));
            return true;
        }
    }
    return false;
}

static bool is_ended_by(const struct history_outage *o, const struct event *e, enum service service,
                        bool heal)
{
    bool same_service = service == SERVICE_NONE || o->service == service;
    if (!heal) {
        return !o->degraded && same_service;
    }

    /* Healing a process does not end a fault of its network, nor the other way round. */
    return comes_back_by_heal(o) && o->degraded == fault_leaves_running(event_fault(e)) &&
           (o->degraded || same_service);
}

static void end_outages(struct finder *f, const struct event *e, struct proc_id proc,
                        enum service service, bool heal)
{
    for (uint32_t i = f->open_n; i > 0; i--) {
        const struct history_outage *o = &f->h->outages[f->open[i - 1]];
        if (!proc_id_eq(o->proc, proc) || o->from > e->at.us) {
            continue;
        }
        if (is_ended_by(o, e, service, heal)) {
            end_outage(f, i - 1, e->at.us);
        }
    }
}

static void take_heal(struct finder *f, const struct event *e)
{
    const enum service service = fault_service(e->text);
    struct history_outage *ended =
        service != SERVICE_NONE ? open_outage(f, e->peer, service) : NULL;
    if (ended != NULL) {
        ended->undone = min(ended->undone, e->at.us);
    }

    if (!end_same(f, e)) {
        end_outages(f, e, e->peer, service, true);
    }
}

/* A process that starts a new incarnation with no outage on record has crashed. Date the crash to
 * the first LINK_DOWN of a peer (`noticed`), or else to the process's last event. */
static void note_crash(struct finder *f, const struct event *start, const struct event *last,
                       const struct event *noticed)
{
    if (last == NULL || last->incarnation.v == start->incarnation.v ||
        f->back[start->proc.v] >= last->at.us) {
        return;
    }

    for (uint32_t i = 0; i < f->open_n; i++) {
        const struct history_outage *o = &f->h->outages[f->open[i]];
        if (proc_id_eq(o->proc, start->proc) && !o->degraded) {
            return;
        }
    }

    struct event crash = noticed != NULL ? *noticed : *last;
    snprintf(crash.text, sizeof crash.text, "crash");
    begin_outage(f, &crash, start->proc, SERVICE_NONE, false);
}

/* Events that were not fetched are lost with a disk, however the process ended. */
static void note_wiped(struct finder *f, const struct event *start)
{
    const struct event *last = f->last[start->proc.v];
    for (uint32_t i = 0; i < f->open_n && last != NULL && wiped_is_start(start); i++) {
        struct history_outage *o = &f->h->outages[f->open[i]];
        if (proc_id_eq(o->proc, start->proc)) {
            o->logged = min(o->logged, last->at.us - 1);
        }
    }
}

static void read_events(struct finder *f)
{
    const struct history *h = f->h;
    /* By process: the first LINK_DOWN about it since its last event. */
    const struct event *noticed[PROCS_MAX + 1] = {NULL};
    bool had_lease[PROCS_MAX + 1] = {false};

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_PROCESS_START && e->proc.v <= PROCS_MAX) {
            note_crash(f, e, f->last[e->proc.v], noticed[e->proc.v]);
            note_wiped(f, e);
        }

        const size_t source = e->proc.v <= PROCS_MAX ? e->proc.v : 0;
        f->last[source] = e;
        noticed[source] = NULL;
        if (e->kind == EVENT_LINK_DOWN && e->peer.v <= PROCS_MAX && noticed[e->peer.v] == NULL) {
            noticed[e->peer.v] = e;
        }

        if (e->kind == EVENT_FAULT) {
            begin_outage(f, e, e->peer, fault_service(e->text), true);
        } else if (e->kind == EVENT_HEAL) {
            take_heal(f, e);
        } else if (e->kind == EVENT_SERVICE_CRASH || e->kind == EVENT_SERVICE_STOP) {
            /* The removal of a serving node counts as injected. A node that was removed in an
             * earlier incarnation also starts and then stops its services, but never gets a
             * lease. */
            const bool served = e->proc.v <= PROCS_MAX && had_lease[e->proc.v];
            begin_outage(f, e, e->proc, fault_service(e->text),
                         e->reason == REASON_NOT_MEMBER && event_service_incarnation(e) != 0 &&
                             served);
        } else if (e->kind == EVENT_LEASE_GOT && e->proc.v <= PROCS_MAX) {
            had_lease[e->proc.v] = true;
        } else if (e->kind == EVENT_SERVICE_START) {
            end_outages(f, e, e->proc, fault_service(e->text), false);
        } else if (e->kind == EVENT_PROCESS_STOP) {
            begin_outage(f, e, e->proc, SERVICE_NONE, false);
        } else if (e->kind == EVENT_PROCESS_START) {
            end_outages(f, e, e->proc, SERVICE_NONE, false);
        }
    }
}

/* Move the harmless outages behind outages_n, where no judge looks for an excuse. */
static void set_harmless_aside(struct history *h)
{
    struct history_outage *aside = memory_new(h->outages_n + 1, sizeof aside[0]);
    uint32_t aside_n = 0;
    h->outages_all_n = h->outages_n;
    h->outages_n = 0;

    for (uint32_t i = 0; i < h->outages_all_n; i++) {
        if (h->outages[i].harmless) {
            aside[aside_n++] = h->outages[i];
        } else {
            h->outages[h->outages_n++] = h->outages[i];
        }
    }

    memcpy(h->outages + h->outages_n, aside, aside_n * sizeof aside[0]);
    free(aside);
}

void outages_find(struct history *h)
{
    struct finder f = {.h = h};
    size_t most = 0; /* each of these events begins at most one outage */
    for (size_t i = 0; i < h->events_n; i++) {
        enum event_kind kind = h->events[i].kind;
        most += kind == EVENT_FAULT || kind == EVENT_SERVICE_CRASH || kind == EVENT_SERVICE_STOP ||
                kind == EVENT_PROCESS_STOP || kind == EVENT_PROCESS_START;
    }

    for (uint16_t v = 0; v <= PROCS_MAX; v++) {
        f.back[v] = INT64_MIN;
    }

    h->outages = memory_new(most + 1, sizeof h->outages[0]);
    f.open = memory_new(most + 1, sizeof f.open[0]);
    h->harmless_us = 0;
    read_events(&f);
    set_harmless_aside(h);

    free(f.open);
}

bool outages_unlogged(const struct history *h, struct proc_id proc, int64_t from, int64_t until)
{
    if (h->exact) {
        return false;
    }

    for (HISTORY_OUTAGES(i, h, from, HISTORY_FOREVER)) {
        const struct history_outage *o = &h->outages[i];
        const bool dead_before = o->injected && !o->outside && o->struck + TOLERANCE_KILL_US < from;
        if (proc_id_eq(o->proc, proc) && o->service == SERVICE_NONE && !history_silences(o) &&
            !dead_before) {
            const struct event *stop =
                history_next(h, EVENT_PROCESS_STOP, proc, history_from(h, o->from));
            const bool stopped_cleanly = stop != NULL && stop->at.us < o->until;
            return !stopped_cleanly &&
                   o->logged <= until + 2 * history_clock_error_us(h, proc, until);
        }
    }
    return false;
}

bool outages_gateway_off(const struct history *h, const struct device_info *info, int64_t from,
                         int64_t until)
{
    if (info->kind != DEVICE_KIND_GATEWAY) {
        return false;
    }

    char what[EVENT_TEXT_LEN];
    fault_text(FAULT_ENTRY, SERVICE_NONE, what, sizeof what);
    fault_add_entry(info->name, what, sizeof what);

    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (o->fault == FAULT_ENTRY && o->from <= until && from <= o->until &&
            strcmp(o->what, what) == 0) {
            return true;
        }
    }
    return false;
}

uint64_t outages_wiped(const struct history *h)
{
    uint64_t wiped = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        if (wiped_is_loss(&h->events[i])) {
            wiped |= proc_set_of(h->events[i].proc);
        }
    }
    return wiped;
}

bool outages_is_shutdown(const struct history *h, const struct event *stop)
{
    const bool stopped_itself = stop->text[0] != '\0';
    if (stopped_itself || !history_up(h, stop->proc, SERVICE_NONE, stop->at.us - 1)) {
        return false;
    }

    /* A simulated node that is replaced starts again in the same microsecond, without an outage. */
    if (history_next(h, EVENT_PROCESS_START, stop->proc, history_from(h, stop->at.us)) != NULL) {
        return false;
    }

    for (HISTORY_OUTAGES(k, h, stop->at.us, stop->at.us)) {
        const struct history_outage *o = &h->outages[k];
        const bool this_one = proc_id_eq(o->proc, stop->proc) && o->service == SERVICE_NONE &&
                              !o->degraded && o->from <= stop->at.us && o->until > stop->at.us;
        if (this_one && (o->injected || o->until != HISTORY_FOREVER)) {
            return false;
        }
    }
    return true;
}

static bool has_fault_at(const struct history *h, int64_t at_us)
{
    for (size_t i = history_from(h, at_us); i < h->events_n && h->events[i].at.us == at_us; i++) {
        if (h->events[i].kind == EVENT_FAULT) {
            return true;
        }
    }
    return false;
}

int64_t outages_run_end_us(const struct history *h)
{
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_PROCESS_STOP && outages_is_shutdown(h, e)) {
            /* A simulation can end in the microsecond of a fault, which still counts. */
            const int64_t end_us = has_fault_at(h, e->at.us) ? e->at.us : e->at.us - 1;
            return end_us > h->begin_us ? end_us : h->end_us;
        }
    }
    return h->end_us;
}
