/* The audit of the OPC's tables: they are coherent, and a peer could take them over now. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/role/pg/opc_data.h"
#include "node/role/pg/tcd.h"

#include <string.h>

/* Whether two structs have the same bytes from one field to another, with no padding between. */
#define SAME(x, y, first, last)       \
    (memcmp(&(x)->first, &(y)->first, \
            (size_t)((const char *)(&(x)->last + 1) - (const char *)&(x)->first)) == 0)

const struct opc_call *audit_opc_call(const struct opc *o, struct call_id id)
{
    for (uint32_t i = 1, left = o->calls_n; i <= o->calls_max && left > 0 && id.v != 0; i++) {
        if (call_id_eq(o->calls[i].id, id)) {
            return &o->calls[i];
        }
        left -= call_id_some(o->calls[i].id);
    }
    return &o->calls[0];
}

const struct opc_leg *audit_opc_leg(const struct opc *o, struct call_id id, struct device_id at)
{
    uint32_t i = audit_opc_call(o, id)->legs;
    while (i != 0 && (!device_id_eq(o->legs[i].device, at) || o->legs[i].state == LEG_ENDED)) {
        i = o->legs[i].next;
    }
    return &o->legs[i];
}

enum agent_state audit_opc_agent_state(enum leg state)
{
    static const enum agent_state states[LEG_COUNT] = {[LEG_DIALING] = AGENT_STATE_CALL_INITIATED,
                                                       [LEG_RINGING] = AGENT_STATE_RESERVED,
                                                       [LEG_CONNECTED] = AGENT_STATE_TALKING,
                                                       [LEG_HOLDING] = AGENT_STATE_HELD};
    return states[state];
}

/* -- Copies. The product's own digest would share a bug of the state transfer. -- */

static bool has_same_leg(const struct opc *copy, const struct opc_call *call,
                         const struct opc_leg *x)
{
    for (uint32_t i = call->legs; i != 0; i = copy->legs[i].next) {
        const struct opc_leg *y = &copy->legs[i];
        if (SAME(x, y, call, agent) && SAME(x, y, state, point) &&
            SAME(x, y, icr_call_key, delay_us) && strcmp(x->from, y->from) == 0 &&
            strcmp(x->to, y->to) == 0 && strcmp(x->text, y->text) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_same_call(const struct opc *copy, const struct opc *o, const struct opc_call *x)
{
    const struct opc_call *y = audit_opc_call(copy, x->id);
    bool same = call_id_some(y->id) && SAME(x, y, icr_call_key, point) &&
                SAME(x, y, request, moved) && SAME(x, y, tries, agent) &&
                SAME(x, y, begin_us, linger_us) && x->abandoned == y->abandoned &&
                strcmp(x->from, y->from) == 0 && strcmp(x->to, y->to) == 0;
    for (uint32_t i = x->legs; i != 0 && same; i = o->legs[i].next) {
        same = has_same_leg(copy, y, &o->legs[i]);
    }
    return same;
}

void audit_opc_compare(struct audit_case c, const struct opc *o, const struct opc *copy)
{
    audit_rule_always(c,
                      SAME(o, copy, legs_n, calls_n) &&
                          SAME(o, copy, last_icr_call_key, requests) && o->data_n == copy->data_n,
                      "a copy of the OPC has other counts");
    for (uint32_t i = 0; i < o->data_n; i++) {
        audit_rule_always(c, strcmp(o->data[i].text, copy->data[i].text) == 0,
                          "a copy of the OPC has wrong call variables");
    }
    for (uint32_t i = 0; i < o->agents_n; i++) {
        const struct opc_agent *x = &o->agents[i];
        audit_rule_always(c,
                          SAME(x, &copy->agents[i], state, epoch) &&
                              SAME(x, &copy->agents[i], since_us, deadline_us),
                          "a copy of the OPC has a wrong agent");
    }

    for (uint32_t i = 1, left = o->calls_n; i <= o->calls_max && left > 0; i++) {
        if (call_id_some(o->calls[i].id)) {
            left--;
            audit_rule_always(c, has_same_call(copy, o, &o->calls[i]),
                              "a copy of the OPC has a wrong call");
        }
    }
}

/* -- A trial takeover. Few runs lose a side while a call is in a rare state. -- */

struct trial {
    struct audit_case c;
    struct opc *copy;
    uint32_t messages, rows, logouts;
};

static void import(void *context, const struct msg *msg)
{
    struct trial *t = context;
    enum err err = ERR_OK;
    if (msg->kind == MSG_PRIVATE_AGENT) {
        err = opc_state_import_agent(t->copy, &msg->private_agent);
    } else if (msg->kind == MSG_PRIVATE_DATA) {
        err = opc_data_import(t->copy, &msg->private_data);
    } else {
        err = opc_state_import_leg(t->copy, &msg->private_leg);
    }

    t->messages++;
    audit_rule_always(t->c, err == ERR_OK, "a sound state would be refused");
}

static void count_down(void *context, const struct msg *)
{
    struct trial *t = context;
    t->messages--;
}

static void read_output(void *context, const struct opc_output *out)
{
    struct trial *t = context;
    t->logouts += out->kind == OPC_LOGOUT;
    if (out->kind != OPC_TCD) {
        return;
    }

    const struct msg_record_tcd *row = out->tcd;
    const struct opc_leg *leg = audit_opc_leg(t->copy, row->call, row->device);
    t->rows++;
    audit_rule_always(t->c, row->wrapup[0] == '\0' && row->ani[0] != '\0' && row->digits[0] != '\0',
                      "a cut record would have wrong texts");

    if (leg->icr_call_key == row->icr_call_key && leg->leg == row->leg) {
        const int64_t held_us = leg->state == LEG_HOLDING ? t->copy->at_us - leg->held_at_us : 0;
        audit_rule_always(t->c,
                          row->partial && row->work_ms == 0 &&
                              row->hold_ms == (leg->hold_us + held_us) / 1000,
                          "a cut record would have wrong times");
        audit_rule_always(t->c,
                          leg->state != LEG_RINGING ||
                              row->ring_ms == (t->copy->at_us - leg->begin_us) / 1000,
                          "a cut record would have a wrong ring time");
    }
}

static void apply(struct opc *o, struct msg_private_input in)
{
    in.seq = o->seq + 1;
    in.at_us = o->at_us;
    opc_input(o, &in);
}

/* The reservations of the copy expire, as if no routed call arrived. */
static void let_reservations_expire(struct trial *t, const struct opc *o)
{
    const int64_t until_us = o->at_us + o->topology->timers.reserve_timeout.us;
    while (t->copy->deadline_us != 0 && t->copy->deadline_us <= until_us) {
        t->copy->at_us = max(t->copy->at_us, t->copy->deadline_us);
        apply(t->copy, (struct msg_private_input){.kind = OPC_INPUT_TICK});
        ASSERT(t->copy->deadline_us == 0 || t->copy->deadline_us > t->copy->at_us);
    }

    for (uint32_t i = 0; i < o->agents_n; i++) {
        const struct opc_agent *was = &o->agents[i];
        const struct opc_agent *is = &t->copy->agents[i];
        const struct opc_call *call = audit_opc_call(t->copy, was->reserved);
        if (was->deadline_us == 0) {
            continue;
        }

        audit_rule_always(t->c,
                          !call_id_some(is->reserved) &&
                              (was->missed > 0 || is->reason_code != OPC_REASON_MISSED),
                          "a reservation would not just expire");
        audit_rule_always(t->c,
                          call->waiting || call->tries == OPC_ROUTE_TRIES_MAX ||
                              !audit_opc_leg(t->copy, call->id, call->point)->point,
                          "a caller whose agent never rings would get no other");
    }
}

void audit_opc_try_takeover(struct audit *a, const struct pg *pg)
{
    const struct opc *o = &pg->opc;
    if (o->legs_n == 0) {
        return;
    }
    if (a->opc == NULL) {
        a->opc = memory_new(1, sizeof *a->opc);
    }

    /* The copy's tables have no slot to spare, so that their last slots are used too. */
    struct trial t = {.c = audit_case_of(a, pg->self, o->seq), .copy = a->opc};
    memcpy(t.copy, o, offsetof(struct opc, buckets));
    t.copy->sink = (struct opc_sink){&t, read_output};
    t.copy->legs_max = o->legs_n;
    t.copy->calls_max = o->calls_n;
    opc_clear(t.copy);

    opc_state_export(o, &t, import);
    audit_opc_compare(t.c, o, t.copy);
    opc_state_export(t.copy, &t, count_down);
    audit_rule_always(t.c, t.messages == 0 && t.copy->legs_free == 0 && t.copy->calls_free == 0,
                      "full tables of the OPC are handled wrongly");

    struct msg_op_pg_status status;
    pg_status(pg, &status);
    uint32_t rows = o->legs_n;
    for (uint32_t i = 1; i <= t.copy->calls_max; i++) {
        rows += t.copy->calls[i].linger_us != 0 && device_id_some(t.copy->calls[i].point);
    }

    if (o->seq % 2 == 0) {
        let_reservations_expire(&t, o);
    }
    apply(t.copy,
          (struct msg_private_input){.kind = OPC_INPUT_PROVIDER_LOST, .reason = REASON_PEER_LOST});
    apply(t.copy, (struct msg_private_input){.kind = OPC_INPUT_ACTIVATED, .id = o->epoch + 1});
    audit_rule_always(t.c, t.rows == rows && t.logouts == status.agents_logged_in,
                      "a takeover would not write one record for each leg and agent");
}

/* -- The tables. -- */

static bool is_timed(const struct opc *o, int64_t at_us)
{
    return at_us == 0 || (o->deadline_us != 0 && o->deadline_us <= at_us);
}

static void look_at_leg(struct audit_case c, const struct opc *o, const struct opc_leg *leg)
{
    const enum leg s = leg->state;
    const uint32_t agent = o->devices[leg->device.v].agent;
    const bool answered = s == LEG_CONNECTED || s == LEG_HOLDING || s == LEG_ENDED;

    audit_rule_always(
        c,
        answered == (leg->answer_us != 0) && (s == LEG_HOLDING) == (leg->held_at_us != 0) &&
            (s == LEG_QUEUED) == leg->point && leg->hold_us <= o->at_us - leg->begin_us,
        "the times of a leg do not fit its state");
    audit_rule_always(c, (leg->icr_call_key >> OPC_KEY_BITS & OPC_KEY_MASK) == o->epoch,
                      "a leg has an id of another activation");
    audit_rule_always(c, leg->from[0] != '\0' && leg->to[0] != '\0',
                      "a PG lacks a number of a leg");

    if (s == LEG_ENDED) {
        audit_rule_always(c, agent != 0 && &o->legs[o->agents[agent - 1].wrapping] == leg,
                          "a leg has ended, and nobody wraps it up");
    } else {
        audit_rule_always(c, audit_opc_leg(o, leg->call, leg->device) == leg,
                          "a PG has a leg twice");
    }
}

static void look_at_call(struct audit_case c, const struct opc *o, const struct opc_call *call)
{
    uint32_t live = 0;
    for (uint32_t i = call->legs; i != 0; i = o->legs[i].next) {
        look_at_leg(c, o, &o->legs[i]);
        live += o->legs[i].state != LEG_ENDED;
    }

    audit_rule_always(c,
                      live == call->live && (live == 0 || call->linger_us == 0 || call->abandoned),
                      "a call is wrong about its legs");
    audit_rule_always(c, (call->legs != 0 || call->linger_us != 0) && is_timed(o, call->linger_us),
                      "a PG keeps a call for ever");
    audit_rule_always(c, call->agent == 0 || (call->key != 0 && !call->waiting),
                      "a call has an agent but no route");
}

static void look_at_agent(struct audit_case c, const struct opc *o, const struct opc_agent *agent)
{
    const struct opc_device *phone = &o->devices[agent->info.device.v];
    const enum agent_state s = agent->state;
    const bool idle =
        s == AGENT_STATE_LOGGED_OFF || s == AGENT_STATE_READY || s == AGENT_STATE_NOT_READY;

    audit_rule_always(c, is_timed(o, agent->deadline_us), "no timer runs for a reservation");
    audit_rule_always(c, !idle || (agent->wrapping == 0 && !call_id_some(agent->reserved)),
                      "an idle agent keeps a call");
    audit_rule_always(c, s == AGENT_STATE_LOGGED_OFF || phone->in_service,
                      "an agent is logged in without a phone");

    if (agent->deadline_us != 0) {
        const struct opc_call *call = audit_opc_call(o, agent->reserved);
        const int64_t reserved_us = agent->deadline_us - o->topology->timers.reserve_timeout.us;
        const bool returned = call->begin_us > reserved_us;
        audit_rule_always(c,
                          s == AGENT_STATE_RESERVED &&
                              (!call_id_some(call->id) || returned || call->agent == phone->agent),
                          "an agent is reserved for a call that goes elsewhere");
    }
}

static void look_at_desktops(struct audit *a, const struct pg *pg)
{
    struct audit_side *side = &a->procs[pg->self.v].side;
    uint64_t peers = 0;
    side->desktops = 0;
    for (uint32_t i = 0; i < pg->opc.agents_n; i++) {
        if (proc_id_some(pg->desktop.peers[i])) {
            side->desktops++;
            peers |= proc_set_of(pg->desktop.peers[i]);
        }
    }

    const uint64_t possible = pg->duplex.state == DUPLEX_ACTIVE ? side->links[LINK_DESKTOP] : 0;
    audit_rule_always(audit_case_of(a, pg->self, 0), (peers & ~possible) == 0,
                      "a desktop is open without a link or an active side");
}

void audit_opc_look(struct audit *a, const struct pg *pg)
{
    const struct opc *o = &pg->opc;
    look_at_desktops(a, pg);
    if (!pg->pim.monitoring) {
        return;
    }

    uint32_t live = 0;
    for (uint32_t i = 1, left = o->calls_n; i <= o->calls_max && left > 0; i++) {
        const struct opc_call *call = &o->calls[i];
        if (call_id_some(call->id)) {
            left--;
            look_at_call(audit_case_of(a, pg->self, call->id.v), o, call);
            live += call->live;
        }
    }

    for (uint32_t i = 0; i < o->agents_n; i++) {
        look_at_agent(audit_case_of(a, pg->self, o->agents[i].info.id.v), o, &o->agents[i]);
    }

    const struct audit_case c = audit_case_of(a, pg->self, 0);
    for (uint32_t i = 0; i < pg->pim.monitors_n; i++) {
        live -= o->devices[pg->pim.monitors[i].v].legs;
    }
    audit_rule_always(c, live == 0, "devices and calls have different numbers of legs");
    audit_rule_always(c,
                      o->deadline_us == 0 || pg->duplex.unsure ||
                          pg_deadline(pg).us <= o->deadline_us - pg->clock_us,
                      "a side would sleep through a deadline");

    for (uint32_t i = 0; i < o->data_n && a->rules.looks % AUDIT_THOROUGH_EVERY == 0; i++) {
        const struct opc_data_key *key = &o->data_keys[i];
        audit_rule_always(
            c,
            opc_data_of(o, key->call) == &o->data[i] && o->data[i].text[0] != '\0' &&
                (key->gone_us == 0 || !call_id_some(audit_opc_call(o, key->call)->id)),
            "the variables of a call are missing, double or about to expire");
    }
}
