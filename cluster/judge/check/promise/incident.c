#include "cluster/judge/check/promise/incident.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/ledger/expect.h"
#include "cluster/judge/check/promise/promise.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

const struct history_outage *incident_fault(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = history_fault(h);
    if (fault == NULL) {
        check_report(ret, VERDICT_INCONCLUSIVE, "nothing failed");
    }
    return fault;
}

const struct history_outage *incident_first(const struct history *h, uint64_t procs, uint32_t kinds)
{
    const struct history_outage *fault = history_fault(h);
    if (fault == NULL || fault->harmless) {
        return NULL;
    }
    return disturbance_next(h, procs, kinds | DISTURBANCE_IF_FAULT, fault->from, HISTORY_FOREVER);
}

/* Whether an outage is part of the fault under test. A process that stalls by itself at that time
 * is no part of an ordered fault. */
static bool is_of_fault(const struct history *h, const struct history_outage *o)
{
    const struct history_outage *fault = history_fault(h);
    if (fault == NULL || o < fault || !o->injected) {
        return false;
    }

    return o->outside == fault->outside && o->from - fault->from <= TOLERANCE_SAME_FAULT_US;
}

static bool takes_callmanager(const struct history *h, const struct history_outage *o)
{
    return o->injected && history_kind(h, o->proc) == PROC_NODE &&
           o->service != SERVICE_CTIMANAGER && !o->degraded;
}

static const struct history_outage *outage_of(const struct history *h, struct proc_id node)
{
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->from - history_fault(h)->from > TOLERANCE_SAME_FAULT_US) {
            return NULL;
        }
        if (proc_id_eq(o->proc, node) && is_of_fault(h, o) && takes_callmanager(h, o)) {
            return o;
        }
    }
    return NULL;
}

bool incident_took_callmanager(const struct history *h, struct proc_id node)
{
    return outage_of(h, node) != NULL;
}

int64_t incident_struck_us(const struct history *h, struct proc_id node)
{
    const struct history_outage *own = outage_of(h, node);
    return own != NULL ? own->from : history_fault(h)->from;
}

const struct history_move *incident_noticed(const struct history *h, struct device_id device)
{
    const struct history_span *span = &h->moves_of[device.v];
    for (uint32_t i = history_moves(h, device, history_fault(h)->from - 1); i < span->n; i++) {
        if (!proc_id_some(h->moves[span->first + i].node)) {
            return &h->moves[span->first + i];
        }
    }
    return NULL;
}

int64_t incident_delay_us(const struct history *h, int64_t real_us)
{
    return h->exact ? expect_slack_us(h) : real_us;
}

int64_t incident_notice_us(const struct history *h, struct proc_id side, int64_t from)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t usual_us = t->private_heartbeat.us * ((int64_t)t->private_misses + 1) +
                             incident_delay_us(h, TOLERANCE_PG_NOTICE_US);
    return awake_timeout_us(h, side, from, usual_us);
}

int64_t incident_injected_us(const struct history *h)
{
    int64_t made = history_fault(h)->from;
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (is_of_fault(h, o)) {
            made = max(made, o->from);
        }
    }
    return made;
}

int64_t incident_next_of(const struct history *h, struct proc_id node)
{
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (proc_id_eq(o->proc, node) && !is_of_fault(h, o) && takes_callmanager(h, o)) {
            return o->from;
        }
    }
    return HISTORY_FOREVER;
}

int64_t incident_next(const struct history *h)
{
    int64_t next = HISTORY_FOREVER;
    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        next = min(next, incident_next_of(h, node));
    }
    return next;
}

const struct history_outage *incident_dead_callmanager(const struct history *h,
                                                       struct check_result *ret)
{
    for (uint32_t i = 0; i < h->outages_n; i++) {
        if (is_of_fault(h, &h->outages[i]) && takes_callmanager(h, &h->outages[i])) {
            return &h->outages[i];
        }
    }

    check_report(ret, VERDICT_INCONCLUSIVE, "no subscriber failed");
    return NULL;
}

/* The side of a pair that last became active before `at`; none if neither did. */
static struct proc_id active_at(const struct history *h, uint32_t pair, int64_t at)
{
    const struct event *last = NULL;
    size_t place = history_from(h, at);

    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct topology_proc *p = &h->topology->procs[v - 1];
        if (p->kind != PROC_PG || p->pair != pair) {
            continue;
        }

        const struct event *e = history_last(h, EVENT_PG_ACTIVE, (struct proc_id){v}, place);
        if (e != NULL && (last == NULL || e > last)) {
            last = e;
        }
    }

    return last != NULL ? last->proc : (struct proc_id){0};
}

static struct incident_sides sides_of(const struct history *h, uint32_t pair, int64_t at)
{
    struct incident_sides sides = {.before = active_at(h, pair, at)};
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct topology_proc *p = &h->topology->procs[v - 1];
        if (p->kind == PROC_PG && p->pair == pair && v != sides.before.v) {
            sides.other = (struct proc_id){v};
        }
    }
    return sides;
}

/* Whether the fault took down the process or one of its services. */
static bool hits(const struct history *h, struct proc_id proc)
{
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (is_of_fault(h, o) && !o->degraded && proc_id_eq(o->proc, proc)) {
            return true;
        }
    }
    return false;
}

/* Any service of the node counts: a CTI Manager also closes its providers when it loses the
 * CallManager on its node. */
static bool hits_ctimanager(const struct history *h, struct proc_id side)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    return p != NULL && hits(h, p->ctimanager_node);
}

/* Find the pair whose active side, or that side's CTI Manager, the fault took down. If there is
 * none, return false and the sides of the first pair that had an active side. */
static bool find_hit(const struct history *h, struct incident_sides *ret_sides)
{
    const struct history_outage *fault = history_fault(h);
    *ret_sides = (struct incident_sides){0};

    for (uint32_t i = 0; fault != NULL && i < h->topology->procs_n; i++) {
        const struct topology_proc *p = &h->topology->procs[i];
        if (p->kind != PROC_PG) {
            continue;
        }

        struct incident_sides sides = sides_of(h, p->pair, fault->from);
        bool hit = proc_id_some(sides.before) &&
                   (hits(h, sides.before) || hits_ctimanager(h, sides.before));
        if (hit || !proc_id_some(ret_sides->before)) {
            *ret_sides = sides;
        }
        if (hit) {
            return true;
        }
    }

    return false;
}

bool incident_switches(const struct history *h, struct incident_sides *ret_sides)
{
    return find_hit(h, ret_sides) && proc_id_some(ret_sides->other) && !hits(h, ret_sides->other) &&
           !hits_ctimanager(h, ret_sides->other);
}

/* Whether the fault cut the network between `side` and `peer`. */
static bool parts(const struct history *h, struct proc_id side, struct proc_id peer)
{
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        const bool is_cut = is_of_fault(h, o) && fault_row(o->fault)->target == FAULT_TARGET_PARTS;
        if (is_cut && proc_id_eq(o->proc, side) && proc_id_some(peer) &&
            connectivity_hinders(h, o, peer)) {
            return true;
        }
    }
    return false;
}

/* How closely the fault's cuts concern a pair, in rising order. A cut around one pair also has
 * outages at the others, if they are in its other part. */
enum cut_concern { CUT_NONE, CUT_FROM_ANY, CUT_FROM_NEEDED };

static enum cut_concern concern_of(const struct history *h, struct incident_sides sides)
{
    const struct topology_proc *active = topology_proc_of(h->topology, sides.before);
    if (active == NULL) {
        return CUT_NONE;
    }

    bool any = false;
    bool has_controller = false;
    for (struct proc_id peer = {1}; peer.v <= h->topology->procs_n; peer.v++) {
        const bool parted = parts(h, sides.before, peer);
        any = any || parted;
        has_controller = has_controller || (!parted && history_kind(h, peer) == PROC_ICM);
    }
    if (!any) {
        return CUT_NONE;
    }

    const bool needed = !has_controller || parts(h, sides.before, sides.other) ||
                        parts(h, sides.before, active->ctimanager_node);
    return needed ? CUT_FROM_NEEDED : CUT_FROM_ANY;
}

struct incident_sides incident_cut_sides(const struct history *h)
{
    struct incident_sides found;
    if (find_hit(h, &found) || history_fault(h) == NULL) {
        return found;
    }

    enum cut_concern closest = CUT_NONE;
    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        const struct topology_proc *p = &h->topology->procs[i];
        if (p->kind != PROC_PG) {
            continue;
        }

        const struct incident_sides sides = sides_of(h, p->pair, history_fault(h)->from);
        const enum cut_concern concern = concern_of(h, sides);
        if (concern > closest) {
            closest = concern;
            found = sides;
        }
    }
    return found;
}

bool incident_both_sides_down(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (!find_hit(h, &sides) || incident_switches(h, &sides)) {
        return false;
    }

    check_report(ret, VERDICT_DOES_NOT_APPLY,
                 "neither side of the PG can take control until something returns");
    return true;
}

bool incident_must_switch(const struct history *h, struct check_result *ret,
                          struct incident_sides *ret_sides)
{
    bool switches = incident_switches(h, ret_sides);
    if (!switches) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "no active PG side failed, or was wired to a CTI Manager that failed");
    }
    return switches;
}

bool incident_callmanager_lost(const struct history *h)
{
    struct check_result unused;
    return incident_dead_callmanager(h, &unused) != NULL;
}

bool incident_pg_died(const struct history *h)
{
    struct incident_sides sides;
    return incident_switches(h, &sides) && hits(h, sides.before);
}

bool incident_pg_lost_ctimanager(const struct history *h)
{
    struct incident_sides sides;
    return incident_switches(h, &sides) && hits_ctimanager(h, sides.before);
}

int64_t incident_returned(const struct history *h, struct check_result *ret)
{
    if (incident_fault(h, ret) == NULL) {
        return -1;
    }
    if (history_fault(h)->harmless) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the fault was harmless, so nothing had to return");
        return -1;
    }

    int64_t back = -1;
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (!is_of_fault(h, o)) {
            continue;
        }

        if (o->degraded || o->until == HISTORY_FOREVER) {
            check_report(ret, VERDICT_INCONCLUSIVE, "%s did not return",
                         topology_name(h->topology, o->proc));
            return -1;
        }
        back = max(back, o->until);
    }
    return back;
}

bool incident_is_phone(const struct history *h, struct device_id device)
{
    struct device_info info;
    return topology_device(h->topology, device, &info) && info.kind == DEVICE_KIND_PHONE;
}
