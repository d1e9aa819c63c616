#include "cluster/judge/check/history/disturbance.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

static uint32_t kind_of_down(const struct history_outage *o)
{
    if (fault_row(o->fault)->life == FAULT_LIFE_SLEEPS) {
        return o->outside ? DISTURBANCE_STALL : DISTURBANCE_HANG;
    }
    if (fault_row(o->fault)->life == FAULT_LIFE_ALONE) {
        return DISTURBANCE_UNPLUGGED;
    }
    if (o->service == SERVICE_CTIMANAGER) {
        return DISTURBANCE_NO_CTIMANAGER;
    }
    if (o->service != SERVICE_NONE) {
        return DISTURBANCE_NO_CALLMANAGER;
    }
    return o->fault == FAULT_POWER ? DISTURBANCE_POWER : DISTURBANCE_EXITED;
}

static uint32_t kind_of(const struct history_outage *o)
{
    switch (fault_row(o->fault)->target) {
    case FAULT_TARGET_PROCESS:
    case FAULT_TARGET_SERVICE:
        return kind_of_down(o);
    case FAULT_TARGET_PARTS:
        return DISTURBANCE_CUT;
    case FAULT_TARGET_NETWORK:
        return DISTURBANCE_SLOW_LINK;
    case FAULT_TARGET_DISK:
        return DISTURBANCE_DISK;
    case FAULT_TARGET_CLOCK:
        return DISTURBANCE_CLOCK;
    case FAULT_TARGET_MACHINE:
        return o->fault == FAULT_STARVE_MEMORY ? DISTURBANCE_MEMORY : DISTURBANCE_CPU;
    case FAULT_TARGET_MEMBERS:
        return DISTURBANCE_REMOVED;
    case FAULT_TARGET_ENTRY:
        return DISTURBANCE_GATEWAY;
    }
    UNREACHABLE("every fault has a target");
}

/* The DISTURBANCE_IF_ bits that hold for the outage. */
static uint32_t conditions_of(const struct history_outage *o)
{
    uint32_t conditions = o->injected ? DISTURBANCE_IF_FAULT : DISTURBANCE_IF_NO_FAULT;
    if (o->until == HISTORY_FOREVER) {
        conditions |= DISTURBANCE_IF_LASTING;
    }
    if (o->net != FAULT_NET_PRIVATE) {
        conditions |= DISTURBANCE_IF_VISIBLE;
    }
    return conditions;
}

static bool matches(const struct history_outage *o, uint64_t procs, uint32_t kinds)
{
    /* The first releases logged a fault of the network without a process, so it counts for all. */
    const bool of_all = o->degraded && !proc_id_some(o->proc);
    const uint32_t unmet = kinds & ~(uint32_t)DISTURBANCE_ANY & ~conditions_of(o);
    return (of_all || proc_set_has(procs, o->proc)) && (kinds & kind_of(o)) != 0 && unmet == 0;
}

const struct history_outage *disturbance_first(const struct history *h, uint64_t procs,
                                               uint32_t kinds, int64_t from, int64_t until)
{
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (from < o->until && matches(o, procs, kinds)) {
            return o;
        }
    }
    return NULL;
}

const struct history_outage *disturbance_next(const struct history *h, uint64_t procs,
                                              uint32_t kinds, int64_t from, int64_t until)
{
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (from <= o->from && matches(o, procs, kinds)) {
            return o;
        }
    }
    return NULL;
}

const struct history_outage *disturbance_towards(const struct history *h, struct proc_id proc,
                                                 struct proc_id peer, uint32_t kinds, int64_t from,
                                                 int64_t until)
{
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (from < o->until && matches(o, proc_set_of(proc), kinds) &&
            connectivity_hinders(h, o, peer)) {
            return o;
        }
    }
    return NULL;
}

enum excuse disturbance_in(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                           int64_t until)
{
    const struct history_outage *o = disturbance_first(h, procs, kinds, from, until);
    if (o == NULL) {
        return EXCUSE_NONE;
    }

    const uint32_t kind = kind_of(o);
    if ((kind & (DISTURBANCE_ENDED | DISTURBANCE_REMOVED | DISTURBANCE_GATEWAY)) != 0) {
        return EXCUSE_DOWN;
    }
    if ((kind & DISTURBANCE_ASLEEP) != 0) {
        return EXCUSE_HUNG;
    }
    return (kind & (DISTURBANCE_CUT | DISTURBANCE_UNPLUGGED)) != 0 ? EXCUSE_CUT : EXCUSE_DEGRADED;
}

int64_t disturbance_over_us(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                            int64_t until)
{
    int64_t over = from;
    for (HISTORY_OUTAGES(i, h, from, until)) {
        if (matches(&h->outages[i], procs, kinds)) {
            over = max(over, h->outages[i].until);
        }
    }
    return over;
}

int64_t disturbance_undone_us(const struct history *h, uint64_t procs, uint32_t kinds, int64_t from,
                              int64_t until)
{
    int64_t undone = from;
    for (HISTORY_OUTAGES(i, h, from, until)) {
        if (matches(&h->outages[i], procs, kinds)) {
            undone = max(undone, h->outages[i].undone);
        }
    }
    return undone;
}

int64_t disturbance_next_change_us(const struct history *h, int64_t at)
{
    int64_t next = HISTORY_FOREVER;
    for (HISTORY_OUTAGES(i, h, at + 1, next)) {
        const struct history_outage *o = &h->outages[i];
        next = min(next, o->from > at ? o->from : o->until);
    }
    return next;
}

enum excuse disturbance_of_media(const struct history *h, int64_t from, int64_t until)
{
    const size_t place = history_from(h, from);
    const uint64_t fleets = design_kind(h->topology, PROC_FLEET);

    PROC_SET_EACH (fleet, fleets) {
        const struct event *drop = history_next(h, EVENT_MEDIA_DROPPED, fleet, place);
        if (drop != NULL && drop->at.us <= history_plus(until, TOLERANCE_DROP_LOG_US)) {
            return EXCUSE_MEDIA_DROPPED;
        }
    }
    return EXCUSE_NONE;
}

enum excuse disturbance_of_call_media(const struct history *h, struct call_id call, int64_t until)
{
    int64_t from = until;

    EVENTS_EACH (e, history_call_events(h, call)) {
        from = min(from, e->at.us);
    }
    LEGS_EACH (leg, history_call_legs(h, call)) {
        from = min(from, leg->begin_us);
    }
    return disturbance_of_media(h, from, until);
}
