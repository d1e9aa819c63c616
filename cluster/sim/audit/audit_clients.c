/* The audit of an agent's desktop: it finds a server, shows what that reports, and asks for what
 * the agent wants. */
#include "cluster/sim/audit/audit_voice.h"
#include "node/role/agent/cti_client.h"

#include <string.h>

static const struct agent *agent_of(struct fleet *f, const struct msg *msg)
{
    /* `agent` is the first field of every DESKTOP message. */
    struct agent_info info;
    return topology_agent_by_id(f->topology, msg->desktop_open.agent, &info)
               ? fleet_agent_at(f, info.device)
               : NULL;
}

/* How long the agent must stay NOT_READY, because a routed call was not taken; else 0. */
static int64_t pause_us_of(const struct audit *a, const struct agent *agent)
{
    if (agent->state != AGENT_STATE_NOT_READY) {
        return 0;
    }
    return rona_pause_after(a->topology, agent->device, agent->reason_code).us;
}

/* -- Messages of a server. -- */

void audit_clients_received(struct audit *a, struct fleet *f, const struct audit_input *in)
{
    const struct agent *agent = agent_of(f, in->msg);
    struct audit_before *b = &a->voice->before;
    if (agent == NULL) {
        return;
    }

    const bool opens = in->msg->kind == MSG_DESKTOP_OPENED || in->msg->kind == MSG_DESKTOP_CLOSED;
    b->agent = *agent;
    b->accepted = proc_id_eq(in->from, agent->sides[agent->side]) &&
                  (agent->desktop == AGENT_DESKTOP_OPEN ||
                   (opens && agent->desktop == AGENT_DESKTOP_OPENING));
    b->rejected = f->agent_env.lost + !b->accepted;
}

static void check_closed(struct audit_case c, struct instant now, const struct agent *was,
                         const struct agent *agent, uint32_t reason)
{
    const bool planned = reason == REASON_PLANNED;
    const bool waits_for_home =
        was->stays_home && was->side == 0 && reason != REASON_OUT_OF_SERVICE;
    const bool stays = !planned && (was->handover_until.us > now.us || waits_for_home);

    audit_rule_always(c,
                      agent->desktop == AGENT_DESKTOP_CLOSED && (agent->side == was->side) == stays,
                      "a desktop that is turned away tries the wrong server");
    audit_rule_always(c, (agent->desktop_at.us == now.us) == planned,
                      "a desktop that is turned away waits for a wrong time");
}

static void check_state(struct audit *a, const struct fleet *f, const struct agent *agent,
                        const struct msg_desktop_agent *m)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const struct agent *was = &a->voice->before.agent;
    const bool out = m->state == AGENT_STATE_LOGGED_OFF;
    const bool lost = out && m->reason_code == LOGOUT_PHONE_LOST;
    const bool wraps = m->state == AGENT_STATE_WORK_READY || m->state == AGENT_STATE_WORK_NOT_READY;

    audit_rule_always(c,
                      agent->desktop == AGENT_DESKTOP_OPEN && agent->state == m->state &&
                          agent->in_service == m->in_service &&
                          agent->since.us == (was->state == m->state ? was->since.us : f->now.us),
                      "a desktop does not show what it is told");
    if (wraps && was->state != m->state) {
        audit_rule_always(
            c, audit_voice_is_drawn(agent->desktop_at, f->now, a->topology->traffic.wrapup_mean),
            "a wrap-up takes a wrong time");
    }

    const int64_t pause_us = pause_us_of(a, agent);
    if (pause_us > 0 && was->state != m->state) {
        audit_rule_always(c, agent->desktop_at.us >= f->now.us + pause_us,
                          "an agent who took no call goes ready at once");
    }

    const bool gives_up = lost && a->topology->policies.login == LOGIN_MANUAL;
    const bool retries =
        lost && a->topology->policies.login == LOGIN_RETRY && was->goal != AGENT_GOAL_LOGGED_OUT;
    audit_rule_always(c,
                      agent->goal == (gives_up ? AGENT_GOAL_LOGGED_OUT : was->goal) &&
                          audit_voice_is_set(agent->login_at) ==
                              (retries || (out && audit_voice_is_set(was->login_at))),
                      "a desktop does not follow the login policy");
}

static void check_result(struct audit_case c, struct instant now, const struct agent *was,
                         const struct agent *agent, uint32_t reason)
{
    audit_rule_always(c,
                      !agent->asked &&
                          (agent->desktop == AGENT_DESKTOP_CLOSED) == (reason == REASON_NOT_ACTIVE),
                      "a desktop misreads a result");
    if (reason != REASON_NONE) {
        const struct duration retry =
            duration_ms(reason == REASON_NOT_ACTIVE ? CTI_CLIENT_OPEN_AGAIN_MAX_MS
                                                    : CTI_CLIENT_ASK_AGAIN_MAX_MS);
        audit_rule_always(c, agent->desktop_at.us <= now.us + retry.us,
                          "a refused request is not repeated");
    } else if (!was->asked) {
        audit_rule_always(c, agent->desktop_at.us == was->desktop_at.us,
                          "a late result delays the next request");
    }
}

void audit_clients_handled(struct audit *a, struct fleet *f, const struct audit_input *in)
{
    const struct msg *msg = in->msg;
    const struct agent *agent = agent_of(f, msg);
    const struct audit_before *b = &a->voice->before;
    if (agent == NULL) {
        return;
    }

    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const bool opened =
        msg->kind == MSG_DESKTOP_OPENED && b->agent.desktop == AGENT_DESKTOP_OPENING;
    audit_rule_always(c, f->agent_env.lost == b->rejected,
                      "a desktop is wrong about the validity of a message");

    /* An operator's request may have waited for this message. */
    if (!b->accepted || f->waits_n > 0) {
        return;
    }

    if (opened && msg->desktop_opened.reason == REASON_NONE) {
        const struct msg_desktop_opened *m = &msg->desktop_opened;
        check_state(a, f, agent,
                    &(struct msg_desktop_agent){.state = m->state,
                                                .in_service = m->in_service,
                                                .reason_code = m->reason_code});
    } else if (opened) {
        check_closed(c, f->now, &b->agent, agent, msg->desktop_opened.reason);
    } else if (msg->kind == MSG_DESKTOP_CLOSED) {
        check_closed(c, f->now, &b->agent, agent, msg->desktop_closed.reason);
    } else if (msg->kind == MSG_DESKTOP_AGENT) {
        check_state(a, f, agent, &msg->desktop_agent);
    } else if (msg->kind == MSG_DESKTOP_RESULT) {
        check_result(c, f->now, &b->agent, agent, msg->desktop_result.reason);
    } else if (msg->kind == MSG_DESKTOP_CONTROL_RESULT) {
        const struct msg_desktop_control_result *m = &msg->desktop_control_result;
        if (call_id_eq(m->call, agent->call)) {
            audit_agents_answered(a, f, agent, (enum key)m->key, (enum reason)m->reason);
        }
    }
}

/* -- Messages of the desktop. -- */

void audit_clients_sent(struct audit *a, struct fleet *f, const struct msg *msg)
{
    const struct agent *agent = agent_of(f, msg);
    if (agent == NULL) {
        return;
    }

    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    struct audit_user *user = &a->voice->procs[f->self.v].users[agent->device.v];
    if (msg->kind == MSG_DESKTOP_CONTROL) {
        audit_agents_pressed(a, f, agent, msg);
    } else if (msg->kind == MSG_DESKTOP_WRAPUP) {
        const struct msg_desktop_wrapup *m = &msg->desktop_wrapup;
        const struct event *logged = &a->procs[f->self.v].last[EVENT_WRAPUP_ENTERED];
        audit_rule_always(
            c, call_id_some(m->call) && m->text[0] != '\0' && strcmp(m->text, logged->text) == 0,
            "wrap-up data is empty, or is not logged");
        user->owes_wrapup = false;
    } else if (msg->kind == MSG_DESKTOP_REQUEST &&
               msg->desktop_request.request == AGENT_REQUEST_WRAPUP_DONE) {
        audit_rule_always(c, !user->owes_wrapup, "an agent enters no wrap-up data");
    }
}

/* -- A look. -- */

static void look_at_server(struct audit *a, struct audit_case c, const struct agent *agent)
{
    const bool open = agent->desktop == AGENT_DESKTOP_OPEN;
    const struct pg_process *side = a->procs[agent->sides[agent->side].v].parts.pg;
    audit_rule_eventually(c, AUDIT_HEALED, open, "a desktop stays closed");
    audit_rule_soon(c, AUDIT_CLEAR,
                    !open || sim_proc_alive(a->sim_procs[agent->sides[agent->side].v]),
                    "a desktop is open at a dead server");
    audit_rule_always(c, !open || a->procs[c.proc.v].last[EVENT_DESKTOP_OPEN].seq != 0,
                      "an open desktop is not logged");
    if (!open || side == NULL) {
        return;
    }

    const struct pg *pg = &side->pg;
    const struct opc_device *phone = &pg->opc.devices[agent->device.v];
    const struct opc_agent *known = &pg->opc.agents[phone->agent - 1];
    audit_rule_soon(c, AUDIT_CLEAR,
                    pg->duplex.state == DUPLEX_ACTIVE &&
                        proc_id_eq(pg->desktop.peers[phone->agent - 1], c.proc),
                    "a desktop is open, but not at the active side");
    audit_rule_soon(c, AUDIT_CLEAR,
                    known->state == agent->state && known->reason_code == agent->reason_code &&
                        phone->in_service == agent->in_service,
                    "a desktop shows a wrong state");

    /* An unsure side holds the request until a controller answers. */
    audit_rule_soon(c, AUDIT_CLEAR, !agent->asked || pg->duplex.unsure,
                    "a desktop waits for a result");

    const bool rests =
        agent->state == AGENT_STATE_LOGGED_OFF || agent->state == AGENT_STATE_NOT_READY;
    const bool wraps =
        agent->state == AGENT_STATE_WORK_READY || agent->state == AGENT_STATE_WORK_NOT_READY;
    audit_rule_always(c, !wraps || audit_voice_is_set(agent->desktop_at),
                      "an agent will never end the wrap-up");
    audit_rule_when(c, AUDIT_CLEAR,
                    a->topology->policies.login == LOGIN_MANUAL ||
                        a->topology->policies.login == LOGIN_RETRY ||
                        !audit_voice_is_set(agent->login_at),
                    "a desktop retries against the policy");

    const bool will_return = pause_us_of(a, agent) > 0 && audit_voice_is_set(agent->desktop_at) &&
                             !audit_voice_is_overdue(a, c.proc, agent->desktop_at);
    const bool should_work = agent->goal == AGENT_GOAL_WORK && agent->in_service;
    const bool has_timer = will_return || audit_voice_is_set(agent->login_at);
    c.subject = (uint64_t)agent->since.us;
    audit_rule_eventually(c, AUDIT_CLEAR, !rests || !should_work || has_timer,
                          "an agent does not go to work");
}

void audit_clients_look(struct audit *a, const struct fleet *f, const struct agent *agent)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const bool *up = f->agent_env.up;
    const bool timed = audit_voice_is_set(agent->desktop_at);
    look_at_server(a, c, agent);

    if (agent->desktop == AGENT_DESKTOP_CLOSED) {
        audit_rule_always(c, timed || !(up[agent->sides[0].v] || up[agent->sides[1].v]),
                          "a desktop will never open");
    } else {
        audit_rule_always(
            c, up[agent->sides[agent->side].v] && (timed || agent->desktop == AGENT_DESKTOP_OPEN),
            "a desktop waits for a lost server");
    }
}
