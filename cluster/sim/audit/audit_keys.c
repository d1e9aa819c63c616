/* The audit of dialling and keys at a CallManager: each is relayed intact, refused for the right
 * reason, or has its effect. Source: docs/development/protocol/calls.md. */
#include "cluster/sim/audit/audit_voice.h"

#include <string.h>

/* -- What is allowed. -- */

/* The other party of a call of two; otherwise NULL. */
static const struct party *partner_in(const struct callmanager *cm, const struct call *call,
                                      struct device_id device)
{
    if (call == NULL || call->parties_n != 2) {
        return NULL;
    }

    const struct party *first = &cm->parties[call->parties[0]];
    return device_id_eq(first->device, device) ? &cm->parties[call->parties[1]] : first;
}

static bool may_join(struct callmanager *cm, const struct call *call, const struct party *p,
                     bool transfer)
{
    const bool is_first = call_id_some(call->consult);
    const struct party *caller =
        partner_in(cm, is_first ? call : call_find(cm, call->consult_of), p->device);
    const struct party *target =
        partner_in(cm, is_first ? call_find(cm, call->consult) : call, p->device);
    if (caller == NULL || target == NULL || !device_id_eq(call->initiator, p->device) ||
        p->state == LEG_HELD) {
        return false;
    }

    const bool alerts = target->state == LEG_RINGING && !call_find(cm, target->call)->routing;
    return party_established(target) || (transfer && alerts);
}

static bool fits_state(struct callmanager *cm, const struct call *call, const struct party *p,
                       enum key key)
{
    if (call->caller_left) {
        return key == KEY_HANGUP;
    }

    switch ((int)key) {
    case KEY_HANGUP:
        return true;
    case KEY_ANSWER:
        return p->state == LEG_RINGING;
    case KEY_HOLD:
        return p->state == LEG_CONNECTED;
    case KEY_RETRIEVE:
        return p->state == LEG_HOLDING && (!call_id_some(call->consult) ||
                                           topology_sip_user(cm->topology, p->device)[0] != '\0');
    case KEY_TRANSFER:
    case KEY_TRANSFER_BLIND:
    case KEY_CONFERENCE:
        return (p->state == LEG_CONNECTED || p->state == LEG_HOLDING) && call->parties_n == 2 &&
               !call_id_some(call->consult) && !call_id_some(call->consult_of);
    case KEY_TRANSFER_COMPLETE:
    case KEY_CONFERENCE_COMPLETE:
        return may_join(cm, call, p, key == KEY_TRANSFER_COMPLETE);
    case KEY_ROUTE:
        return cm->devices[p->device.v].kind == DEVICE_KIND_ROUTE_POINT && !call->routing;
    default:
        return false;
    }
}

/* The result that the owner of the call must give; AUDIT_STEP_ANY if it depends on the target. */
static enum reason result_due(const struct audit *a, struct callmanager *cm)
{
    const struct audit_before *b = &a->voice->before;
    const bool calls = b->key == KEY_TRANSFER || b->key == KEY_CONFERENCE ||
                       b->key == KEY_TRANSFER_BLIND || b->key == KEY_ROUTE;
    const bool fits = b->key == KEY_NONE ? b->media.ip != 0 || b->names_codecs
                                         : fits_state(cm, &b->call, &b->party, b->key);

    if (b->party.preserved && b->key != KEY_HANGUP) {
        return REASON_PRESERVED;
    }
    if (calls && !audit_sessions_may_work(a, cm)) {
        return fits ? REASON_NO_QUORUM : AUDIT_STEP_ANY;
    }
    if (!fits) {
        return REASON_BAD_STATE;
    }
    if (b->key == KEY_ROUTE) {
        return b->number[0] == '\0' ? REASON_NONE : AUDIT_STEP_ANY;
    }
    if (calls && b->number[0] == '\0') {
        return REASON_BAD_REQUEST;
    }

    struct dialplan_target target;
    return b->key == KEY_TRANSFER_BLIND ? dialplan_resolve(cm, b->number, &target) : REASON_NONE;
}

static enum reason dial_due(const struct audit *a, const struct callmanager *cm,
                            struct device_id device)
{
    const struct device *d = &cm->devices[device.v];
    struct device_info info;
    if (!audit_sessions_may_work(a, cm)) {
        return REASON_NO_QUORUM;
    }
    if (d->kind == DEVICE_KIND_PHONE || !topology_device_place(a->topology, device, &info)) {
        return d->parties != 0 ? REASON_BUSY : REASON_NONE;
    }

    bool busy = d->parties_n >= a->topology->gateways[info.index].channels;
    for (const struct device_move *t = cm->moves; t < cm->moves + cm->moves_n; t++) {
        busy =
            busy || (device_id_eq(t->device, device) && t->until.us > a->procs[cm->self.v].now.us);
    }
    return busy ? REASON_BUSY : REASON_NONE;
}

/* -- A key arrives. -- */

static void expect(struct audit *a, enum msg_kind reply, enum reason reason)
{
    audit_step_expect(&a->voice->step, audit_case_of(a, a->input->at, a->voice->before.key), reply,
                      reason, "a button is not relayed, or gets a wrong result");
}

static void remember(struct audit *a, uint32_t key, const char *number, struct endpoint media)
{
    struct audit_before *b = &a->voice->before;
    b->key = (enum key)key;
    b->number = number;
    b->media = media;
    b->names_codecs = false;
    b->party.call.v = 0;
}

/* The other parties that hold, in the call of the key and in the one that is linked to it. */
static uint32_t count_holders(struct callmanager *cm, const struct audit_before *b)
{
    const struct call_id ids[] = {b->call.id, b->call.consult, b->call.consult_of};
    uint32_t n = 0;

    for (size_t k = 0; k < sizeof ids / sizeof ids[0]; k++) {
        const struct call *call = call_find(cm, ids[k]);
        for (uint32_t i = 0; call != NULL && i < call->parties_n; i++) {
            const struct party *p = &cm->parties[call->parties[i]];
            n += p->state == LEG_HOLDING && !device_id_eq(p->device, b->party.device);
        }
    }
    return n;
}

static void press(struct audit *a, struct callmanager *cm, const struct party *p,
                  enum msg_kind reply)
{
    struct audit_before *b = &a->voice->before;
    const struct call *call = p != NULL ? call_find(cm, p->call) : NULL;
    if (call == NULL) {
        expect(a, reply, REASON_NO_CALL);
        return;
    }

    b->party = *p;
    b->call = *call;
    b->pressing = true;
    b->holders = count_holders(cm, b);
    b->due = result_due(a, cm);
}

static void read_station_key(struct audit *a, struct callmanager *cm,
                             const struct msg_station_key *m)
{
    const struct party *p = party_find(cm, m->call, m->device);
    remember(a, m->key, m->number, endpoint_of(m->media_ip, m->media_port));
    a->voice->before.names_codecs = m->codecs[0] != '\0';

    if (p == NULL || proc_id_eq(p->owner, cm->self)) {
        press(a, cm, p, MSG_STATION_KEY_RESULT);
    } else if (p->preserved && m->key != KEY_HANGUP) {
        expect(a, MSG_STATION_KEY_RESULT, REASON_PRESERVED);
    } else {
        expect(a, cm->mesh[p->owner.v].up ? MSG_SDL_KEY : MSG_STATION_KEY_RESULT, REASON_NONE);
    }
}

static void read_request(struct audit *a, struct callmanager *cm, enum link link,
                         const struct msg_sdl_request *m)
{
    const bool dials = m->key == KEY_DIAL;
    const struct proc_id owner =
        dials ? registry_owner(cm->registry, m->device) : call_id_owner(m->call);
    const bool sip = topology_sip_user(a->topology, m->device)[0] != '\0';
    const bool here = link == LINK_SDL || proc_id_eq(owner, cm->self);
    remember(a, m->key, m->number, (struct endpoint){0});

    if (!here && mesh_is_up(cm, owner)) {
        expect(a, MSG_SDL_REQUEST, REASON_NONE);
    } else if (!here && !dials) {
        expect(a, MSG_SDL_REQUEST_RESULT, proc_id_some(owner) ? REASON_NODE_LOST : REASON_NO_CALL);
    } else if (here && sip && m->key != KEY_HANGUP && m->key != KEY_TRANSFER_BLIND) {
        expect(a, MSG_SDL_REQUEST_RESULT, REASON_UNSUPPORTED);
    } else if (dials) {
        const bool served = here && cm->devices[m->device.v].epoch != 0;
        expect(a, MSG_SDL_REQUEST_RESULT,
               served ? dial_due(a, cm, m->device) : REASON_OUT_OF_SERVICE);
    } else {
        press(a, cm, party_find(cm, m->call, m->device), MSG_SDL_REQUEST_RESULT);
    }
}

void audit_keys_received(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct msg *msg = in->msg;
    if (msg->kind == MSG_STATION_KEY && a->voice->before.accepted) {
        read_station_key(a, cm, &msg->station_key);
    } else if (msg->kind == MSG_STATION_DIAL && a->voice->before.accepted) {
        const struct msg_station_dial *m = &msg->station_dial;
        remember(a, KEY_DIAL, m->number, endpoint_of(m->media_ip, m->media_port));
        expect(a, MSG_STATION_CALL, dial_due(a, cm, m->device));
    } else if (msg->kind == MSG_SDL_KEY) {
        const struct msg_sdl_key *m = &msg->sdl_key;
        const struct party *p = party_find(cm, m->call, m->device);
        remember(a, m->key, m->number, endpoint_of(m->media_ip, m->media_port));
        a->voice->before.names_codecs = m->codecs[0] != '\0';
        press(a, cm, p != NULL && proc_id_eq(p->server, in->from) ? p : NULL, MSG_SDL_KEY_RESULT);
    } else if (msg->kind == MSG_SDL_REQUEST) {
        read_request(a, cm, in->link, &msg->sdl_request);
    }
}

/* -- Its effect. -- */

static bool has_joined(struct callmanager *cm, const struct audit_before *b)
{
    const bool is_first = call_id_some(b->call.consult);
    const struct call *first = call_find(cm, is_first ? b->call.id : b->call.consult_of);
    if (first == NULL || call_find(cm, is_first ? b->call.consult : b->call.id) != NULL) {
        return false;
    }

    const struct party *own = party_find(cm, first->id, b->party.device);
    if (b->key == KEY_TRANSFER_COMPLETE) {
        return own == NULL && first->parties_n == 2;
    }
    return own != NULL && own->state != LEG_HOLDING && first->parties_n == 3;
}

static bool has_effect(struct callmanager *cm, const struct audit_before *b)
{
    const struct party *p = party_find(cm, b->call.id, b->party.device);
    const struct call *call = call_find(cm, b->call.id);
    const enum leg state = p != NULL ? p->state : LEG_ENDED;
    const bool goes_on =
        party_established(&b->party) && b->call.parties_n > (b->call.lost > 0 ? 1u : 2u);

    switch ((int)b->key) {
    case KEY_HANGUP:
        if (p != NULL) {
            return call->caller_left && call->routing;
        }
        return (call != NULL) == (goes_on || audit_routes_returns(cm, &b->call, &b->party));
    case KEY_ANSWER:
    case KEY_RETRIEVE:
        return state == LEG_CONNECTED || state == LEG_HELD;
    case KEY_HOLD:
    case KEY_TRANSFER:
    case KEY_CONFERENCE:
        return state == LEG_HOLDING;
    case KEY_TRANSFER_BLIND:
        return state == LEG_ENDED || state == LEG_RINGING; /* a phone may name itself */
    case KEY_TRANSFER_COMPLETE:
    case KEY_CONFERENCE_COMPLETE:
        return has_joined(cm, b);
    case KEY_ROUTE:
        return call != NULL &&
               (b->number[0] == '\0' ? !audit_voice_is_set(call->deadline) : p == NULL);
    default:
        return state == b->party.state;
    }
}

static void read_result(struct audit *a, struct callmanager *cm, uint32_t reason)
{
    struct audit_before *b = &a->voice->before;
    const struct audit_case c = audit_case_of(a, cm->self, b->key);
    const struct party *p = party_find(cm, b->call.id, b->party.device);
    const struct call *call = call_find(cm, b->call.id);
    b->pressing = false;

    audit_rule_always(c, b->due == AUDIT_STEP_ANY || reason == b->due,
                      "the owner of a call decides wrongly on a button");
    audit_rule_always(
        c, audit_step_has_logged(&a->voice->step, EVENT_KEY_REFUSED) == (reason != REASON_NONE),
        "the log is wrong about the refusal of a button");
    if (p != NULL && b->media.ip != 0 && !p->preserved && b->key != KEY_TRANSFER_BLIND) {
        const bool consults = b->key == KEY_TRANSFER && b->party.state == LEG_HOLDING;
        audit_rule_always(c, endpoint_eq(p->media, consults ? b->party.media : b->media),
                          "a new media address is ignored");
    }
    if (reason == REASON_NONE) {
        audit_rule_always(c, has_effect(cm, b), "a button is accepted without its effect");
        audit_rule_always(c,
                          p == NULL
                              ? count_holders(cm, b) <= b->holders
                              : count_holders(cm, b) == b->holders || b->key == KEY_TRANSFER_BLIND,
                          "a button changes the hold of another party");
        if (p != NULL && b->key == KEY_ROUTE) {
            a->voice->procs[cm->self.v].manager.legs[party_index(cm, p)].parked = p->call;
        }
        return;
    }

    audit_rule_always(c, p != NULL && p->state == b->party.state, "a refused button has an effect");
    if (call != NULL && b->key == KEY_ROUTE &&
        (reason == REASON_BUSY || reason == REASON_UNREGISTERED)) {
        audit_rule_always(c, call->deadline.us == cm->now.us + a->topology->timers.route_timeout.us,
                          "a refused route leaves no time for another");
    }
}

/* The owner of a call gives one of its legs a state. */
static void read_change(struct audit *a, struct callmanager *cm, const struct party *p,
                        uint32_t reason)
{
    const struct audit_before *b = &a->voice->before;
    if (p == NULL) {
        return;
    }

    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    const bool own = device_id_eq(p->device, b->party.device);
    if (p->state == LEG_DIALING) {
        audit_rule_always(c,
                          strcmp(p->to, b->number) == 0 &&
                              (b->media.ip == 0 || endpoint_eq(p->media, b->media)),
                          "a new call has a wrong number or media address");
    } else if (p->state == LEG_ENDED && b->key == KEY_HANGUP) {
        const bool gives_up = b->party.state == LEG_RINGBACK || b->party.state == LEG_QUEUED;
        enum reason due = gives_up && !own ? REASON_ABANDONED : REASON_HUNG_UP;
        if (cm->devices[b->party.device.v].kind == DEVICE_KIND_ROUTE_POINT) {
            due = REASON_NO_AGENT;
        } else if (audit_routes_returns(cm, &b->call, &b->party)) {
            due = own ? REASON_NO_ANSWER : REASON_REDIRECTED;
        }
        audit_rule_always(c, reason == due, "a hang-up ends a leg with a wrong reason");
    }
}

void audit_keys_sent(struct audit *a, struct callmanager *cm, const struct msg *msg)
{
    const struct audit_before *b = &a->voice->before;
    if (msg->kind == MSG_SDL_KEY) {
        audit_rule_always(audit_case_of(a, cm->self, b->key),
                          audit_voice_handles(a, MSG_STATION_KEY) && b->accepted &&
                              strcmp(msg->sdl_key.number, b->number) == 0,
                          "a button is relayed with a wrong number");
    }
    if (!b->pressing && !(audit_voice_handles(a, MSG_STATION_DIAL) && b->accepted)) {
        return;
    }

    if (msg->kind == MSG_STATION_CALL) {
        const struct msg_station_call *m = &msg->station_call;
        read_change(a, cm, party_find(cm, m->call, m->device), m->reason);
    } else if (msg->kind == MSG_SDL_LEG) {
        read_change(a, cm, party_find(cm, msg->sdl_leg.call, msg->sdl_leg.device),
                    msg->sdl_leg.reason);
    } else if (msg->kind == MSG_STATION_KEY_RESULT) {
        read_result(a, cm, msg->station_key_result.reason);
    } else if (msg->kind == MSG_SDL_KEY_RESULT) {
        read_result(a, cm, msg->sdl_key_result.reason);
    } else if (msg->kind == MSG_SDL_REQUEST_RESULT && audit_voice_handles(a, MSG_SDL_REQUEST) &&
               msg->sdl_request_result.id == a->input->msg->sdl_request.id &&
               proc_id_eq(msg->sdl_request_result.origin, a->input->from)) {
        read_result(a, cm, msg->sdl_request_result.reason);
    }
}

static void check_log(struct audit *a, struct callmanager *cm, enum msg_kind reply)
{
    const struct audit_step *step = &a->voice->step;
    const struct audit_case c = audit_case_of(a, cm->self, a->voice->before.key);
    const enum reason reason =
        audit_step_has_sent(step, reply) ? step->reasons[reply] : REASON_NONE;

    audit_rule_always(c, audit_step_has_logged(step, EVENT_KEY_TAKEN) == (reason == REASON_NONE),
                      "the log is wrong about taking a button");
    audit_rule_always(c,
                      reason == REASON_NONE || reason == REASON_NO_CALL ||
                          audit_step_has_logged(step, EVENT_KEY_REFUSED),
                      "a refused button is not logged");
}

void audit_keys_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in)
{
    const struct audit_before *b = &a->voice->before;
    const struct msg *msg = in->msg;
    const struct audit_case c = audit_case_of(a, cm->self, b->key);

    if (b->pressing) {
        audit_rule_always(c, b->key == KEY_ROUTE && b->due == AUDIT_STEP_ANY,
                          "the owner of a call ignores a button");
    }

    if (msg->kind == MSG_STATION_DIAL && b->accepted) {
        const uint32_t newest = cm->devices[msg->station_dial.device.v].parties;
        check_log(a, cm, MSG_STATION_CALL);
        if (newest != 0) {
            audit_calls_check(a, cm, cm->parties[newest].call);
        }
    } else if (msg->kind == MSG_STATION_KEY && b->accepted) {
        const struct party *p = party_find(cm, msg->station_key.call, msg->station_key.device);
        const struct call *call = call_find(cm, msg->station_key.call);
        const bool is_deferred = call != NULL && call->caller_left;
        audit_rule_always(c, b->key != KEY_HANGUP || p == NULL || p->hung_up || is_deferred,
                          "a leg outlives its hang-up");
        check_log(a, cm, MSG_STATION_KEY_RESULT);
        audit_calls_check(a, cm, b->party.call);
    } else if (msg->kind == MSG_SDL_KEY || msg->kind == MSG_SDL_REQUEST) {
        audit_calls_check(a, cm, b->party.call);
    }
}
