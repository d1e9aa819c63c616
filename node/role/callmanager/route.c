#include "node/role/callmanager/route.h"

#include "node/base/plant.h"
#include "node/base/timeouts.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/party_media.h"

#include <stdio.h>
#include <string.h>

struct duration route_offer_timeout(const struct topology_timers *timers)
{
    return (struct duration){timers->mesh_heartbeat.us * ((int64_t)timers->mesh_misses + 1)};
}

static const struct call_id no_call = {0};

struct party *route_point_of(struct callmanager *cm, const struct call *call)
{
    for (uint32_t i = 1; i < call->parties_n; i++) {
        struct party *p = call_party_at(cm, call, i);
        if (p->state == LEG_QUEUED && !p->asked) {
            return p;
        }
    }
    return NULL;
}

void route_report_failure(struct callmanager *cm, const struct call *call, enum reason reason)
{
    if (device_id_some(call->routed_by)) {
        mesh_failed(cm, call->routed_server, call->id, call->routed_by, reason);
    }
}

/* ---- The result of a ROUTE ---- */

void route_answer_to(struct call *call, struct proc_id origin, uint64_t id)
{
    ASSERT(call->routing);
    ASSERT(proc_id_some(origin));
    call->route_origin = origin;
    call->route_id = id;
}

static void finish_route(struct callmanager *cm, struct call *call, enum reason reason)
{
    bool waits = proc_id_some(call->route_origin);
    struct proc_id origin = call->route_origin;

    call->routing = false;
    call->route_origin = (struct proc_id){0};
    if (waits) {
        broker_answer(cm, call->route_id, origin, reason);
    }
}

void route_forget(struct callmanager *cm, struct call *call)
{
    if (call->routing) {
        finish_route(cm, call, REASON_NO_CALL);
    }
}

/* The target rings, or the call waits at a new route point. Update the caller, and end the leg at
 * the previous route point, if any. */
static void target_reached(struct callmanager *cm, struct call *call, struct party *target)
{
    bool point = target->state == LEG_QUEUED;
    struct party *from = route_point_of(cm, call);
    if (from == target) {
        from = NULL;
    }

    target->asked = false;
    call->again[0] = '\0';
    call->again_until = (struct instant){0};

    struct party_change c = {
        .state = point ? LEG_QUEUED : LEG_RINGBACK, .number = target->to, .other = target->device};
    party_set(cm, party_at(cm, call->parties[0]), &c, no_call);
    const struct topology_timers *timers = &cm->topology->timers;
    call_arm(cm, call, point ? timers->route_timeout : timers->ring_timeout);

    if (from != NULL) {
        call->routed_by = from->device;
        call->routed_server = from->server;
        call_end(cm, call, from, REASON_REDIRECTED, no_call);
    }
    if (call->routing) {
        finish_route(cm, call, REASON_NONE);
    }
}

void route_taken(struct callmanager *cm, struct call *call, struct party *p)
{
    if (!p->asked) {
        return;
    }

    if (call->routing) {
        target_reached(cm, call, p);
    }
    p->asked = false;
}

/* ---- Offers ---- */

static struct party *add_target(struct callmanager *cm, struct call *call,
                                const struct dialplan_target *t)
{
    struct party *p = party_add(cm, call->id, t->device, t->owner, cm->self);
    if (p == NULL) {
        return NULL;
    }

    ASSERT(call->parties_n < CALL_PARTIES_MAX);
    call->parties[call->parties_n++] = party_index(cm, p);
    const struct party *caller = party_at(cm, call->parties[0]);
    snprintf(p->from, sizeof p->from, "%s", caller->own);
    snprintf(p->to, sizeof p->to, "%s", t->number);
    return p;
}

/* Offer the call to the target, directly or through the target's node. */
static enum reason offer(struct callmanager *cm, struct call *call, const struct dialplan_target *t,
                         struct party **ret_target)
{
    bool here = proc_id_eq(t->owner, cm->self);
    if (!here && !mesh_is_up(cm, t->owner)) {
        return REASON_UNREGISTERED;
    }
    enum reason reason = here ? device_may_ring(cm, t->device) : REASON_NONE;
    if (reason != REASON_NONE) {
        return reason;
    }
    if (call_party(cm, call, t->device) != NULL) {
        return REASON_BUSY;
    }

    struct party *p = add_target(cm, call, t);
    if (p == NULL) {
        return REASON_FULL;
    }

    const struct party *caller = party_at(cm, call->parties[0]);
    struct party_change c = {.state = t->kind == DEVICE_KIND_ROUTE_POINT ? LEG_QUEUED : LEG_RINGING,
                             .number = caller->own,
                             .other = caller->device};

    if (here) {
        party_show(cm, p, &c, no_call);
    } else {
        p->asked = true;
        p->state = c.state;
        p->other = c.other;
        memcpy(p->number, caller->own, sizeof p->number);
        party_media_find(cm, p);
        mesh_offer(cm, p);
    }

    *ret_target = p;
    return REASON_NONE;
}

/* Retry the offer shortly: the phone is falling back, and neither CallManager can ring it for a
 * moment. Returns UNREGISTERED once the fall-back has taken too long. */
static enum reason retry_later(struct callmanager *cm, struct call *call, const char *number)
{
    if (call->again_until.us == 0) {
        call->again_until = instant_add(cm->now, device_move_timeout(cm->topology));
    } else if (instant_reached(cm->now, call->again_until)) {
        call->again_until = (struct instant){0};
        return REASON_UNREGISTERED;
    }

    snprintf(call->again, sizeof call->again, "%s", number);
    if (route_point_of(cm, call) != NULL) {
        call->routing = true;
    }
    if (!call->routing) {
        struct party_change c = {.state = LEG_RINGBACK, .number = call->again};
        party_set(cm, party_at(cm, call->parties[0]), &c, no_call);
    }

    call_arm(cm, call, duration_ms(TIMEOUTS_OFFER_MS));
    return REASON_NONE;
}

/* A SIP phone must be reachable once it has its 200, but a follower hears of that commit only with
 * the leader's next message. So the caller waits, without ringback, for as long as a leader may be
 * silent. Returns UNREGISTERED after that. */
static enum reason await_owner(struct callmanager *cm, struct call *call,
                               const struct dialplan_target *t)
{
    if (party_at(cm, call->parties[0])->state != LEG_DIALING ||
        topology_sip_user(cm->topology, t->device)[0] == '\0') {
        return REASON_UNREGISTERED;
    }

    if (call->again_until.us == 0) {
        call->again_until = instant_add(cm->now, cm->topology->timers.raft_election);
    } else if (instant_reached(cm->now, call->again_until)) {
        return REASON_UNREGISTERED;
    }

    memcpy(call->again, t->number, sizeof call->again);
    call_arm(cm, call, duration_ms(TIMEOUTS_OFFER_MS));
    return REASON_NONE;
}

/* A run that resumes a cluster has no other trace of the forwards from before. */
static void trace_forwards(struct callmanager *cm, const struct call *call, const char *number)
{
    struct event e = {.kind = EVENT_CALL_FORWARDED, .call = call->id};
    const char *to = registry_forward(cm->registry, number);
    for (; to != NULL && to[0] != '\0' && e.value <= DIALPLAN_HOPS_MAX; e.value++) {
        to = registry_forward(cm->registry, to);
    }

    if (e.value > 0) {
        snprintf(e.text, sizeof e.text, "%s", number);
        callmanager_trace(cm, &e);
    }
}

/* Go on with what the dial plan said: `reason`, and with it the target `t`. */
static enum reason send_to(struct callmanager *cm, struct call *call, enum reason reason,
                           const struct dialplan_target *t)
{
    ASSERT(call->parties_n >= 1);
    if (reason == REASON_UNREGISTERED) {
        return await_owner(cm, call, t);
    }
    if (reason != REASON_NONE) {
        return reason;
    }
    if (t->kind == DEVICE_KIND_GATEWAY) {
        return REASON_UNKNOWN_NUMBER;
    }

    struct party *target = NULL;
    reason = offer(cm, call, t, &target);
    if (reason == REASON_THROTTLED) {
        return retry_later(cm, call, t->number);
    }
    if (reason != REASON_NONE) {
        return reason;
    }

    if (target->asked && (call->routing || route_point_of(cm, call) != NULL)) {
        /* Keep the caller at the route point until the target's node answers. */
        call->routing = true;
        call_arm(cm, call, route_offer_timeout(&cm->topology->timers));
        return REASON_NONE;
    }

    /* A caller who dialled directly gets ringback at once, although the offer may still be
     * refused. */
    bool asked = target->asked;
    target_reached(cm, call, target);
    target->asked = asked;
    return REASON_NONE;
}

enum reason route_begin(struct callmanager *cm, struct call *call, const char *number)
{
    trace_forwards(cm, call, number);

    struct dialplan_target t;
    const enum reason reason = dialplan_resolve(cm, number, &t);
    return send_to(cm, call, reason, &t);
}

/* As route_begin, for a number that nobody has just dialled, whose forward therefore does not
 * apply: the phone that a ROUTE names, or the target of an offer that is repeated.
 *
 * For example, the PG has reserved the agent at 1005, and 1005 is forwarded to 1050. If the call
 * rang there, the PG would wait for it in vain, and record it as never arrived. */
static enum reason deliver(struct callmanager *cm, struct call *call, const char *number)
{
    struct dialplan_target t;
    const enum reason reason = dialplan_locate(cm, number, &t);
    return send_to(cm, call, reason, &t);
}

enum reason route_key(struct callmanager *cm, struct call *call, struct party *p,
                      const char *number)
{
    if (call->routing || p != route_point_of(cm, call)) {
        return REASON_BAD_STATE;
    }
    if (!callmanager_may_work(cm)) {
        return REASON_NO_QUORUM;
    }

    if (number[0] == '\0') {
        call->deadline = INSTANT_NEVER;
        return REASON_NONE;
    }

    enum reason reason = deliver(cm, call, number);
    if (reason != REASON_NONE) {
        /* The call stays at the route point. The requester gets the reason, and a full route
         * timeout to choose another target. */
        call_arm(cm, call, cm->topology->timers.route_timeout);
    }
    return reason;
}

/* ---- Failed offers ---- */

/* A ROUTE failed: the caller keeps waiting at the route point, or for the route point's next
 * owner. */
static void keep_waiting(struct callmanager *cm, struct call *call, enum reason reason)
{
    const struct party *caller = party_at(cm, call->parties[0]);
    struct device_id point = caller->other;
    call->again[0] = '\0';
    call->again_until = (struct instant){0};
    finish_route(cm, call, reason);

    if (route_point_of(cm, call) == NULL) {
        route_point_lost(cm, call, point, (struct proc_id){0});
    } else {
        call_arm(cm, call, cm->topology->timers.route_timeout);
    }
}

static void offer_failed(struct callmanager *cm, struct call *call, enum reason reason)
{
    if (call->routing) {
        keep_waiting(cm, call, reason);
    } else {
        call_fail(cm, call, reason);
    }
}

void route_refused(struct callmanager *cm, struct call *call, const char *number,
                   enum reason reason)
{
    if (reason == REASON_THROTTLED) {
        reason = retry_later(cm, call, number);
    } else if (call->routing && reason == REASON_DROPPED_IN_SETUP) {
        reason = REASON_UNREGISTERED; /* the phone's node was lost before the phone rang */
    }
    if (reason != REASON_NONE) {
        offer_failed(cm, call, reason);
    }
}

/* ---- Route points that change owner ---- */

void route_point_lost(struct callmanager *cm, struct call *call, struct device_id device,
                      struct proc_id from)
{
    if (call->routing) {
        return; /* the call is already being offered to a phone */
    }

    struct proc_id owner = registry_owner(cm->registry, device);
    call_arm(cm, call, cm->topology->timers.route_timeout);
    if (proc_id_eq(owner, from) && mesh_is_up(cm, from)) {
        /* The registry still shows the node that just refused the call. Retry after a delay,
         * because an immediate offer would be refused again, in a loop. */
        const struct party *caller = party_at(cm, call->parties[0]);
        memcpy(call->again, caller->number, sizeof call->again);
        call_arm(cm, call, duration_ms(TIMEOUTS_OFFER_MS));
    } else if (proc_id_some(owner)) {
        route_point_held(cm, device);
    }
}

/* Offer a waiting call to the present owner of its route point. The call may be freed. */
static void offer_point(struct callmanager *cm, struct call *call)
{
    char number[NUMBER_LEN];
    memcpy(number, party_at(cm, call->parties[0])->number, sizeof number);
    call->again[0] = '\0';

    enum reason reason = deliver(cm, call, number);
    if (reason == REASON_UNREGISTERED) {
        call_arm(cm, call, cm->topology->timers.route_timeout);
    } else if (reason != REASON_NONE) {
        call_fail(cm, call, reason);
    }
}

void route_point_held(struct callmanager *cm, struct device_id device)
{
    for (uint32_t i = 0; i < CALLS_MAX && cm->calls_n > 0; i++) {
        struct call *call = call_find(cm, cm->calls[i].id);
        if (call == NULL || call->parties_n != 1 || call->routing) {
            continue;
        }

        const struct party *caller = party_at(cm, call->parties[0]);
        if (caller->state == LEG_QUEUED && device_id_eq(caller->other, device)) {
            offer_point(cm, call);
        }
    }
}

void route_node_up(struct callmanager *cm, struct proc_id node)
{
    for (uint32_t i = 0; i < cm->topology->dialled_n && cm->calls_n > 0; i++) {
        struct device_id point = topology_route_point(cm->topology, i);
        if (proc_id_eq(registry_owner(cm->registry, point), node)) {
            route_point_held(cm, point);
        }
    }
}

/* ---- Agents who do not take their call ---- */

bool route_return(struct callmanager *cm, struct call *call, struct device_id phone,
                  enum reason reason)
{
    const struct device_id point = call->routed_by;
    const struct call_id id = call->id;
    struct agent_info agent;
    if (!device_id_some(point) || call->routing ||
        !topology_agent_by_device(cm->topology, phone, &agent) || PLANTED(DROP_CALLER)) {
        return false;
    }

    callmanager_trace(cm, &(struct event){.kind = EVENT_CALL_RETURNED,
                                          .device = phone,
                                          .call = id,
                                          .reason = reason,
                                          .value = point.v});
    call->routed_by = (struct device_id){0};
    const struct party_change waits = {
        .state = LEG_QUEUED, .number = topology_device_number(cm->topology, point), .other = point};
    party_set(cm, call_party_at(cm, call, 0), &waits, no_call);

    /* The offer goes first, because a PG forgets a call with its last leg. */
    offer_point(cm, call);
    struct party *rung = party_find(cm, id, phone);
    if (rung != NULL) {
        /* The route point becomes `other` in the phone's event. The agent's PG pair may have no
         * other sign that the call was routed. */
        const struct party_change ends = {
            .state = LEG_ENDED, .reason = REASON_NO_ANSWER, .peer = point};
        party_set(cm, rung, &ends, no_call);
        call_remove(cm, call, rung);
    }
    return true;
}

/* ---- Callers who hang up during an offer ---- */

static struct party *offered_party(struct callmanager *cm, const struct call *call)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *p = call_party_at(cm, call, i);
        if (p->asked) {
            return p;
        }
    }
    return NULL;
}

bool route_defers_hang_up(struct callmanager *cm, struct call *call)
{
    const struct party *point = route_point_of(cm, call);
    const struct party *target = offered_party(cm, call);
    if (point == NULL || target == NULL) {
        return false;
    }

    /* An agent who ends a consultation must be able to retrieve the held call at once. */
    struct device_info info;
    struct agent_info agent;
    if (call_id_some(call->consult_of) ||
        !topology_device_place(cm->topology, point->device, &info) ||
        !topology_agent_by_device(cm->topology, target->device, &agent)) {
        return false;
    }

    call->caller_left = agent.pair != cm->topology->dialled[info.index].pair;
    return call->caller_left;
}

/* ---- Timeouts ---- */

/* No ROUTE came in time: send the call to the recovery number, at most once, or else fail it. */
static void route_timed_out(struct callmanager *cm, struct call *call)
{
    const char *to = dialplan_recovery(cm, party_at(cm, call->parties[0])->number);
    bool first = !call->recovers;
    call->recovers = true;
    if (!first || to == NULL || route_begin(cm, call, to) != REASON_NONE) {
        call_fail(cm, call, REASON_NO_CONTROLLER);
    }
}

void route_expire(struct callmanager *cm, struct call *call)
{
    if (call->caller_left) {
        call_abandon(cm, call);
        return;
    }

    const struct party *caller = party_at(cm, call->parties[0]);
    bool queued = caller->state == LEG_QUEUED;
    if (call->again[0] != '\0' && queued && !call->routing) {
        offer_point(cm, call);
        return;
    }

    if (call->again[0] != '\0') {
        char number[NUMBER_LEN];
        memcpy(number, call->again, sizeof number);
        call->again[0] = '\0';
        enum reason reason = deliver(cm, call, number);
        if (reason != REASON_NONE) {
            offer_failed(cm, call, reason);
        }
        return;
    }

    if (call->routing) {
        struct party *target = offered_party(cm, call);
        ASSERT(target != NULL);
        call_end(cm, call, target, REASON_TIMEOUT, no_call);
        keep_waiting(cm, call, REASON_TIMEOUT);
        return;
    }

    if (queued) {
        route_timed_out(cm, call);
    } else if (!route_return(cm, call, caller->other, REASON_NO_ANSWER)) {
        call_fail(cm, call, REASON_NO_ANSWER);
    }
}
