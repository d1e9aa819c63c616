#include "cluster/judge/check/ledger/expect_parts.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

int64_t expect_slack_us(const struct history *h)
{
    return h->exact ? TOLERANCE_EITHER_ORDER_EXACT_US : TOLERANCE_EITHER_ORDER_US;
}

int64_t expect_wrapup_max_us(const struct history *h)
{
    const struct topology *t = h->topology;
    return t->timers.mesh_heartbeat.us + t->traffic.wrapup_mean.us * 3 / 2 + h->desktops_away_us;
}

int64_t expect_idle_us(const struct history *h, const struct history_leg *leg)
{
    int64_t idle = leg->end_us;
    while (history_busy_until(h, leg->device, idle) > idle) {
        idle = history_busy_until(h, leg->device, idle);
    }
    return min(idle, max(h->end_us, leg->end_us));
}

int64_t expect_wrapup_left_us(const struct history *h, const struct history_leg *leg)
{
    if (!topology_driven(h->topology, leg->agent) || !leg->incoming || leg->answer_us == 0) {
        return leg->end_us;
    }

    bool works = false;
    EVENTS_EACH (e, history_since(h, history_agent_events(h, leg->agent), leg->answer_us)) {
        if (e->kind != EVENT_AGENT_STATE) {
            continue;
        }

        const enum agent_state state = event_agent_state_state(e);
        if (state == AGENT_STATE_WORK_READY || state == AGENT_STATE_WORK_NOT_READY) {
            works = true;
        } else if (works || state == AGENT_STATE_READY || state == AGENT_STATE_NOT_READY ||
                   state == AGENT_STATE_LOGGED_OFF) {
            return max(e->at.us, leg->end_us);
        }
    }
    return works ? h->end_us : leg->end_us;
}

uint64_t expect_call_carriers(const struct history *h)
{
    return design_kind(h->topology, PROC_FLEET) | design_kind(h->topology, PROC_NODE);
}

bool expect_takes_callmanager(const struct history *h, const struct history_outage *o)
{
    return !o->degraded && o->service != SERVICE_CTIMANAGER &&
           history_kind(h, o->proc) == PROC_NODE;
}

bool expect_was_dropped(const struct expect_leg *what)
{
    enum reason reason = what->leg->reason;
    return reason == REASON_DROPPED_IN_SETUP || reason == REASON_NODE_LOST ||
           reason == REASON_SERVICE_LOST || reason == REASON_OUT_OF_SERVICE;
}

struct expect_leg expect_at_phone(const struct history_leg *leg, uint32_t pair)
{
    return (struct expect_leg){.leg = leg,
                               .pair = pair,
                               .device = leg->device,
                               .begin_us = leg->begin_us,
                               .end_us = leg->end_us};
}

/* Whether a call with this end reason never reached the route point, and so has no call record. */
static bool never_offered(enum reason reason)
{
    switch ((int)reason) {
    case REASON_UNREGISTERED:
    case REASON_BUSY:
    case REASON_NO_QUORUM:
    case REASON_THROTTLED:
    case REASON_UNKNOWN_NUMBER:
    case REASON_FULL:
    case REASON_NOT_OWNER:
    case REASON_OLD_EPOCH:
    case REASON_DROPPED_IN_SETUP:
    case REASON_SHUTDOWN:
        return true;
    default:
        return false;
    }
}

/* Whether a node other than `owner` applied, within from..until, a registry entry that makes that
 * node the route point's owner. */
static bool is_taken_over(const struct history *h, struct device_id point, struct proc_id owner,
                          int64_t from, int64_t until)
{
    const struct event *e;
    for (uint32_t i = history_owner_since(h, point, from);
         (e = history_owner_change(h, point, i)) != NULL && e->at.us <= until; i++) {
        if (proc_id_eq(e->proc, e->peer) && !proc_id_eq(e->peer, owner)) {
            return true;
        }
    }
    return false;
}

/* Whether the caller left before the call's node had to notice that `owner` fell silent. Until then
 * that node waits for an answer to its offer, and makes none to a new owner. */
static bool left_unnoticed(const struct history *h, struct proc_id owner,
                           const struct history_leg *leg, int64_t since_us)
{
    const struct history_outage *off =
        disturbance_first(h, proc_set_of(owner), DISTURBANCE_POWER, since_us, since_us);
    return off != NULL && leg->end_us < off->from + expect_detection_us(h) &&
           leg->reason == REASON_ABANDONED;
}

/* Whether the node that owned the route point was dead when the call began, and no other node took
 * over before the call ended, as happens without a quorum. A hung owner counts only if the call was
 * refused: if the caller hangs up instead, the owner processes the call when it resumes. */
static bool had_no_owner(const struct history *h, struct device_id point,
                         const struct history_leg *leg, int64_t since_us)
{
    struct proc_id owner = history_owner(h, point, since_us);
    uint32_t kinds = DISTURBANCE_CALLMANAGER_DEAD;
    if (leg->reason == REASON_NO_CONTROLLER) {
        kinds |= DISTURBANCE_SILENT;
    }
    const bool dead = disturbance_in(h, proc_set_of(owner), kinds, since_us, since_us);

    /* A new call to a route point without an owner is refused, but one that returns waits. */
    const bool missing = proc_id_some(owner) ? dead : since_us > leg->begin_us;
    return leg->answer_us == 0 && missing &&
           (!is_taken_over(h, point, owner, since_us, leg->end_us) ||
            left_unnoticed(h, owner, leg, since_us));
}

/* Whether the controller routed the call to `agent` (none: to any agent) by time `by`. The call
 * then belongs to the agent, even if the phone never rings. */
static bool was_routed(const struct history *h, const struct expect_leg *what,
                       struct agent_id agent, int64_t by)
{
    const struct history_leg *leg = what->leg;
    EVENTS_EACH (e, history_since(h, history_call_events(h, leg->call), what->begin_us)) {
        if (e->at.us > by) {
            return false;
        }
        if (e->kind != EVENT_ROUTED) {
            continue;
        }

        const bool to_agent = !agent_id_some(agent) || agent_id_eq(event_routed_agent(e), agent);
        if (event_routed_how(e) == ROUTE_LABEL && to_agent) {
            return true;
        }
    }
    return false;
}

/* An agent's phone rang at `at`. That may be after the caller hung up, if its node hung or was
 * partitioned. */
static void note_ring(const struct history *h, struct expect_leg *what, struct agent_id agent,
                      int64_t at)
{
    const struct history_leg *leg = what->leg;
    if (what->begin_us > leg->begin_us &&
        (at < what->begin_us || !was_routed(h, what, agent, h->end_us))) {
        return; /* that ended an earlier visit to the route point */
    }

    if (at <= leg->end_us) {
        what->went_on = true;
        what->end_us = min(what->end_us, at);
    } else {
        what->rang_late = true;
    }

    if (what->rang_late && at <= leg->end_us + expect_slack_us(h) &&
        was_routed(h, what, agent, leg->end_us)) {
        what->crossed = true;
    }
}

/* Whether a node that had hung or been cut off rang the phone for an offer that had failed
 * before: the PG had asked for another route since, and the ring was dropped. */
static bool rang_for_withdrawn_offer(const struct history *h, const struct history_leg *ring)
{
    bool routed = false;
    bool asked_again = false;

    EVENTS_EACH (e, history_before(h, history_call_events(h, ring->call), ring->begin_us)) {
        if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL &&
            agent_id_eq(event_routed_agent(e), ring->agent)) {
            routed = true;
            asked_again = false;
        } else if (e->kind == EVENT_ROUTE_REQUESTED) {
            asked_again = routed;
        }
    }
    return asked_again && ring->reason == REASON_DROPPED_IN_SETUP;
}

/* Whether a node rang a phone at `at` that had just moved to another node. A PG that knew of the
 * move did not see that ring. */
static bool rang_at_old_node(const struct history *h, const struct history_leg *caller, int64_t at)
{
    return caller->reason == REASON_NOT_OWNER && caller->end_us - at <= expect_slack_us(h);
}

/* A SIP phone logs no leg, but its node logs that it called the phone. */
static void note_sip_rings(const struct history *h, struct expect_leg *what)
{
    if (h->topology->sip_n == 0) {
        return;
    }

    EVENTS_EACH (e, history_call_events(h, what->leg->call)) {
        const bool rings = e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_RANG;
        if (!rings || !sip_history_is(h, e->device)) {
            continue;
        }

        struct agent_info agent;
        if (!rang_at_old_node(h, what->leg, e->at.us) &&
            topology_agent_by_device(h->topology, e->device, &agent)) {
            note_ring(h, what, agent.id, e->at.us);
        }
    }
}

struct expect_leg expect_at_point(const struct history *h, const struct history_leg *leg,
                                  uint32_t pair, struct device_id point, int64_t since_us)
{
    struct expect_leg what = {.leg = leg,
                              .pair = pair,
                              .device = point,
                              .at_point = true,
                              .begin_us = since_us,
                              .end_us = max(leg->end_us, since_us),
                              .went_on = leg->answer_us != 0 && leg->answer_us >= since_us,
                              .never_offered = never_offered(leg->reason) ||
                                               had_no_owner(h, point, leg, since_us)};
    if (what.went_on) {
        what.end_us = leg->answer_us;
    }

    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (agent_id_some(other->agent) && other->incoming && !rang_for_withdrawn_offer(h, other)) {
            note_ring(h, &what, other->agent, other->begin_us);
        }
    }
    note_sip_rings(h, &what);

    what.sent_on =
        !what.went_on && !what.rang_late && was_routed(h, &what, (struct agent_id){0}, h->end_us);
    return what;
}

static bool takes_part(const struct history *h, struct call_id call, struct device_id device)
{
    LEGS_EACH (leg, history_call_legs(h, call)) {
        if (leg->device.v == device.v) {
            return true;
        }
    }
    return false;
}

/* Whether a node reset a device of the call within from..until, because it was on two nodes. */
static bool was_reset(const struct history *h, struct call_id call, int64_t from, int64_t until)
{
    const size_t place = history_from(h, from);
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct key_index_row events = history_events(h, EVENT_DUPLICATE, (struct proc_id){v});
        EVENTS_EACH (e, key_index_from(events, place)) {
            if (e->at.us > until) {
                break;
            }
            if (takes_part(h, call, e->device)) {
                return true;
            }
        }
    }
    return false;
}

/* Whether the call may have lost a CallManager within from..until. To a device, a reset is the same
 * as the failure of its node. */
static bool near_callmanager_fault(const struct history *h, const struct expect_leg *what,
                                   int64_t from, int64_t until)
{
    if (topology_has_islands(h->topology) && was_reset(h, what->leg->call, from, until)) {
        return true;
    }

    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        if (expect_takes_callmanager(h, o) && o->struck >= from && o->from <= until) {
            return true;
        }
    }
    return false;
}

/* For a preserved leg: the time at which the call's other party hung up, if a CallManager failed
 * just afterwards; otherwise 0. The PG may have received that hang-up although this leg's phone did
 * not. */
static int64_t missed_hangup_us(const struct history *h, const struct expect_leg *what)
{
    if (!what->leg->preserved || what->at_point) {
        return 0;
    }

    LEGS_EACH (other, history_call_legs(h, what->leg->call)) {
        /* The hang-up of a preserved leg reaches no CallManager. */
        if (other == what->leg || other->reason != REASON_HUNG_UP || other->preserved) {
            continue;
        }

        const bool during_leg = other->end_us > what->begin_us && other->end_us < what->end_us;
        if (during_leg &&
            near_callmanager_fault(h, what, other->end_us, other->end_us + expect_slack_us(h))) {
            return other->end_us;
        }
    }
    return 0;
}

/* Whether the phone's hang-up went to a dead owner of the call, and a PG side found the leg after
 * that. The phone's node keeps such a leg until it has noticed the death. */
static bool outlived_hangup(const struct history *h, const struct expect_leg *what)
{
    const struct call_id call = what->leg->call;

    EVENTS_EACH (e, history_since(h, history_call_events(h, call), what->end_us)) {
        if (e->kind == EVENT_LEG_TRACKED && device_id_eq(e->device, what->device)) {
            return e->at.us - what->end_us < expect_detection_us(h) &&
                   !history_up(h, call_id_owner(call), SERVICE_CALLMANAGER, what->end_us);
        }
    }
    return false;
}

/* Whether the leg may end with a truncated call record or none, instead of a complete one: a
 * CallManager failed at about that time, or the call never reached the route point. */
static bool end_is_open(const struct history *h, const struct expect_leg *what)
{
    if (what->at_point) {
        return what->never_offered ||
               near_callmanager_fault(h, what, what->begin_us, what->end_us + expect_slack_us(h));
    }
    return expect_was_dropped(what) &&
           near_callmanager_fault(h, what, what->end_us - TOLERANCE_SETUP_DROP_US,
                                  what->end_us + expect_slack_us(h));
}

/* Whether a PG asked for a route for the call after the caller had hung up. */
static bool was_offered_too_late(const struct history *h, const struct history_leg *leg)
{
    EVENTS_EACH (e, history_since(h, history_call_events(h, leg->call), leg->end_us)) {
        if (e->kind == EVENT_ROUTE_REQUESTED) {
            return true;
        }
    }
    return false;
}

/* How many truncated call records the route point may get because the caller's own CallManager
 * failed: 1 if it died, 2 if it hung. A hung CallManager processes the queued dial request when it
 * resumes, offers the call again, and only then detects that the caller hung up. One that was cut
 * off may do the same, which makes 1: expect_faults_outcomes counts the record of the cut. */
static uint32_t lost_its_call(const struct history *h, const struct expect_leg *what)
{
    struct proc_id home = history_leg_server(h, what->leg, what->begin_us);
    uint32_t cuts = 0;

    for (HISTORY_OUTAGES(i, h, what->begin_us, what->end_us + expect_slack_us(h))) {
        const struct history_outage *o = &h->outages[i];
        bool hung = history_hangs(o);
        bool there = hung ? o->until >= what->begin_us : o->struck >= what->begin_us;
        if (expect_takes_callmanager(h, o) && proc_id_eq(o->proc, home) && there &&
            o->from <= what->end_us + expect_slack_us(h)) {
            cuts = max(cuts, hung ? 2U : 1U);
        }

        bool missed_end = history_hits_network(o) && proc_id_eq(o->proc, home) &&
                          o->from <= what->end_us + expect_slack_us(h) && what->end_us <= o->until;
        if (missed_end && was_offered_too_late(h, what->leg)) {
            cuts = max(cuts, 1U);
        }
    }
    return cuts;
}

/* How many extra truncated call records a call that waits at a route point may get because a
 * CallManager failed. The PG writes one when the route point reports the end of the call, or when
 * the caller's node is declared dead. A hang-up that the caller sent to the failed node is lost. */
static uint32_t cuts_at_point(const struct history *h, const struct expect_leg *what)
{
    if (!what->at_point) {
        return 0;
    }

    bool dropped =
        what->leg->reason == REASON_DROPPED_IN_SETUP &&
        near_callmanager_fault(h, what, what->begin_us, what->end_us + expect_slack_us(h));
    uint32_t lost = lost_its_call(h, what);
    return lost == 0 && dropped ? 1 : lost;
}

int64_t expect_detection_us(const struct history *h)
{
    const struct topology_timers *t = &h->topology->timers;
    return timeouts_jtapi_us(t) + TOLERANCE_EITHER_ORDER_US;
}

/* Whether a side of the PG pair was unresponsive at `at` without having closed its connections: it
 * hung or lost power. An agent's desktop may have been connected to that side. */
static bool side_silent(const struct history *h, uint32_t pair, int64_t at)
{
    return disturbance_in(h, design_pair(h->topology, pair), DISTURBANCE_SILENT | DISTURBANCE_POWER,
                          at, at);
}

static int64_t wrapup_over_us(const struct history *h, const struct expect_leg *what)
{
    const int64_t begin = what->at_point ? what->end_us : expect_idle_us(h, what->leg);
    return begin + expect_wrapup_max_us(h);
}

/* Whether the agent may still have been in wrap-up when the last PG side that tracked the call
 * died, so that no side wrote the call record. Wrap-up lasts longer if the desktop must first
 * detect, by missed heartbeats, that its PG side has failed. */
static bool wrapup_unwritten(const struct history *h, const struct expect_leg *what)
{
    int64_t wrapup = wrapup_over_us(h, what);
    if (!what->at_point) {
        wrapup = max(wrapup, expect_wrapup_left_us(h, what->leg));
    }
    if (side_silent(h, what->pair, what->end_us)) {
        wrapup += expect_detection_us(h);
    }

    struct history_span span = history_windows(h, what->pair, what->end_us, wrapup);
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const struct history_window *w = &h->windows[i];
        if (w->unwritten && what->end_us <= w->from && w->from <= wrapup) {
            return true;
        }
    }
    return false;
}

/* Whether a call record due in from..until may have been blocked by a disk fault of a PG side, and
 * that side died before storing it. After the disk fault ends, storing takes up to
 * TOLERANCE_COMMIT_RETRY_US. */
static bool unsaved(const struct history *h, uint32_t pair, int64_t from, int64_t until)
{
    PROC_SET_EACH (side, design_pair(h->topology, pair)) {
        const uint64_t self = proc_set_of(side);
        const int64_t healed = disturbance_over_us(h, self, DISTURBANCE_DISK, from, until);
        const int64_t stored = history_plus(healed, TOLERANCE_COMMIT_RETRY_US);
        if (healed > from && disturbance_next(h, self, DISTURBANCE_ENDED, from, stored) != NULL) {
            return true;
        }
    }
    return false;
}

/* The outcomes of `set`, plus each of them with one call record fewer. */
static uint64_t without_one(uint64_t set)
{
    uint64_t less = set;
    for (uint32_t p = 0; p <= EXPECT_PARTIALS_MAX; p++) {
        for (uint32_t w = 0; w <= EXPECT_WHOLES_MAX; w++) {
            if ((set & EXPECT_BIT(p, w)) == 0) {
                continue;
            }

            if (p > 0) {
                less |= EXPECT_BIT(p - 1, w);
            }
            if (w > 0) {
                less |= EXPECT_BIT(p, w - 1);
            }
        }
    }
    return less;
}

/* The outcomes of `set` that have no complete record, each with one more truncated record. */
static uint64_t with_one(uint64_t set)
{
    uint64_t more = 0;
    for (uint32_t p = 0; p < EXPECT_PARTIALS_MAX; p++) {
        if ((set & EXPECT_BIT(p, 0)) != 0) {
            more |= EXPECT_BIT(p + 1, 0);
        }
    }
    return more;
}

/* The outcomes of `set` that have one complete record, each without that record. */
static uint64_t without_whole(uint64_t set)
{
    uint64_t without = 0;
    for (uint32_t p = 0; p <= EXPECT_PARTIALS_MAX; p++) {
        if ((set & EXPECT_BIT(p, 1)) != 0) {
            without |= EXPECT_BIT(p, 0);
        }
    }
    return without;
}

/* Whether any process hung during the leg, or so shortly before it that its peers may not have
 * recovered yet. */
static bool paused(const struct history *h, const struct expect_leg *what)
{
    return disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_SILENT,
                          what->begin_us - expect_detection_us(h),
                          what->end_us + expect_slack_us(h));
}

/* The times at which a PG pair may have received the event of something that happened at `at`: `at`
 * itself, `at` plus or minus the slack, and just after each start, within that range, of a
 * window (a period without an active PG side). */
struct moments {
    int64_t at;
    struct history_span near; /* windows */
    uint32_t n;
};

static struct moments moments_at(const struct history *h, uint32_t pair, int64_t at)
{
    struct moments m = {.at = at};
    m.near = history_windows(h, pair, at - expect_slack_us(h), at + expect_slack_us(h));
    if (m.near.n > 0 && h->windows[m.near.first].from < at - expect_slack_us(h)) {
        m.near.first++; /* this window began earlier, and only ends within the slack */
        m.near.n--;
    }
    m.n = 3 + m.near.n;
    return m;
}

static int64_t moment(const struct history *h, const struct moments *m, uint32_t nth)
{
    switch (nth) {
    case 0:
        return m->at;
    case 1:
        return m->at - expect_slack_us(h);
    case 2:
        return m->at + expect_slack_us(h);
    default:
        return h->windows[m->near.first + nth - 3].from + 1;
    }
}

/* A moment may lie just over one slack outside the leg, and expect_sequence_outcome looks one slack
 * further. */
static bool is_near_window(const struct history *h, const struct expect_leg *what)
{
    const int64_t reach = 3 * expect_slack_us(h);
    const int64_t last = max(what->begin_us, what->end_us);
    return history_windows(h, what->pair, what->begin_us - reach, last + reach).n > 0;
}

/* The union of the outcomes for every expect_variant, and for every time at which the PG may have
 * received the begin and the end of the leg. */
static uint64_t follow_variants(const struct history *h, const struct expect_leg *what)
{
    const struct moments begins = moments_at(h, what->pair, what->begin_us);
    const struct moments ends = moments_at(h, what->pair, what->end_us);
    const unsigned deliveries = paused(h, what) ? EXPECT_DELIVERED_COUNT : 1;

    /* `early` and `missing` concern windows, and most legs are far from any. */
    const unsigned views = is_near_window(h, what) ? 2 * EXPECT_EARLY_COUNT : 1;
    const unsigned endings = end_is_open(h, what) ? 2 : 1;

    /* The digits of `k` select a view, an ending and a delivery. */
    uint64_t set = 0;
    for (unsigned k = 0; k < views * endings * deliveries; k++) {
        const struct expect_variant v = {.early = (enum expect_early)(k % views / 2),
                                         .missing = k % views % 2 != 0,
                                         .no_whole = k / views % endings != 0,
                                         .delivered = (enum expect_delivered)(k / views / endings)};

        for (uint32_t i = 0; i < begins.n * ends.n; i++) {
            const int64_t begin = moment(h, &begins, i % begins.n);
            const int64_t end = moment(h, &ends, i / begins.n);
            set |= expect_sequence_outcome(h, what, begin, max(end, begin + 1), v);
        }
    }
    return set;
}

/* The outcomes of `set`, each with `partials` and `wholes` more records. */
static uint64_t with_more(uint64_t set, uint32_t partials, uint32_t wholes)
{
    uint64_t more = 0;
    for (uint32_t p = 0; p + partials <= EXPECT_PARTIALS_MAX; p++) {
        for (uint32_t w = 0; w + wholes <= EXPECT_WHOLES_MAX; w++) {
            if ((set & EXPECT_BIT(p, w)) != 0) {
                more |= EXPECT_BIT(p + partials, w + wholes);
            }
        }
    }
    return more;
}

/* A side that has not heard of its replacement also tracks a leg that begins meanwhile. It writes a
 * complete record if the leg ends first, and a truncated one if it gives up first. */
static uint64_t with_replaced_side(const struct history *h, const struct expect_leg *what,
                                   uint64_t set)
{
    const int64_t slack = expect_slack_us(h);
    const struct history_span span = history_both(h, what->pair, what->begin_us);
    if (span.n == 0 || h->both[span.first].from > what->begin_us + slack) {
        return set;
    }

    const int64_t gave_up = h->both[span.first].until;
    uint64_t more = 0;
    if (gave_up <= what->end_us + expect_wrapup_max_us(h) + slack) {
        more |= with_more(set, 1, 0);
    }
    if (what->end_us - slack <= gave_up && !what->went_on) {
        more |= with_more(set, 0, 1);
    }
    return set | more;
}

bool expect_is_near_fault(const struct history *h, const struct expect_leg *what)
{
    const struct expect_faults effects = expect_faults_of(h, what);
    return effects.faults > 0 || effects.switches > 0;
}

uint64_t expect_rows(const struct history *h, const struct expect_leg *what, uint64_t *ret_exact)
{
    const struct expect_variant plain = {.early = EXPECT_EARLY_NEVER};
    *ret_exact = expect_sequence_outcome(h, what, what->begin_us, what->end_us, plain);

    uint64_t set = with_replaced_side(h, what, follow_variants(h, what));
    int64_t unheard = missed_hangup_us(h, what);
    if (unheard != 0) {
        set |= expect_sequence_outcome(h, what, what->begin_us, unheard, plain);
    }
    if (outlived_hangup(h, what)) {
        const int64_t noticed = what->end_us + expect_detection_us(h);
        set |= expect_sequence_outcome(h, what, what->begin_us, noticed, plain);
    }
    if (wrapup_unwritten(h, what)) {
        set |= without_whole(set);
    }
    if (what->crossed) { /* the caller hung up after routing: the record is the agent's */
        set |= without_whole(set);
    }

    if (expect_was_dropped(what) && sip_history_in_call(h, what->leg->call)) {
        set |= with_one(without_whole(set)); /* a SIP phone may leave its node without any fault */
    }

    struct expect_faults effects = expect_faults_of(h, what);
    if (effects.unheard) {
        /* The PG receives all events of the leg only after a partition or hang, whose recovery may
         * truncate the call record. */
        set |= EXPECT_BIT(1, 0);
    }
    if (effects.overlap || effects.silence) {
        set |= expect_faults_outcomes(h, what, &effects);
    }
    if (effects.faults > 0 && what->end_us - what->begin_us < expect_slack_us(h)) {
        set |= EXPECT_BIT(0, false); /* the leg ended before the PG received its begin */
    }

    int64_t due = wrapup_over_us(h, what) + expect_slack_us(h);
    if (unsaved(h, what->pair, what->end_us - expect_slack_us(h), due)) {
        set = without_one(set);
    }
    for (uint32_t cuts = cuts_at_point(h, what); cuts > 0; cuts--) {
        set |= with_one(set);
    }
    return set;
}
