/* The audit of what one message does to the agents and calls of an acting PG side.
 *
 * Source: docs/development/protocol/desktop.md, docs/reference/protocol/call-records.md,
 * docs/development/fsm/agent.md. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/role/pg/tcd.h"

#include <string.h>

/* Both ends of a step. */
struct change {
    struct audit_case c;
    const struct pg *pg;
    const struct audit_side_did *did;
    const struct audit_side_subject *was;
    struct audit_side_subject is;
};

static bool is_idle(enum agent_state s)
{
    return s == AGENT_STATE_READY || s == AGENT_STATE_NOT_READY;
}

static bool wraps_up(enum agent_state s)
{
    return s == AGENT_STATE_WORK_READY || s == AGENT_STATE_WORK_NOT_READY;
}

static bool is_logged_in(const struct opc_agent *agent)
{
    return agent_id_some(agent->info.id) && agent->state != AGENT_STATE_LOGGED_OFF;
}

/* -- What a message is about. -- */

static struct device_id phone_of(const struct opc *o, struct agent_id agent)
{
    struct agent_info info;
    const bool own = topology_agent_by_id(o->topology, agent, &info) && info.pair == o->pair;
    return own ? info.device : (struct device_id){0};
}

static void copy_subject(const struct opc *o, struct device_id at, struct call_id call,
                         struct audit_side_subject *ret)
{
    ret->device = o->devices[at.v];
    ret->agent = ret->device.agent != 0 ? o->agents[ret->device.agent - 1] : (struct opc_agent){0};
    ret->wrapping = o->legs[ret->agent.wrapping];
    ret->call = *audit_opc_call(o, call);
    ret->leg = *audit_opc_leg(o, call, at);
}

/* Returns false if no rule is about this kind of message. */
static bool find_subject(const struct opc *o, const struct msg *m, struct audit_side_subject *ret)
{
    const struct call_id none = {0};
    if (m->kind == MSG_CTI_EVENT) {
        copy_subject(o, m->cti_event.event.device, m->cti_event.event.call, ret);
    } else if (m->kind == MSG_MONITOR_CONFIRMED) {
        copy_subject(o, m->monitor_confirmed.device, none, ret);
    } else if (m->kind == MSG_ROUTE_ANSWER) {
        copy_subject(o, phone_of(o, m->route_answer.agent), m->route_answer.call, ret);
    } else if (m->kind == MSG_DESKTOP_REQUEST) {
        copy_subject(o, phone_of(o, m->desktop_request.agent), none, ret);
    } else if (m->kind == MSG_DESKTOP_WRAPUP) {
        copy_subject(o, phone_of(o, m->desktop_wrapup.agent), m->desktop_wrapup.call, ret);
    } else if (m->kind == MSG_DESKTOP_CONTROL) {
        copy_subject(o, phone_of(o, m->desktop_control.agent), m->desktop_control.call, ret);
    } else if (m->kind == MSG_CTI_RESULT) {
        copy_subject(o, ret->agent.info.device, ret->request.call, ret);
    } else {
        return false;
    }
    return true;
}

void audit_opc_input_before(struct audit_side *s, const struct pg *pg, const struct msg *msg)
{
    struct audit_side_subject *was = &s->subject;
    if (msg->kind == MSG_CTI_RESULT) {
        was->request = pg->pim.requests[msg->cti_result.id % PIM_REQUESTS_MAX];
        const uint32_t routed = audit_opc_call(&pg->opc, was->request.call)->agent;
        was->agent = routed != 0 ? pg->opc.agents[routed - 1] : (struct opc_agent){0};
    }

    if (!find_subject(&pg->opc, msg, was) || msg->kind != MSG_CTI_EVENT) {
        return;
    }

    /* In a snapshot, `old_call` is the call on hold for a consultation, and no leg moves. */
    const struct msg_device_event *e = &msg->cti_event.event;
    if (!call_id_some(was->leg.call) && e->kind != DEVICE_EVENT_DISCONNECTED &&
        e->kind != DEVICE_EVENT_SNAPSHOT) {
        was->leg = *audit_opc_leg(&pg->opc, e->old_call, e->device);
    }
}

/* -- Agents. -- */

static void check_reports(const struct change *x)
{
    const struct opc_agent *was = &x->was->agent;
    const struct opc_agent *is = &x->is.agent;
    const bool changed = was->state != is->state || was->reason_code != is->reason_code;
    const bool open = proc_id_some(x->pg->desktop.peers[x->is.device.agent - 1]);

    audit_rule_always(x->c, !changed || x->did->traced[EVENT_AGENT_STATE] > 0,
                      "a change of an agent is not logged");
    audit_rule_always(
        x->c, (is_logged_in(was) && !is_logged_in(is)) == (x->did->traced[EVENT_AGENT_LOGOUT] > 0),
        "the logged logouts are wrong");
    if (open && (changed || x->was->device.in_service != x->is.device.in_service)) {
        audit_rule_always(x->c, x->did->sent[MSG_DESKTOP_AGENT] > 0,
                          "a change of an agent is not shown on the desktop");
    }
    if (is_idle(was->state) && is_logged_in(is) && !is_idle(is->state)) {
        audit_rule_always(x->c, is->before == was->state,
                          "an agent would not return to the state from before the call");
    }
    if (wraps_up(was->state) && !wraps_up(is->state) && was->wrapping != 0) {
        audit_rule_always(x->c,
                          call_id_eq(x->did->row.call, x->was->wrapping.call) &&
                              strcmp(x->did->row.wrapup, x->was->wrapping.text) == 0,
                          "the end of a wrap-up writes no record with its data");
    }
}

static void check_request(const struct change *x, const struct msg_desktop_request *m)
{
    const struct opc_agent *was = &x->was->agent;
    const struct opc_agent *is = &x->is.agent;
    const bool at_once = is_idle(was->state) || (wraps_up(was->state) && x->is.device.legs == 0);
    bool allowed = false;
    bool done = false;

    if (m->request == AGENT_REQUEST_LOGIN) {
        allowed = !is_logged_in(was) && x->was->device.in_service;
        done = is->state == AGENT_STATE_NOT_READY;
    } else if (m->request == AGENT_REQUEST_LOGOUT) {
        allowed = is_idle(was->state) || wraps_up(was->state);
        done = !is_logged_in(is);
    } else if (m->request == AGENT_REQUEST_WRAPUP_DONE) {
        allowed = wraps_up(was->state);
        done = is->state == (at_once ? was->before : AGENT_STATE_RESERVED);
    } else {
        const enum agent_state wanted =
            m->request == AGENT_REQUEST_READY ? AGENT_STATE_READY : AGENT_STATE_NOT_READY;
        allowed = is_logged_in(was);
        done = is->before == wanted && (is->state == wanted) == at_once &&
               (x->did->traced[EVENT_AGENT_AFTER] > 0) == (!at_once && was->before != wanted);
    }

    audit_rule_always(
        x->c, x->did->sent[MSG_DESKTOP_RESULT] == 1 && (x->did->result == REASON_NONE) == allowed,
        "an agent's request gets a wrong result");
    audit_rule_always(x->c, allowed ? done : is->state == was->state,
                      "an agent's request has a wrong effect");
}

static void check_desktop(const struct change *x, const struct audit_input *in)
{
    const struct msg *m = in->msg;
    if (!proc_id_eq(x->pg->desktop.peers[x->is.device.agent - 1], in->from)) {
        audit_rule_always(x->c, x->did->sent[MSG_DESKTOP_CLOSED] == 1,
                          "a desktop that is not open is not told so");
    } else if (m->kind == MSG_DESKTOP_REQUEST) {
        check_request(x, &m->desktop_request);
    } else if (m->kind == MSG_DESKTOP_WRAPUP) {
        const bool ended = call_id_eq(x->is.wrapping.call, m->desktop_wrapup.call);
        const struct opc_leg *leg = ended ? &x->is.wrapping : &x->is.leg;
        audit_rule_always(
            x->c,
            x->did->traced[EVENT_WRAPUP_ENTERED] == 1 &&
                (!call_id_some(leg->call) || strcmp(leg->text, m->desktop_wrapup.text) == 0),
            "wrap-up data is lost");
    } else {
        const uint32_t pressed = x->did->sent[MSG_CTI_REQUEST];
        const bool barred =
            x->pg->topology->policies.control == CONTROL_UNTIL_CLEAR && x->is.leg.segment != 0;
        audit_rule_always(x->c, pressed + x->did->sent[MSG_DESKTOP_CONTROL_RESULT] == 1,
                          "a button of a desktop is not either pressed or refused");
        if (x->is.device.legs == 1 && call_id_some(x->is.leg.call) &&
            x->pg->pim.state == PIM_OPEN) {
            audit_rule_always(x->c, (pressed == 1) == (is_logged_in(&x->is.agent) && !barred),
                              "a side is wrong about whether an agent may press a button");
        }
    }
}

static void check_service(const struct change *x, bool in_service, uint32_t epoch)
{
    const bool stays = is_logged_in(&x->was->agent) && in_service && epoch <= x->was->agent.epoch;
    audit_rule_always(x->c,
                      x->is.device.in_service == in_service && is_logged_in(&x->is.agent) == stays,
                      "the news of a device's service has a wrong effect");
}

/* -- Routes. -- */

static bool has_pressed(const struct change *x, enum key key, const char *number)
{
    const struct msg_cti_request *r = &x->did->request;
    return x->pg->pim.state != PIM_OPEN || (r->key == key && strcmp(r->number, number) == 0);
}

static bool asks_again(const struct change *x, bool limited)
{
    if (limited && x->was->call.tries == OPC_ROUTE_TRIES_MAX) {
        return has_pressed(x, KEY_HANGUP, "");
    }
    return x->is.call.waiting && x->is.call.request != x->was->call.request;
}

static void check_answer(const struct change *x, const struct msg_route_answer *m)
{
    const struct opc_call *call = &x->is.call;
    const bool own = x->is.device.agent != 0;
    const bool ready = own && x->was->agent.state == AGENT_STATE_READY;
    const bool reserved = call_id_eq(x->is.agent.reserved, m->call) &&
                          x->is.agent.deadline_us != 0 && call->agent == x->is.device.agent;
    const bool keyed = call->key == m->key && call->skill == m->skill;

    bool ok = false;
    if (m->request == 0) {
        ok = !ready || device_id_some(x->was->call.point) || (reserved && keyed);
    } else if (!x->was->call.waiting || x->was->call.request != m->request) {
        const bool ghost = m->kind == ROUTE_QUEUED && !call->waiting;
        ok = x->did->sent[MSG_CTI_REQUEST] == 0 && (x->did->sent[MSG_ROUTE_CANCEL] > 0) == ghost;
    } else if (m->kind == ROUTE_NONE) {
        ok = !call->waiting && has_pressed(x, KEY_HANGUP, "");
    } else if (m->kind != ROUTE_LABEL) {
        ok = keyed && call->waiting && has_pressed(x, KEY_ROUTE, "");
    } else if (own && !ready) {
        ok = asks_again(x, true);
    } else {
        ok = keyed && !call->waiting && reserved == own && has_pressed(x, KEY_ROUTE, m->label);
    }
    audit_rule_always(x->c, ok, "the router's answer has a wrong effect");

    if (x->did->sent[MSG_CTI_REQUEST] > 0) {
        audit_rule_always(x->c,
                          x->pg->pim.requests[x->did->request.id % PIM_REQUESTS_MAX].route ==
                              (x->did->request.number[0] != '\0'),
                          "a side would not notice that a route fails");
    }
}

static void check_result(const struct change *x, const struct msg_cti_result *m)
{
    const struct opc_call *call = &x->was->call;
    const struct opc_agent *agent = &x->is.agent;
    const struct pim_request *asked = &x->was->request;
    if (asked->id != m->id || !asked->route || m->reason == REASON_NONE ||
        asked->request != call->request || call->waiting) {
        audit_rule_always(x->c, x->is.call.agent == call->agent && x->is.call.tries == call->tries,
                          "a route that has not failed is given up");
        return;
    }

    const bool of_phone =
        call->agent != 0 && (m->reason == REASON_BUSY || m->reason == REASON_UNREGISTERED);
    const bool waits = m->reason != REASON_NO_CALL &&
                       call_id_some(audit_opc_leg(&x->pg->opc, call->id, call->point)->call);
    audit_rule_always(x->c,
                      (waits ? asks_again(x, !of_phone) : !x->is.call.waiting) &&
                          !call_id_eq(agent->reserved, call->id),
                      "a route that failed is not taken back");

    if (is_idle(agent->state) && x->was->agent.state == AGENT_STATE_RESERVED &&
        x->was->agent.before == AGENT_STATE_READY) {
        uint32_t code = 0;
        if (m->reason == REASON_BUSY) {
            code = RONA_BUSY_CODE;
        } else if (m->reason == REASON_UNREGISTERED) {
            code = RONA_CODE;
        }
        audit_rule_always(x->c, agent->reason_code == code,
                          "an agent whose phone took no call has a wrong reason code");
    }
}

/* -- Events of calls. -- */

static bool is_failure(uint32_t reason)
{
    return reason == REASON_NODE_LOST || reason == REASON_SERVICE_LOST ||
           reason == REASON_OUT_OF_SERVICE || reason == REASON_DROPPED_IN_SETUP;
}

static void check_left_point(const struct change *x, uint32_t reason)
{
    const struct opc_call *call = &x->was->call;
    const struct msg_record_tcd *row = &x->did->row;
    const bool reserved =
        call->agent != 0 && call_id_eq(x->pg->opc.agents[call->agent - 1].reserved, call->id);

    if (reason == REASON_REDIRECTED) {
        const bool lingers = x->is.call.linger_us != 0;
        audit_rule_always(x->c,
                          !call_id_some(row->call) &&
                              lingers != (x->did->traced[EVENT_LEG_PASSED] > 0) &&
                              (lingers || !reserved || call->live > 1),
                          "a call on its way to an agent is not followed");
        return;
    }

    /* A phone may have rung for a routed call, or may ring yet, and then has the only record. */
    const bool gave_up = reason == REASON_ABANDONED || reason == REASON_HUNG_UP;
    if (gave_up && !call->waiting && call->key != 0 && !call_id_some(row->call)) {
        const bool lingers = x->is.call.linger_us != 0;
        const bool rang = call->legs_made > x->was->leg.leg;
        audit_rule_always(
            x->c, lingers != (x->did->traced[EVENT_LEG_PASSED] > 0) && (lingers ? !reserved : rang),
            "a caller who left on the way to an agent is not followed");
        return;
    }

    const bool cut = is_failure(reason) || reason == REASON_NO_CALL;
    audit_rule_always(x->c,
                      call_id_some(row->call) && row->partial == cut &&
                          row->queue_ms == (x->pg->opc.at_us - x->was->leg.begin_us) / 1000 &&
                          row->duration_ms == row->queue_ms,
                      "a caller who left the queue has a wrong record");
    audit_rule_always(x->c,
                      !reserved && (x->did->sent[MSG_ROUTE_CANCEL] > 0) ==
                                       (call->waiting && proc_id_some(x->pg->controller)),
                      "the route of a caller who left is not taken back");
}

static void check_left_phone(const struct change *x, const struct msg_device_event *e)
{
    const uint32_t reason = e->reason;
    const struct opc_leg *leg = &x->was->leg;
    const struct opc_agent *agent = &x->is.agent;
    const bool cut =
        is_failure(reason) || (reason == REASON_NO_CALL && leg->inbound && leg->answer_us == 0);
    const bool works = agent_id_some(leg->agent) && is_logged_in(agent) && !cut;
    const bool wraps = works && !is_idle(x->was->agent.state) && leg->inbound &&
                       leg->answer_us != 0 && x->was->agent.wrapping == 0;
    const bool routed = leg->call_type == TCD_TYPE_ROUTED ||
                        e->other.v >= topology_route_point(x->pg->topology, 0).v;
    const bool missed = reason == REASON_NO_ANSWER && routed && leg->inbound && leg->answer_us == 0;

    audit_rule_always(x->c, wraps != call_id_some(x->did->row.call) && x->did->row.partial == cut,
                      "a leg that ended is not either wrapped up or recorded");
    if (leg->disposition != TCD_NONE && wraps) {
        audit_rule_always(x->c, x->is.wrapping.disposition == leg->disposition,
                          "a record forgets a transfer or conference");
    }

    if (x->is.device.legs > 0 || !is_logged_in(agent)) {
        audit_rule_always(x->c, agent->state == x->was->agent.state,
                          "an agent with another call changes state");
    } else if (!wraps_up(x->was->agent.state) && !is_idle(x->was->agent.state)) {
        const bool settled =
            agent->wrapping != 0 ? wraps_up(agent->state) : agent->state == x->was->agent.before;
        audit_rule_always(x->c,
                          !call_id_some(agent->reserved) &&
                              (missed ? agent->reason_code == RONA_CODE : settled),
                          "an agent has a wrong state after the call");
    }
}

/* The state in which an event leaves its leg; LEG_IDLE: it says nothing of that. */
static enum leg state_after(const struct change *x, const struct msg_device_event *e)
{
    const bool known = call_id_some(x->was->leg.call);
    if (e->kind == DEVICE_EVENT_CONNECTED || e->kind == DEVICE_EVENT_RETRIEVED ||
        (e->kind == DEVICE_EVENT_CONFERENCED && known)) {
        return LEG_CONNECTED;
    }
    if (known) {
        const bool holds = e->kind == DEVICE_EVENT_HELD && x->was->leg.state == LEG_CONNECTED;
        return holds ? LEG_HOLDING : LEG_IDLE;
    }

    static const enum leg begun[DEVICE_EVENT_COUNT] = {[DEVICE_EVENT_ORIGINATED] = LEG_DIALING,
                                                       [DEVICE_EVENT_RINGING] = LEG_RINGING};
    static const enum leg found[LEG_COUNT] = {
        [LEG_DIALING] = LEG_DIALING, [LEG_RINGBACK] = LEG_DIALING,    [LEG_QUEUED] = LEG_DIALING,
        [LEG_RINGING] = LEG_RINGING, [LEG_CONNECTED] = LEG_CONNECTED, [LEG_HELD] = LEG_CONNECTED,
        [LEG_HOLDING] = LEG_HOLDING, [LEG_CONSULTING] = LEG_HOLDING};
    return e->kind == DEVICE_EVENT_SNAPSHOT ? found[e->state] : begun[e->kind];
}

static void check_new_leg(const struct change *x, const struct msg_device_event *e)
{
    const struct opc_leg *leg = &x->is.leg;
    const struct opc_call *call = &x->was->call;
    audit_rule_always(x->c,
                      x->did->traced[EVENT_LEG_TRACKED] == 1 &&
                          (x->did->traced[EVENT_LEG_PASSED] > 0) ==
                              (call->linger_us != 0 && device_id_some(call->point)),
                      "a new leg is logged wrongly");
    audit_rule_always(x->c, agent_id_some(leg->agent) == is_logged_in(&x->is.agent),
                      "a leg is booked on the wrong agent");

    if (e->kind == DEVICE_EVENT_ORIGINATED && x->was->device.legs > 0) {
        audit_rule_always(x->c, leg->parent != 0 && leg->parent != leg->icr_call_key,
                          "a consultation is not linked to its call");
    } else if (e->kind == DEVICE_EVENT_RINGING) {
        const bool reserved = call->key != 0 && call_id_eq(x->was->agent.reserved, call->id);
        const bool routed =
            (call->agent == x->is.device.agent || reserved || call->abandoned) && !call->moved;
        audit_rule_always(
            x->c,
            (leg->call_type == TCD_TYPE_ROUTED) == routed &&
                (leg->call_type == TCD_TYPE_TRANSFER_IN) == call->moved &&
                (!(routed || call->moved) || call->segment != 0 || leg->key == call->key),
            "a leg that rings has a wrong type or RouterCallKey");
        audit_rule_always(x->c,
                          !routed || !device_id_some(call->point) ||
                              device_id_eq(topology_number(x->pg->topology, leg->to), call->point),
                          "a routed leg lacks the number that was dialled");
    }
}

static void check_known_leg(const struct change *x, const struct msg_device_event *e)
{
    const struct opc_leg *was = &x->was->leg;
    const struct opc_leg *leg = &x->is.leg;
    const bool joins = e->kind == DEVICE_EVENT_CONFERENCED;
    audit_rule_always(x->c,
                      leg->icr_call_key == was->icr_call_key &&
                          (was->answer_us == 0 || leg->answer_us == was->answer_us) &&
                          (was->skill == 0 || leg->skill == was->skill),
                      "a leg loses its history");

    if (!call_id_eq(was->call, leg->call) && leg->inbound) {
        audit_rule_always(x->c,
                          leg->call_type == (joins ? TCD_TYPE_CONFERENCE : TCD_TYPE_TRANSFER_IN),
                          "a leg that joined a call has a wrong type");
    } else if (was->call_type != TCD_TYPE_TRANSFER_IN) {
        audit_rule_always(x->c, leg->call_type == was->call_type, "a leg changes its type");
    }

    if (e->kind == DEVICE_EVENT_TRANSFERRED || joins) {
        audit_rule_always(x->c, leg->disposition != TCD_NONE,
                          "a transfer or conference is not noted");
    }
}

static void check_phone_event(const struct change *x, const struct msg_device_event *e)
{
    const enum leg state = state_after(x, e);
    const enum agent_state before = x->was->agent.state;
    if (state != LEG_IDLE) {
        const bool stays = before == AGENT_STATE_LOGGED_OFF ||
                           (state == LEG_RINGING && wraps_up(before)) ||
                           (state == LEG_DIALING && x->was->device.legs > 0);
        audit_rule_always(x->c,
                          x->is.leg.state == state &&
                              x->is.agent.state == (stays ? before : audit_opc_agent_state(state)),
                          "an event leaves its leg or agent in a wrong state");
    }

    if (!call_id_some(x->is.leg.call)) {
        return;
    }
    if (call_id_some(x->was->leg.call)) {
        check_known_leg(x, e);
    } else {
        check_new_leg(x, e);
    }
}

static void check_event(const struct change *x, const struct msg_device_event *e)
{
    const struct opc_agent *agent = &x->is.agent;
    if (e->kind == DEVICE_EVENT_IN_SERVICE) {
        check_service(x, true, e->epoch);
    } else if (e->kind == DEVICE_EVENT_OUT_OF_SERVICE) {
        check_service(x, false, e->epoch);
        audit_rule_always(x->c,
                          x->is.device.legs == 0 &&
                              x->did->traced[EVENT_TCD_WRITTEN] >= x->was->device.legs,
                          "the legs of a lost device are not cut");
    } else if (e->kind == DEVICE_EVENT_SNAPSHOT_END) {
        const bool has_call = x->is.device.legs + agent->wrapping > 0 || agent->deadline_us != 0;
        const bool settles = x->was->device.snapshot && is_logged_in(agent) && !has_call;
        audit_rule_always(x->c,
                          !x->is.device.snapshot && (settles ? is_idle(agent->state)
                                                             : agent->state == x->was->agent.state),
                          "an agent has a wrong state after the snapshot");
    } else if (e->kind == DEVICE_EVENT_DISCONNECTED && call_id_some(x->was->leg.call)) {
        audit_rule_always(x->c, !call_id_some(x->is.leg.call), "a leg outlives its end");
        if (x->is.device.point) {
            check_left_point(x, e->reason);
        } else {
            check_left_phone(x, e);
        }
    } else if (!x->is.device.point) {
        check_phone_event(x, e);
    } else if (e->kind == DEVICE_EVENT_FAILED && e->reason != REASON_HUNG_UP) {
        const bool lost = x->was->call.linger_us != 0 && device_id_some(x->was->call.point);
        audit_rule_always(x->c, call_id_some(x->did->row.call) == lost,
                          "a call that failed on its way has no record");
    }
}

void audit_opc_input_after(struct audit *a, const struct pg *pg, const struct audit_input *in)
{
    const struct audit_side *s = &a->procs[pg->self.v].side;
    const struct msg *m = in->msg;
    if (!pg->pim.monitoring || pg->duplex.unsure || in->link == LINK_PRIVATE) {
        return;
    }

    struct change x = {audit_case_of(a, pg->self, m->correlation), pg, &s->did, &s->subject,
                       s->subject};
    if (!find_subject(&pg->opc, m, &x.is)) {
        return;
    }

    if (x.is.device.agent != 0) {
        check_reports(&x);
    }

    if (in->link == LINK_DESKTOP && x.is.device.agent != 0) {
        check_desktop(&x, in);
    } else if (m->kind == MSG_CTI_EVENT && pg->pim.feed.applied != s->was.feed.applied) {
        check_event(&x, &m->cti_event.event);
    } else if (m->kind == MSG_MONITOR_CONFIRMED &&
               m->monitor_confirmed.provider == pg->pim.feed.provider) {
        check_service(&x, m->monitor_confirmed.in_service, m->monitor_confirmed.epoch);
    } else if (m->kind == MSG_ROUTE_ANSWER && pg->duplex.state == DUPLEX_ACTIVE) {
        check_answer(&x, &m->route_answer);
    } else if (m->kind == MSG_CTI_RESULT) {
        check_result(&x, &m->cti_result);
    }
}
