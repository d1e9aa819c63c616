/* The audit of the mesh: a CallManager answers or passes on what another sends, and gives up what
 * it shared with a lost one. Source: docs/development/protocol/sdl.md. */
#include "cluster/sim/audit/audit_voice.h"
#include "node/base/proc_set.h"

#include <string.h>

static void expect(struct audit *a, enum msg_kind reply, enum reason reason, const char *rule)
{
    audit_step_expect(&a->voice->step, audit_case_of(a, a->input->at, a->input->msg->correlation),
                      reply, reason, rule);
}

/* -- Before a message. -- */

static void read_offer(struct audit *a, struct callmanager *cm, const struct msg_sdl_offer *m)
{
    const struct device *d = &cm->devices[m->device.v];
    const struct audit_session *s = &a->voice->procs[cm->self.v].manager.sessions[m->device.v];
    if (party_find(cm, m->call, m->device) != NULL) {
        a->voice->before.rejected++;
        return;
    }

    enum reason due = REASON_NONE;
    if (d->kind == DEVICE_KIND_ROUTE_POINT) {
        const bool held = proc_id_eq(registry_owner(cm->registry, m->device), cm->self);
        due = held && callmanager_serving(cm) ? REASON_NONE : REASON_UNREGISTERED;
    } else if (d->epoch == 0) {
        due = REASON_UNREGISTERED;
    } else if (d->parties != 0 || d->talks_elsewhere) {
        due = REASON_BUSY;
    } else if (s->moves_until.us > a->procs[cm->self.v].now.us) {
        due = REASON_THROTTLED;
    }
    expect(a, due == REASON_NONE ? MSG_SDL_OFFERED : MSG_SDL_GONE, due,
           "an offer gets a wrong answer");
}

static void read_leg(struct audit *a, struct callmanager *cm, const struct msg_sdl_leg *m)
{
    const struct device *d = &cm->devices[m->device.v];
    const struct party *p = party_find(cm, m->call, m->device);
    if (d->kind == DEVICE_KIND_ROUTE_POINT) {
        if (m->state == LEG_ENDED && audit_legs_subscribers(cm, m->device) > 0) {
            expect(a, MSG_SDL_EVENT, REASON_NONE,
                   "the end of a call is not reported at its route point");
        }
        return;
    }
    if (p == NULL && m->state == LEG_ENDED) {
        return;
    }

    if (p == NULL && m->state != LEG_DIALING) {
        const struct party *previous = party_find(cm, m->consult_of, m->device);
        p = previous != NULL && !previous->preserved ? previous : NULL;
    }
    if (p == NULL && (m->state != LEG_DIALING || d->epoch == 0)) {
        expect(a, MSG_SDL_GONE, REASON_NO_CALL, "the owner of a call is not told of a missing leg");
    } else if (p == NULL || !p->preserved || m->reason != REASON_PRESERVED) {
        expect(a, MSG_STATION_CALL, (enum reason)m->reason,
               "the change of a leg does not reach its device");
    }
}

static void read_key_result(struct audit *a, struct callmanager *cm,
                            const struct msg_sdl_key_result *m)
{
    const bool ends_here = m->reason == REASON_NO_CALL && m->key == KEY_HANGUP &&
                           party_find(cm, m->call, m->device) != NULL;
    if (cm->devices[m->device.v].epoch != 0) {
        expect(a, MSG_STATION_KEY_RESULT, ends_here ? REASON_NONE : (enum reason)m->reason,
               "the result of a button does not reach its device");
    }
}

static void read_snapshot(struct audit *a, const struct callmanager *cm,
                          const struct audit_input *in)
{
    const struct device_id device = in->msg->sdl_snapshot.device;
    const struct registry_device *row = registry_device(cm->registry, device);
    struct audit_before *b = &a->voice->before;

    b->rows = 0;
    if (proc_id_eq(row->owner, cm->self) && incarnation_eq(row->incarnation, cm->incarnation)) {
        b->rows = audit_legs_served(cm, device) + 1;
    } else if (in->link == LINK_LOCAL && cm->mesh[row->owner.v].up) {
        expect(a, MSG_SDL_SNAPSHOT, REASON_NONE,
               "the owner of a device is not asked for a snapshot");
    }
}

static void remember_leg(struct audit *a, struct callmanager *cm, const struct msg_sdl_gone *m)
{
    struct audit_before *b = &a->voice->before;
    const struct party *p = party_find(cm, m->call, m->device);
    const struct call *call = call_find(cm, m->call);

    b->accepted = p != NULL && call != NULL && proc_id_eq(p->server, a->input->from);
    if (b->accepted) {
        b->party = *p;
        b->call = *call;
    }
}

void audit_mesh_received(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct msg *msg = in->msg;
    switch ((int)msg->kind) {
    case MSG_SDL_OFFER:
        read_offer(a, cm, &msg->sdl_offer);
        break;
    case MSG_SDL_LEG:
        read_leg(a, cm, &msg->sdl_leg);
        break;
    case MSG_SDL_KEY_RESULT:
        read_key_result(a, cm, &msg->sdl_key_result);
        break;
    case MSG_SDL_SNAPSHOT:
        read_snapshot(a, cm, in);
        break;
    case MSG_SDL_GONE:
        remember_leg(a, cm, &msg->sdl_gone);
        break;
    case MSG_SDL_REQUEST:
        a->voice->procs[cm->self.v].manager.requests++;
        break;
    case MSG_STATION_FALLBACK:
    case MSG_STATION_FALLBACK_ANSWER:
        expect(a, MSG_STATION_FALLBACK_ANSWER, AUDIT_STEP_ANY,
               "an edge gets no answer about a fall-back");
        break;
    default:
        break;
    }
}

/* -- After it. -- */

static void check_gone(struct audit *a, struct callmanager *cm, const struct msg_sdl_gone *m)
{
    const struct audit_case c = audit_case_of(a, cm->self, m->device.v);
    const struct audit_before *b = &a->voice->before;
    const struct call *was = &b->call;
    const struct call *call = call_find(cm, m->call);
    const struct party *p = party_find(cm, m->call, m->device);
    const bool retries = m->reason == REASON_THROTTLED &&
                         (was->again_until.us == 0 || was->again_until.us > cm->now.us);

    bool goes_on = cm->devices[m->device.v].kind == DEVICE_KIND_ROUTE_POINT;
    if (party_established(&b->party)) {
        goes_on = was->parties_n > 1 && !call_id_some(was->consult) &&
                  !call_id_some(was->consult_of) && !was->initiator_lost;
    } else if (b->party.state == LEG_RINGING) {
        const bool left = m->reason != REASON_DROPPED_IN_SETUP &&
                          topology_sip_user(a->topology, m->device)[0] != '\0';
        goes_on = was->routing || retries || (left && audit_routes_returns(cm, was, &b->party));
    }

    audit_rule_always(c, p == NULL || !proc_id_eq(p->server, b->party.server),
                      "a party that is gone stays in its call");
    audit_rule_always(c, (call != NULL) == goes_on,
                      "the loss of a party has a wrong effect on its call");
    if (call != NULL && b->party.state == LEG_RINGING && !call->caller_left) {
        audit_rule_always(c,
                          retries ? strcmp(call->again, b->party.own) == 0
                                  : call->deadline.us ==
                                        cm->now.us + a->topology->timers.route_timeout.us,
                          "a refused offer is neither repeated nor left to the router");
    }
    audit_calls_check(a, cm, m->call);
}

void audit_mesh_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct msg *msg = in->msg;
    const struct audit_case c = audit_case_of(a, cm->self, msg->correlation);

    if (msg->kind == MSG_SDL_GONE && a->voice->before.accepted) {
        check_gone(a, cm, &msg->sdl_gone);
    } else if (msg->kind == MSG_SDL_OFFERED) {
        const struct party *p = party_find(cm, msg->sdl_offered.call, msg->sdl_offered.device);
        audit_rule_always(c, p == NULL || !p->asked || !proc_id_eq(p->server, in->from),
                          "an accepted offer stays open");
        audit_calls_check(a, cm, msg->sdl_offered.call);
    } else if (msg->kind == MSG_SDL_KEY_RESULT && msg->sdl_key_result.reason == REASON_NO_CALL) {
        const struct msg_sdl_key_result *m = &msg->sdl_key_result;
        const struct party *p = party_find(cm, m->call, m->device);
        audit_rule_always(c, p == NULL || (p->preserved && m->key != KEY_HANGUP),
                          "a leg outlives its call");
    } else if (msg->kind == MSG_SDL_SNAPSHOT) {
        audit_rule_always(c, a->voice->before.rows == 0, "a snapshot has a wrong number of rows");
    } else if (msg->kind == MSG_SDL_SUBSCRIBE) {
        audit_legs_unsubscribed(a, cm, (struct proc_id){0});
    }
}

void audit_mesh_sent(struct audit *a, struct callmanager *cm, struct proc_id to,
                     const struct msg *msg)
{
    const struct audit_case c = audit_case_of(a, cm->self, to.v);

    if (msg->kind == MSG_SDL_REQUEST || msg->kind == MSG_SDL_REQUEST_RESULT) {
        a->voice->procs[cm->self.v].manager.requests--;
    }

    if (msg->kind == MSG_SDL_REQUEST_RESULT) {
        const uint32_t reason = msg->sdl_request_result.reason;
        audit_rule_always(c, reason != REASON_DROPPED_IN_SETUP && reason != REASON_THROTTLED,
                          "a route fails for a reason that is meant for the mesh");
        if (audit_voice_handles(a, MSG_SDL_GONE) && a->input->msg->sdl_gone.reason == REASON_BUSY) {
            audit_rule_always(c, reason == REASON_BUSY,
                              "a router is not told that a phone is busy");
        }
    } else if (msg->kind == MSG_SDL_EVENT) {
        const uint32_t kind = msg->sdl_event.event.kind;
        if (kind == DEVICE_EVENT_SNAPSHOT || kind == DEVICE_EVENT_SNAPSHOT_END) {
            a->voice->before.rows--;
        } else if (!audit_voice_handles(a, MSG_SDL_SNAPSHOT) ||
                   !audit_voice_is_of_talk(&msg->sdl_event.event)) {
            audit_rule_always(c,
                              proc_set_has(cm->subscribers.of[msg->sdl_event.event.device.v], to),
                              "an event goes to no subscriber");
        }
    }
}

/* -- A look. -- */

static void look_at_shared_leg(struct audit *a, const struct callmanager *cm, const struct party *p)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    const struct audit_manager *m = &a->voice->procs[cm->self.v].manager;

    if (proc_id_eq(p->owner, cm->self)) {
        const struct proc_id server = registry_owner(cm->registry, p->device);
        const bool up = registry_service_up(cm->registry, p->server, SERVICE_CALLMANAGER);
        audit_rule_always(c, cm->mesh[p->server.v].up && (up || p->dialled),
                          "a call keeps a party of a lost node");
        audit_rule_always(c, !proc_id_eq(server, cm->self),
                          "a call keeps a party that has come here");
        audit_rule_soon(c, AUDIT_CLEAR, !proc_id_some(server) || proc_id_eq(server, p->server),
                        "a call keeps a party that has moved");
        return;
    }

    /* A replica may lag, so a call can be newer than the death that it shows. */
    const struct registry_node *row = registry_node(cm->registry, p->owner);
    const bool died = proc_set_has(m->serving, p->owner) && p->since.us < m->looked.us &&
                      !registry_service_up(cm->registry, p->owner, SERVICE_CALLMANAGER) &&
                      (uint16_t)row->service[SERVICE_CALLMANAGER].v ==
                          (uint16_t)(p->call.v >> CALL_INCARNATION_SHIFT);
    audit_rule_always(c,
                      cm->mesh[p->owner.v].up ? p->preserved || !died : p->preserved && !p->hung_up,
                      "a leg waits for a lost node");
}

static bool knows_subscription(const struct callmanager *cm, const struct callmanager *other)
{
    uint64_t different = 0;
    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        different |= cm->subscribers.of[v] ^ other->subscribers.of[v];
    }
    return !proc_set_has(different, other->self);
}

static void look_at_subscribers(struct audit *a, const struct callmanager *cm)
{
    const struct audit_case c = audit_case_of(a, cm->self, 0);
    const struct ctimanager *cti = &a->procs[cm->self.v].parts.node->ctimanager;
    const uint64_t self = proc_set_of(cm->self);
    uint64_t nodes = 0;
    uint32_t wrong = 0;

    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        bool monitored = false;
        for (uint32_t i = 0; i < cti->providers_n; i++) {
            monitored = monitored || cti->providers[i].monitors[v].watch != PROVIDER_UNWATCHED;
        }
        wrong += monitored != ((cm->subscribers.of[v] & self) != 0);
        nodes |= cm->subscribers.of[v];
    }

    /* A CTI Manager sends nothing to a CallManager that does not serve. */
    if ((cti->callmanager_up || !cti->running) && !sim_proc_waits(a->sim_procs[cm->self.v])) {
        audit_rule_soon(c, AUDIT_ROUGH, wrong == 0, "a subscription differs from the monitors");
    }
    PROC_SET_EACH (peer, nodes & ~self) {
        audit_rule_always(c, cm->mesh[peer.v].up, "a subscription outlives its session");
    }
}

static void look_at_peer(struct audit *a, const struct callmanager *cm, struct proc_id id)
{
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct ctimanager *cti = &a->procs[cm->self.v].parts.node->ctimanager;
    const struct callmanager *other = audit_calls_manager(a, id);
    const struct mesh_peer *peer = &cm->mesh[id.v];

    audit_rule_eventually(c, AUDIT_CLEAR, peer->up == (other != NULL),
                          "a CallManager is wrong about another");
    audit_rule_eventually(c, AUDIT_CLEAR,
                          registry_service_up(cm->registry, id, SERVICE_CALLMANAGER) ==
                              (other != NULL),
                          "a CallManager's registry is wrong about another");
    audit_rule_soon(c, AUDIT_CLEAR, !peer->up || other == NULL || knows_subscription(cm, other),
                    "a CallManager is wrong about a subscription");
    if (cti->callmanager_up && !sim_proc_waits(a->sim_procs[cm->self.v])) {
        audit_rule_soon(c, AUDIT_ROUGH, cti->sessions[id.v] == peer->up,
                        "a CTI Manager is wrong about the mesh");
    }
}

void audit_mesh_look(struct audit *a, const struct callmanager *cm)
{
    struct audit_manager *m = &a->voice->procs[cm->self.v].manager;
    for (const struct party *p = cm->parties + 1; p <= cm->parties + cm->parties_used; p++) {
        if (!proc_id_eq(p->owner, p->server)) {
            look_at_shared_leg(a, cm, p);
        }
    }

    look_at_subscribers(a, cm);

    m->serving = 0;
    m->looked = cm->now;
    for (struct proc_id id = {1}; id.v <= a->topology->procs_n; id.v++) {
        if (a->topology->procs[id.v - 1].kind != PROC_NODE || proc_id_eq(id, cm->self)) {
            continue;
        }

        look_at_peer(a, cm, id);
        if (registry_service_up(cm->registry, id, SERVICE_CALLMANAGER)) {
            m->serving |= proc_set_of(id);
        }
    }
}
