/* The audit of an agent at the phone. It plans holds, transfers and conferences as the traffic
 * says, and carries them out; otherwise a run would test less than it claims. */
#include "cluster/sim/audit/audit_voice.h"

#define COLLEAGUES_MIN 16 /* among fewer agents, the draws of one may all miss the others */

#define BIT(key) (1u << KEY_##key)

/* The key that begins each plan, and those that may follow it. */
static const struct {
    uint32_t first, later;
} keys[] = {
    [AGENT_PLAN_TALK] = {0, BIT(RETRIEVE)},
    [AGENT_PLAN_HOLD] = {BIT(HOLD), BIT(RETRIEVE)},
    [AGENT_PLAN_TRANSFER] = {BIT(TRANSFER), BIT(TRANSFER_COMPLETE)},
    [AGENT_PLAN_BLIND] = {BIT(TRANSFER_BLIND), 0},
    [AGENT_PLAN_CONFERENCE] = {BIT(CONFERENCE), BIT(CONFERENCE_COMPLETE)},
};

static struct audit_user *user_of(const struct audit *a, const struct fleet *f,
                                  const struct agent *agent)
{
    return &a->voice->procs[f->self.v].users[agent->device.v];
}

static bool talks(enum leg state)
{
    return state == LEG_CONNECTED || state == LEG_HOLDING || state == LEG_HELD;
}

static void check_plan(struct audit *a, const struct fleet *f, const struct agent *agent)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const struct topology_traffic *t = &a->topology->traffic;
    struct audit_voice_proc *p = &a->voice->procs[f->self.v];
    const enum agent_plan plan = agent->plan;

    audit_rule_always(c,
                      audit_voice_is_drawn(agent->hangup_at, f->now, t->talk_mean) &&
                          (plan != AGENT_PLAN_TALK) == audit_voice_is_set(agent->phone_at),
                      "an agent plans a call with wrong times");
    if (!agent->incoming) {
        audit_rule_always(c, plan == AGENT_PLAN_TALK, "an agent has plans for an outgoing call");
        return;
    }

    const bool transfers = plan == AGENT_PLAN_TRANSFER || plan == AGENT_PLAN_BLIND;
    audit_rule_always(
        c,
        audit_voice_is_fair(&p->holds, plan == AGENT_PLAN_HOLD, t->hold_percent) &&
            audit_voice_is_fair(&p->transfers, transfers, t->transfer_percent) &&
            audit_voice_is_fair(&p->conferences, plan == AGENT_PLAN_CONFERENCE,
                                t->conference_percent) &&
            audit_voice_is_fair(&p->plans, plan != AGENT_PLAN_TALK,
                                t->hold_percent + t->transfer_percent + t->conference_percent),
        "the agents do not use the features as the traffic says");
}

/* Whether the agent has given up its plan, and will only take back a held call. */
static bool only_talks(const struct agent *agent, bool retrieves)
{
    return agent->plan == AGENT_PLAN_TALK &&
           audit_voice_is_set(agent->phone_at) == (retrieves && agent->leg == LEG_HOLDING);
}

void audit_agents_shown(struct audit *a, const struct fleet *f, const struct agent *agent,
                        const struct msg_station_call *m)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const struct agent *was = &a->voice->before.agent;
    const bool of_consultation = call_id_some(m->call) && call_id_eq(m->call, was->consult);
    struct audit_user *user = user_of(a, f, agent);

    if (m->state == LEG_ENDED && call_id_eq(m->call, was->call) && talks(was->leg)) {
        user->owes_wrapup = true;
    }
    if (agent->hands_off) {
        return;
    }

    if (of_consultation && m->state == LEG_ENDED) {
        audit_rule_always(c, only_talks(agent, true),
                          "an agent does not return from a consultation");
    } else if (of_consultation) {
        audit_rule_always(c,
                          (agent->phone_at.us != was->phone_at.us) ==
                              (m->state == LEG_CONNECTED && was->consult_leg != LEG_CONNECTED),
                          "an agent does not wait for the colleague's answer");
    } else if (talks(agent->leg) && !talks(was->leg) && m->state != LEG_ENDED) {
        check_plan(a, f, agent);
        user->plan = agent->plan;
        user->hangup_at = agent->hangup_at;
        user->pressed = 0;
        user->hindered = false;
    } else if (!call_id_some(was->call)) {
        user->plan = AGENT_PLAN_TALK;
        user->awaits = false;
    }

    const bool sent_away = call_leg_established(&a->voice->before.leg) &&
                           (m->state == LEG_RINGBACK || m->state == LEG_QUEUED);
    user->hindered = user->hindered || m->state == LEG_HELD || sent_away;
}

void audit_agents_answered(struct audit *a, const struct fleet *f, const struct agent *agent,
                           enum key key, enum reason reason)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const struct agent *was = &a->voice->before.agent;
    struct audit_user *user = user_of(a, f, agent);
    user->awaits = user->awaits && key != user->last_key;
    user->hindered = user->hindered || reason != REASON_NONE;

    /* Only a refused feature ends a plan, unless the agent consults or may press no keys. */
    const bool feature_refused = reason != REASON_NONE && key != KEY_ANSWER && key != KEY_HANGUP;
    if (!feature_refused || was->hands_off || call_id_some(was->consult)) {
        audit_rule_always(c, agent->plan == was->plan && agent->phone_at.us == was->phone_at.us,
                          "an agent gives up a plan without cause");
    } else {
        audit_rule_always(c, only_talks(agent, key != KEY_RETRIEVE),
                          "an agent insists on a refused button");
    }
}

static void check_hangup(struct audit *a, const struct fleet *f, const struct agent *agent)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const struct audit_user *user = user_of(a, f, agent);
    const struct call_leg *legs = f->phones[f->slot[agent->device.v] - 1].legs;
    if (user->hindered || legs[0].silent || legs[1].silent) {
        return;
    }

    audit_rule_always(c, agent->consult_leg != LEG_CONNECTED, "an agent hangs up on a colleague");
    audit_rule_always(
        c, (keys[user->plan].first & ~user->pressed) == 0 || a->topology->agents_n < COLLEAGUES_MIN,
        "an agent hangs up without trying the plan");
}

void audit_agents_pressed(struct audit *a, const struct fleet *f, const struct agent *agent,
                          const struct msg *msg)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
    const bool on_desktop = msg->kind == MSG_DESKTOP_CONTROL;
    const enum key key = (enum key)(on_desktop ? msg->desktop_control.key : msg->station_key.key);
    struct audit_user *user = user_of(a, f, agent);

    /* An agent acts on its timers. A key in reply to a message is the phone's or an operator's. */
    if (a->input != NULL || agent->hands_off || !call_id_some(agent->call)) {
        return;
    }

    user->pressed |= 1u << key;
    user->last_key = key;
    user->awaits = true;
    if (key == KEY_HANGUP) {
        check_hangup(a, f, agent);
    } else if (key != KEY_ANSWER) {
        audit_rule_always(c, ((keys[agent->plan].first | keys[agent->plan].later) >> key & 1) != 0,
                          "an agent presses a button of another plan");
        audit_rule_always(c,
                          key != KEY_RETRIEVE || user->hindered || !call_id_some(agent->consult) ||
                              a->rules.calm < AUDIT_WHOLE,
                          "an agent forgets a consultation");
    }

    if ((key == KEY_HOLD || key == KEY_RETRIEVE) && agent->desktop == AGENT_DESKTOP_OPEN &&
        agent->in_service) {
        audit_rule_always(c,
                          audit_voice_is_fair(&a->voice->procs[f->self.v].desktop_keys, on_desktop,
                                              AGENT_DESKTOP_PERCENT),
                          "a wrong share of the buttons is pressed on the desktop");
    } else {
        audit_rule_always(c, !on_desktop,
                          "a button is pressed on a desktop that does not offer it");
    }
}

void audit_agents_look(struct audit *a, const struct fleet *f, const struct agent *agent,
                       const struct phone *p)
{
    const struct audit_case c = audit_case_of(a, f->self, agent->device.v);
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

    /* An agent does not try a key again. */
    const struct audit_user *user = user_of(a, f, agent);
    const bool has_plan = agent->leg == LEG_HOLDING ||
                          (agent->leg == LEG_CONNECTED && agent->plan != AGENT_PLAN_TALK);
    const bool answers = agent->leg == LEG_RINGING && !agent->lets_ring;
    const bool waits = answers || (has_plan && !user->hindered);
    audit_rule_soon(c, AUDIT_CLEAR, consults == call_id_some(agent->consult),
                    "an agent is wrong about consulting");
    audit_rule_soon(c, AUDIT_CLEAR, !waits || user->awaits || audit_voice_is_set(agent->phone_at),
                    "an agent will never press the next button");
    if (agent->consult_leg == LEG_RINGBACK && !user->hindered &&
        (keys[agent->plan].first & (BIT(TRANSFER) | BIT(CONFERENCE))) != 0 && agent->step == 1) {
        audit_rule_always(c, audit_voice_is_set(agent->phone_at),
                          "an agent waits for a colleague for ever");
    }
    audit_rule_soon(c, AUDIT_CLEAR,
                    agent->leg != LEG_CONNECTED || audit_voice_is_set(agent->hangup_at),
                    "an agent will never hang up");
    if (agent->leg == LEG_CONNECTED && user->plan == AGENT_PLAN_TALK && !user->hindered) {
        audit_rule_always(c,
                          agent->hangup_at.us == user->hangup_at.us &&
                              !audit_voice_is_overdue(a, f->self, agent->hangup_at),
                          "an agent talks longer than planned");
    }
}
