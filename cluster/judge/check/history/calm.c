#include "cluster/judge/check/history/calm.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/raft_only.h"
#include "proto/msg.h"

#include <stdlib.h>
#include <string.h>

/* -- What serves. -- */

/* The last event of a kind since the process started. A new life begins out of service. */
static const struct event *last_in_life(const struct history *h, enum event_kind kind,
                                        struct proc_id proc, int64_t at)
{
    const struct event *last = history_last(h, kind, proc, history_from(h, at + 1));
    const struct event *start = history_last(h, EVENT_PROCESS_START, proc, history_from(h, at + 1));
    return last != NULL && (start == NULL || start < last) ? last : NULL;
}

static bool has_router(const struct history *h, int64_t at)
{
    const uint64_t routers = design_kind(h->topology, PROC_ICM);
    PROC_SET_EACH (router, routers) {
        const struct event *e = last_in_life(h, EVENT_MDS_STATE, router, at);
        const bool single = routers == proc_set_of(router);
        const bool serves = e != NULL && event_mds_state_state(e) != MDS_STATE_ISOLATED_DISABLED;
        if (history_up(h, router, SERVICE_NONE, at) && (single || serves)) {
            return true;
        }
    }
    return false;
}

/* Whether the side's pair needs no desktop server, or all of them that run are in service. */
static bool has_desktops(const struct history *h, struct proc_id side, int64_t at)
{
    const uint64_t servers =
        design_desktop_servers(h->topology, topology_proc_of(h->topology, side)->pair);
    bool served = servers == 0;

    PROC_SET_EACH (server, servers) {
        const struct event *e = last_in_life(h, EVENT_DESKTOP_SERVER, server, at);
        if (!history_up(h, server, SERVICE_NONE, at)) {
            continue;
        }
        if (e == NULL || !proc_id_eq(e->peer, side)) {
            return false;
        }
        served = true;
    }
    return served;
}

static void find_servers(const struct history *h, struct calm_period *p)
{
    PROC_SET_EACH (node, design_kind(h->topology, PROC_NODE)) {
        if (history_up(h, node, SERVICE_CALLMANAGER, p->from) &&
            expected_service_holds_lease(h, node, p->from)) {
            p->nodes |= proc_set_of(node);
        }
    }
    if (!has_router(h, p->from)) {
        return;
    }

    PROC_SET_EACH (side, design_kind(h->topology, PROC_PG)) {
        const struct proc_id manager = topology_proc_of(h->topology, side)->ctimanager_node;
        if (expected_service_is_active(h, side, p->from) && proc_set_has(p->nodes, manager) &&
            history_up(h, manager, SERVICE_CTIMANAGER, p->from) && has_desktops(h, side, p->from)) {
            p->sides |= proc_set_of(side);
        }
    }
}

static bool logs_acts(const struct history *h, int64_t at)
{
    PROC_SET_EACH (fleet, design_kind(h->topology, PROC_FLEET)) {
        if (last_in_life(h, EVENT_ACTS_LOGGED, fleet, at) == NULL) {
            return false;
        }
    }
    return true;
}

/* -- What ends a calm period. -- */

static bool is_route_point(const struct history *h, struct device_id device)
{
    struct device_info info;
    return topology_device_place(h->topology, device, &info) &&
           info.kind == DEVICE_KIND_ROUTE_POINT;
}

static bool is_unrest(const struct history *h, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_LINK_UP:
    case EVENT_LINK_DOWN:
    case EVENT_LINK_STALLED:
    case EVENT_LINK_RESUMED:
        return strcmp(e->text, msg_link_name(LINK_OPERATOR)) != 0;
    case EVENT_OWNER_CHANGED:
    case EVENT_CLAIMED:
        return is_route_point(h, e->device);
    case EVENT_DEVICE_LOST:
        return e->reason == REASON_ORDERED; /* the step `register`; its node may still ring it */
    case EVENT_LOOP_LATE:
        return event_loop_late_late(e) > TOLERANCE_TRANSIT_US;
    case EVENT_LEASE_GOT:
    case EVENT_LEASE_LOST:
    case EVENT_RAFT_SERVING:
    case EVENT_RAFT_MEMBERS:
    case EVENT_RAFT_TAMPERED:
    case EVENT_PROVIDER_UP:
    case EVENT_PROVIDER_DOWN:
    case EVENT_PG_GRANTED:
    case EVENT_PG_ACTIVE:
    case EVENT_PG_STANDBY:
    case EVENT_PG_HANDING_OVER:
    case EVENT_MDS_STATE:
    case EVENT_DESKTOP_SERVER:
        return true;
    default:
        return false;
    }
}

/* A time that is not calm. */
struct unrest {
    int64_t from, until;
};

struct unrests {
    struct unrest *at;
    size_t n;
};

static void add(struct unrests *all, int64_t from, int64_t until)
{
    all->at[all->n++] = (struct unrest){from, until};
}

/* A process that was late only has to read what has waited for it. */
static void add_event(const struct event *e, struct unrests *all)
{
    if (e->kind == EVENT_LOOP_LATE) {
        add(all, e->at.us - event_loop_late_late(e), e->at.us + TOLERANCE_BACKLOG_US);
    } else if (e->kind == EVENT_RAFT_TAMPERED) {
        add(all, e->at.us, e->at.us + event_raft_tampered_due_in(e) + TOLERANCE_CALM_US);
    } else {
        add(all, e->at.us, e->at.us + TOLERANCE_CALM_US);
    }
}

/* Others notice at once that a process has ended, but silence only after their timeouts. Without
 * its fleet, a run has no witness. */
static void add_outage(const struct history *h, const struct history_outage *o, struct unrests *all)
{
    const enum fault_notice notice = fault_row(o->fault)->notice;
    const bool at_once = notice == FAULT_NOTICE_CLOSED || notice == FAULT_NOTICE_FAREWELL;
    const int64_t settle_us = at_once ? TOLERANCE_CALM_US : h->topology->timers.live_bound.us;
    const int64_t over = history_plus(o->until, settle_us);

    if (o->degraded || history_kind(h, o->proc) == PROC_FLEET) {
        add(all, o->from, over);
    } else {
        add(all, o->from, o->from + settle_us);
        add(all, o->until, over);
    }
}

static int by_start(const void *a, const void *b)
{
    return compare(((const struct unrest *)a)->from, ((const struct unrest *)b)->from);
}

/* Returns them in order of start. The last is the end of the history. */
static struct unrests find_unrests(const struct history *h)
{
    /* Counting them first would take longer, and the unused pages are never touched. */
    const size_t most = 2 * (size_t)h->outages_n + 1 + h->events_n;
    struct unrests all = {.at = memory_bytes(most * sizeof *all.at)};

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        /* A process that is unplugged keeps logging, and disturbs nobody. */
        if (is_unrest(h, e) && history_up(h, e->proc, SERVICE_NONE, e->at.us)) {
            add_event(e, &all);
        }
    }
    for (HISTORY_OUTAGES(i, h, INT64_MIN, HISTORY_FOREVER)) {
        add_outage(h, &h->outages[i], &all);
    }
    add(&all, h->end_us, HISTORY_FOREVER);

    qsort(all.at, all.n, sizeof *all.at, by_start);
    return all;
}

/* An exercise has no service that would log its revision, and no people. */
static bool shows_calm(const struct history *h, int64_t at)
{
    return h->gaps == 0 && h->lines_gone == 0 &&
           (raft_only(h->topology) || revision_holds(h, REVISION_1_3, at));
}

void calm_find(const struct history *h, struct calm *ret_calm)
{
    const struct unrests all = find_unrests(h);
    const int64_t margin_us = 2 * history_clock_margin_us(h);
    *ret_calm = (struct calm){.h = h, .periods = memory_new(all.n, sizeof(struct calm_period))};
    ret_calm->logged = shows_calm(h, h->end_us);

    int64_t since = h->begin_us + TOLERANCE_CALM_US;
    for (size_t i = 0; i < all.n; i++) {
        struct calm_period p = {.from = history_plus(since, margin_us),
                                .until = all.at[i].from - margin_us};
        if (p.from < p.until && shows_calm(h, p.from)) {
            find_servers(h, &p);
            p.acts = logs_acts(h, p.from);
            ret_calm->periods[ret_calm->n++] = p;
        }
        since = max(since, all.at[i].until);
    }

    free(all.at);
}

void calm_free(struct calm *calm)
{
    free(calm->periods);
    *calm = (struct calm){.n = 0};
}

/* -- Questions. -- */

const struct calm_period *calm_after(const struct calm *calm, int64_t at)
{
    size_t low = 0;
    size_t high = calm->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (calm->periods[middle].until <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return &calm->periods[low];
}

const struct calm_period *calm_during(const struct calm *calm, int64_t from, int64_t until)
{
    const struct calm_period *p = calm_after(calm, from);
    return p < calm->periods + calm->n && p->from <= from && until <= p->until ? p : NULL;
}

enum excuse calm_excuse(const struct calm *calm, int64_t from, int64_t until)
{
    const struct history *h = calm->h;
    if (calm_during(calm, from, until) != NULL) {
        return EXCUSE_NONE;
    }
    if (!calm->logged) {
        return EXCUSE_UNLOGGED;
    }

    const uint32_t shut_down = DISTURBANCE_ANY | DISTURBANCE_IF_NO_FAULT | DISTURBANCE_IF_LASTING;
    if (until >= h->end_us ||
        disturbance_in(h, design_kind(h->topology, PROC_FLEET), shut_down, from, until)) {
        return EXCUSE_RUN_ENDED;
    }

    const enum excuse fault =
        disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_DEGRADED, from, until);
    return fault != EXCUSE_NONE ? fault : EXCUSE_RECOVERING;
}

enum excuse calm_excuse_device(const struct calm *calm, struct device_id device, int64_t from,
                               int64_t until)
{
    const struct calm_period *p = calm_during(calm, from, until);
    if (p == NULL) {
        return calm_excuse(calm, from, until);
    }
    if (calm_serves(calm, p, device, from, until)) {
        return EXCUSE_NONE;
    }
    return sip_history_is(calm->h, device) ? EXCUSE_OUTSIDER : EXCUSE_MOVED;
}

bool calm_serves(const struct calm *calm, const struct calm_period *period, struct device_id device,
                 int64_t from, int64_t until)
{
    const struct history *h = calm->h;
    struct device_info info;
    if (!topology_device_place(h->topology, device, &info) || info.sip) {
        return false;
    }

    if (info.kind == DEVICE_KIND_ROUTE_POINT) {
        return proc_set_has(period->nodes, history_owner(h, device, from));
    }
    if (info.trunk) {
        return (design_members(h->topology, info.group) & period->nodes) != 0;
    }

    /* The other nodes hear of a move a little later than the device. */
    const int64_t before = from - TOLERANCE_TRANSIT_US;
    return proc_set_has(period->nodes, history_server(h, device, before)) &&
           history_moves(h, device, before) == history_moves(h, device, until);
}

bool calm_has_pair(const struct calm *calm, const struct calm_period *period, uint32_t pair)
{
    return (design_pair(calm->h->topology, pair) & period->sides) != 0;
}
