#include "cluster/judge/check/invariant/redundancy.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "proto/msg.h"

#include <string.h>

/* What a whole server has. From NEED_LEASE on, that takes a link to another server. */
enum need {
    NEED_CALLMANAGER,
    NEED_CTIMANAGER,
    NEED_VOTE,
    NEED_LEASE,
    NEED_LOG,
    NEED_CONTROLLER,
    NEED_PROVIDER,
    NEED_MONITORS,
    NEED_ACTIVE_SIDE,
    NEED_PARTNER,
    NEEDS
};

static const char *const lack_texts[NEEDS] = {
    [NEED_CALLMANAGER] = "had no CallManager",
    [NEED_CTIMANAGER] = "had no CTI Manager",
    [NEED_VOTE] = "was added again, and was no voter",
    [NEED_LEASE] = "had no lease",
    [NEED_LOG] = "had lost its log, and did not vote yet",
    [NEED_CONTROLLER] = "had no path to the central controller",
    [NEED_PROVIDER] = "had no provider at its CTI Manager",
    [NEED_MONITORS] = "lacked some of its monitors",
    [NEED_ACTIVE_SIDE] = "had no active side in its pair",
    [NEED_PARTNER] = "was not paired with the other controller side"};

struct server {
    uint32_t had, lacks; /* a bit for each need; only one that was met before can come back */
    int64_t since_us[NEEDS];
    uint64_t controllers;   /* to which a PG side has a path */
    uint32_t voters_before; /* how many the cluster had when a fault removed this voter; else 0 */
    const struct event *members; /* by a node's log; NULL if it has named none since its start */
};

struct watch {
    const struct history *h;
    struct server servers[PROCS_MAX + 1];
    struct members members;
    uint64_t active;      /* PG sides */
    int64_t link_lost_us; /* the last time that any process lost a link */
    struct check_example late;
    enum need late_need;
};

/* -- When a server must be whole. -- */

static bool has_leader(const struct history *h, int64_t at)
{
    const struct members members = history_members(h, at);
    PROC_SET_EACH (node, members.voters & proc_set_all(h->topology)) {
        if (expected_service_holds_lease(h, node, at)) {
            return true;
        }
    }
    return false;
}

/* Whether the node is still working through a backlog at `at`: it has just applied a write that
 * another node had left behind an election timeout earlier. With `raft_batch: 2` on a slow link,
 * for example, a replaced node needs many seconds for the log. One that stands still is not. */
static bool is_catching_up(const struct history *h, struct proc_id node, int64_t at)
{
    const struct event *own = history_last(h, EVENT_CONFIG_WRITTEN, node, history_from(h, at + 1));
    if (own == NULL || own->at.us < at - TOLERANCE_APPLY_US) {
        return false;
    }

    const size_t earlier = history_from(h, own->at.us - h->topology->timers.raft_election.us);
    PROC_SET_EACH (id, design_kind(h->topology, PROC_NODE) & ~proc_set_of(node)) {
        const struct event *other = history_last(h, EVENT_CONFIG_WRITTEN, id, earlier);
        if (other != NULL && event_config_written_index(other) > event_config_written_index(own)) {
            return true;
        }
    }
    return false;
}

/* Whether the site's design lets the server meet its need in from..due. A spare serves nobody, and
 * neither does its CTI Manager. Voters that have lost their disks may wait for an operator. */
static bool is_owed(const struct watch *w, struct proc_id id, enum need need, int64_t from,
                    int64_t due)
{
    const struct history *h = w->h;
    const struct topology_proc *p = topology_proc_of(h->topology, id);
    if (!expected_service_is_promised(h, due) || !has_leader(h, from + (due - from) / 2) ||
        !has_leader(h, due)) {
        return false;
    }

    const struct proc_id node = p->kind == PROC_PG ? p->ctimanager_node : id;
    const bool needs_log = need == NEED_VOTE || need == NEED_LOG || need == NEED_PROVIDER;
    if (needs_log &&
        (is_catching_up(h, node, due) || is_catching_up(h, node, due - TOLERANCE_APPLY_US))) {
        return false; /* a promotion that follows the catch-up takes some round trips more */
    }

    if (need == NEED_VOTE) {
        return members_count(w->members.voters) < w->servers[id.v].voters_before;
    }
    if (need == NEED_CONTROLLER || need == NEED_PARTNER) {
        return true;
    }
    return members_of(w->members, node) != MEMBERSHIP_SPARE;
}

/* When the faults that are in place in from..due are undone; `from` if there is none. A removed
 * node that is a standby again is on its way back, although that heal is not yet logged. */
static int64_t undone_us(const struct watch *w, struct proc_id id, int64_t from, int64_t due)
{
    const struct history *h = w->h;
    uint32_t own = DISTURBANCE_ANY;
    if (members_of(w->members, id) == MEMBERSHIP_STANDBY) {
        own &= ~(uint32_t)DISTURBANCE_REMOVED;
    }

    if (history_meddled(h, from, due) ||
        standstill_longest_us(h, from, due) >= h->topology->timers.raft_election.us) {
        return due;
    }
    return max(disturbance_undone_us(h, ~proc_set_of(id), DISTURBANCE_ANY, from, due),
               disturbance_undone_us(h, proc_set_of(id), own, from, due));
}

/* From when a lack is timed. A link that is lost far from any fault may have been cut by another
 * tool, such as the user's firewall, so that lack is timed only from the next fault. */
static int64_t timed_from(const struct watch *w, enum need need, int64_t since)
{
    const struct history *h = w->h;
    const int64_t before = since - h->topology->timers.live_bound.us;
    if (need < NEED_LEASE || w->link_lost_us < before ||
        disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY, before, since)) {
        return since;
    }
    return disturbance_next_change_us(h, since);
}

/* Judge a lack that lasted up to `until`: it may not span a whole bound without a fault. */
static void judge_lack(struct watch *w, struct proc_id id, enum need need, int64_t until)
{
    const struct history *h = w->h;
    const int64_t bound_us = h->topology->timers.live_bound.us;
    int64_t from = timed_from(w, need, w->servers[id.v].since_us[need]);

    for (from = max(from, max(history_fault(h)->from, h->begin_us)); from < until - bound_us;) {
        const int64_t due = from + bound_us + standstill_us(h, from, from + bound_us);
        if (due >= until) {
            return;
        }

        const int64_t undone = undone_us(w, id, from, due);
        if (undone > from) {
            from = undone;
        } else if (history_covers(h, due) && is_owed(w, id, need, from, due)) {
            if (check_note(&w->late, (struct check_example){.at_us = due, .proc = id})) {
                w->late_need = need;
            }
            return;
        } else {
            /* Nothing changes before the next event. */
            from = max(due, h->events[min(history_from(h, due), h->events_n - 1)].at.us);
        }
    }
}

/* -- What each server lacks. -- */

static void set_met(struct watch *w, struct proc_id id, enum need need, bool met, int64_t at)
{
    struct server *s = &w->servers[id.v];
    const uint32_t bit = 1u << need;

    if (met) {
        s->had |= bit;
    }

    if (met && (s->lacks & bit) != 0) {
        judge_lack(w, id, need, at);
        s->lacks &= ~bit;
    } else if (!met && (s->had & ~s->lacks & bit) != 0) {
        s->since_us[need] = at;
        s->lacks |= bit;
    }
}

/* Judge all lacks up to `at`, and time them anew from there. */
static void judge_all(struct watch *w, int64_t at)
{
    PROC_SET_EACH (id, proc_set_all(w->h->topology)) {
        for (enum need need = 0; need < NEEDS; need++) {
            if ((w->servers[id.v].lacks & 1u << need) != 0) {
                judge_lack(w, id, need, at);
                w->servers[id.v].since_us[need] = at;
            }
        }
    }
}

static void set_active(struct watch *w, struct proc_id side, bool active, int64_t at)
{
    const uint64_t pair = design_sides(w->h->topology, side);
    w->active = active ? w->active | proc_set_of(side) : w->active & ~proc_set_of(side);

    PROC_SET_EACH (id, pair) {
        set_met(w, id, NEED_ACTIVE_SIDE, (w->active & pair) != 0, at);
    }
    if (!active) {
        set_met(w, side, NEED_MONITORS, true, at);
    }
}

static void take_start(struct watch *w, const struct event *e)
{
    const struct topology_proc *p = topology_proc_of(w->h->topology, e->proc);
    const bool node = p->kind == PROC_NODE;
    const bool duplex = members_count(design_kind(w->h->topology, PROC_ICM)) > 1;

    set_met(w, e->proc, NEED_CALLMANAGER, !node || !p->callmanager, e->at.us);
    set_met(w, e->proc, NEED_CTIMANAGER, !node || !p->ctimanager, e->at.us);
    set_met(w, e->proc, NEED_LEASE, !node, e->at.us);
    set_met(w, e->proc, NEED_LOG, true, e->at.us); /* until it says that it abstains */
    set_met(w, e->proc, NEED_PARTNER, p->kind != PROC_ICM || !duplex, e->at.us);

    if (p->kind == PROC_PG) {
        w->servers[e->proc.v].controllers = 0;
        set_met(w, e->proc, NEED_CONTROLLER, false, e->at.us);
        set_met(w, e->proc, NEED_PROVIDER, false, e->at.us);
        set_active(w, e->proc, false, e->at.us);
    }
}

static void take_link(struct watch *w, const struct event *e)
{
    struct server *s = &w->servers[e->proc.v];
    if (e->kind == EVENT_LINK_DOWN && history_kind(w->h, e->peer) != PROC_NONE) {
        w->link_lost_us = e->at.us;
    }
    if (history_kind(w->h, e->proc) != PROC_PG ||
        strcmp(e->text, msg_link_name(LINK_CONTROLLER)) != 0) {
        return;
    }

    s->controllers &= ~proc_set_of(e->peer);
    if (e->kind == EVENT_LINK_UP) {
        s->controllers |= proc_set_of(e->peer);
    }
    set_met(w, e->proc, NEED_CONTROLLER, s->controllers != 0, e->at.us);
}

/* The members by the newest entry that a log still has. One that was never committed may be
 * overwritten, or lost with the power. */
static struct members newest_members(const struct watch *w)
{
    const struct event *newest = NULL;
    PROC_SET_EACH (id, design_kind(w->h->topology, PROC_NODE)) {
        const struct event *e = w->servers[id.v].members;
        if (e != NULL && (newest == NULL || e->epoch > newest->epoch)) {
            newest = e;
        }
    }

    if (newest == NULL) {
        return members_first(w->h->topology);
    }
    return (struct members){event_raft_members_voters(newest), event_raft_members_standbys(newest)};
}

/* A change of the members takes a step of its own, so every server gets its whole time again. */
static void take_members(struct watch *w, const struct event *e)
{
    w->servers[e->proc.v].members = e->kind == EVENT_RAFT_MEMBERS ? e : NULL;
    const struct members members = newest_members(w);
    if (members_eq(members, w->members)) {
        return;
    }

    judge_all(w, e->at.us);
    w->members = members;

    PROC_SET_EACH (id, design_kind(w->h->topology, PROC_NODE)) {
        struct server *s = &w->servers[id.v];
        const bool votes = proc_set_has(w->members.voters, id);
        if (votes && (s->lacks & 1u << NEED_VOTE) != 0) {
            s->voters_before = 0;
        }
        set_met(w, id, NEED_VOTE, s->voters_before == 0 || votes, e->at.us);
    }
}

/* A voter that a fault removes must vote again. The heal of a removal that never took place ends
 * that duty. */
static void take_fault(struct watch *w, const struct event *e)
{
    if (fault_row(event_fault(e))->target == FAULT_TARGET_MEMBERS &&
        proc_set_has(w->members.voters, e->peer)) {
        set_met(w, e->peer, NEED_VOTE, true, e->at.us);
        w->servers[e->peer.v].voters_before =
            e->kind == EVENT_FAULT ? members_count(w->members.voters) : 0;
    }
}

static bool is_paired(const struct event *e)
{
    const enum mds_state state = event_mds_state_state(e);
    return state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_PAIRED_DISABLED;
}

static void take(struct watch *w, const struct event *e)
{
    const int64_t at = e->at.us;
    switch ((int)e->kind) {
    case EVENT_PROCESS_START:
        take_start(w, e);
        take_members(w, e);
        break;
    case EVENT_SERVICE_START:
    case EVENT_SERVICE_STOP:
    case EVENT_SERVICE_CRASH:
        set_met(w, e->proc,
                fault_service(e->text) == SERVICE_CTIMANAGER ? NEED_CTIMANAGER : NEED_CALLMANAGER,
                e->kind == EVENT_SERVICE_START, at);
        break;
    case EVENT_LEASE_GOT:
    case EVENT_LEASE_LOST:
        set_met(w, e->proc, NEED_LEASE, e->kind == EVENT_LEASE_GOT, at);
        break;
    case EVENT_ABSTAINS:
        set_met(w, e->proc, NEED_LOG,
                history_kind(w->h, e->proc) != PROC_NODE || !event_abstains_begins(e), at);
        break;
    case EVENT_RAFT_MEMBERS:
        take_members(w, e);
        break;
    case EVENT_LINK_UP:
    case EVENT_LINK_DOWN:
        take_link(w, e);
        break;
    case EVENT_PROVIDER_UP:
    case EVENT_PROVIDER_DOWN:
        set_met(w, e->proc, NEED_PROVIDER, e->kind == EVENT_PROVIDER_UP, at);
        set_met(w, e->proc, NEED_MONITORS, true, at);
        break;
    case EVENT_MONITORS:
        set_met(w, e->proc, NEED_MONITORS, event_monitors_confirmed(e) >= event_monitors_wanted(e),
                at);
        break;
    case EVENT_PG_ACTIVE:
    case EVENT_PG_STANDBY:
        set_active(w, e->proc, e->kind == EVENT_PG_ACTIVE, at);
        break;
    case EVENT_MDS_STATE:
        set_met(w, e->proc, NEED_PARTNER, is_paired(e), at);
        break;
    default:
        break;
    }
}

bool redundancy_report(const struct history *h, struct check_result *ret)
{
    struct watch w = {.h = h, .members = members_first(h->topology), .link_lost_us = INT64_MIN};
    if (h->gaps > 0) {
        return false; /* the missing event may be the one that made a server whole */
    }

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (event_is_fault(e)) {
            take_fault(&w, e);
        } else if (history_kind(h, e->proc) != PROC_NONE) {
            take(&w, e);
        }
    }
    judge_all(&w, h->end_us);

    if (!proc_id_some(w.late.proc)) {
        return false;
    }
    ret->example = w.late;
    check_report(ret, VERDICT_FAIL, "%s %s, although no fault had been in place for %lld ms",
                 topology_name(h->topology, w.late.proc), lack_texts[w.late_need],
                 (long long)(h->topology->timers.live_bound.us / 1000));
    return true;
}
