/* The audit of a CallManager: its calls, against each other, the other nodes and the devices. */
#include "cluster/sim/audit/audit_voice.h"

#include <string.h>

struct callmanager *audit_calls_manager(const struct audit *a, struct proc_id node)
{
    struct node *n = a->procs[node.v].parts.node;
    return n != NULL && n->callmanager.running ? &n->callmanager : NULL;
}

const struct party *audit_calls_party(const struct audit *a, struct proc_id node,
                                      struct call_id call, struct device_id device)
{
    struct callmanager *cm = audit_calls_manager(a, node);
    return cm != NULL ? party_find(cm, call, device) : NULL;
}

static bool is_leg_of(const struct call_leg *leg, struct call_id call)
{
    return leg->state != LEG_IDLE && call_id_eq(leg->call, call);
}

static bool device_has(const struct fleet *f, const struct party *p)
{
    const uint32_t slot = f->slot[p->device.v] - 1u;
    if (slot < f->phones_n) {
        return is_leg_of(&f->phones[slot].legs[0], p->call) ||
               is_leg_of(&f->phones[slot].legs[1], p->call);
    }

    const struct gateway *g = &f->gateways[slot - f->phones_n];
    for (uint32_t i = 0; i < g->channels_n; i++) {
        if (is_leg_of(&g->channels[i].leg, p->call)) {
            return true;
        }
    }
    return false;
}

static void look_at_talk(struct audit_case c, struct callmanager *cm, const struct call *call,
                         const struct party *p)
{
    bool others_hold = true;
    for (uint32_t i = 0; i < call->parties_n; i++) {
        const struct party *q = &cm->parties[call->parties[i]];
        if (q != p) {
            others_hold = others_hold && q->state == LEG_HOLDING;
            audit_rule_always(c,
                              party_established(q) && (device_id_eq(p->peer, q->device) ||
                                                       device_id_eq(p->peer2, q->device)),
                              "two parties of a call do not hear each other");
            audit_rule_always(
                c,
                !device_id_eq(p->peer, q->device) ||
                    (strcmp(p->number, q->own) == 0 && device_id_eq(p->other, q->device)),
                "a party is shown a wrong partner");
        }
    }

    audit_rule_always(c, p->state == LEG_HOLDING || (p->state == LEG_HELD) == others_hold,
                      "a party is wrong about being held");
    audit_rule_always(c, device_id_some(p->peer2) == (call->parties_n == 3),
                      "a party is wrong about a conference");
}

/* Whether `at` is what the party must know of the media of `peer`. */
static bool is_address_of(struct callmanager *cm, const struct party *p, struct device_id peer,
                          struct endpoint at)
{
    const struct party *q = party_find(cm, p->call, peer);
    struct device_info own;
    struct device_info other;
    if (q == NULL || !topology_device_place(cm->topology, p->device, &own) ||
        !topology_device_place(cm->topology, peer, &other)) {
        return at.ip == 0;
    }

    if (other.sip || !own.sip) {
        return endpoint_eq(at, q->media) && (other.sip || at.ip == 0);
    }
    return at.port == MEDIA_PORT &&
           (uint8_t)at.ip == topology_proc_of(cm->topology, other.fleet)->host;
}

static void check_member(struct audit *a, struct callmanager *cm, const struct call *call,
                         const struct party *p)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    const bool initiates = device_id_eq(p->device, call->initiator);

    audit_rule_always(c, call_id_eq(p->call, call->id), "a call has a party of another");
    audit_rule_always(c, p->preserved == (call->lost > 0),
                      "a party is wrong about being preserved");
    audit_rule_always(c, p->consult_of.v == (initiates ? call->consult_of.v : 0),
                      "a party is wrong about consulting");
    audit_rule_always(c,
                      !call_id_some(call->consult) || !initiates || p->state == LEG_HOLDING ||
                          topology_sip_user(a->topology, p->device)[0] != '\0',
                      "a party consults without holding");
    if (call->lost > 0) {
        return;
    }

    if (party_established(p)) {
        look_at_talk(c, cm, call, p);
    }
    if (a->topology->sip_n > 0) {
        audit_rule_always(
            c,
            is_address_of(cm, p, p->state == LEG_RINGING ? p->other : p->peer, p->peer_at) &&
                is_address_of(cm, p, p->peer2, p->peer2_at),
            "a party sends its media to a wrong address");
    }
}

void audit_calls_check(struct audit *a, struct callmanager *cm, struct call_id id)
{
    const struct audit_case c = audit_case_of(a, cm->self, id.v);
    const struct call *call = call_find(cm, id);
    if (call == NULL || call->parties_n == 0) {
        return;
    }

    audit_rule_always(c, cm->calls_at.us <= call->deadline.us,
                      "no timer runs for the deadline of a call");
    if (call_id_some(call->consult)) {
        const struct call *second = call_find(cm, call->consult);
        audit_rule_always(c, second != NULL && call_id_eq(second->consult_of, call->id),
                          "a call has a consultation that is over");
    }
    if (call_id_some(call->consult_of)) {
        audit_rule_always(c, call_find(cm, call->consult_of) != NULL,
                          "a consultation is of a call that is over");
    }

    audit_routes_check(a, cm, call);
    for (uint32_t i = 0; i < call->parties_n; i++) {
        check_member(a, cm, call, &cm->parties[call->parties[i]]);
    }
}

/* Returns whether it is the first party of a call that this node owns. */
static bool look_at_party(struct audit *a, struct callmanager *cm, const struct party *p)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    const struct device *d = &cm->devices[p->device.v];
    const bool owns = proc_id_eq(p->owner, cm->self);

    if (proc_id_eq(p->server, cm->self)) {
        const struct fleet *f = a->procs[d->peer.v].parts.fleet;
        const bool holds = d->kind == DEVICE_KIND_ROUTE_POINT &&
                           proc_id_eq(registry_owner(cm->registry, p->device), cm->self);
        audit_rule_always(c, holds || d->epoch != 0 || d->trunk,
                          "a device has a leg, but no session");
        audit_rule_always(c, p->from[0] != '\0' && p->to[0] != '\0' && p->state != LEG_ENDED,
                          "a leg has ended, or lacks a number");
        audit_rule_soon(c, AUDIT_CLEAR, f == NULL || device_has(f, p),
                        "a node has a leg that its device has not");
    }

    const struct party *twin =
        audit_calls_party(a, owns ? p->server : p->owner, p->call, p->device);
    audit_rule_soon(c, AUDIT_CLEAR,
                    (!owns && p->preserved) ||
                        (twin != NULL && twin->state == p->state &&
                         twin->preserved == p->preserved && device_id_eq(twin->peer, p->peer)),
                    "two nodes differ about a leg");
    audit_rule_soon(
        c, AUDIT_CLEAR,
        twin == NULL || p->preserved ||
            (strcmp(twin->number, p->number) == 0 && endpoint_eq(twin->peer_at, p->peer_at)),
        "two nodes differ about the partner of a leg");
    if (!owns) {
        return false;
    }

    struct call *call = call_find(cm, p->call);
    audit_rule_always(c, call != NULL && call_party(cm, call, p->device) != NULL,
                      "a leg is in no call");
    if (call == NULL) {
        return false;
    }

    audit_rule_soon(c, AUDIT_CLEAR, !p->asked, "an offer is not answered");
    return &cm->parties[call->parties[0]] == p;
}

static void look_at_list(struct audit *a, const struct callmanager *cm, uint32_t served)
{
    bool last = false;
    struct msg_op_call *rows = a->page.op_calls.rows;
    rows[0] = (struct msg_op_call){0};

    const uint32_t listed = callmanager_legs(cm, cm->now, 0, MAX_op_call, rows, &last);
    audit_rule_always(audit_case_of(a, cm->self, 0),
                      listed == (last ? served : MAX_op_call) &&
                          (listed == 0 || (rows[0].from[0] != '\0' && rows[0].to[0] != '\0')),
                      "a node lists its legs wrongly");
}

void audit_calls_restarts(struct audit *a, const struct callmanager *cm)
{
    uint32_t n = 0;
    for (const struct call *call = cm->calls; call < cm->calls + CALLS_MAX; call++) {
        n += call_id_some(call->id);
    }
    audit_rule_always(audit_case_of(a, cm->self, 0), n == 0, "a call outlives its CallManager");
}

void audit_calls_look(struct audit *a, struct callmanager *cm)
{
    const struct audit_case c = audit_case_of(a, cm->self, 0);
    if (!cm->running) {
        audit_rule_always(c, cm->calls_n == 0 && cm->parties_n == 0,
                          "a CallManager that is down has calls");
        return;
    }

    uint32_t calls = 0;
    uint32_t routes = 0;
    uint32_t served = 0;
    for (const struct party *p = cm->parties + 1; p <= cm->parties + cm->parties_used; p++) {
        served += proc_id_eq(p->server, cm->self);
        if (call_id_some(p->call) && look_at_party(a, cm, p)) {
            calls++;
            routes += proc_id_some(call_find(cm, p->call)->route_origin);
            audit_calls_check(a, cm, p->call);
        }
    }

    audit_rule_always(c, calls == cm->calls_n, "a call has no party");
    audit_rule_always(c, routes == a->voice->procs[cm->self.v].manager.requests,
                      "a CTI request has no result, or two");
    if (a->rules.looks % AUDIT_VOICE_TABLES_EVERY == 0) {
        look_at_list(a, cm, served);
    }
}
