/* The audit of how a phone or gateway, and its simulated user, react to a CallManager. */
#include "cluster/sim/audit/audit_voice.h"

#include <string.h>

/* A phone or a gateway. */
struct terminal {
    const struct station *station;
    const struct phone *phone;
    const struct gateway *gateway;
    uint32_t legs_n;
};

static struct terminal terminal_of(const struct fleet *f, struct device_id device)
{
    ASSERT(f->slot[device.v] != 0);
    const uint32_t i = f->slot[device.v] - 1u;
    if (i < f->phones_n) {
        return (struct terminal){&f->phones[i].station, &f->phones[i], NULL, PHONE_LEGS};
    }

    const struct gateway *g = &f->gateways[i - f->phones_n];
    return (struct terminal){&g->station, NULL, g, g->channels_n};
}

static const struct call_leg *leg_at(struct terminal t, uint32_t i)
{
    ASSERT(t.phone != NULL || t.gateway != NULL);
    return t.phone != NULL ? &t.phone->legs[i] : &t.gateway->channels[i].leg;
}

static struct instant hangup_of(struct terminal t, uint32_t i)
{
    ASSERT(t.phone != NULL || t.gateway != NULL);
    return t.phone != NULL ? t.phone->person.hangup_at : t.gateway->channels[i].hangup_at;
}

/* The index of the leg in this call, or on this line if it has no call yet; else `legs_n`. */
static uint32_t find(struct terminal t, struct call_id call, uint32_t line)
{
    for (uint32_t i = 0; i < t.legs_n; i++) {
        const struct call_leg *leg = leg_at(t, i);
        if (leg->state != LEG_IDLE &&
            (call_id_some(leg->call) ? call_id_eq(leg->call, call) : leg->line == line)) {
            return i;
        }
    }
    return t.legs_n;
}

static uint32_t count_legs(struct terminal t)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t.legs_n; i++) {
        n += leg_at(t, i)->state != LEG_IDLE;
    }
    return n;
}

static bool is_followed(const struct fleet *f, const struct msg *msg)
{
    if (msg->kind != MSG_STATION_CALL && msg->kind != MSG_STATION_KEY_RESULT &&
        msg->kind != MSG_STATION_RESET) {
        return false;
    }

    const struct gateway *g = terminal_of(f, msg->station_reset.device).gateway;
    return g == NULL || g->lost == 0;
}

void audit_devices_received(struct audit *a, struct fleet *f, const struct audit_input *in)
{
    if (!is_followed(f, in->msg)) {
        return;
    }

    /* The three messages begin with the same two fields. */
    const struct msg_station_reset *head = &in->msg->station_reset;
    const struct terminal t = terminal_of(f, head->device);
    const struct agent *agent = fleet_agent_at(f, head->device);
    struct audit_before *b = &a->voice->before;

    b->accepted = station_served(t.station, in->from, head->epoch) ||
                  (t.gateway != NULL && t.gateway->design->trunk);
    b->rejected = f->env.rejected;
    b->legs = count_legs(t);
    b->leg = (struct call_leg){.state = LEG_IDLE};
    if (agent != NULL) {
        b->agent = *agent;
    }
    if (in->msg->kind != MSG_STATION_CALL) {
        return;
    }

    const struct msg_station_call *m = &in->msg->station_call;
    const uint32_t i = find(t, m->call, m->line);
    if (i < t.legs_n) {
        b->leg = *leg_at(t, i);
        b->hangup_at = hangup_of(t, i);
    }
    if (!b->accepted ||
        (i < t.legs_n && !b->leg.preserved && !call_leg_may(&b->leg, (enum leg)m->state))) {
        b->accepted = false;
        b->rejected++;
    }
}

/* -- A leg changes. -- */

static void check_caller(struct audit *a, struct audit_case c, const struct fleet *f,
                         const struct gateway_channel *channel)
{
    const struct topology_traffic *t = &a->topology->traffic;
    const struct audit_before *b = &a->voice->before;
    const bool talks = call_leg_established(&channel->leg);

    if (talks == call_leg_established(&b->leg) || channel->fickle) {
        audit_rule_always(c, channel->hangup_at.us == b->hangup_at.us,
                          "a caller changes the time to hang up");
    } else if (talks) {
        const bool early = audit_voice_is_drawn(channel->hangup_at, f->now, t->talk_mean);
        audit_rule_always(c, early || (channel->hangup_at.us - f->now.us) % t->talk_mean.us == 0,
                          "a caller talks for a wrong time");
        audit_rule_always(c,
                          audit_voice_is_fair(&a->voice->procs[f->self.v].early_callers, early,
                                              GATEWAY_CALLER_FIRST_PERCENT),
                          "a wrong share of the callers hangs up first");
    } else {
        audit_rule_always(c, audit_voice_is_drawn(channel->hangup_at, f->now, t->patience),
                          "a transferred caller has a wrong patience");
    }
}

static void check_person(struct audit *a, struct audit_case c, const struct fleet *f,
                         const struct phone *p, const struct call_leg *leg)
{
    const struct topology_traffic *t = &a->topology->traffic;
    const struct call_leg *was = &a->voice->before.leg;
    const struct person *person = &p->person;

    if (agent_id_some(p->agent) || leg->state != LEG_RINGING) {
        audit_rule_always(c, !audit_voice_is_set(person->answer_at) || person->by_hand,
                          "a person answers without cause");
    }
    if (agent_id_some(p->agent) || leg->state != LEG_CONNECTED || was->state == LEG_IDLE) {
        return;
    }

    const bool ends_it = audit_voice_is_drawn(person->hangup_at, f->now, t->talk_mean);
    if (leg->incoming && was->sip_peer && !leg->sip_peer && was->state == LEG_CONNECTED) {
        audit_rule_always(c, ends_it, "nobody will end a transferred call");
    } else if (was->state == LEG_RINGING) {
        audit_rule_always(c, !audit_voice_is_set(person->hangup_at),
                          "a called person will hang up first");
    } else if (!leg->incoming) {
        audit_rule_always(c,
                          call_leg_established(was) || person->fickle
                              ? person->hangup_at.us == a->voice->before.hangup_at.us
                              : ends_it,
                          "a person talks for a wrong time");
    }
}

static void check_call(struct audit *a, const struct fleet *f, struct terminal t,
                       const struct msg_station_call *m)
{
    const struct audit_case c = audit_case_of(a, f->self, m->device.v);
    const struct audit_before *b = &a->voice->before;
    const bool known = b->leg.state != LEG_IDLE;
    const bool hung_up = audit_step_has_sent(&a->voice->step, MSG_STATION_KEY);
    const uint32_t i = find(t, m->call, m->line);

    audit_rule_always(c, hung_up == (i == t.legs_n && m->state != LEG_ENDED),
                      "a device is wrong about hanging up a call that it has not");
    if (m->state == LEG_ENDED) {
        audit_rule_always(c, i == t.legs_n && count_legs(t) + known == b->legs,
                          "a device does not end the right leg");
        return;
    }
    if (i == t.legs_n) {
        audit_rule_always(c, !known && (m->state != LEG_RINGING || b->legs == t.legs_n),
                          "a device refuses a call without cause");
        return;
    }

    const struct call_leg *leg = leg_at(t, i);
    audit_rule_always(c,
                      b->leg.preserved || (leg->state == m->state &&
                                           leg->preserved == (m->reason == REASON_PRESERVED)),
                      "a device does not take the state of its leg");
    if (leg->preserved) {
        return;
    }

    if (t.phone != NULL) {
        check_person(a, c, f, t.phone, leg);
    } else if (known) {
        check_caller(a, c, f, &t.gateway->channels[i]);
    }
}

void audit_devices_handled(struct audit *a, struct fleet *f, const struct audit_input *in)
{
    const struct msg *msg = in->msg;
    if (!is_followed(f, msg)) {
        return;
    }

    const struct device_id device = msg->station_reset.device;
    const struct audit_case c = audit_case_of(a, f->self, device.v);
    const struct audit_before *b = &a->voice->before;
    const struct terminal t = terminal_of(f, device);
    const struct agent *agent = fleet_agent_at(f, device);

    audit_rule_always(c, f->env.rejected == b->rejected,
                      "a device is wrong about the validity of a message");
    if (!b->accepted || msg->kind == MSG_STATION_KEY_RESULT) {
        audit_rule_always(c, count_legs(t) == b->legs, "a leg begins or ends without cause");
    }
    if (!b->accepted) {
        return;
    }

    if (msg->kind == MSG_STATION_RESET) {
        audit_rule_always(
            c, t.station->state != STATION_REGISTERED || t.station->home == STATION_HOME_SENT,
            "a device ignores a reset");
    } else if (msg->kind == MSG_STATION_CALL) {
        check_call(a, f, t, &msg->station_call);
        if (agent != NULL) {
            audit_agents_shown(a, f, agent, &msg->station_call);
        }
    } else if (t.phone != NULL) {
        const struct msg_station_key_result *m = &msg->station_key_result;
        audit_rule_always(c,
                          audit_step_has_logged(&a->voice->step, EVENT_KEY_REFUSED) ==
                              (m->reason != REASON_NONE),
                          "the log of a phone is wrong about a button");
        if (agent != NULL) {
            audit_agents_answered(a, f, agent, (enum key)m->key, (enum reason)m->reason);
        }
    }
}

/* -- What a device does by itself. -- */

void audit_devices_dialled(struct audit *a, struct fleet *f, const struct msg_station_dial *m)
{
    const struct audit_case c = audit_case_of(a, f->self, m->device.v);
    const struct terminal t = terminal_of(f, m->device);
    const uint32_t i = find(t, (struct call_id){0}, m->line);

    audit_rule_always(c,
                      i < t.legs_n && strcmp(leg_at(t, i)->to, m->number) == 0 &&
                          (t.phone != NULL || strcmp(leg_at(t, i)->from, m->ani) == 0),
                      "a device does not dial the numbers of its leg");
    audit_rule_always(c, i == t.legs_n || audit_voice_is_set(hangup_of(t, i)),
                      "a caller will never give up");
    audit_rule_always(c,
                      t.station->home != STATION_HOME_SENT &&
                          (t.phone != NULL || t.station->home != STATION_HOME_PERMITTED),
                      "a device dials while it falls back");
}

static void check_end(struct audit *a, struct fleet *f, const struct phone *p,
                      const struct event *e)
{
    const struct audit_case c = audit_case_of(a, f->self, e->device.v);
    const struct msg_station_key *key = &a->voice->key;

    if (e->reason == REASON_MEDIA_LOST && p->station.state == STATION_REGISTERED) {
        audit_rule_always(c,
                          key->key == KEY_HANGUP && call_id_eq(key->call, e->call) &&
                              device_id_eq(key->device, e->device),
                          "a phone leaves a silent call without a word");
    } else if (p->srst.on && (e->reason == REASON_BUSY || e->reason == REASON_UNREGISTERED)) {
        const struct phone *called = fleet_phone(f, topology_number(a->topology, p->legs[0].to));
        const bool near = called != NULL && called->srst.on && called->srst.place == p->srst.place;
        audit_rule_always(
            c, e->reason == REASON_BUSY ? near && (called == p || !phone_idle(called)) : !near,
            "a branch router refuses a call without cause");
    }
}

void audit_devices_traced(struct audit *a, struct fleet *f, const struct event *e)
{
    const struct audit_case c = audit_case_of(a, f->self, e->device.v);
    const struct phone *p = fleet_phone(f, e->device);
    if (p == NULL) {
        return;
    }
    if (e->kind == EVENT_CALL_END) {
        check_end(a, f, p, e);
    }

    struct audit_user *user = &a->voice->procs[f->self.v].users[e->device.v];
    if (e->kind == EVENT_KEY_REFUSED) {
        user->hindered = true;
        user->tries_at.us = 0;
    } else if (e->kind == EVENT_CALL_END || e->kind == EVENT_CALL_PRESERVED) {
        user->tries_at.us = 0;
    } else if (e->kind == EVENT_SRST_ENTERED || e->kind == EVENT_SRST_LEFT) {
        user->at_router = e->kind == EVENT_SRST_ENTERED;
    }

    if (e->kind == EVENT_SRST_ENTERED || e->kind == EVENT_SRST_CALL) {
        audit_rule_always(c, e->text[0] != '\0', "an event of a branch router lacks its text");
    }
    if (e->kind == EVENT_SRST_CALL) {
        user->router_call = e->call;
    }
}
