#include "cluster/judge/check/ledger/expect.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

int64_t expect_slack_us(const struct history *h)
{
    return h->exact ? TOLERANCE_EITHER_ORDER_EXACT_US : TOLERANCE_EITHER_ORDER_US;
}

int64_t expect_detection_us(const struct history *h)
{
    return timeouts_jtapi_us(&h->topology->timers) + TOLERANCE_EITHER_ORDER_US;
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

    /* In an island, a claim ends with its node. The caller's node notices that death only later,
     * and until then it lets new callers wait. */
    if (topology_has_islands(h->topology) && !proc_id_some(owner) &&
        !proc_id_some(history_owner(h, point, leg->end_us))) {
        return leg->answer_us == 0;
    }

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

/* Whether the route point's owner had died and was back when the call began, and no node got the
 * route point anew in time for another offer of the call. Until the owner has caught up with the
 * log, the registry names its earlier life, and callers wait. In an island the claims decide. */
static bool had_owner_of_earlier_life(const struct history *h, struct device_id point,
                                      const struct history_leg *leg, int64_t since_us)
{
    const struct event *given = history_owner_given(h, point, since_us);
    if (given == NULL || leg->answer_us != 0 || topology_has_islands(h->topology) ||
        !disturbance_in(h, proc_set_of(given->peer), DISTURBANCE_CALLMANAGER_DEAD, given->at.us,
                        since_us)) {
        return false;
    }

    const int64_t in_time_us = leg->end_us - duration_ms(TIMEOUTS_OFFER_MS).us;
    const struct event *e;
    for (uint32_t i = history_owner_since(h, point, since_us);
         (e = history_owner_change(h, point, i)) != NULL && e->at.us <= in_time_us; i++) {
        if (proc_id_eq(e->proc, e->peer) && e->epoch > given->epoch) {
            return false;
        }
    }
    return true;
}

/* Whether the controller routed the call to `agent` (none: to any agent). The call then
 * belongs to the agent, even if the phone never rings. */
static bool was_routed(const struct history *h, const struct expect_leg *what,
                       struct agent_id agent)
{
    const struct history_leg *leg = what->leg;
    EVENTS_EACH (e, history_since(h, history_call_events(h, leg->call), what->begin_us)) {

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
    if (what->begin_us > leg->begin_us && (at < what->begin_us || !was_routed(h, what, agent))) {
        return; /* that ended an earlier visit to the route point */
    }

    if (at <= leg->end_us) {
        what->went_on = true;
    } else {
        what->rang_late = true;
    }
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

/* When the caller last came to the route point. One whom an agent does not take returns there. */
static int64_t last_arrival_us(const struct history *h, const struct history_leg *leg,
                               struct device_id point)
{
    EVENTS_EACH_BACK (e, history_call_events(h, leg->call)) {
        if (e->kind == EVENT_CALL_RETURNED && device_id_eq(event_call_returned_point(e), point)) {
            return e->at.us;
        }
    }
    return leg->begin_us;
}

struct expect_leg expect_at_point(const struct history *h, const struct history_leg *leg,
                                  uint32_t pair, struct device_id point)
{
    const int64_t since_us = last_arrival_us(h, leg, point);
    struct expect_leg what = {.leg = leg,
                              .pair = pair,

                              .at_point = true,
                              .begin_us = since_us,

                              .went_on = leg->answer_us != 0 && leg->answer_us >= since_us,
                              .never_offered = never_offered(leg->reason) ||
                                               had_no_owner(h, point, leg, since_us) ||
                                               had_owner_of_earlier_life(h, point, leg, since_us)};

    LEGS_EACH (other, history_call_legs(h, leg->call)) {
        if (agent_id_some(other->agent) && other->incoming) {
            note_ring(h, &what, other->agent, other->begin_us);
        }
    }
    note_sip_rings(h, &what);

    what.sent_on = !what.went_on && !what.rang_late && was_routed(h, &what, (struct agent_id){0});
    return what;
}

/* ---- Legs far from any fault ---- */

/* Whether the process has a part in the leg or its record. Any node has, through the registry. A
 * controller only decides how long a caller waits at a route point. */
static bool is_on_the_way(const struct history *h, const struct expect_leg *what, struct proc_id id)
{
    const enum proc_kind kind = history_kind(h, id);
    if (kind == PROC_PG) {
        return topology_proc_of(h->topology, id)->pair == what->pair;
    }
    return kind != PROC_RECORDER && (kind != PROC_ICM || what->at_point);
}

/* A cut has an outage at the processes on both of its sides. One that parts a node or a fleet only
 * from processes off the way does nothing to the leg. */
static bool touches(const struct history *h, const struct expect_leg *what,
                    const struct history_outage *o)
{
    if (fault_row(o->fault)->target == FAULT_TARGET_CLOCK || !is_on_the_way(h, what, o->proc)) {
        return false;
    }

    PROC_SET_EACH (peer, o->beyond) {
        if (is_on_the_way(h, what, peer)) {
            return true;
        }
    }
    return o->beyond == 0 || history_kind(h, o->proc) == PROC_PG;
}

/* Whether a node reset a party of the call during the leg, because two islands had served it. To
 * the party, that is the same as the failure of its node. */
static bool was_reset(const struct history *h, const struct history_leg *leg)
{
    if (!topology_has_islands(h->topology)) {
        return false;
    }

    const int64_t from = leg->begin_us - TOLERANCE_SETUP_DROP_US;
    const int64_t until = leg->end_us + expect_slack_us(h);
    LEGS_EACH (party, history_call_legs(h, leg->call)) {
        EVENTS_EACH (e, history_during(h, history_device_events(h, party->device), from, until)) {
            if (e->kind == EVENT_DUPLICATE) {
                return true;
            }
        }
    }
    return false;
}

/* A SIP phone may leave its node without any fault, which drops the call. */
static bool was_dropped_by_sip_phone(const struct history *h, const struct history_leg *leg)
{
    const bool dropped = leg->reason == REASON_DROPPED_IN_SETUP ||
                         leg->reason == REASON_NODE_LOST || leg->reason == REASON_SERVICE_LOST ||
                         leg->reason == REASON_OUT_OF_SERVICE;
    return dropped && sip_history_in_call(h, leg->call);
}

bool expect_is_near_fault(const struct history *h, const struct expect_leg *what)
{
    const struct history_leg *leg = what->leg;
    const int64_t from = leg->begin_us - expect_detection_us(h);
    const int64_t over = leg->end_us + expect_wrapup_max_us(h) + expect_slack_us(h);

    for (HISTORY_OUTAGES(i, h, from, over)) {
        const struct history_outage *o = &h->outages[i];
        const int64_t last = history_silences(o) ? o->until : o->struck;
        if (last > from && touches(h, what, o)) {
            return true;
        }
    }
    return history_windows(h, what->pair, from, over).n > 0 || was_reset(h, leg) ||
           was_dropped_by_sip_phone(h, leg);
}
