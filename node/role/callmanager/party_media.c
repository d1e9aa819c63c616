#include "node/role/callmanager/party_media.h"

#include "node/role/callmanager/callmanager.h"
#include "proto/audio.h"
#include "proto/lan.h"

#define HOST_MASK 0xffu

bool party_media_is_sip(const struct callmanager *cm, struct device_id device)
{
    struct device_info info;
    return topology_device_place(cm->topology, device, &info) && info.sip;
}

void party_media_take(struct callmanager *cm, struct party *p, struct party_audio said)
{
    if (said.at.ip != 0 && party_media_is_sip(cm, p->device)) {
        p->media = said.at;
    }
    if (said.codecs[0] != '\0' && party_media_is_sip(cm, p->device)) {
        party_codecs_release(&cm->codecs, p->codecs);
        p->codecs = party_codecs_take(&cm->codecs, said.codecs);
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

    if (proc_id_some(info.fleet) && party_media_is_sip(cm, p->device)) {
        return fleet_socket(cm, info.fleet);
    }
    return other->media;
}

static const char *codecs_for(struct callmanager *cm, const struct party *p, struct device_id peer)
{
    const struct party *other = party_find(cm, p->call, peer);
    if (other == NULL) {
        return "";
    }
    if (party_media_is_sip(cm, p->device) && !party_media_is_sip(cm, peer)) {
        return AUDIO_FLEET;
    }
    return party_codecs_text(&cm->codecs, other->codecs);
}

/* A SIP caller learns the codecs of the phone that rings, and gives up if it shares none. An
 * agent's SIP phone is left out, since another agent may take the call. */
static const char *first_codecs_for(struct callmanager *cm, const struct party *p)
{
    if (p->state != LEG_RINGBACK || !party_media_is_sip(cm, p->device)) {
        return codecs_for(cm, p, p->state == LEG_RINGING ? p->other : p->peer);
    }

    const bool routed = device_id_some(call_find(cm, p->call)->routed_by);
    return routed && party_media_is_sip(cm, p->other) ? "" : codecs_for(cm, p, p->other);
}

void party_media_codecs(struct callmanager *cm, const struct party *p, char *ret_first,
                        char *ret_second)
{
    if (cm->topology->sip_n == 0) {
        return;
    }

    strcpy(ret_first, first_codecs_for(cm, p));
    if (ret_second != NULL) {
        strcpy(ret_second, codecs_for(cm, p, p->peer2));
    }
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
    p->peer_codecs =
        lookup_hash(first_codecs_for(cm, p)) + 3 * lookup_hash(codecs_for(cm, p, p->peer2));
}

/* Repeat its state to each party that has been told media that are no longer right. */
static void tell_changes(struct callmanager *cm, const struct call *call)
{
    for (uint32_t i = 0; i < call->parties_n; i++) {
        struct party *p = call_party_at(cm, call, i);
        struct party now = *p;
        party_media_find(cm, &now);

        if (!endpoint_eq(now.peer_at, p->peer_at) || !endpoint_eq(now.peer2_at, p->peer2_at) ||
            now.peer_codecs != p->peer_codecs) {
            const struct party_change same = {
                .state = p->state, .peer = p->peer, .peer2 = p->peer2};
            party_set(cm, p, &same, (struct call_id){0});
        }
    }
}

/* A consultation begins with the media of the held leg, so that leg has the new ones meanwhile. */
static enum reason consult(struct callmanager *cm, struct call *call, struct party *p,
                           const char *number, struct party_audio said)
{
    const struct party held = *p;
    p->media = said.at;
    p->codecs = party_codecs_take(&cm->codecs, said.codecs);

    const enum reason reason = call_key(cm, call, p, KEY_TRANSFER, number);

    party_codecs_release(&cm->codecs, p->codecs);
    p->media = held.media;
    p->codecs = held.codecs;
    return reason;
}

enum reason party_media_key(struct callmanager *cm, struct call *call, struct party *p,
                            enum key key, const char *number, struct party_audio said)
{
    if ((said.at.ip == 0 && said.codecs[0] == '\0') || p->preserved ||
        !party_media_is_sip(cm, p->device)) {
        return call_key(cm, call, p, key, number);
    }
    if (key == KEY_TRANSFER && p->state == LEG_HOLDING) {
        return consult(cm, call, p, number, said);
    }

    /* The media come first, so that the messages that the key causes have them already. */
    const struct call_id id = call->id;
    party_media_take(cm, p, said);
    const enum reason reason = key == KEY_NONE ? REASON_NONE : call_key(cm, call, p, key, number);

    call = call_find(cm, id); /* the key may have ended it */
    if (call != NULL && call->lost == 0) {
        tell_changes(cm, call);
    }
    return reason;
}
