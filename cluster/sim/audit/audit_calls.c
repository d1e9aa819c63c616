/* The audit of a CallManager: its tables, against each other, the other nodes and the devices. */
#include "cluster/sim/audit/audit_parts.h"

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
            audit_rule_always(c,
                              !device_id_eq(p->peer, q->device) || q->media.port == 0 ||
                                  endpoint_eq(p->peer_at, q->media),
                              "a party sends its media to a wrong address");
        }
    }

    audit_rule_always(c, p->state == LEG_HOLDING || (p->state == LEG_HELD) == others_hold,
                      "a party is wrong about being held");
    audit_rule_always(c, device_id_some(p->peer2) == (call->parties_n == 3),
                      "a party is wrong about a conference");
}

static void look_at_call(struct audit_case c, struct callmanager *cm, struct call *call,
                         const struct party *p)
{
    audit_rule_always(c, cm->calls_at.us <= call->deadline.us,
                      "no timer runs for the deadline of a call");
    audit_rule_always(c, p->state != LEG_RINGING || call->deadline.us != INSTANT_NEVER.us,
                      "a phone may ring for ever");
    audit_rule_always(
        c, call->parties_n > 1 || call->lost > 0 || call->deadline.us != INSTANT_NEVER.us,
        "a party is alone in a call for ever");
    audit_rule_always(c, p->preserved == (call->lost > 0),
                      "a party is wrong about being preserved");
    audit_rule_soon(c, AUDIT_CLEAR, !p->asked, "an offer is not answered");

    const struct party *first = &cm->parties[call->parties[0]];
    audit_rule_soon(c, AUDIT_CLEAR, p->state != LEG_RINGING || first->state == LEG_RINGBACK,
                    "a caller does not hear the ringing");
    audit_rule_soon(c, AUDIT_CLEAR, p->state != LEG_QUEUED || first->state == LEG_QUEUED,
                    "a caller is not told of the queue");

    if (call_id_some(call->consult)) {
        const struct call *second = call_find(cm, call->consult);
        audit_rule_always(c, second != NULL && call_id_eq(second->consult_of, call->id),
                          "a call has a consultation that is over");
        audit_rule_always(c, !device_id_eq(p->device, call->initiator) || p->state == LEG_HOLDING,
                          "a party consults without holding");
    }
    if (call_id_some(call->consult_of)) {
        audit_rule_always(c, call_find(cm, call->consult_of) != NULL,
                          "a consultation is of a call that is over");
    }
    if (party_established(p) && call->lost == 0 && call->deadline.us == INSTANT_NEVER.us) {
        look_at_talk(c, cm, call, p);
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
        audit_rule_always(c, d->kind == DEVICE_KIND_ROUTE_POINT || d->epoch != 0 || d->trunk,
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

    look_at_call(c, cm, call, p);
    return &cm->parties[call->parties[0]] == p;
}

static void look_at_sessions(struct audit *a, const struct callmanager *cm)
{
    uint32_t phones = 0;
    for (struct device_id id = {1}; id.v <= cm->devices_n; id.v++) {
        const struct audit_case c = audit_case_of(a, cm->self, id.v);
        const struct device *d = &cm->devices[id.v];
        const bool owns = proc_id_eq(cm->registry->devices[id.v - 1].owner, cm->self);
        if (d->kind == DEVICE_KIND_ROUTE_POINT ||
            (!owns && d->epoch == 0 && d->pending == 0 && d->orphan == 0)) {
            continue;
        }

        const struct station *s = station_of(a, d->peer, id);
        phones += d->kind == DEVICE_KIND_PHONE && d->epoch != 0;
        audit_rule_eventually(c, AUDIT_CLEAR, d->pending == 0, "a registration stays pending");
        audit_rule_soon(c, AUDIT_CLEAR,
                        d->pending != 0 || owns == (d->epoch != 0 || d->orphan != 0),
                        "a node and its registry differ about a device");
        audit_rule_eventually(c, AUDIT_HEALED, d->orphan == 0,
                              "a device without a session is not released");
        audit_rule_eventually(c, AUDIT_HEALED,
                              s == NULL || d->epoch == 0 || station_served(s, cm->self, d->epoch),
                              "a node has a session that its device has not");
    }

    audit_rule_always(audit_case_of(a, cm->self, 0),
                      callmanager_devices(cm, DEVICE_KIND_PHONE) == phones,
                      "the status has a wrong number of phones");
    for (uint32_t i = 0; i < cm->moves_n; i++) {
        const struct device_id id = cm->moves[i].device;
        audit_rule_always(audit_case_of(a, cm->self, id.v),
                          id.v == 0 || cm->devices[id.v].epoch != 0,
                          "a device that has left keeps its turn to fall back");
        audit_rule_when(audit_case_of(a, cm->self, id.v), AUDIT_CLEAR,
                        id.v == 0 || cm->moves[i].until.us >
                                         cm->now.us - a->topology->timers.phone_keepalive.us,
                        "a turn to fall back does not expire");
    }
}

static void look_at_mesh(struct audit *a, const struct callmanager *cm)
{
    const struct ctimanager *cti = &a->procs[cm->self.v].parts.node->ctimanager;
    for (struct proc_id id = {1}; id.v <= a->topology->procs_n; id.v++) {
        const struct audit_case c = audit_case_of(a, cm->self, id.v);
        const struct callmanager *other = audit_calls_manager(a, id);
        if (other == cm) {
            continue;
        }

        audit_rule_eventually(c, AUDIT_CLEAR, cm->mesh[id.v].up == (other != NULL),
                              "a CallManager is wrong about another");
        audit_rule_eventually(c, AUDIT_CLEAR,
                              registry_service_up(cm->registry, id, SERVICE_CALLMANAGER) ==
                                  (other != NULL),
                              "a CallManager's registry is wrong about another");
        audit_rule_soon(c, AUDIT_CLEAR,
                        !cti->running || !cti->callmanager_up ||
                            cti->sessions[id.v] == cm->mesh[id.v].up,
                        "a CTI Manager is wrong about the mesh");
    }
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
    uint32_t served = 0;
    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        const struct party *p = &cm->parties[i];
        if (call_id_some(p->call)) {
            calls += look_at_party(a, cm, p);
            served += proc_id_eq(p->server, cm->self);
        }
    }
    audit_rule_always(c, calls == cm->calls_n, "a call has no party");

    bool last = false;
    struct msg_op_call *rows = a->page.op_calls.rows;
    rows[0] = (struct msg_op_call){0};
    const uint32_t listed = callmanager_legs(cm, cm->now, 0, MAX_op_call, rows, &last);
    audit_rule_always(c,
                      listed == (last ? served : MAX_op_call) &&
                          (listed == 0 || (rows[0].from[0] != '\0' && rows[0].to[0] != '\0')),
                      "a node lists its legs wrongly");
    audit_rule_eventually(audit_case_of(a, cm->self, cm->registry->applied), AUDIT_HEALED,
                          cm->proposed_n == 0, "a proposal has no result");

    look_at_sessions(a, cm);
    look_at_mesh(a, cm);
}
