#include "node/role/callmanager/party_media.h"

#include "node/role/callmanager/callmanager.h"
#include "proto/lan.h"

#define HOST_MASK 0xffu

static bool is_sip(const struct callmanager *cm, struct device_id device)
{
    struct device_info info;
    return topology_device_place(cm->topology, device, &info) && info.sip;
}

void party_media_take(struct callmanager *cm, struct party *p, struct endpoint at)
{
    if (at.ip != 0 && is_sip(cm, p->device)) {
        p->media = at;
    }
}

static struct endpoint fleet_socket(const struct callmanager *cm, struct proc_id fleet)
{
    if (cm->world->wire.lan != 0) {
        return lan_endpoint(cm->topology, cm->world->wire.lan, fleet);
    }

    /* The addresses of all processes differ only in their last number. */
    const uint32_t own = cm->world->wire.address(cm->world->context);
    return (struct endpoint){(own & ~HOST_MASK) | topology_proc_of(cm->topology, fleet)->host,
                             MEDIA_PORT};
}

/* What `p` must be told of `peer`. */
static struct endpoint address_for(struct callmanager *cm, const struct party *p,
                                   struct device_id peer)
{
    const struct party *other = party_find(cm, p->call, peer);
    struct device_info info;
    if (other == NULL || !topology_device_place(cm->topology, peer, &info)) {
        return (struct endpoint){0};
    }

    if (proc_id_some(info.fleet) && is_sip(cm, p->device)) {
        return fleet_socket(cm, info.fleet);
    }
    return other->media;
}

void party_media_find(struct callmanager *cm, struct party *p)
{
    ASSERT(proc_id_eq(p->owner, cm->self));
    if (cm->topology->sip_n == 0) {
        return;
    }

    /* A ringing SIP phone gets the caller's address as the offer of its INVITE. */
    p->peer_at = address_for(cm, p, p->state == LEG_RINGING ? p->other : p->peer);
    p->peer2_at = address_for(cm, p, p->peer2);
}

/* Repeat its state to each party that has been told an address that is no longer right. */
static void tell_changes(struct callmanager *cm, const struct call *call)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *p = call_party_at(cm, call, i);
        struct party now = *p;
        party_media_find(cm, &now);

        if (!endpoint_eq(now.peer_at, p->peer_at) || !endpoint_eq(now.peer2_at, p->peer2_at)) {
            const struct party_change same = {
                .state = p->state, .peer = p->peer, .peer2 = p->peer2};
            party_set(cm, p, &same, (struct call_id){0});
        }
    }
}

enum reason party_media_key(struct callmanager *cm, struct call *call, struct party *p,
                            enum key key, const char *number, struct endpoint at)
{
    if (at.ip == 0 || p->preserved || !is_sip(cm, p->device)) {
        return call_key(cm, call, p, key, number);
    }

    /* The address comes first, so that the messages that the key causes have it already. */
    const struct call_id id = call->id;
    p->media = at;
    const enum reason reason = key == KEY_NONE ? REASON_NONE : call_key(cm, call, p, key, number);

    call = call_find(cm, id); /* the key may have ended it */
    if (call != NULL && call->lost == 0) {
        tell_changes(cm, call);
    }
    return reason;
}
