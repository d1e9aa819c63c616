/* The audit of phones, gateways and agents: they agree with their servers, and no simulated person
 * is stuck. A fleet that stopped making calls would let every other check pass. */
#include "cluster/sim/audit/audit_parts.h"

#include <string.h>

static bool is_set(struct instant at)
{
    return at.us != INSTANT_NEVER.us;
}

static void look_at_leg(struct audit *a, struct audit_case c, const struct station *s,
                        const struct call_leg *leg)
{
    if (leg->state == LEG_IDLE || leg->preserved) {
        return;
    }

    const struct party *p = audit_calls_party(a, leg->server, leg->call, s->device);
    audit_rule_soon(c, AUDIT_CLEAR, p != NULL && p->state == leg->state && !p->preserved,
                    "a device and its node differ about a leg");
    if (p != NULL && !leg->incoming && !call_id_some(leg->moved_from) &&
        proc_id_eq(p->owner, p->server)) {
        audit_rule_soon(c, AUDIT_CLEAR, strcmp(p->own, leg->from) == 0,
                        "a node has a wrong number of a caller");
    }
}

static void look_at_station(struct audit *a, struct audit_case c, const struct station *s)
{
    if (s->state == STATION_REGISTERED) {
        const struct callmanager *cm = audit_calls_manager(a, s->owner);
        audit_rule_soon(c, AUDIT_CLEAR, cm != NULL && cm->devices[s->device.v].epoch == s->epoch,
                        "a device has a session that its node has not");
    }

    /* A phone reports its preserved call once, so a second fault may lose that. */
    if (s->state == STATION_PRESERVED && a->changes == 1 && proc_id_some(a->leader)) {
        const struct registry *r = &a->procs[a->leader.v].parts.node->registry;
        audit_rule_soon(c, AUDIT_CLEAR,
                        registry_device(r, s->device)->state == DEVICE_STATE_IN_CALL ||
                            !proc_id_some(registry_first_living(r, s->group)),
                        "the registry does not know of a preserved call");
    }
}

static void look_at_phone(struct audit *a, const struct fleet *f, const struct phone *p)
{
    const struct audit_case c = audit_case_of(a, f->self, p->station.device.v);
    look_at_station(a, c, &p->station);
    if (phone_idle(p)) {
        audit_rule_always(
            c, p->station.state != STATION_PRESERVED && !is_set(person_deadline(&p->person)),
            "an idle phone acts as if in a call");
        return;
    }

    for (const struct call_leg *leg = p->legs; leg < p->legs + PHONE_LEGS && !p->srst.on; leg++) {
        look_at_leg(a, c, &p->station, leg);
        if (leg->state == LEG_IDLE || p->person.by_hand ||
            (agent_id_some(p->agent) && !leg->preserved)) {
            continue;
        }

        audit_rule_soon(c, AUDIT_CLEAR, leg->state != LEG_RINGING || is_set(p->person.answer_at),
                        "a person will never answer");
        audit_rule_always(c, (leg->incoming && !leg->preserved) || is_set(p->person.hangup_at),
                          "a person will never hang up");
    }
}

static void look_at_gateway(struct audit *a, const struct fleet *f, const struct gateway *g)
{
    const struct audit_case c = audit_case_of(a, f->self, g->station.device.v);
    look_at_station(a, c, &g->station);

    for (const struct gateway_channel *ch = g->channels; ch < g->channels + g->channels_n; ch++) {
        const struct call_leg *leg = &ch->leg;
        if (leg->state == LEG_IDLE) {
            continue;
        }

        look_at_leg(a, audit_case_of(a, f->self, leg->call.v), &g->station, leg);
        audit_rule_always(c, is_set(ch->hangup_at), "a caller will never hang up");
        audit_rule_when(c, AUDIT_CLEAR, ch->hangup_at.us >= a->procs[f->self.v].now.us,
                        "a caller is late to hang up");
    }
}

static void look_at_desktop(struct audit *a, struct audit_case c, const struct agent *agent)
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
    audit_rule_soon(c, AUDIT_CLEAR, !agent->asked, "a desktop waits for a result");

    const bool rests =
        agent->state == AGENT_STATE_LOGGED_OFF || agent->state == AGENT_STATE_NOT_READY;
    const bool wraps =
        agent->state == AGENT_STATE_WORK_READY || agent->state == AGENT_STATE_WORK_NOT_READY;
    audit_rule_always(c, !wraps || is_set(agent->desktop_at),
                      "an agent will never end the wrap-up");
    audit_rule_when(c, AUDIT_CLEAR,
                    a->topology->policies.login == LOGIN_MANUAL ||
                        a->topology->policies.login == LOGIN_RETRY || !is_set(agent->login_at),
                    "a desktop retries against the policy");

    c.subject = (uint64_t)agent->since.us;
    audit_rule_eventually(c, AUDIT_CLEAR,
                          !rests || agent->goal != AGENT_GOAL_WORK || !agent->in_service ||
                              is_set(agent->login_at),
                          "an agent does not go to work");
}

static void look_at_hands(const struct audit *a, struct audit_case c, const struct agent *agent,
                          const struct phone *p)
{
    audit_rule_soon(c, AUDIT_CLEAR, call_id_some(agent->call) != phone_idle(p),
                    "an agent is wrong about having a call");
    if (!call_id_some(agent->call)) {
        audit_rule_always(c, !agent->hands_off || p->person.by_hand,
                          "an idle agent will not touch the phone");
        return;
    }
    if (agent->hands_off) {
        return;
    }

    bool consults = false;
    for (const struct call_leg *leg = p->legs; leg < p->legs + PHONE_LEGS; leg++) {
        if (leg->state != LEG_IDLE && call_id_eq(leg->call, agent->call)) {
            audit_rule_soon(c, AUDIT_CLEAR, agent->leg == leg->state,
                            "an agent is wrong about the call");
        } else if (leg->state != LEG_IDLE) {
            consults = true;
            audit_rule_soon(c, AUDIT_CLEAR, agent->consult_leg == leg->state,
                            "an agent is wrong about the consultation");
        }
    }

    /* A SIP phone may put the agent on hold. The agent's key then fails, and is not tried again. */
    const bool has_plan = agent->leg == LEG_HOLDING ||
                          (agent->leg == LEG_CONNECTED && agent->plan != AGENT_PLAN_TALK);
    const bool waits = agent->leg == LEG_RINGING || (has_plan && a->topology->sip_n == 0);
    audit_rule_soon(c, AUDIT_CLEAR, consults == call_id_some(agent->consult),
                    "an agent is wrong about consulting");
    audit_rule_soon(c, AUDIT_UNHURT, !waits || is_set(agent->phone_at),
                    "an agent will never press the next key");
    audit_rule_soon(c, AUDIT_CLEAR, agent->leg != LEG_CONNECTED || is_set(agent->hangup_at),
                    "an agent will never hang up");
}

void audit_fleet_look(struct audit *a, const struct fleet *f)
{
    for (uint32_t i = 0; i < f->phones_n; i++) {
        look_at_phone(a, f, &f->phones[i]);
    }
    for (uint32_t i = 0; i < f->gateways_n; i++) {
        look_at_gateway(a, f, &f->gateways[i]);
    }

    for (const struct agent *agent = f->agents; agent < f->agents + f->agents_n; agent++) {
        const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
        const uint32_t slot = f->slot[agent->device.v];
        look_at_desktop(a, c, agent);
        if (slot != 0 && !f->phones[slot - 1].srst.on) {
            look_at_hands(a, c, agent, &f->phones[slot - 1]);
        }
    }
}
