#include "cluster/judge/check/invariant/redundancy.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/whole.h"
#include "proto/msg.h"

#include <string.h>

/* Beside the needs of whole.h, a voter that a fault has removed must vote again. */
enum { NEED_VOTE = WHOLE_NEEDS, NEEDS };

static const char *const lack_texts[NEEDS] = {
    [WHOLE_CALLMANAGER] = "had no CallManager",
    [WHOLE_CTIMANAGER] = "had no CTI Manager",
    [NEED_VOTE] = "was added again, and was no voter",
    [WHOLE_LEASE] = "had no lease",
    [WHOLE_LOG] = "had lost its log, and did not vote yet",
    [WHOLE_CONTROLLER] = "had no path to the central controller",
    [WHOLE_PROVIDER] = "had no provider at its CTI Manager",
    [WHOLE_MONITORS] = "lacked some of its monitors",
    [WHOLE_ACTIVE_SIDE] = "had no active side in its pair",
    [WHOLE_PARTNER] = "was not paired with the other controller side"};

struct server {
    struct whole_facts facts;
    uint32_t had, lacks; /* a bit for each need; only one that was met before can come back */
    int64_t since_us[NEEDS];
    const char *excuses[NEEDS]; /* why a lack was not judged, so far; else NULL */
    uint64_t controllers;       /* to which a PG side has a path */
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
    unsigned late_need;
    struct cases *cases; /* each lack is one */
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

/* Whether the site's design asks for the need. */
static bool is_needed(const struct watch *w, struct proc_id id, unsigned need)
{
    if (need == NEED_VOTE) {
        return members_count(w->members.voters) < w->servers[id.v].voters_before;
    }
    return (whole_needs(w->h->topology, w->members, id) & WHOLE_BIT(need)) != 0;
}

/* Why the server could not meet its need in from..due, although no fault was in place; or NULL. */
static const char *excuse_of(const struct history *h, struct proc_id id, unsigned need,
                             int64_t from, int64_t due)
{
    if (!expected_service_is_promised(h, due)) {
        return cases_reason(EXCUSE_UNLOGGED);
    }

    /* Voters that have lost their disks may wait for an operator. */
    if (!has_leader(h, from + (due - from) / 2) || !has_leader(h, due)) {
        return "a server was not whole while Raft had no leader";
    }

    /* A node that is added starts its services only when it reaches the entry that adds it. A
     * promotion that follows the catch-up takes some round trips more. */
    const struct topology_proc *p = topology_proc_of(h->topology, id);
    const struct proc_id node = p->kind == PROC_PG ? p->ctimanager_node : id;
    const bool needs_log = p->kind == PROC_NODE || need == WHOLE_PROVIDER;
    if (needs_log && expected_service_catches_up(h, node, due - TOLERANCE_APPLY_US, due)) {
        return "a server was not whole while its node was catching up";
    }
    return NULL;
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

    return max(disturbance_undone_us(h, ~proc_set_of(id), DISTURBANCE_ANY, from, due),
               disturbance_undone_us(h, proc_set_of(id), own, from, due));
}

/* From when a lack is timed. A link that is lost far from any fault may have been cut by another
 * tool, such as the user's firewall, so that lack is timed only from the next fault. */
static int64_t timed_from(const struct watch *w, unsigned need, int64_t since)
{
    const struct history *h = w->h;
    const int64_t before = since - h->topology->timers.live_bound.us;
    if (need < WHOLE_LEASE || need == NEED_VOTE || w->link_lost_us < before ||
        disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY, before, since)) {
        return since;
    }
    return disturbance_next_change_us(h, since);
}

/* Why the bound of a lack begins anew at `due`, although it is no fault; or NULL. */
static const char *interruption_of(const struct history *h, int64_t from, int64_t due)
{
    if (history_meddled(h, from, due)) {
        return cases_reason(EXCUSE_OUTSIDER);
    }
    if (standstill_longest_us(h, from, due) >= h->topology->timers.raft_election.us) {
        return "a server was not whole while the machine stood still";
    }
    return NULL;
}

/* Judge a lack that lasted up to `until`: it may not span a whole bound without a fault. */
static void judge_lack(struct watch *w, struct proc_id id, unsigned need, int64_t until)
{
    const struct history *h = w->h;
    struct server *s = &w->servers[id.v];
    const int64_t bound_us = h->topology->timers.live_bound.us;
    const int64_t first = max(s->since_us[need], max(history_fault(h)->from, h->begin_us));
    int64_t from = max(first, timed_from(w, need, s->since_us[need]));
    if (!is_needed(w, id, need)) {
        return;
    }
    if (min(from, until) - first > bound_us) {
        s->excuses[need] = "a server lost a link far from any fault";
    }

    while (from < until - bound_us) {
        const int64_t due = from + bound_us + standstill_us(h, from, from + bound_us);
        if (due >= until) {
            return;
        }

        const char *excuse = interruption_of(h, from, due);
        const int64_t undone = excuse != NULL ? due : undone_us(w, id, from, due);
        if (undone > from) {
            from = undone;
        } else {
            excuse = excuse_of(h, id, need, from, due);
            if (excuse == NULL && history_covers(h, due)) {
                if (check_note(&w->late, (struct check_example){.at_us = due, .proc = id})) {
                    w->late_need = need;
                }
                return;
            }

            /* Nothing changes before the next event. */
            from = max(due, h->events[min(history_from(h, due), h->events_n - 1)].at.us);
        }

        if (excuse != NULL) {
            s->excuses[need] = excuse;
        }
    }
}

/* Count a lack that is over at `at`. One that ended before the first fault is no case. */
static void count_lack(struct watch *w, struct proc_id id, unsigned need, int64_t at)
{
    struct server *s = &w->servers[id.v];
    const bool is_case = s->excuses[need] != NULL || is_needed(w, id, need);

    if (is_case && at > history_fault(w->h)->from && history_covers(w->h, at)) {
        w->cases->judged += s->excuses[need] == NULL;
        cases_excuse(w->cases, s->excuses[need] != NULL, s->excuses[need]);
    }
    s->excuses[need] = NULL;
}

/* -- What each server lacks. -- */

static void set_met(struct watch *w, struct proc_id id, unsigned need, bool met, int64_t at)
{
    struct server *s = &w->servers[id.v];
    const uint32_t bit = 1u << need;

    if (met) {
        s->had |= bit;
    }

    if (met && (s->lacks & bit) != 0) {
        judge_lack(w, id, need, at);
        count_lack(w, id, need, at);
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
        for (unsigned need = 0; need < NEEDS; need++) {
            if ((w->servers[id.v].lacks & 1u << need) != 0) {
                judge_lack(w, id, need, at);
                w->servers[id.v].since_us[need] = at;
            }
        }
    }
}

/* Bring the server's lacks up to date with its facts. */
static void review(struct watch *w, struct proc_id id, int64_t at)
{
    const uint32_t met = whole_met(&w->servers[id.v].facts);
    for (unsigned need = 0; need < WHOLE_NEEDS; need++) {
        set_met(w, id, need, (met & WHOLE_BIT(need)) != 0, at);
    }
}

static void set_active(struct watch *w, struct proc_id side, bool active, int64_t at)
{
    const uint64_t pair = design_sides(w->h->topology, side);
    struct whole_facts *facts = &w->servers[side.v].facts;
    w->active = active ? w->active | proc_set_of(side) : w->active & ~proc_set_of(side);
    facts->lacks_monitors = facts->lacks_monitors && active;

    PROC_SET_EACH (id, pair) {
        w->servers[id.v].facts.pair_active = (w->active & pair) != 0;
        review(w, id, at);
    }
}

static void take_start(struct watch *w, const struct event *e)
{
    struct server *s = &w->servers[e->proc.v];
    const bool duplex = members_count(design_kind(w->h->topology, PROC_ICM)) > 1;

    s->facts = (struct whole_facts){.mds = duplex ? MDS_STATE_ISOLATED_DISABLED : MDS_STATE_NONE};
    s->controllers = 0;
    if (history_kind(w->h, e->proc) == PROC_PG) {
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
    s->facts.controller = s->controllers != 0;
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

/* Returns whether the event tells a fact about its server. */
static bool take_fact(struct watch *w, const struct event *e)
{
    struct whole_facts *facts = &w->servers[e->proc.v].facts;

    switch ((int)e->kind) {
    case EVENT_PROCESS_START:
        take_start(w, e);
        return true;
    case EVENT_SERVICE_START:
    case EVENT_SERVICE_STOP:
    case EVENT_SERVICE_CRASH:
        if (fault_service(e->text) == SERVICE_CTIMANAGER) {
            facts->ctimanager = e->kind == EVENT_SERVICE_START;
        } else {
            facts->callmanager = e->kind == EVENT_SERVICE_START;
        }
        return true;
    case EVENT_LEASE_GOT:
    case EVENT_LEASE_LOST:
        facts->lease = e->kind == EVENT_LEASE_GOT;
        return true;
    case EVENT_ABSTAINS:
        facts->abstains = event_abstains_begins(e);
        return true;
    case EVENT_LINK_UP:
    case EVENT_LINK_DOWN:
        take_link(w, e);
        return true;
    case EVENT_PROVIDER_UP:
    case EVENT_PROVIDER_DOWN:
        facts->provider = e->kind == EVENT_PROVIDER_UP;
        facts->lacks_monitors = false;
        return true;
    case EVENT_MONITORS:
        facts->lacks_monitors = event_monitors_confirmed(e) < event_monitors_wanted(e);
        return true;
    case EVENT_PG_ACTIVE:
    case EVENT_PG_STANDBY:
        set_active(w, e->proc, e->kind == EVENT_PG_ACTIVE, e->at.us);
        return true;
    case EVENT_MDS_STATE:
        facts->mds = event_mds_state_state(e);
        return true;
    default:
        return false;
    }
}

static void take(struct watch *w, const struct event *e)
{
    if (take_fact(w, e)) {
        review(w, e->proc, e->at.us);
    }
    if (e->kind == EVENT_PROCESS_START || e->kind == EVENT_RAFT_MEMBERS) {
        take_members(w, e);
    }
}

/* Judge and count the lacks that remain at the end. */
static void finish(struct watch *w)
{
    PROC_SET_EACH (id, proc_set_all(w->h->topology)) {
        for (unsigned need = 0; need < NEEDS; need++) {
            set_met(w, id, need, true, w->h->end_us);
        }
    }
}

bool redundancy_report(const struct history *h, struct check_result *ret)
{
    struct watch w = {.h = h,
                      .members = members_first(h->topology),
                      .link_lost_us = INT64_MIN,
                      .cases = &ret->cases};

    /* The missing event may be the one that made a server whole. */
    if (h->gaps > 0) {
        (void)cases_skip(&ret->cases, EXCUSE_UNLOGGED);
        return false;
    }

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (event_is_fault(e)) {
            take_fault(&w, e);
        } else if (history_kind(h, e->proc) != PROC_NONE) {
            take(&w, e);
        }
    }
    finish(&w);

    if (!proc_id_some(w.late.proc)) {
        return false;
    }
    ret->example = w.late;
    check_report(ret, VERDICT_FAIL, "%s %s, although no fault had been in place for %lld ms",
                 topology_name(h->topology, w.late.proc), lack_texts[w.late_need],
                 (long long)(h->topology->timers.live_bound.us / 1000));
    return true;
}
