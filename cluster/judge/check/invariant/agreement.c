#include "cluster/judge/check/invariant/agreement.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <stdarg.h>
#include <stdio.h>

#define TOO_SOON "the run ended too soon after a move or a fault to see if all agree"

__attribute__((format(printf, 2, 3))) static void blame(struct agreement *a, const char *format,
                                                        ...)
{
    if (a->wrong++ == 0) {
        va_list args;
        va_start(args, format);
        vsnprintf(a->first, sizeof a->first, format, args);
        va_end(args);
    }
}

static const char *name_of(const struct history *h, struct proc_id node)
{
    return proc_id_some(node) ? topology_name(h->topology, node) : "nobody";
}

/* ---- Removals ---- */

/* Whether the device asked any node for a registration after the one that it has at `at`. */
static bool asked_again(const struct history *h, struct device_id id, int64_t since, int64_t at)
{
    EVENTS_EACH (e, history_during(h, history_device_events(h, id), since + 1, at)) {
        if (e->kind == EVENT_REGISTER_SENT) {
            return true;
        }
    }
    return false;
}

/* Whether the registry had a cause to take the device from its node at `at`: the device had left,
 * or the node or the fleet had trouble. */
static bool removal_has_cause(const struct history *h, const struct device_info *info,
                              struct device_id id, const struct event *removal)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t at = removal->at.us + history_clock_error_us(h, removal->proc, removal->at.us) +
                       history_clock_error_us(h, info->fleet, removal->at.us);
    const int64_t from = at - topology_silence(h->topology).us - t->live_bound.us;
    const struct history_move *last = history_last_move(h, id, at);

    if (last == NULL || !proc_id_some(last->node) || last->epoch + 1 != removal->epoch ||
        asked_again(h, id, last->at, at)) {
        return true;
    }
    return connectivity_hindered(h, last->node, info->fleet, from, at) ||
           connectivity_hindered(h, info->fleet, last->node, from, at) ||
           history_lacked_lease(h, last->node, from, at + t->node_down_after.us);
}

static void judge_removals(const struct history *h, const struct device_info *info,
                           struct device_id id, struct agreement *a)
{
    const struct event *e = NULL;
    uint32_t newest = 0;

    for (uint32_t i = 0; (e = history_owner_change(h, id, i)) != NULL; i++) {
        const bool removes = e->epoch > newest && !proc_id_some(e->peer);
        newest = max(newest, e->epoch);
        if (!removes || !history_covers(h, e->at.us)) {
            continue;
        }

        a->cases.judged++;
        if (!removal_has_cause(h, info, id, e)) {
            char device[CHECK_DEVICE_LEN];
            blame(a, "the registry took %s from %s at %+.3f s, although nothing had failed",
                  check_device_text(h, id, device), name_of(h, history_server(h, id, e->at.us)),
                  (double)(e->at.us - h->begin_us) / 1e6);
        }
    }
}

/* ---- The end of the run ---- */

/* A fleet is stopped at the end of a run, so that it logs its open legs. Its devices are judged as
 * they were just before. */
static int64_t end_of(const struct history *h, struct proc_id fleet)
{
    const struct history_outage *stop = disturbance_first(
        h, proc_set_of(fleet), DISTURBANCE_ANY | DISTURBANCE_IF_NO_FAULT, h->end_us, h->end_us);
    return stop != NULL ? stop->from - 1 : h->end_us;
}

/* Whether all must know by `end` where the device is: it has a node, has not asked for another, and
 * neither that node nor its fleet has had a fault of late. */
static bool has_settled(const struct history *h, const struct device_info *info,
                        struct device_id id, int64_t end)
{
    const struct history_move *last = history_last_move(h, id, end);
    if (last == NULL || !proc_id_some(last->node)) {
        return false;
    }

    const int64_t error_us =
        history_clock_error_us(h, info->fleet, end) + history_clock_error_us(h, last->node, end);
    if (last->at + error_us >= end || asked_again(h, id, last->at, end)) {
        return false; /* a registration may still be under way */
    }

    return history_healthy(h, info->fleet, end, end) && history_healthy(h, last->node, end, end) &&
           !history_lacked_lease(h, last->node, end - h->topology->timers.node_down_after.us, end);
}

/* Under `islands` the registry follows the nodes' claims, which ISL-2 judges. */
static void judge_end(const struct history *h, struct device_id id, int64_t end,
                      struct agreement *a)
{
    const struct history_move *last = history_last_move(h, id, end);
    const struct history_owned *owned = history_owned(h, id, end);
    const bool islands = topology_has_islands(h->topology);
    const struct proc_id owner = history_owner(h, id, end);
    char device[CHECK_DEVICE_LEN];

    if (!proc_id_eq(owner, last->node)) {
        blame(a, "at the end %s is at %s, but its %s is %s", check_device_text(h, id, device),
              name_of(h, last->node), islands ? "serving node" : "owner in the registry",
              name_of(h, owner));
        return;
    }
    if (!islands && owned->epoch != last->epoch) {
        blame(a, "at the end %s has epoch %u, but the registry has epoch %u",
              check_device_text(h, id, device), last->epoch, owned->epoch);
    }
}

/* The highest index that any replica had applied by `at`. */
static int64_t committed_by(const struct history *h, int64_t at)
{
    int64_t index = 0;
    for (const struct event *e = h->events; e < h->events + history_from(h, at); e++) {
        if (e->kind == EVENT_OWNER_CHANGED) {
            index = max(index, event_applied_index(e));
        }
    }
    return index;
}

/* The highest index that the node has applied since its last start, by entry or by snapshot. */
static int64_t applied_at_end(const struct history *h, struct proc_id node)
{
    static const enum event_kind kinds[] = {EVENT_OWNER_CHANGED, EVENT_RAFT_SNAPSHOT,
                                            EVENT_STATE_HASH};
    const struct event *start = history_last(h, EVENT_PROCESS_START, node, h->events_n);
    int64_t index = 0;

    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        const struct event *e = history_last(h, kinds[k], node, h->events_n);
        if (e != NULL && (start == NULL || e > start)) {
            index = max(index, event_applied_index(e));
        }
    }
    return index;
}

static void judge_replicas(const struct history *h, struct agreement *a)
{
    const struct members members = history_members(h, h->end_us);
    const int64_t since = h->end_us - h->topology->timers.live_bound.us;
    const int64_t committed = committed_by(h, since);

    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        if (history_kind(h, node) != PROC_NODE || members_of(members, node) == MEMBERSHIP_SPARE ||
            members_of(history_members(h, since), node) == MEMBERSHIP_SPARE) {
            continue;
        }
        if (!history_healthy(h, node, h->end_us, h->end_us)) {
            cases_excuse(&a->cases, 1, TOO_SOON);
            continue;
        }

        a->cases.judged++;
        if (applied_at_end(h, node) < committed) {
            blame(a, "at the end %s has applied the registry up to entry %lld of %lld",
                  name_of(h, node), (long long)applied_at_end(h, node), (long long)committed);
        }
    }
}

void agreement_find(const struct history *h, struct agreement *ret)
{
    const bool at_end = history_covers(h, h->end_us);
    const bool commits = history_majority(h, h->end_us, h->end_us);
    *ret = (struct agreement){.wrong = 0};

    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        struct device_info info;
        if (!topology_device_place(h->topology, id, &info) || info.sip || info.trunk ||
            info.kind == DEVICE_KIND_ROUTE_POINT) {
            continue;
        }

        if (!topology_has_islands(h->topology)) {
            judge_removals(h, &info, id, ret);
        }

        const int64_t end = end_of(h, info.fleet);
        if (at_end && commits && has_settled(h, &info, id, end)) {
            ret->cases.judged++;
            judge_end(h, id, end, ret);
        } else if (at_end) {
            cases_excuse(&ret->cases, 1, TOO_SOON);
        }
    }

    if (at_end && commits) {
        judge_replicas(h, ret);
    }
}
