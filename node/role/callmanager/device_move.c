#include "node/role/callmanager/device_move.h"

#include "node/base/valid.h"
#include "node/role/callmanager/callmanager.h"

#include <string.h>

struct duration device_move_timeout(const struct topology *t)
{
    return (struct duration){topology_register_wait(&t->timers).us +
                             duration_ms(DEVICE_MOVE_SLACK_MS).us};
}

void device_move_defer(struct callmanager *cm, struct instant now, struct proc_id node)
{
    cm->targets[node.v].watched = instant_add(now, cm->topology->timers.fallback_watch);
}

void device_move_watch(struct callmanager *cm, struct proc_id node, bool up,
                       struct incarnation incarnation)
{
    struct device_move_target *target = &cm->targets[node.v];
    if (!up) {
        target->down = incarnation;
        return;
    }

    if (incarnation_eq(target->down, incarnation)) {
        device_move_defer(cm, cm->now, node);
    }
    target->down = (struct incarnation){0};
}

void device_move_expire(struct callmanager *cm)
{
    for (uint32_t i = 0; i < cm->moves_n; i++) {
        struct device_move *t = &VALID_AT(cm->moves, i);
        struct device *d = &cm->devices[t->device.v];
        if (!device_id_some(t->device)) {
            continue;
        }

        if (t->until.us == INSTANT_NEVER.us && d->parties == 0) {
            t->until = instant_add(cm->now, device_move_timeout(cm->topology));
        }
        if (instant_reached(cm->now, t->until)) {
            t->device.v = 0;
        }
    }
}

void device_move_end(struct callmanager *cm, struct device_id device)
{
    for (uint32_t i = 0; i < cm->moves_n; i++) {
        if (device_id_eq(VALID_AT(cm->moves, i).device, device)) {
            VALID_AT(cm->moves, i).device.v = 0;
        }
    }
}

bool device_move_pending(const struct callmanager *cm, struct device_id device)
{
    for (uint32_t i = 0; i < cm->moves_n; i++) {
        const struct device_move *t = &VALID_AT(cm->moves, i);
        if (device_id_eq(t->device, device)) {
            return !instant_reached(cm->now, t->until);
        }
    }
    return false;
}

/* The fall-back policy: the registry's setting if there is one, else the topology's. */
static enum fallback fallback_policy(const struct callmanager *cm)
{
    return config_policy(cm->topology, registry_config(cm->registry, "fallback"));
}

/* The slot for the device's fall-back: its present one or a free one. Returns NULL if too many
 * devices of its kind are moving. */
static struct device_move *move_slot(struct callmanager *cm, struct device_id device)
{
    enum device_kind kind = cm->devices[device.v].kind;
    uint32_t limit = cm->topology->timers.fallback_queue;
    if (kind == DEVICE_KIND_GATEWAY) {
        limit = topology_gateway_moves(cm->topology);
    } else if (fallback_policy(cm) == FALLBACK_AUTO) {
        limit = UINT32_MAX;
    }

    device_move_expire(cm);
    uint32_t same_kind = 0;
    struct device_move *slot = NULL;
    for (uint32_t i = 0; i < cm->moves_n; i++) {
        struct device_move *t = &VALID_AT(cm->moves, i);
        if (device_id_eq(t->device, device)) {
            return t;
        }
        if (device_id_some(t->device)) {
            same_kind += cm->devices[t->device.v].kind == kind;
        } else if (slot == NULL) {
            slot = t;
        }
    }

    if (same_kind >= limit) {
        return NULL;
    }
    if (slot == NULL && cm->moves_n < DEVICE_MOVES_MAX) {
        slot = &cm->moves[cm->moves_n++];
    }
    return slot;
}

enum reason device_move_permit(struct callmanager *cm, const struct msg_station_fallback *m)
{
    struct device_info info;
    bool known = topology_device_place(cm->topology, m->device, &info);
    ASSERT(known);
    struct device *d = &cm->devices[m->device.v];

    if (topology_rank(cm->topology, info.group, m->target) >=
        topology_rank(cm->topology, info.group, cm->self)) {
        return REASON_BAD_REQUEST;
    }
    if (fallback_policy(cm) == FALLBACK_MANUAL) {
        return REASON_BY_HAND;
    }
    if (d->kind == DEVICE_KIND_PHONE && d->parties != 0) {
        return REASON_BUSY;
    }
    if (!registry_service_up(cm->registry, m->target, SERVICE_CALLMANAGER) ||
        !instant_reached(cm->now, cm->targets[m->target.v].watched)) {
        return REASON_THROTTLED;
    }

    /* Across a cut between the two nodes, the device would lose its way to all that stays here. */
    if (!mesh_is_up(cm, m->target)) {
        return REASON_THROTTLED;
    }

    struct device_move *t = move_slot(cm, m->device);
    if (t == NULL) {
        return REASON_THROTTLED;
    }

    t->device = m->device;
    t->until =
        d->parties != 0 ? INSTANT_NEVER : instant_add(cm->now, device_move_timeout(cm->topology));
    return REASON_NONE;
}

/* ---- SIP phones ---- */

static bool is_sip_phone(const struct callmanager *cm, struct device_id device)
{
    return topology_sip_user(cm->topology, device)[0] != '\0';
}

void device_move_ask(struct callmanager *cm, const struct msg_station_fallback *m)
{
    const struct proc_id owner = registry_owner(cm->registry, m->device);
    if (!mesh_is_up(cm, owner)) {
        return; /* the edge asks again */
    }

    struct msg *out = callmanager_out(cm, MSG_STATION_FALLBACK, m->device.v);
    out->station_fallback = *m;
    world_send(cm->world, LINK_SDL, owner, out);
}

void device_move_asked(struct callmanager *cm, struct proc_id peer,
                       const struct msg_station_fallback *m)
{
    if (!is_sip_phone(cm, m->device) || !proc_id_eq(m->target, peer)) {
        cm->rejected++;
        return;
    }

    const bool served = m->epoch != 0 && cm->devices[m->device.v].epoch == m->epoch;
    const enum reason reason = served ? device_move_permit(cm, m) : REASON_NOT_OWNER;

    struct msg *out = callmanager_out(cm, MSG_STATION_FALLBACK_ANSWER, m->device.v);
    out->station_fallback_answer = (struct msg_station_fallback_answer){
        .device = m->device, .epoch = m->epoch, .reason = reason};
    world_send(cm->world, LINK_SDL, peer, out);
}

void device_move_answered(struct callmanager *cm, const struct msg_station_fallback_answer *m)
{
    if (!is_sip_phone(cm, m->device)) {
        cm->rejected++;
        return;
    }

    struct msg *out = callmanager_out(cm, MSG_STATION_FALLBACK_ANSWER, m->device.v);
    out->station_fallback_answer = *m;
    world_send(cm->world, LINK_STATION, cm->self, out);
}
