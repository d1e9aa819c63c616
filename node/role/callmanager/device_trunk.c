#include "node/role/callmanager/device_trunk.h"

#include "node/role/callmanager/callmanager.h"

static const struct call_id all_calls = {0};

void device_trunk_open(struct callmanager *cm)
{
    const struct topology *t = cm->topology;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct topology_gateway *g = &t->gateways[i];
        if ((g->trunk || g->sip.ip != 0) &&
            topology_rank(t, g->group, cm->self) < GROUP_MEMBERS_MAX) {
            struct device *d = &cm->devices[topology_gateway(t, i).v];
            d->trunk = true;
            d->peer = g->trunk ? g->fleet : cm->self;
        }
    }
}

/* Remove the trunk from one call, or from all. A trunk only dials, so this node owns its calls. */
static void leave(struct callmanager *cm, const struct device *d, struct call_id call)
{
    for (uint32_t i = d->parties; i != 0;) {
        struct party *p = party_at(cm, i);
        if (call_id_some(call) && !call_id_eq(p->call, call)) {
            i = p->next;
            continue;
        }

        ASSERT(proc_id_eq(p->owner, cm->self));
        call_party_gone(cm, call_find(cm, p->call), p, REASON_OUT_OF_SERVICE);
        i = d->parties; /* that may have removed other legs: start over */
    }
}

static bool is_in_fleet(const struct callmanager *cm, const struct device *d)
{
    return d->trunk && !proc_id_eq(d->peer, cm->self);
}

bool device_trunk_message(struct callmanager *cm, struct proc_id peer, const struct msg *msg)
{
    /* `device` is the first field of every STATION message, so any member of the union will do. */
    const struct device_id id = msg->station_keepalive.device;
    if (!device_exists(cm, id)) {
        return false;
    }
    struct device *d = &cm->devices[id.v];
    if (!is_in_fleet(cm, d) || !proc_id_eq(d->peer, peer)) {
        return false;
    }

    const bool was_given_up = d->given_up;
    d->last_seen = cm->now;
    d->given_up = false;

    if (msg->kind == MSG_STATION_UNREGISTER) {
        leave(cm, d, all_calls);
        return true;
    }
    if (was_given_up) {
        struct msg *m = callmanager_out(cm, MSG_STATION_RESET, id.v);
        m->station_reset = (struct msg_station_reset){.device = id, .reason = REASON_TIMEOUT};
        world_send(cm->world, LINK_STATION, peer, m);
        return true;
    }
    if (msg->kind == MSG_STATION_PRESERVED) {
        leave(cm, d, msg->station_preserved.call);
        return true;
    }
    if (msg->kind == MSG_STATION_REGISTER || msg->kind == MSG_STATION_FALLBACK) {
        cm->rejected++;
        return true;
    }
    return false;
}

void device_trunk_link_down(struct callmanager *cm, struct proc_id peer)
{
    const struct topology *t = cm->topology;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        struct device *d = &cm->devices[topology_gateway(t, i).v];
        if (is_in_fleet(cm, d) && proc_id_eq(d->peer, peer)) {
            leave(cm, d, all_calls);
            d->given_up = false; /* the trunk sees the end of the link, too */
        }
    }
}

void device_trunk_scan(struct callmanager *cm, struct duration late)
{
    const struct topology *t = cm->topology;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct device_id id = topology_gateway(t, i);
        struct device *d = &cm->devices[id.v];
        if (!is_in_fleet(cm, d) || d->parties == 0) {
            continue;
        }

        d->last_seen = instant_add(d->last_seen, late);
        if (instant_reached(cm->now, instant_add(d->last_seen, topology_expiry(t, id)))) {
            leave(cm, d, all_calls);
            d->given_up = true;
        }
    }
}
