/* The audit of the controller's answers to PG sides (docs/development/protocol/controller.md). The
 * effect of a message is judged where the router gets it at once: in a simplex controller, or a
 * lone side. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "proto/record.h"

#include <string.h>

#define DAY_US INT64_C(86400000000)

/* The time of the input that the router handles. */
static struct instant routers_now(const struct audit_controller *k)
{
    if (proc_id_some(k->m->peer)) {
        return (struct instant){k->m->at_us};
    }
    return audit_controller_now(k);
}

static bool is_direct(const struct mds *m)
{
    return !proc_id_some(m->peer) || m->state == MDS_STATE_ISOLATED_ENABLED;
}

static const struct router_agent *agent_of(const struct router *r, struct agent_id id)
{
    struct agent_info info;
    return topology_agent_by_id(r->topology, id, &info) ? &r->agents[info.nth] : NULL;
}

/* Where the router has a call. */
struct place {
    uint32_t count, key;
    const struct router_agent *agent;
};

static struct place place_of(const struct router *r, struct call_id call)
{
    struct place place = {0};
    for (const struct router_agent *agent = r->reserved; agent != NULL; agent = agent->next) {
        if (call_id_eq(agent->reserved, call)) {
            place = (struct place){place.count + 1, agent->key, agent};
        }
    }
    for (uint32_t i = 0; i < r->calls_n; i++) {
        if (call_id_eq(router_call_at(r, i)->call, call)) {
            place = (struct place){place.count + 1, router_call_at(r, i)->key, NULL};
        }
    }
    return place;
}

static bool has_forgotten(const struct router *r, uint32_t pair)
{
    bool forgotten = true;
    for (const struct router_agent *agent = r->agents; agent < r->agents + r->agents_n; agent++) {
        forgotten = forgotten && (agent->info.pair != pair ||
                                  (agent->state == AGENT_STATE_UNKNOWN && agent->link == NULL));
    }
    for (uint32_t i = 0; i < r->calls_n; i++) {
        forgotten = forgotten && router_call_at(r, i)->pair != pair;
    }
    return forgotten;
}

/* -- What the router sends and logs. -- */

static void judge_choice(struct audit_controller *k, struct audit_case c,
                         const struct router_agent *chosen)
{
    const struct router *r = &k->m->icm.router;
    for (const struct router_agent *other = r->free[chosen->info.skill]; other != NULL;
         other = other->next) {
        audit_rule_always(c,
                          chosen->since.us < other->since.us ||
                              (chosen->since.us == other->since.us && chosen < other),
                          "a call passes the agent who has waited longest");
    }
    for (uint32_t i = 0; i < r->calls_n; i++) {
        const struct router_call *call = router_call_at(r, i);
        audit_rule_always(c,
                          call->skill != chosen->info.skill || call->day != chosen->day ||
                              call->key > chosen->key,
                          "a call passes a caller who has waited longer");
    }
}

static void read_label(struct audit_controller *k, struct proc_id to,
                       const struct msg_route_answer *m)
{
    const struct router *r = &k->m->icm.router;
    const struct audit_case c = audit_case_of(k->audit, k->c.proc, m->call.v);
    const struct router_agent *agent = agent_of(r, m->agent);
    const bool reserved = agent != NULL && call_id_eq(agent->reserved, m->call);
    audit_rule_safety(c,
                      reserved && agent->state == AGENT_STATE_READY && agent->key == m->key &&
                          (m->request == 0 || strcmp(m->label, agent->info.number) == 0),
                      "a label is not that of a ready agent who is reserved for the call");
    if (!reserved) {
        return;
    }

    const bool own_pair = topology_proc_of(r->topology, to)->pair == agent->info.pair;
    if (m->request == 0) {
        audit_rule_always(c, own_pair,
                          "a call is announced to a pair that does not have its agent");

        /* A state transfer does not carry the dialled number. */
        struct device_info dialled;
        audit_rule_when(
            c, AUDIT_UNHURT,
            topology_device_place(r->topology, topology_number(r->topology, m->label), &dialled) &&
                dialled.kind == DEVICE_KIND_ROUTE_POINT,
            "a call is announced without the number that was dialled");
        k->router.announced = m->call;
        return;
    }

    /* During a fault, this side may have no path to the agent's pair. */
    audit_rule_when(c, AUDIT_CLEAR,
                    !is_direct(k->m) || own_pair != call_id_eq(k->router.announced, m->call),
                    "a call is announced without need, or not at all");
    k->router.announced.v = 0;

    if (k->router.labelled.us != routers_now(k).us) {
        k->router.labelled = routers_now(k);
        k->router.highest_key = 0;
    }

    /* An answer that is given again has an older reservation, or a key of this instant. */
    const int64_t lasts_us = r->topology->timers.reserve_timeout.us + ROUTER_RESERVE_MORE.us;
    if (agent->reserved_until.us == routers_now(k).us + lasts_us &&
        m->key > k->router.highest_key) {
        k->router.highest_key = m->key;
        judge_choice(k, c, agent);
    }
}

void audit_router_sent(struct audit_controller *k, struct proc_id to, const struct msg *msg)
{
    struct audit_router *s = &k->router;
    const struct audit_input *in = k->audit->input;

    if (msg->kind == MSG_PG_GRANT) {
        s->told[to.v] = msg->pg_grant.epoch;
        s->answers++;
    } else if (msg->kind == MSG_RECORD_ACK) {
        audit_rule_always(k->c, msg->record_ack.outbox != 0, "no record is acknowledged");
    } else if (msg->kind == MSG_ROUTE_ANSWER) {
        const struct msg_route_answer *m = &msg->route_answer;
        if (m->kind == ROUTE_LABEL) {
            read_label(k, to, m);
        }
        audit_rule_always(k->c,
                          m->kind != ROUTE_NONE || k->m->icm.router.calls_n >= ROUTER_QUEUE_MAX,
                          "a call gets no route, and there is room");
        s->unlogged += m->request != 0;
        s->answers += in != NULL && in->msg->kind == MSG_ROUTE_REQUEST &&
                      in->msg->route_request.request == m->request;
    }
}

void audit_router_traced(struct audit_controller *k, const struct event *e)
{
    if (e->kind == EVENT_CLOCK_STEPPED && e->value > DAY_US) {
        k->audit->days_skipped = true;
    }

    struct audit_router *s = &k->router;
    const struct audit_input *in = k->audit->input;

    if (e->kind == EVENT_ROUTED) {
        s->unlogged--;
    } else if (e->kind == EVENT_MESSAGE_REJECTED && e->reason == REASON_BAD_REQUEST) {
        /* Rows may still be on their way when a recovery is broken off. */
        audit_rule_always(k->c,
                          in != NULL && in->link == LINK_PRIVATE && record_is(in->msg->kind) &&
                              !k->m->recovery.asking,
                          "the controller rejects a sound message");
    } else if (e->kind == EVENT_LINK_UP) {
        if (k->linked == 0) {
            s->patient_until =
                instant_add(audit_controller_now(k), audit_controller_mesh_timeout(k));
            s->met = 0;
        }
        s->met |= proc_set_of(e->peer);
    }
}

/* -- The effect of a message. -- */

void audit_router_received(struct audit_controller *k, const struct audit_input *in)
{
    struct audit_router *s = &k->router;
    const struct router *r = &k->m->icm.router;
    const struct msg *msg = in->msg;

    s->direct = is_direct(k->m);
    s->pair = *grants_of(&k->m->icm.grants, in->from);
    s->calls = r->calls_n + r->routed;
    s->seq = k->seq;
    s->answers = 0;

    if (msg->kind == MSG_AGENT_UPDATE) {
        s->reserved = agent_of(r, msg->agent_update.agent)->reserved;
    } else if (msg->kind == MSG_ROUTE_REQUEST) {
        const struct place place = place_of(r, msg->route_request.call);
        const bool failed =
            place.agent != NULL && place.agent->request != msg->route_request.request;
        s->key = failed ? 0 : place.key;
    } else if (msg->kind == MSG_ROUTE_CANCEL) {
        const struct place place = place_of(r, msg->route_cancel.call);
        s->calls -= place.count > 0 && place.agent == NULL;
    }
}

static bool has_logged(const struct audit_controller *k, enum event_kind kind)
{
    return k->last[kind].seq > k->router.seq;
}

/* Whether the other side holds the grant, and this one has no right to take it. */
static bool is_taken(const struct audit_controller *k, size_t side, uint32_t epoch)
{
    const struct grants_pair *p = &k->router.pair;
    const struct grants_weight *own = &p->weight[side];
    const struct grants_weight *other = &p->weight[1 - side];

    const bool awaited = !p->met[1 - side] && routers_now(k).us < k->m->icm.grants.patient_until.us;
    const bool lighter = own->apart && other->apart && other->devices < own->devices;
    return proc_id_some(p->active) && proc_id_eq(p->active, p->sides[1 - side]) &&
           epoch <= p->highest && (proc_set_has(k->linked, p->active) || awaited) && !lighter;
}

static bool is_new_epoch(const struct audit_controller *k, size_t side, uint32_t asked,
                         uint32_t epoch)
{
    const struct grants_pair *p = &k->router.pair;
    if (!p->greeted[side] && asked > p->highest) {
        return epoch == asked; /* the side acts under it already */
    }

    const uint32_t least = max(asked, max(p->begun, p->highest) + 1);
    if (!proc_id_some(k->m->peer)) {
        return epoch == least;
    }
    return epoch - least <= 1 && (epoch % 2 == 1) == (k->m->side == SIDE_B);
}

static void judge_hello(struct audit_controller *k, struct proc_id from,
                        const struct msg_pg_hello *m)
{
    const struct grants_pair *was = &k->router.pair;
    const struct grants_pair *is = grants_of(&k->m->icm.grants, from);
    const size_t side = m->side == SIDE_B ? 1 : 0;
    const bool held = proc_id_eq(was->active, from);
    const bool answered = k->router.answers == 1 && proc_id_eq(is->pending, was->pending);

    if (!m->wants_active) {
        audit_rule_always(k->c, answered && is->active.v == (held ? 0 : was->active.v),
                          "a standby's hello is not answered, or has a wrong effect");
    } else if (proc_id_some(was->pending) && (held || proc_id_eq(was->pending, from))) {
        audit_rule_safety(k->c, k->router.answers == 0 && is->ticket == was->ticket,
                          "a hello is answered while its grant is being stored");
    } else if (proc_id_some(was->pending) || is_taken(k, side, m->epoch)) {
        audit_rule_safety(k->c, answered && has_logged(k, EVENT_PG_REFUSED),
                          "a second active side is not refused");
    } else if (held && m->epoch == was->highest) {
        audit_rule_always(k->c, answered && has_logged(k, EVENT_PG_GRANTED),
                          "an active side that reconnects does not keep its grant");
    } else {
        audit_rule_always(k->c,
                          proc_id_eq(is->pending, from) &&
                              is_new_epoch(k, side, m->epoch, is->pending_epoch),
                          "a side that may be active gets no grant, or a wrong epoch");
    }
}

static bool is_current(struct audit_controller *k, struct proc_id from, uint32_t epoch)
{
    const bool current = proc_id_eq(k->router.pair.active, from) && k->router.pair.highest == epoch;
    audit_rule_always(k->c, current != has_logged(k, EVENT_MESSAGE_REJECTED),
                      "the controller is wrong about the epoch of a message");
    return current;
}

static void judge_update(struct audit_controller *k, const struct msg_agent_update *m)
{
    const struct router_agent *agent = agent_of(&k->m->icm.router, m->agent);
    const int64_t now_us = routers_now(k).us;
    const bool kept =
        call_id_some(agent->reserved) && call_id_eq(agent->reserved, k->router.reserved);

    audit_rule_always(
        audit_case_of(k->audit, k->c.proc, m->agent.v),
        agent->state == m->state &&
            (m->for_us < 0 || m->for_us >= now_us || agent->since.us + m->for_us == now_us) &&
            kept == (call_id_some(k->router.reserved) && m->state == AGENT_STATE_READY),
        "the router mistreats the state of an agent");
}

static void judge_request(struct audit_controller *k, const struct msg_route_request *m)
{
    const struct router *r = &k->m->icm.router;
    const struct place place = place_of(r, m->call);
    const struct audit_case c = audit_case_of(k->audit, k->c.proc, m->call.v);
    if (r->calls_n >= ROUTER_QUEUE_MAX) {
        return;
    }

    audit_rule_always(c, place.count == 1 && (k->router.key == 0 || place.key == k->router.key),
                      "a requested call is lost or doubled, or loses its id");
    audit_rule_always(c, k->router.answers == (place.key != 0 ? 1 : 0),
                      "a route request is not answered once");
}

void audit_router_handled(struct audit_controller *k, const struct audit_input *in)
{
    const struct router *r = &k->m->icm.router;
    const struct msg *msg = in->msg;
    if (!k->router.direct || !is_direct(k->m)) {
        return;
    }

    if (msg->kind == MSG_PG_HELLO) {
        judge_hello(k, in->from, &msg->pg_hello);
    } else if (msg->kind == MSG_PG_WEIGHT) {
        const struct msg_pg_weight *m = &msg->pg_weight;
        const struct grants_weight *w =
            &grants_of(r->grants, in->from)->weight[m->side == SIDE_B ? 1 : 0];
        audit_rule_always(k->c, w->reported && w->apart == m->apart && w->devices == m->devices,
                          "the controller forgets the weight of a side");
    } else if (msg->kind == MSG_AGENT_UPDATE && is_current(k, in->from, msg->agent_update.epoch)) {
        judge_update(k, &msg->agent_update);
    } else if (msg->kind == MSG_ROUTE_REQUEST &&
               is_current(k, in->from, msg->route_request.epoch)) {
        judge_request(k, &msg->route_request);
    } else if (msg->kind == MSG_ROUTE_CANCEL && is_current(k, in->from, msg->route_cancel.epoch)) {
        const struct place place = place_of(r, msg->route_cancel.call);
        audit_rule_always(k->c,
                          r->calls_n + r->routed == k->router.calls &&
                              (place.count == 0 || (place.agent != NULL &&
                                                    place.agent->info.pair != k->router.pair.pair)),
                          "a cancelled call stays, or another one goes");
    } else if (record_is(msg->kind)) {
        const struct acks_side *acks = &k->m->icm.acks.sides[in->from.v - 1];
        audit_rule_always(
            k->c,
            k->router.answers == 1 && acks->n > 0 &&
                acks->waiting[(acks->first + acks->n - 1) % ACKS_WAITING_MAX].outbox ==
                    record_outbox(msg),
            "a record is not stored, or will not be acknowledged");
    }
}

/* -- The end of a turn. -- */

static void judge_pair(struct audit_controller *k, const struct grants_pair *p,
                       struct audit_grant *was)
{
    const struct audit_router *s = &k->router;
    const struct audit_case c = audit_case_of(k->audit, k->c.proc, p->pair);
    const bool present =
        proc_id_some(p->active) && p->linked[proc_id_eq(p->active, p->sides[1]) ? 1 : 0];

    if (!present && !was->absent) {
        audit_rule_always(c, has_forgotten(&k->m->icm.router, p->pair),
                          "the router keeps the agents or callers of a side that is gone");
    }
    if (!proc_id_some(k->m->peer) && was->pending && p->highest != was->epoch) {
        audit_rule_always(
            c,
            has_forgotten(&k->m->icm.router, p->pair) && s->told[p->active.v] == p->highest &&
                (was->absent || s->told[was->holder.v] == p->highest) &&
                k->last[EVENT_PG_GRANTED].at.us == k->audit->shared->heap.now_us,
            "a new grant is not told to both sides and logged, or keeps the old agents");
    }
    for (size_t i = 0; i < 2 && !proc_id_some(k->m->peer); i++) {
        audit_rule_always(c,
                          p->linked[i] == proc_set_has(k->linked, p->sides[i]) &&
                              p->met[i] == proc_set_has(s->met, p->sides[i]) &&
                              k->m->icm.grants.patient_until.us == s->patient_until.us,
                          "the controller waits for the wrong PG sides");
    }

    *was = (struct audit_grant){.holder = p->active,
                                .epoch = p->highest,
                                .absent = !present,
                                .pending = proc_id_some(p->pending)};
}

static void judge_queues(struct audit_controller *k, struct instant now)
{
    const struct mds *m = k->m;
    const struct router *r = &m->icm.router;

    uint32_t keyless = 0;
    bool served = true;
    for (uint32_t i = 0; i < r->calls_n; i++) {
        const struct router_call *call = router_call_at(r, i);
        keyless += call->key == 0;
        served = served && (call->key == 0 || (call->queued_sent && r->free[call->skill] == NULL));
    }
    audit_rule_always(k->c, served && keyless == r->keyless,
                      "a caller waits without an answer, or while an agent is ready");

    struct instant due = INSTANT_NEVER;
    for (const struct router_agent *agent = r->reserved; agent != NULL; agent = agent->next) {
        due = instant_min(due, agent->reserved_until);
    }
    audit_rule_always(k->c, r->first_due.us == due.us,
                      "the router's timer is not that of its first reservation");
    if (r->reserved != NULL && m->state != MDS_STATE_PAIRED_DISABLED && !m->tick_ordered) {
        audit_rule_always(
            k->c, now.us + m->clock_us <= due.us && mds_deadline(m).us <= due.us - m->clock_us,
            "a reservation does not expire in time");
    }
}

static void judge_keys(struct audit_controller *k)
{
    const struct call_keys *keys = &k->m->icm.router.call_keys;
    const uint32_t left = keys->durable - keys->next;
    const uint32_t today = (uint32_t)((routers_now(k).us + keys->wall_offset_us) / DAY_US);

    audit_rule_always(
        k->c, left <= 2 * CALL_KEYS_RANGE && (keys->ticket != 0 || left + 1 >= CALL_KEYS_RANGE / 2),
        "the router reserves its ids too early or too late");

    /* The day changes only with the next call, so a jump of the clock can leave it far behind. */
    const bool current = keys->day + 1 >= today || k->audit->days_skipped;
    audit_rule_always(k->c, keys->wall_offset_us > DAY_US && current,
                      "the router's day is not that of the wall clock");
}

void audit_router_turn(struct audit_controller *k, struct instant now)
{
    const struct grants *g = &k->m->icm.grants;
    audit_rule_always(k->c, k->router.unlogged == 0,
                      "the logged routes are not those that were sent");
    if (k->m->state == MDS_STATE_ISOLATED_DISABLED) {
        memset(k->router.grants, 0, sizeof k->router.grants);
        return;
    }

    for (uint32_t i = 0; i < g->pairs_n; i++) {
        judge_pair(k, &g->pairs[i], &k->router.grants[i]);
    }
    judge_queues(k, now);
    judge_keys(k);
}
