/* The audit of a CallManager's sessions with devices: each begins, lasts and ends as the messages
 * and the registry say. Source: docs/development/protocol/station.md. */
#include "cluster/sim/audit/audit_voice.h"

static const char unregistering[] = "the registry does not learn that a device has unregistered";

static struct audit_session *session_of(const struct audit *a, const struct callmanager *cm,
                                        struct device_id device)
{
    return &a->voice->procs[cm->self.v].manager.sessions[device.v];
}

static void end(struct audit_session *s)
{
    s->epoch = 0;
    s->moves_until.us = 0;
}

bool audit_sessions_may_work(const struct audit *a, const struct callmanager *cm)
{
    return callmanager_serving(cm) && cm->raft.lease(cm->raft.context, a->procs[cm->self.v].now);
}

/* -- Messages of a device. -- */

/* 0 for a message that needs no session. */
static uint32_t epoch_in(const struct audit_input *in)
{
    switch ((int)in->msg->kind) {
    case MSG_STATION_KEEPALIVE:
        return in->msg->station_keepalive.epoch;
    case MSG_STATION_UNREGISTER:
        return in->msg->station_unregister.epoch;
    case MSG_STATION_DIAL:
        return in->msg->station_dial.epoch;
    case MSG_STATION_KEY:
        return in->msg->station_key.epoch;
    case MSG_STATION_FALLBACK:
        return proc_id_eq(in->from, in->at) ? 0 : in->msg->station_fallback.epoch;
    default:
        return 0;
    }
}

static void read_registration(struct audit *a, struct audit_case c, const struct callmanager *cm,
                              const struct msg_station_register *m)
{
    const struct device *d = &cm->devices[m->device.v];
    struct audit_step *step = &a->voice->step;
    a->voice->before.next_turn.us =
        d->turn.us == 0 && d->pending != m->counter ? cm->next_turn.us : -1;

    struct device_info info;
    if (!topology_device_place(a->topology, m->device, &info) ||
        topology_rank(a->topology, info.group, cm->self) == GROUP_MEMBERS_MAX) {
        return;
    }

    if (!audit_sessions_may_work(a, cm)) {
        audit_step_expect(step, c, MSG_STATION_REFUSED, REASON_NO_QUORUM,
                          "a node without a lease does not refuse a registration");
    } else if (d->epoch != 0 && m->counter == d->counter) {
        audit_step_expect(step, c, MSG_STATION_REGISTERED, REASON_NONE,
                          "a repeated registration is not acknowledged");
    } else if (m->counter < d->counter || m->counter < d->pending) {
        audit_step_expect(step, c, MSG_STATION_REFUSED, REASON_OLD_COUNTER,
                          "an old registration is not refused");
    }
}

void audit_sessions_received(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct device_id id = in->msg->station_keepalive.device;
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct device *d = &cm->devices[id.v];
    const enum msg_kind kind = in->msg->kind;
    const uint32_t epoch = epoch_in(in);
    const bool current =
        epoch != 0 && epoch == d->epoch && epoch == cm->registry->devices[id.v - 1].epoch;
    struct audit_step *step = &a->voice->step;

    a->voice->before.accepted = d->trunk ? !d->given_up : current;
    if ((epoch != 0 && !current && !d->trunk) || (d->given_up && kind != MSG_STATION_UNREGISTER)) {
        audit_step_expect(step, c, MSG_STATION_RESET, AUDIT_STEP_ANY,
                          "a device without a session is not reset");
    } else if (kind == MSG_STATION_KEEPALIVE) {
        audit_step_expect(step, c, MSG_STATION_KEEPALIVE_ACK, REASON_NONE,
                          "a keepalive is not answered");
    } else if (kind == MSG_STATION_REGISTER) {
        read_registration(a, c, cm, &in->msg->station_register);
    } else if (kind == MSG_STATION_FALLBACK && current) {
        audit_step_expect(step, c, MSG_STATION_FALLBACK_ANSWER, AUDIT_STEP_ANY,
                          "a node does not decide on a fall-back");
    } else if (kind == MSG_STATION_FALLBACK && cm->mesh[registry_owner(cm->registry, id).v].up) {
        audit_step_expect(step, c, MSG_STATION_FALLBACK, REASON_NONE,
                          "the owner of a SIP phone is not asked for it");
    }
}

static void check_preserved(struct audit_case c, struct callmanager *cm,
                            const struct msg_station_preserved *m)
{
    const struct registry_device *row = registry_device(cm->registry, m->device);
    const struct device *d = &cm->devices[m->device.v];

    if (d->trunk) {
        audit_rule_always(c, party_find(cm, m->call, m->device) == NULL,
                          "a trunk cannot leave a call");
    } else if (row->state != DEVICE_STATE_IN_CALL) {
        const bool early = row->state == DEVICE_STATE_REGISTERED && row->epoch <= m->epoch;
        audit_rule_always(c, (d->preserved != 0) == early,
                          "a report of a preserved call does not wait for the registry");
    }
}

void audit_sessions_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct device_id id = in->msg->station_keepalive.device;
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct audit_step *step = &a->voice->step;
    const struct device *d = &cm->devices[id.v];
    const enum msg_kind kind = in->msg->kind;
    struct audit_session *s = session_of(a, cm, id);

    if (kind == MSG_STATION_KEEPALIVE && a->voice->before.accepted) {
        s->heard = cm->now;
        audit_rule_always(c, d->last_seen.us == cm->now.us,
                          "a keepalive does not prolong a session");
    } else if (kind == MSG_STATION_UNREGISTER && a->voice->before.accepted) {
        audit_rule_always(c, d->epoch == 0 && audit_legs_served(cm, id) == 0,
                          "a device cannot unregister");
        audit_rule_owe(c, unregistering);
        *s = (struct audit_session){.leaves = true};
    } else if (kind == MSG_STATION_PRESERVED && proc_id_eq(in->from, in->at)) {
        audit_rule_always(c, d->talks_elsewhere == call_id_some(in->msg->station_preserved.call),
                          "a node ignores the preserved call of a SIP phone");
    } else if (kind == MSG_STATION_PRESERVED) {
        check_preserved(c, cm, &in->msg->station_preserved);
    } else if (kind == MSG_STATION_REGISTER && !audit_step_has_sent(step, MSG_STATION_REFUSED) &&
               !audit_step_has_sent(step, MSG_STATION_REGISTERED)) {
        s->awaited = in->msg->station_register.counter;
        audit_rule_always(
            c, d->pending == s->awaited && cm->proposed_n > 0 && proc_id_eq(d->peer, in->from),
            "a registration is neither answered nor proposed");
        audit_rule_always(c, cm->next_turn.us > a->voice->before.next_turn.us,
                          "a registration does not count for the rate limit");
    }
}

/* Whether the device is in a call that outlives the loss of the other party. */
static bool talks(const struct callmanager *cm, struct device_id device)
{
    const uint32_t i = cm->devices[device.v].parties;
    if (i == 0 || cm->parties[i].state != LEG_CONNECTED) {
        return false;
    }
    return cm->devices[device.v].kind == DEVICE_KIND_GATEWAY ||
           !proc_id_eq(cm->parties[i].owner, cm->self);
}

void audit_sessions_link_down(struct audit *a, const struct callmanager *cm, struct proc_id fleet)
{
    for (struct device_id id = {1}; id.v <= cm->devices_n; id.v++) {
        if (proc_id_eq(cm->devices[id.v].peer, fleet)) {
            struct audit_session *s = session_of(a, cm, id);
            const bool busy = s->epoch != 0 && talks(cm, id);
            s->cut_busy = busy && !a->silent && audit_sessions_may_work(a, cm) ? a->changes : 0;
            s->awaited = 0;
            end(s);
        }
    }
}

/* -- Answers. -- */

static bool is_ready_target(const struct callmanager *cm, struct proc_id node)
{
    return registry_service_up(cm->registry, node, SERVICE_CALLMANAGER) && cm->mesh[node.v].up &&
           cm->now.us >= cm->targets[node.v].watched.us;
}

static void read_permission(struct audit *a, const struct callmanager *cm,
                            const struct msg_station_fallback *m, enum reason reason)
{
    const struct device *d = &cm->devices[m->device.v];
    const bool phone = d->kind == DEVICE_KIND_PHONE;
    const uint32_t limit =
        phone ? a->topology->timers.fallback_queue : topology_gateway_moves(a->topology);

    uint32_t others = 0;
    uint32_t own = 0;
    for (const struct device_move *t = cm->moves; t < cm->moves + cm->moves_n; t++) {
        if (cm->devices[t->device.v].kind == d->kind && t->until.us > cm->now.us) {
            own += device_id_eq(t->device, m->device);
            others += !device_id_eq(t->device, m->device);
        }
    }

    const enum fallback policy = a->topology->policies.fallback;
    enum reason due = REASON_NONE;
    if (m->epoch == 0 || m->epoch != d->epoch) {
        due = REASON_NOT_OWNER;
    } else if (policy == FALLBACK_MANUAL) {
        due = REASON_BY_HAND;
    } else if (phone && d->parties != 0) {
        due = REASON_BUSY;
    } else if (!is_ready_target(cm, m->target) ||
               (others >= limit && !(phone && policy == FALLBACK_AUTO))) {
        due = REASON_THROTTLED;
    }

    const struct audit_case c = audit_case_of(a, cm->self, m->device.v);
    const bool full = reason == REASON_THROTTLED && cm->moves_n == DEVICE_MOVES_MAX;
    audit_rule_always(c, reason == due || full || registry_config(cm->registry, "fallback") != NULL,
                      "a fall-back is decided against the policy");
    if (reason == REASON_NONE) {
        audit_rule_always(c, own == 1, "a fall-back is permitted without a turn");
        session_of(a, cm, m->device)->moves_until =
            instant_add(cm->now, device_move_timeout(a->topology));
    }
}

static void read_refusal(struct audit *a, const struct callmanager *cm,
                         const struct msg_station_refused *m)
{
    const struct audit_case c = audit_case_of(a, cm->self, m->device.v);
    const struct device *d = &cm->devices[m->device.v];
    struct audit_session *s = session_of(a, cm, m->device);

    if (m->counter >= s->awaited && d->pending == 0) {
        s->awaited = 0;
    }
    if (m->reason == REASON_THROTTLED && cm->proposed_n == 0) {
        audit_rule_always(c, m->retry_ms > 0 && d->turn.us > cm->now.us,
                          "a registration is throttled in its turn");
    }
}

void audit_sessions_sent(struct audit *a, struct callmanager *cm, const struct msg *msg)
{
    if (msg->kind == MSG_STATION_REGISTERED) {
        const struct msg_station_registered *m = &msg->station_registered;
        struct audit_session *s = session_of(a, cm, m->device);
        if (m->counter == s->awaited) {
            audit_rule_always(audit_case_of(a, cm->self, m->device.v),
                              audit_legs_served(cm, m->device) == 0,
                              "a new session has the legs of the old one");
            *s = (struct audit_session){.epoch = m->epoch, .heard = cm->now, .leaves = s->leaves};
        }
    } else if (msg->kind == MSG_STATION_REFUSED) {
        read_refusal(a, cm, &msg->station_refused);
    } else if (msg->kind == MSG_STATION_RESET &&
               (a->input == NULL || a->input->link != LINK_STATION)) {
        const struct msg_station_reset *m = &msg->station_reset;
        const struct event *logged = &a->procs[cm->self.v].last[EVENT_RESET_SENT];
        struct audit_session *s = session_of(a, cm, m->device);
        audit_rule_always(audit_case_of(a, cm->self, m->device.v),
                          m->epoch != 0 && m->epoch == s->epoch &&
                              device_id_eq(logged->device, m->device),
                          "a reset is of no session, or is not logged");
        end(s);
    } else if (msg->kind == MSG_STATION_FALLBACK_ANSWER &&
               audit_voice_handles(a, MSG_STATION_FALLBACK)) {
        read_permission(a, cm, &a->input->msg->station_fallback,
                        (enum reason)msg->station_fallback_answer.reason);
    }
}

/* -- A look. -- */

/* NULL for a device that no running fleet has. */
static const struct station *station_of(const struct audit *a, struct proc_id fleet,
                                        struct device_id device)
{
    const struct fleet *f = a->procs[fleet.v].parts.fleet;
    if (f == NULL || f->slot[device.v] == 0) {
        return NULL;
    }

    const uint32_t i = f->slot[device.v] - 1u;
    return i < f->phones_n ? &f->phones[i].station : &f->gateways[i - f->phones_n].station;
}

static void look_at_life(struct audit *a, const struct callmanager *cm, struct device_id id)
{
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct device *d = &cm->devices[id.v];
    const bool at_edge = proc_id_eq(d->peer, cm->self);
    const int64_t expiry_us = topology_expiry(a->topology, id).us;
    struct audit_session *s = session_of(a, cm, id);

    if (d->epoch == 0 && !at_edge && s->heard.us + expiry_us <= cm->now.us) {
        end(s);
    }
    if (s->leaves && d->orphan == 0) {
        s->leaves = false;
        audit_rule_pay(c, unregistering);
    }
    audit_rule_always(c, d->epoch == s->epoch, "a session is not what the device was told");
    audit_rule_always(c, d->pending == s->awaited, "a registration ends without an answer");

    const bool expires =
        d->orphan != 0 || (!at_edge && (d->epoch != 0 || (d->trunk && d->parties != 0)));
    audit_rule_always(c,
                      !expires || d->last_seen.us + expiry_us >
                                      cm->scan_at.us - a->topology->timers.phone_keepalive.us,
                      "a silent device does not expire");
    audit_rule_always(c, s->moves_until.us <= cm->now.us || device_move_pending(cm, id),
                      "a turn to fall back ends early");
}

static void look_at_row(struct audit *a, const struct callmanager *cm, struct device_id id)
{
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct device *d = &cm->devices[id.v];
    const struct registry_device *row = &cm->registry->devices[id.v - 1];
    const bool owns = proc_id_eq(row->owner, cm->self);
    const bool ours = owns && incarnation_eq(row->incarnation, cm->incarnation);

    if (d->pending == 0 && cm->proposed_n == 0) {
        audit_rule_always(
            c, ours ? d->epoch == row->epoch || d->orphan != 0 : d->epoch == 0 && d->orphan == 0,
            "a session does not follow the registry");
    }
    audit_rule_always(c, d->preserved == 0 || row->state != DEVICE_STATE_UNREGISTERED,
                      "a preserved call is not proposed");

    if (d->orphan != 0 && a->changes > 0) {
        audit_rule_soon(c, AUDIT_CLEAR, session_of(a, cm, id)->cut_busy != a->changes,
                        "a device that lost its link in a call is not released at once");
    }

    const struct station *s = station_of(a, d->peer, id);
    audit_rule_eventually(c, AUDIT_CLEAR, d->pending == 0, "a registration stays pending");
    audit_rule_soon(c, AUDIT_CLEAR, d->pending != 0 || owns == (d->epoch != 0 || d->orphan != 0),
                    "a node and its registry differ about a device");
    audit_rule_eventually(c, AUDIT_HEALED, d->orphan == 0,
                          "a device without a session is not released");
    audit_rule_eventually(c, AUDIT_HEALED,
                          s == NULL || d->epoch == 0 || station_served(s, cm->self, d->epoch),
                          "a node has a session that its device has not");
}

static void look_at_moves(struct audit *a, const struct callmanager *cm)
{
    for (const struct device_move *t = cm->moves; t < cm->moves + cm->moves_n; t++) {
        const struct audit_case c = audit_case_of(a, cm->self, t->device.v);
        const struct device *d = &cm->devices[t->device.v];
        if (!device_id_some(t->device)) {
            continue;
        }

        const bool drains = d->kind == DEVICE_KIND_GATEWAY && d->parties != 0;
        audit_rule_always(c, d->epoch != 0, "a device that has left keeps its turn to fall back");
        audit_rule_always(c, t->until.us > cm->scan_at.us - a->topology->timers.phone_keepalive.us,
                          "a turn to fall back does not expire");
        audit_rule_always(c, !drains || !audit_voice_is_set(t->until) || t->until.us <= cm->now.us,
                          "the turn of a gateway runs out while it drains");
    }
}

static void look_at_counts(struct audit *a, const struct callmanager *cm)
{
    const struct audit_case c = audit_case_of(a, cm->self, 0);
    uint32_t counts[DEVICE_KIND_COUNT] = {0};
    bool kinds_fit = true;

    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        const struct registry_device *row = &cm->registry->devices[v - 1];
        const bool held = row->kind == DEVICE_KIND_ROUTE_POINT && proc_id_eq(row->owner, cm->self);
        counts[row->kind] += cm->devices[v].epoch != 0 || (held && cm->running);
        kinds_fit = kinds_fit && cm->devices[v].kind == row->kind;
    }

    audit_rule_always(c, kinds_fit || !cm->running, "a node is wrong about the kind of a device");
    for (enum device_kind kind = DEVICE_KIND_NONE + 1; kind < DEVICE_KIND_COUNT; kind++) {
        audit_rule_always(c, callmanager_devices(cm, kind) == counts[kind],
                          "the status has a wrong number of devices");
    }
}

void audit_sessions_look(struct audit *a, const struct callmanager *cm)
{
    const struct audit_case c = audit_case_of(a, cm->self, 0);
    look_at_moves(a, cm);
    if (a->rules.looks % AUDIT_THOROUGH_EVERY == 0) {
        look_at_counts(a, cm);
    }
    if (!cm->running) {
        return;
    }

    for (struct device_id id = {1}; id.v <= cm->devices_n; id.v++) {
        const struct registry_device *row = &cm->registry->devices[id.v - 1];
        const struct audit_session *s = session_of(a, cm, id);
        const struct device *d = &cm->devices[id.v];
        if (d->kind == DEVICE_KIND_ROUTE_POINT) {
            audit_rule_always(c, d->counter == 0 || proc_id_eq(d->holder, row->owner),
                              "a node has missed the move of a route point");
        } else if (proc_id_eq(row->owner, cm->self) || d->trunk || s->leaves ||
                   (d->epoch | d->pending | d->orphan | d->preserved | s->epoch | s->awaited) !=
                       0) {
            look_at_row(a, cm, id);
            if (a->rules.looks % AUDIT_VOICE_TABLES_EVERY == 0) {
                look_at_life(a, cm, id);
            }
        }
    }

    audit_rule_always(c, cm->queue_first == 0 || cm->proposed_n == DEVICE_PROPOSED_MAX,
                      "a registration is queued without need");
    audit_rule_eventually(audit_case_of(a, cm->self, cm->registry->applied), AUDIT_HEALED,
                          cm->proposed_n == 0, "a proposal has no result");
}
