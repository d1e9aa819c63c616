/* The audit of phones and gateways: they agree with their servers, and no simulated person
 * is stuck. A fleet that stopped making calls would let every other check pass. */
#include "cluster/sim/audit/audit_voice.h"
#include "node/base/checksum.h"

#include <string.h>

static void look_at_leg(struct audit *a, struct audit_case c, const struct station *s,
                        const struct call_leg *leg, struct instant hangup_at)
{
    if (leg->state == LEG_IDLE) {
        return;
    }

    audit_rule_always(c, leg->from[0] != '\0' && leg->to[0] != '\0',
                      "a device lacks a number of its leg");
    audit_rule_always(c, !leg->silent || leg->sip_peer || device_id_some(leg->peer2),
                      "a device stays in a silent call");
    if (leg->preserved) {
        audit_rule_always(
            c, hangup_at.us <= a->procs[c.proc.v].now.us + 2 * a->topology->traffic.talk_mean.us,
            "a preserved call will last too long");
        return;
    }

    /* A trunk never has an owner. */
    audit_rule_always(c,
                      proc_id_some(s->owner)
                          ? station_served(s, leg->server, s->epoch)
                          : a->procs[c.proc.v].parts.fleet->env.up[leg->server.v],
                      "a leg has lost its node, and is not preserved");

    const struct party *p = audit_calls_party(a, leg->server, leg->call, s->device);
    audit_rule_soon(c, AUDIT_CLEAR, p != NULL && p->state == leg->state && !p->preserved,
                    "a device and its node differ about a leg");
    if (p != NULL && !leg->incoming && !call_id_some(leg->moved_from) &&
        proc_id_eq(p->owner, p->server)) {
        audit_rule_soon(c, AUDIT_CLEAR, strcmp(p->own, leg->from) == 0,
                        "a node has a wrong number of a caller");
    }
}

/* Whether a member of the group has a link, and precedes `before` if that is one. */
static bool has_link(const struct fleet *f, const struct station *s, struct proc_id before)
{
    const struct topology_group *g = &f->topology->groups[s->group];
    for (uint32_t i = 0; i < g->members_n && !proc_id_eq(g->members[i], before); i++) {
        if (f->env.up[g->members[i].v]) {
            return true;
        }
    }
    return false;
}

static void look_at_timers(struct audit *a, const struct fleet *f, const struct station *s,
                           bool idle)
{
    const struct audit_case c = audit_case_of(a, f->self, s->device.v);
    const struct topology_timers *t = &a->topology->timers;
    const bool timed = audit_voice_is_set(s->deadline);

    if (s->state == STATION_REGISTERED) {
        audit_rule_always(c, s->misses < t->phone_misses && (f->env.up[s->owner.v] || s->sip_timed),
                          "a device stays with a lost node");
        audit_rule_always(c, timed || !idle || !has_link(f, s, s->owner),
                          "an idle device will never fall back");
    } else if (s->state != STATION_PRESERVED) {
        audit_rule_always(c, timed || !has_link(f, s, (struct proc_id){0}),
                          "a device will never register");
    }
}

static void look_at_router_call(struct audit *a, const struct fleet *f, const struct phone *p)
{
    static const enum leg opposite[LEG_COUNT] = {[LEG_RINGING] = LEG_RINGBACK,
                                                 [LEG_RINGBACK] = LEG_RINGING,
                                                 [LEG_CONNECTED] = LEG_CONNECTED,
                                                 [LEG_HOLDING] = LEG_HELD,
                                                 [LEG_HELD] = LEG_HOLDING};
    const struct audit_case c = audit_case_of(a, f->self, p->station.device.v);
    const struct call_leg *leg = &p->legs[0];
    const struct audit_user *user = &a->voice->procs[f->self.v].users[c.subject];

    audit_rule_always(
        c, leg->incoming || !call_leg_established(leg) || call_id_eq(user->router_call, leg->call),
        "a call of a branch router is not logged");
    audit_rule_always(c, leg->state != LEG_CONNECTED || device_id_eq(leg->peer, p->srst.partner),
                      "a branch router connects no media");
    if (!device_id_some(p->srst.partner)) {
        audit_rule_always(
            c, call_leg_established(leg) && !device_id_some(topology_number(a->topology, leg->to)),
            "a branch router neither connects nor ends a call");
        return;
    }

    const struct call_leg *other = &f->phones[f->slot[p->srst.partner.v] - 1].legs[0];
    audit_rule_always(c,
                      call_id_eq(other->call, leg->call) && other->state == opposite[leg->state] &&
                          strcmp(other->from, leg->from) == 0,
                      "two phones of a branch differ about their call");
}

static void look_at_router(struct audit *a, const struct fleet *f, const struct phone *p)
{
    const struct audit_case c = audit_case_of(a, f->self, p->station.device.v);
    const struct station *s = &p->station;
    const bool timed = audit_voice_is_set(p->srst.deadline);
    const bool linked = has_link(f, s, (struct proc_id){0});

    audit_rule_always(c, p->srst.on == a->voice->procs[f->self.v].users[c.subject].at_router,
                      "the log is wrong about a branch router");
    if (!p->srst.on) {
        audit_rule_always(c, s->state != STATION_REGISTERED || !audit_voice_is_set(p->srst.since),
                          "a registered phone waits for its branch router");
        audit_rule_always(
            c, timed || linked || s->state != STATION_UNREGISTERED || !proc_id_some(s->owner),
            "a phone will never move to its branch router");
        return;
    }

    audit_rule_always(c, s->state == STATION_UNREGISTERED && p->srst.request.key == KEY_NONE,
                      "a branch router does not have its phone");
    audit_rule_always(c, timed == (linked && phone_idle(p)),
                      "a phone is wrong about leaving its branch router");
    if (!phone_idle(p)) {
        look_at_router_call(a, f, p);
    }
}

/* Some people try a key in a preserved call, and the judges need to see it refused. */
static void look_at_try(struct audit *a, struct audit_case c, const struct phone *p)
{
    const struct person *person = &p->person;
    struct audit_user *user = &a->voice->procs[c.proc.v].users[c.subject];

    /* A consultation can outlive the preserved call, and takes the key. */
    bool preserved = false;
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        preserved = preserved || (p->legs[i].state != LEG_IDLE && p->legs[i].preserved);
    }

    if (preserved && audit_voice_is_set(person->try_at)) {
        user->tries_at = person->try_at;
    }
    audit_rule_always(c,
                      person->by_hand || user->tries_at.us == 0 ||
                          !audit_voice_is_overdue(a, c.proc, user->tries_at),
                      "a button in a preserved call is not refused");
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
    if (p->srst.place != 0) {
        look_at_router(a, f, p);
    }
    if (!p->srst.on && a->rules.looks % AUDIT_VOICE_TABLES_EVERY == 0) {
        look_at_timers(a, f, &p->station, phone_idle(p));
    }
    if (phone_idle(p)) {
        audit_rule_always(c,
                          p->station.state != STATION_PRESERVED &&
                              !audit_voice_is_set(person_deadline(&p->person)),
                          "an idle phone acts as if in a call");
        return;
    }

    look_at_try(a, c, p);
    audit_rule_always(c,
                      p->person.by_hand ||
                          !audit_voice_is_overdue(
                              a, f->self, instant_min(p->person.answer_at, p->person.hangup_at)),
                      "a person is late");
    for (const struct call_leg *leg = p->legs; leg < p->legs + PHONE_LEGS && !p->srst.on; leg++) {
        look_at_leg(a, c, &p->station, leg, p->person.hangup_at);
        if (leg->state == LEG_IDLE || p->person.by_hand ||
            (agent_id_some(p->agent) && !leg->preserved)) {
            continue;
        }

        audit_rule_soon(c, AUDIT_CLEAR,
                        leg->state != LEG_RINGING || audit_voice_is_set(p->person.answer_at),
                        "a person will never answer");
        audit_rule_always(
            c, (leg->incoming && !leg->preserved) || audit_voice_is_set(p->person.hangup_at),
            "a person will never hang up");
    }
}

/* A call that was just dialled has no id yet, so its caller's number tells it from the next. */
static uint64_t subject_of(const struct call_leg *leg)
{
    if (call_id_some(leg->call)) {
        return leg->call.v;
    }
    return checksum_bytes(CHECKSUM_BEGIN, leg->from, strlen(leg->from));
}

static void look_at_gateway(struct audit *a, const struct fleet *f, const struct gateway *g)
{
    const struct audit_case c = audit_case_of(a, f->self, g->station.device.v);
    look_at_station(a, c, &g->station);

    bool drained = true;
    for (const struct gateway_channel *ch = g->channels; ch < g->channels + g->channels_n; ch++) {
        const struct call_leg *leg = &ch->leg;
        if (leg->state == LEG_IDLE) {
            audit_rule_always(c,
                              audit_voice_is_set(ch->hangup_at) == ch->kept &&
                                  audit_voice_is_set(ch->dial_at) == ch->kept,
                              "a channel without a leg has wrong timers");
            continue;
        }

        look_at_leg(a, audit_case_of(a, f->self, subject_of(leg)), &g->station, leg, ch->hangup_at);
        drained = drained && leg->preserved;
        audit_rule_always(c, audit_voice_is_set(ch->hangup_at), "a caller will never hang up");
        audit_rule_when(c, AUDIT_CLEAR, ch->hangup_at.us >= a->procs[f->self.v].now.us,
                        "a caller is late to hang up");
    }

    audit_rule_always(c, drained || g->station.home != STATION_HOME_SENT,
                      "a gateway falls back with its calls");
    if (!g->design->trunk && g->lost == 0) {
        look_at_timers(a, f, &g->station, drained);
    }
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
        const uint32_t slot = f->slot[agent->device.v];
        audit_clients_look(a, f, agent);
        if (slot != 0 && !f->phones[slot - 1].srst.on) {
            audit_agents_look(a, f, agent, &f->phones[slot - 1]);
        }
    }
}
