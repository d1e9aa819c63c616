#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

/* Since when the phone has had no CallManager at `at`; FOREVER if it has one. */
static int64_t lost_since(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t n = history_moves(h, device, at);
    const struct history_move *last = history_last_move(h, device, at);

    /* Consecutive losses are failed retries; go back to the first. */
    for (; n > 1 && !proc_id_some(last->node) && !proc_id_some(last[-1].node); n--) {
        last--;
    }
    return last != NULL && !proc_id_some(last->node) ? last->at : HISTORY_FOREVER;
}

/* Whether the registry still listed the phone shortly before `at`, or a node of the router's side
 * may not have heard otherwise. */
static bool was_listed(const struct history *h, struct device_id device, int64_t lost, int64_t at)
{
    if (history_majority(h, lost, at)) {
        return false;
    }

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind == PROC_PG && history_up(h, p->ctimanager_node, SERVICE_NONE, at) &&
            history_lacked_lease(h, p->ctimanager_node, at - TOLERANCE_PHONE_NEWS_US, at)) {
            return true;
        }
    }
    return proc_id_some(history_owner(h, device, at - TOLERANCE_PHONE_NEWS_US));
}

/* Whether the phone's node had lost its link to the fleet, and still waited for the phone to come
 * back (docs/development/protocol/station.md). The node looks for expired phones twice in a
 * keepalive. */
static bool had_grace(const struct history *h, struct device_id device, int64_t at)
{
    const struct topology *t = h->topology;
    const struct proc_id owner = history_owner(h, device, at);
    if (!proc_id_some(owner)) {
        return false;
    }

    const struct event *down =
        connectivity_last_event(h, EVENT_LINK_DOWN, owner, t->phones[device.v - 1].fleet,
                                LINK_STATION, history_from(h, at + TOLERANCE_PHONE_NEWS_US));
    const int64_t grace_us = topology_expiry(t, device).us + t->timers.phone_keepalive.us / 2;
    return down != NULL && down->at.us >= awake_start(h, owner, at, grace_us);
}

/* Whether the router has just woken from a hang that began before it could hear of the loss. It
 * first answers the requests that waited, from what it knew then. */
static bool has_just_woken(const struct history *h, const struct event *routed, int64_t lost)
{
    const int64_t at = routed->at.us;
    const struct history_outage *hang = disturbance_first(
        h, proc_set_of(routed->proc), DISTURBANCE_SILENT, at - TOLERANCE_BACKLOG_US, at);
    return hang != NULL && hang->from <= lost + TOLERANCE_PHONE_NEWS_US &&
           hang->until < at + TOLERANCE_BACKLOG_US;
}

/* The last grant to a side of the agent's pair before the route; NULL if there is none. */
static const struct event *last_grant(const struct history *h, const struct event *routed)
{
    struct agent_info agent;
    if (!topology_agent_by_device(h->topology, routed->device, &agent)) {
        return NULL;
    }

    const struct event *last = NULL;
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind != PROC_PG || p->pair != agent.pair) {
            continue;
        }

        const struct event *e = history_last(h, EVENT_PG_GRANTED, id, (size_t)(routed - h->events));
        if (e != NULL && (last == NULL || e > last)) {
            last = e;
        }
    }
    return last;
}

/* When a CTI Manager could first report the loss: once the registry had recorded it. */
static int64_t reportable_since(const struct history *h, struct device_id device, int64_t lost,
                                int64_t at)
{
    const struct event *change = history_owner_given(h, device, at);
    if (change == NULL || proc_id_some(history_owner(h, device, at))) {
        return lost;
    }
    return max(lost, change->at.us);
}

/* Since when the side's link to a controller side has been stalled at `at`, if the controller
 * side has not had to give it up; or FOREVER. */
static int64_t path_stalled_since(const struct history *h, struct proc_id side, int64_t at)
{
    const int64_t timeout_us = timeouts_mesh_us(&h->topology->timers);
    int64_t since = HISTORY_FOREVER;
    PROC_SET_EACH (router, design_kind(h->topology, PROC_ICM)) {
        const int64_t stalled = connectivity_stalled_since(h, side, router, LINK_CONTROLLER, at);
        if (stalled >= awake_start(h, router, at, timeout_us)) {
            since = min(since, stalled);
        }
    }
    return since;
}

/* Since when a link has held up all news on its way from the CTI Manager through the side to the
 * router, without having to time out by `at`; or FOREVER. */
static int64_t news_held_since(const struct history *h, struct proc_id side, int64_t at)
{
    const int64_t due = awake_start(h, side, at, timeouts_jtapi_us(&h->topology->timers));
    const int64_t silent = connectivity_manager_silent_since(h, side, due, at);
    return min(silent >= due ? silent : HISTORY_FOREVER, path_stalled_since(h, side, at));
}

/* Whether a link of the agent's PG side fell silent before it could carry the news of the loss. A
 * link that resumes delivers its backlog in order, so earlier route requests overtake that news. */
static bool side_was_cut_off(const struct history *h, const struct event *routed, int64_t lost)
{
    const struct event *grant = last_grant(h, routed);
    if (grant == NULL) {
        return false;
    }

    const int64_t at = routed->at.us;
    const struct proc_id side = grant->peer;
    const struct event *gave_up =
        history_next(h, EVENT_PG_STANDBY, side, (size_t)(grant - h->events));
    if (gave_up != NULL && gave_up->at.us < at - TOLERANCE_BACKLOG_US) {
        return false;
    }

    const int64_t held =
        min(news_held_since(h, side, at), news_held_since(h, side, at - TOLERANCE_BACKLOG_US));
    return held <= reportable_since(h, routed->device, lost, at) + TOLERANCE_PHONE_NEWS_US;
}

/* Why the router could not know that the phone was lost since `lost`; NULL if it had to. A
 * late request of the phone can make the registry list it (docs/development/protocol/station.md).
 * In an island a node may still claim the phone, as one does that returns from a hang. */
static const char *why_unknown(const struct history *h, const struct event *routed, int64_t lost)
{
    const struct device_id device = routed->device;
    const int64_t at = routed->at.us;

    if (at - lost <= TOLERANCE_PHONE_NEWS_US) {
        return "the phone had been lost for less than 1.5 s";
    }
    if (was_listed(h, device, lost, at)) {
        return "without a majority, the registry could not record the loss of the phone";
    }
    if (history_missed_ack(h, device, at) ||
        proc_id_some(island_claims_owner(h, device, at - TOLERANCE_PHONE_NEWS_US))) {
        return "a node served the phone, which did not know it";
    }
    if (has_just_woken(h, routed, lost)) {
        return "the controller had hung since the phone was lost";
    }
    if (side_was_cut_off(h, routed, lost)) {
        return "a link fell silent before it could carry the news that the phone was lost";
    }
    if (had_grace(h, device, at - TOLERANCE_PHONE_NEWS_US)) {
        return "its node had lost the link to the phone, and still waited for it";
    }
    return NULL;
}

/* The earliest time of a cause for a logout that `side` makes at `at`. Time in which the pair had
 * no active side does not count, because no side could log an agent out. */
static int64_t cause_since(const struct history *h, struct proc_id side, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    struct history_span span = {0};
    int64_t since = at;
    if (p != NULL) {
        span = history_windows(h, p->pair, h->begin_us, at);
    }

    /* Go back through adjacent windows: a side that gave up before it became active ends one window
     * and begins the next. */
    for (uint32_t i = span.first + span.n; i > span.first; i--) {
        const struct history_window *w = &h->windows[i - 1];
        if (w->until != HISTORY_FOREVER && w->until + TOLERANCE_PHONE_NEWS_US < since) {
            break;
        }
        since = min(since, w->from);
    }

    return since - TOLERANCE_LOGOUT_CAUSE_US;
}

/* Whether the registry changed the phone's owner since the login (`epoch`), which the phone may not
 * know yet. Either its node was cut off and declared down, or the phone asked another node and the
 * acknowledgement was lost. In an island a session outlives such a change, so it counts only after
 * `since`. */
static bool was_taken(const struct history *h, struct device_id device, uint32_t epoch,
                      int64_t since, int64_t at)
{
    const struct history_owned *owned = history_owned(h, device, at);
    if (owned == NULL || epoch == 0 || owned->epoch <= epoch) {
        return false;
    }
    return !topology_has_islands(h->topology) || history_owner_given(h, device, at)->at.us >= since;
}

/* Whether the node had the device's newest row in a snapshot, well before `at`. It logs no entry
 * that it gets in that way, so `applied`, the last one that it did log, is out of date. */
static bool caught_up(const struct history *h, struct device_id device, const struct event *applied,
                      int64_t at)
{
    const struct event *newest = history_owner_given(h, device, at);
    const struct event *snapshot = history_last(h, EVENT_RAFT_SNAPSHOT, applied->proc,
                                                history_from(h, at - TOLERANCE_PHONE_NEWS_US));
    if (newest == NULL || snapshot == NULL || snapshot < applied) {
        return false;
    }
    return event_raft_snapshot_index(snapshot) >= event_applied_index(newest);
}

/* Whether the node of the side's CTI Manager had not yet applied the registration under `epoch`, or
 * had only just done so. The CTI Manager then still reports the loss before it. A follower whose
 * disk stalls applies nothing, and then everything at once. */
static bool node_lagged(const struct history *h, struct proc_id side, struct device_id device,
                        uint32_t epoch, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    if (p == NULL) {
        return false;
    }

    for (uint32_t i = history_owner_since(h, device, at + 1); i > 0; i--) {
        const struct event *e = history_owner_change(h, device, i - 1);
        if (!proc_id_eq(e->proc, p->ctimanager_node)) {
            continue;
        }

        if (e->epoch < epoch) {
            return !caught_up(h, device, e, at);
        }
        return e->epoch == epoch && at - e->at.us <= TOLERANCE_PHONE_NEWS_US;
    }
    return false;
}

/* Whether the phone lost its CallManager or moved, after `since` or after the login (`epoch`). The
 * login counts because a side that takes over late also learns of the move late. */
static bool was_affected(const struct history *h, struct proc_id side, struct device_id device,
                         uint32_t epoch, int64_t since, int64_t at)
{
    uint32_t n = history_moves(h, device, at + TOLERANCE_PHONE_NEWS_US);
    const struct history_move *last = history_last_move(h, device, at + TOLERANCE_PHONE_NEWS_US);
    const bool moved_lately = last != NULL && n > 1 && last->at >= since;
    const bool moved_since_login = last != NULL && epoch != 0 && last->newest > epoch;
    if (moved_lately || moved_since_login) {
        return true;
    }

    /* The phone's own events are not enough: a busy phone is lost long before its agent is logged
     * out, and the registry detects a silent CallManager before the phones do. */
    const bool sip = sip_history_is(h, device);
    const struct proc_id home = sip ? history_owner(h, device, at) : history_server(h, device, at);
    if (!proc_id_some(home) || !history_up(h, home, SERVICE_CALLMANAGER, at)) {
        return true;
    }

    /* The node may have lost the phone before the phone noticed. */
    if (!sip &&
        connectivity_hindered(h, home, h->topology->phones[device.v - 1].fleet, since, at)) {
        return true;
    }

    /* The side's CTI Manager may have lost the node. */
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    return p != NULL && connectivity_hindered(h, home, p->ctimanager_node, since, at);
}

/* Whether a simulated phone was switched off with its fleet, as at the end of a run. */
static bool was_off(const struct history *h, struct device_id device, int64_t at)
{
    return !sip_history_is(h, device) &&
           !history_up(h, h->topology->phones[device.v - 1].fleet, SERVICE_NONE, at);
}

/* Whether, in an island, the side's CTI Manager lost sight of the phone in since..at: a claim to it
 * ended or began, or its node had no session with the phone's node. The registration at `login`
 * has replaced the earlier claims of other nodes, however long these keep them. */
static bool left_view(const struct history *h, struct proc_id side, struct device_id device,
                      int64_t login, int64_t since, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(h->topology, side);
    const struct proc_id server = history_server(h, device, at);
    const struct history_span span = h->claims_of[device.v];

    for (uint32_t i = span.first; p != NULL && i < span.first + span.n; i++) {
        const struct history_claim *claim = &h->claims[i];
        const bool replaced = claim->from < login && !proc_id_eq(claim->node, server);
        if (replaced || claim->from > at || claim->until < since) {
            continue;
        }

        const bool changed = claim->until <= at || (i > span.first && claim->from >= since);
        if (changed ||
            island_claims_apart(h, p->ctimanager_node, claim->node, max(since, claim->from), at)) {
            return true;
        }
    }
    return false;
}

/* Whether the agent logged in (`epoch`) before the news that the SIP phone was still in a call. */
static bool was_still_talking(const struct history *h, struct device_id device, uint32_t epoch,
                              int64_t since, int64_t at)
{
    const struct key_index_row events = history_device_events(h, device);
    EVENTS_EACH_BACK (e, history_before(h, events, at + TOLERANCE_PHONE_NEWS_US)) {
        if (e->epoch != epoch) {
            continue;
        }
        if (e->kind == EVENT_TALK_AWAITED || (e->kind == EVENT_TALK_OVER && e->at.us < since)) {
            return e->kind == EVENT_TALK_AWAITED;
        }
    }
    return false;
}

struct tally {
    uint64_t routed, to_nobody, logouts, causeless;
    struct cases cases;
    struct check_example example;
};

/* What disturbed a process that carries the news of a phone from the registry to the router: a side
 * of the agent's pair, the node of its CTI Manager, or a controller side. */
static enum excuse news_disturbed(const struct history *h, const struct event *routed,
                                  int64_t since)
{
    struct agent_info agent;
    if (!topology_agent_by_device(h->topology, routed->device, &agent)) {
        return EXCUSE_NONE;
    }

    uint64_t carriers = design_kind(h->topology, PROC_ICM);
    PROC_SET_EACH (side, design_pair(h->topology, agent.pair)) {
        carriers |=
            proc_set_of(side) | proc_set_of(topology_proc_of(h->topology, side)->ctimanager_node);
    }
    return disturbance_in(h, carriers, DISTURBANCE_ANY, since, routed->at.us);
}

/* A SIP phone logs nothing, so it is lost when no node serves it. */
static void judge_sip_route(const struct history *h, const struct event *e, struct tally *t)
{
    const int64_t at = e->at.us;
    t->routed++;
    if (proc_id_some(history_owner(h, e->device, at))) {
        t->cases.judged++;
        return;
    }

    const struct event *change = history_owner_given(h, e->device, at);
    const int64_t lost = change != NULL ? change->at.us : h->begin_us;
    const int64_t since = max(lost - TOLERANCE_PHONE_NEWS_US, at - TOLERANCE_LOGOUT_CAUSE_US);
    if (at - lost <= TOLERANCE_PHONE_NEWS_US ||
        proc_id_some(history_owner(h, e->device, at - TOLERANCE_PHONE_NEWS_US))) {
        cases_excuse(&t->cases, 1, "the phone had been lost for less than 1.5 s");
    } else if (!cases_skip(&t->cases, news_disturbed(h, e, since))) {
        t->cases.judged++;
        t->to_nobody += check_note_if(&t->example, true, e);
    }
}

static void judge_route(const struct history *h, const struct event *e, struct tally *t)
{
    if (sip_history_is(h, e->device)) {
        judge_sip_route(h, e, t);
        return;
    }

    const int64_t lost = lost_since(h, e->device, e->at.us);
    const char *excuse = lost != HISTORY_FOREVER ? why_unknown(h, e, lost) : NULL;
    t->routed++;

    if (excuse != NULL) {
        cases_excuse(&t->cases, 1, excuse);
        return;
    }
    t->cases.judged++;
    t->to_nobody += check_note_if(&t->example, lost != HISTORY_FOREVER, e);
}

/* When the phone got the registration on which its agent logged in (`epoch`), if it has had that
 * for a while at `at`; else INT64_MIN. What happened before is no cause to end this login. */
static int64_t registered_us(const struct history *h, struct device_id phone, uint32_t epoch,
                             int64_t at)
{
    const struct history_move *last = history_last_move(h, phone, at);
    if (last == NULL || !proc_id_some(last->node) || last->epoch != epoch ||
        at - last->at < TOLERANCE_LOGOUT_CAUSE_US) {
        return INT64_MIN;
    }
    return last->at;
}

static void judge_logout(const struct history *h, const struct event *e, struct tally *t)
{
    struct agent_info info;
    t->logouts++;
    if (!topology_agent_by_id(h->topology, event_agent(e), &info) || info.device.v < 1 ||
        info.device.v > h->devices_n) {
        return;
    }

    const int64_t recent = cause_since(h, e->proc, e->at.us);
    const int64_t login = registered_us(h, info.device, e->epoch, e->at.us);
    const int64_t since = max(recent, login + 1);

    /* A cut may hold a report back until the JTAPI link times out and is resumed. The claim
     * that a registration replaces ends a moment after it. */
    const int64_t held = awake_start(h, e->proc, recent, timeouts_jtapi_us(&h->topology->timers));
    const bool caused = was_affected(h, e->proc, info.device, e->epoch, since, e->at.us) ||
                        was_off(h, info.device, e->at.us) ||
                        left_view(h, e->proc, info.device, login,
                                  max(held, login + TOLERANCE_PHONE_NEWS_US), e->at.us) ||
                        was_taken(h, info.device, e->epoch, held, e->at.us) ||
                        node_lagged(h, e->proc, info.device, e->epoch, e->at.us) ||
                        was_still_talking(h, info.device, e->epoch, held, e->at.us);
    t->cases.judged++;
    t->causeless += check_note_if(&t->example, !caused, e);
}

void check_agent_1(const struct history *h, struct check_result *ret)
{
    struct tally t = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (!history_covers(h, e->at.us)) {
            continue;
        }

        if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL) {
            judge_route(h, e, &t);
        } else if (e->kind == EVENT_AGENT_LOGOUT &&
                   event_agent_logout_code(e) == LOGOUT_PHONE_LOST) {
            judge_logout(h, e, &t);
        }
    }

    ret->cases = t.cases;
    ret->example = t.example;
    if (t.to_nobody + t.causeless > 0) {
        check_fail(ret,
                   "%llu of %llu %s went to an agent without a phone; "
                   "%llu of %llu %s had no cause",
                   (unsigned long long)t.to_nobody, COUNTED(t.routed, "call", "calls"),
                   (unsigned long long)t.causeless, COUNTED(t.logouts, "logout", "logouts"));
        return;
    }

    check_report(ret, check_verdict_of(t.routed, 0),
                 "%llu %s routed, none to an agent whose phone was known to be lost; "
                 "%llu %s with 50003, none known to lack a cause",
                 COUNTED(t.routed, "call", "calls"), COUNTED(t.logouts, "logout", "logouts"));
}
