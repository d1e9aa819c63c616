/* Promises about which side of a PG pair loses, takes or keeps control. */
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"
#include "node/base/event_values.h"

#include <string.h>

#define MS 1000

void promise_pg_lost(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (!incident_must_switch(h, ret, &sides)) {
        return;
    }

    int64_t t0 = history_fault(h)->from;
    int64_t down = -1;
    struct proc_id own = h->topology->procs[sides.before.v - 1].ctimanager_node;
    uint64_t foreign = 0;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (!proc_id_eq(e->proc, sides.before)) {
            continue;
        }
        if (e->kind == EVENT_PROVIDER_DOWN && e->at.us >= t0 && down < 0) {
            down = e->at.us - t0;
        }
        bool opened = e->kind == EVENT_PROVIDER_UP ||
                      (e->kind == EVENT_LINK_UP && strcmp(e->text, "jtapi") == 0);
        foreign += opened && !proc_id_eq(e->peer, own);
    }

    if (down < 0) {
        check_report(ret, check_pass_if(ret, false), "%s never reported that it lost its provider",
                     topology_name(h->topology, sides.before));
        return;
    }

    bool late = down > check_at_most(ret, HISTORY_FOREVER);
    check_report(ret, check_pass_if(ret, foreign == 0 && !late),
                 "%s lost its provider after %lld ms; connections to another CTI Manager: %llu",
                 topology_name(h->topology, sides.before), (long long)(down / MS),
                 (unsigned long long)foreign);
}

void promise_pg_taken(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (!incident_must_switch(h, ret, &sides)) {
        return;
    }

    const char *name = topology_name(h->topology, sides.other);
    struct promise_period period = promise_period_since(history_fault(h)->from);
    struct promise_takeover t =
        promise_period_takeover(h, period, sides.other, check_at_most(ret, HISTORY_FOREVER));
    if (t.active == NULL) {
        check_report(ret, check_pass_if(ret, t.as_promised), "%s never became active", name);
        return;
    }

    check_report(ret, check_pass_if(ret, t.as_promised),
                 "%s active after %lld ms, with %lld of %llu %s confirmed", name,
                 (long long)(t.took_us / MS), (long long)event_pg_active_monitors(t.active),
                 COUNTED(t.monitors_due, "monitor", "monitors"));
}

void promise_pg_noticed(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (!incident_must_switch(h, ret, &sides)) {
        return;
    }

    int64_t t0 = history_fault(h)->from;
    const int64_t bound = check_at_most(ret, incident_notice_us(h, sides.other, t0));

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const bool private_down = e->kind == EVENT_LINK_DOWN && strcmp(e->text, "private") == 0;
        if (private_down && e->at.us >= t0 && proc_id_eq(e->proc, sides.other) &&
            proc_id_eq(e->peer, sides.before)) {
            check_report(ret, check_pass_if(ret, e->at.us - t0 <= bound),
                         "%s missed %s after %lld ms; the bound is %lld ms",
                         topology_name(h->topology, sides.other),
                         topology_name(h->topology, sides.before),
                         (long long)((e->at.us - t0) / MS), (long long)(bound / MS));
            return;
        }
    }

    check_report(ret, check_pass_if(ret, false), "%s never missed %s",
                 topology_name(h->topology, sides.other), topology_name(h->topology, sides.before));
}

/* An undisturbed side logs no change of state, so this looks for the absence of such events. */
static void keeps_control(const struct history *h, const struct incident_sides *sides,
                          struct check_result *ret)
{
    uint64_t changes = 0;
    int64_t next =
        incident_next_of(h, topology_proc_of(h->topology, sides->before)->ctimanager_node);
    for (size_t i = 0; i < h->events_n && h->events[i].at.us < next; i++) {
        const struct event *e = &h->events[i];
        bool gave_up = (e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROVIDER_DOWN) &&
                       proc_id_eq(e->proc, sides->before);
        bool other = e->kind == EVENT_PG_ACTIVE && proc_id_eq(e->proc, sides->other);
        changes += e->at.us >= history_fault(h)->from && (gave_up || other);
    }

    check_report(ret, check_pass_if(ret, changes == 0),
                 "its CTI Manager is up: %s stays active; %llu %s it, or its provider, did not",
                 topology_name(h->topology, sides->before), COUNTED(changes, "time", "times"));
}

void promise_pg_as_due(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (incident_both_sides_down(h, ret)) {
        return;
    }
    if (incident_switches(h, &sides)) {
        promise_pg_taken(h, ret);
    } else if (proc_id_some(sides.before)) {
        keeps_control(h, &sides, ret);
    } else {
        check_report(ret, VERDICT_INCONCLUSIVE, "no PG side was active, or nothing failed");
    }
}

/* Whether the call log refutes the router's event: the caller has gone, and no phone rang. */
static bool never_arrived(const struct history *h, const struct event *routed)
{
    bool caller_left = false;
    LEGS_EACH (leg, history_call_legs(h, routed->call)) {
        if (leg->incoming || leg->open || leg->answer_us != 0) {
            return false;
        }
        caller_left = true;
    }
    return caller_left && !sip_history_is(h, routed->device);
}

void promise_pg_routed(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    bool switches = incident_switches(h, &sides);
    struct proc_id side = switches ? sides.other : sides.before;
    if (incident_both_sides_down(h, ret)) {
        return;
    }
    if (!proc_id_some(side)) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no PG side was active, or nothing failed");
        return;
    }

    int64_t t0 = history_fault(h)->from;
    int64_t active = switches ? -1 : t0;
    int64_t first = -1;
    uint64_t routed = 0;
    uint64_t asked = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->at.us < t0) {
            continue;
        }
        const bool to_agent = e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL;
        const bool for_side = proc_id_eq(e->peer, side) || !proc_id_some(e->peer);
        if (e->kind == EVENT_PG_ACTIVE && proc_id_eq(e->proc, side) && active < 0) {
            active = e->at.us;
        } else if (active >= 0 && e->kind == EVENT_ROUTE_REQUESTED && proc_id_eq(e->proc, side)) {
            asked++;
        } else if (active >= 0 && to_agent && for_side && !never_arrived(h, e)) {
            if (first < 0) {
                first = e->at.us - active;
            }
            routed++;
        }
    }

    bool late = first > check_at_most(ret, HISTORY_FOREVER);
    bool bad = late || (asked > 0 && routed == 0);
    check_report(ret, check_verdict(ret, routed, bad),
                 "%llu %s routed by %s, the first %lld ms after %s",
                 COUNTED(routed, "call", "calls"), topology_name(h->topology, side),
                 (long long)(first / MS), switches ? "it was active" : "the failure");
}

/* What a side logged since the fault that shows whether it is a standby. */
struct standby {
    uint64_t providers, states, activations;
};

void promise_pg_stands_by(const struct history *h, struct check_result *ret)
{
    struct incident_sides sides;
    if (!incident_must_switch(h, ret, &sides) || incident_returned(h, ret) < 0) {
        return;
    }

    struct standby seen = {0};
    int64_t taken = HISTORY_FOREVER;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_PG_ACTIVE && proc_id_eq(e->proc, sides.other) &&
            e->at.us >= history_fault(h)->from && taken == HISTORY_FOREVER) {
            taken = e->at.us;
        }
        if (!proc_id_eq(e->proc, sides.before)) {
            continue;
        }

        seen.providers += e->kind == EVENT_PROVIDER_UP && e->at.us >= history_fault(h)->from;
        seen.states += e->kind == EVENT_PG_SYNCED && proc_id_eq(e->peer, sides.other) &&
                       e->at.us >= history_fault(h)->from;
        seen.activations += e->kind == EVENT_PG_ACTIVE && e->at.us >= history_fault(h)->from;
    }

    bool stands_by = seen.providers > 0 && seen.states > 0 && taken != HISTORY_FOREVER;
    check_report(ret, check_pass_if(ret, stands_by && seen.activations == 0),
                 "%s opened %llu %s since the failure, was given the state of %s %llu %s, and was "
                 "active %llu %s",
                 topology_name(h->topology, sides.before),
                 COUNTED(seen.providers, "provider", "providers"),
                 topology_name(h->topology, sides.other), COUNTED(seen.states, "time", "times"),
                 COUNTED(seen.activations, "time", "times"));
    check_if_failed(ret, "%llu %s the returned side was active; %s; %s; %s",
                    COUNTED(seen.activations, "time", "times"),
                    seen.providers > 0 ? "" : "the returned side opened no provider",
                    seen.states > 0 ? "" : "the returned side was not given the state",
                    taken != HISTORY_FOREVER ? "" : "the other side never took over");
}

/* The first process of the PG pair that `side` belongs to; none if it is no PG side. */
static struct proc_id first_side(const struct topology *t, struct proc_id side)
{
    const struct topology_proc *own = topology_proc_of(t, side);
    for (uint16_t v = 1; own != NULL && v <= t->procs_n; v++) {
        if (t->procs[v - 1].kind == PROC_PG && t->procs[v - 1].pair == own->pair) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

void promise_pg_stays(const struct history *h, struct check_result *ret)
{
    int64_t back = incident_returned(h, ret);
    if (back < 0 || incident_both_sides_down(h, ret)) {
        return;
    }

    struct proc_id active_of[PROCS_MAX + 1] = {{0}}; /* by the first side of each pair */
    struct proc_id active = {0};                     /* the side that became active last */
    uint64_t changes = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_PG_ACTIVE) {
            struct proc_id *of_pair = &active_of[first_side(h->topology, e->proc).v];
            changes += e->at.us >= back && !proc_id_eq(e->proc, *of_pair);
            *of_pair = e->proc;
            active = e->proc;
        }
    }

    check_report(ret, check_verdict(ret, proc_id_some(active), changes),
                 "%s is active; %llu %s since the return", topology_name(h->topology, active),
                 COUNTED(changes, "change", "changes"));
}
