#include "node/role/callmanager/mesh.h"

#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/party_media.h"
#include "node/role/callmanager/takeover.h"

#include <stdio.h>
#include <string.h>

static const struct call_id no_call = {0};

/* ---- Sessions ---- */

static bool has_callmanager(const struct callmanager *cm, uint32_t proc)
{
    const struct topology_proc *p =
        topology_proc_of(cm->topology, (struct proc_id){(uint16_t)proc});
    return p != NULL && p->kind == PROC_NODE && p->callmanager && proc != cm->self.v;
}

/* Open or close the sessions with nodes of a higher id: in each pair, the lower node connects. */
static void connect_higher(struct callmanager *cm, bool on)
{
    for (uint32_t v = cm->self.v + 1u; v <= cm->topology->procs_n; v++) {
        if (has_callmanager(cm, v)) {
            cm->world->connect(cm->world->context, LINK_SDL, (struct proc_id){(uint16_t)v}, on);
        }
    }
}

void mesh_start(struct callmanager *cm)
{
    cm->world->listen(cm->world->context, LINK_SDL, true);
    connect_higher(cm, true);
}

void mesh_stop(struct callmanager *cm)
{
    cm->world->listen(cm->world->context, LINK_SDL, false);
    connect_higher(cm, false);
}

bool mesh_is_up(const struct callmanager *cm, struct proc_id node)
{
    return topology_proc_of(cm->topology, node) != NULL && cm->mesh[node.v].up;
}

void mesh_link_up(struct callmanager *cm, struct proc_id peer)
{
    if (!has_callmanager(cm, peer.v)) {
        cm->rejected++;
        return;
    }

    cm->mesh[peer.v] = (struct mesh_peer){.up = true};
    broker_link_up(cm, peer);
    route_node_up(cm, peer);
}

void mesh_link_down(struct callmanager *cm, struct proc_id peer)
{
    if (!mesh_is_up(cm, peer)) {
        return;
    }

    cm->mesh[peer.v] = (struct mesh_peer){.up = false};
    broker_link_down(cm, peer);
    mesh_node_lost(cm, peer, MESH_ANY_INCARNATION);
}

/* ---- A node is lost ---- */

void mesh_gone(struct callmanager *cm, struct proc_id to, struct call_id call,
               struct device_id device, enum reason reason)
{
    struct msg *m = callmanager_out(cm, MSG_SDL_GONE, call.v);
    m->sdl_gone = (struct msg_sdl_gone){.call = call, .device = device, .reason = reason};
    world_send(cm->world, LINK_SDL, to, m);
}

/* Whether a leg that we serve still needs the owner of its call. */
static bool needs_owner(const struct party *p)
{
    return !p->preserved || p->hung_up;
}

/* The leg has no owner any more: preserve it if it is established, otherwise end it. */
static void preserve_or_end(struct callmanager *cm, struct party *p)
{
    if (party_established(p) && !party_consults(cm, p) && !p->hung_up) {
        party_preserve(cm, p);
        return;
    }

    struct party_change c = {.state = LEG_ENDED,
                             .reason = p->hung_up ? REASON_HUNG_UP : REASON_DROPPED_IN_SETUP};
    party_show(cm, p, &c, no_call);
    party_drop(cm, p);
}

static void owner_lost(struct callmanager *cm, struct party *p)
{
    if (!needs_owner(p)) {
        return;
    }

    /* A replica that lags may show the death of an owner that has come back. */
    if (mesh_is_up(cm, p->owner)) {
        mesh_gone(cm, p->owner, p->call, p->device, REASON_DROPPED_IN_SETUP);
    }
    preserve_or_end(cm, p);
}

static uint32_t incarnation_of(struct call_id call)
{
    return (uint32_t)(call.v >> 40) & 0xffffu;
}

/* Whether the leg's call belongs to a lost incarnation of `node`. That is `incarnation` itself, or
 * if the node has `restarted` as `incarnation`, any other one. */
static bool has_lost_owner(const struct party *p, struct proc_id node, uint32_t incarnation,
                           bool restarted)
{
    if (!call_id_some(p->call) || !proc_id_eq(p->owner, node)) {
        return false;
    }

    bool same = incarnation == MESH_ANY_INCARNATION || incarnation_of(p->call) == incarnation;
    return same != restarted;
}

/* Preserve or end our legs in the calls of a lost owner. Consultation legs go last: a held leg must
 * be dropped if its device is consulting, which only the consultation leg shows. */
static void mark_owner_lost(struct callmanager *cm, struct proc_id node, uint32_t incarnation,
                            bool restarted)
{
    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        struct party *p = &cm->parties[i];
        if (!call_id_some(p->consult_of) && has_lost_owner(p, node, incarnation, restarted)) {
            owner_lost(cm, p);
        }
    }

    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        struct party *p = &cm->parties[i];
        if (call_id_some(p->consult_of) && has_lost_owner(p, node, incarnation, restarted)) {
            owner_lost(cm, p);
        }
    }
}

void mesh_node_restarted(struct callmanager *cm, struct proc_id node, uint32_t incarnation)
{
    ASSERT(!proc_id_eq(node, cm->self));
    mark_owner_lost(cm, node, incarnation, true);

    /* A replica that lags gives a new party the server's old incarnation, and a snapshot may skip
     * the death of that one. The party must still go when the new incarnation dies. */
    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        struct party *p = &cm->parties[i];
        if (call_id_some(p->call) && proc_id_eq(p->server, node)) {
            p->server_inc = (uint16_t)incarnation;
        }
    }
}

/* Whether the party is in one of our calls, and a lost incarnation of `node` serves it. */
static bool has_lost_server(const struct callmanager *cm, const struct party *p,
                            struct proc_id node, uint32_t incarnation)
{
    return call_id_some(p->call) && proc_id_eq(p->owner, cm->self) && proc_id_eq(p->server, node) &&
           (incarnation == MESH_ANY_INCARNATION || p->server_inc == incarnation);
}

/* Tell `node` of the legs that we give up: those of consultations, or all others. */
static void give_up_legs(struct callmanager *cm, struct proc_id node, uint32_t incarnation,
                         bool consultations)
{
    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        const struct party *p = &cm->parties[i];
        if (has_lost_server(cm, p, node, incarnation) &&
            call_id_some(p->consult_of) == consultations) {
            mesh_gone(cm, node, p->call, p->device, REASON_DROPPED_IN_SETUP);
        }
    }
}

void mesh_node_lost(struct callmanager *cm, struct proc_id node, uint32_t incarnation)
{
    ASSERT(!proc_id_eq(node, cm->self));
    mark_owner_lost(cm, node, incarnation, false);

    /* A server that has come back would keep its legs forever. It needs them in the order of
     * mark_owner_lost. */
    if (mesh_is_up(cm, node)) {
        give_up_legs(cm, node, incarnation, false);
        give_up_legs(cm, node, incarnation, true);
    }

    /* Remove that node's devices from the calls that we own. */
    for (uint32_t i = 1; i <= cm->parties_used; i++) {
        struct party *p = &cm->parties[i];
        if (has_lost_server(cm, p, node, incarnation)) {
            call_party_gone(cm, call_find(cm, p->call), p, REASON_DROPPED_IN_SETUP);
        }
    }
}

/* ---- Offers and legs: from the owner of the call to the server of the device ---- */

void mesh_offer(struct callmanager *cm, const struct party *p)
{
    struct msg *m = callmanager_out(cm, MSG_SDL_OFFER, p->call.v);
    m->sdl_offer = (struct msg_sdl_offer){.call = p->call,
                                          .device = p->device,
                                          .from_device = p->other,
                                          .media_ip = p->peer_at.ip,
                                          .media_port = p->peer_at.port};
    memcpy(m->sdl_offer.from, p->from, NUMBER_LEN);
    memcpy(m->sdl_offer.to, p->to, NUMBER_LEN);
    party_media_codecs(cm, p, m->sdl_offer.codecs, NULL);
    world_send(cm->world, LINK_SDL, p->server, m);
}

static void take_offer(struct callmanager *cm, struct proc_id peer, const struct msg_sdl_offer *o)
{
    if (!proc_id_eq(call_id_owner(o->call), peer) || !device_exists(cm, o->device) ||
        party_find(cm, o->call, o->device) != NULL) {
        cm->rejected++;
        return;
    }

    enum reason reason = device_may_ring(cm, o->device);
    struct party *p = NULL;
    if (reason == REASON_NONE) {
        p = party_add(cm, o->call, o->device, cm->self, peer);
        reason = p == NULL ? REASON_FULL : REASON_NONE;
    }
    if (reason != REASON_NONE) {
        mesh_gone(cm, peer, o->call, o->device, reason);
        return;
    }

    memcpy(p->from, o->from, sizeof p->from);
    memcpy(p->to, o->to, sizeof p->to);
    struct msg *answer = callmanager_out(cm, MSG_SDL_OFFERED, o->call.v);
    answer->sdl_offered = (struct msg_sdl_offered){.call = o->call, .device = o->device};
    world_send(cm->world, LINK_SDL, peer, answer);

    bool point = cm->devices[o->device.v].kind == DEVICE_KIND_ROUTE_POINT;
    struct party_change c = {.state = point ? LEG_QUEUED : LEG_RINGING,
                             .number = o->from,
                             .other = o->from_device,
                             .peer_at = endpoint_of(o->media_ip, o->media_port),
                             .codecs = o->codecs,
                             .codecs2 = ""};
    party_show(cm, p, &c, no_call);
}

void mesh_failed(struct callmanager *cm, struct proc_id server, struct call_id call,
                 struct device_id route_point, enum reason reason)
{
    if (!proc_id_eq(server, cm->self)) {
        struct msg *m = callmanager_out(cm, MSG_SDL_LEG, call.v);
        m->sdl_leg = (struct msg_sdl_leg){
            .call = call, .device = route_point, .state = LEG_ENDED, .reason = reason};
        world_send(cm->world, LINK_SDL, server, m);
        return;
    }

    struct msg_device_event e = {.device = route_point,
                                 .epoch = device_epoch(cm, route_point),
                                 .call = call,
                                 .kind = DEVICE_EVENT_FAILED,
                                 .reason = reason};
    broker_publish(cm, &e);
}

/* Create the local leg of a consultation that `peer` began for one of our devices. */
static struct party *consulting_leg(struct callmanager *cm, struct proc_id peer,
                                    const struct msg_sdl_leg *m)
{
    if (!device_served(cm, m->device)) {
        return NULL;
    }

    struct party *p = party_add(cm, m->call, m->device, cm->self, peer);
    if (p != NULL) {
        p->dialled = true;
        p->line = m->line;
        p->consult_of = m->consult_of;
        memcpy(p->from, p->own, sizeof p->from);
        memcpy(p->to, m->number, sizeof p->to);
    }
    return p;
}

/* A consultation that outlives its held call is an ordinary call, as it is at its owner. */
static void forget_held_call(struct callmanager *cm, const struct party *held)
{
    for (uint32_t i = cm->devices[held->device.v].parties; i != 0; i = party_at(cm, i)->next) {
        if (call_id_eq(party_at(cm, i)->consult_of, held->call)) {
            party_at(cm, i)->consult_of = no_call;
        }
    }
}

static void take_leg(struct callmanager *cm, struct proc_id peer, const struct msg_sdl_leg *m)
{
    if (!proc_id_eq(call_id_owner(m->call), peer) || !device_exists(cm, m->device)) {
        cm->rejected++;
        return;
    }

    struct party *p = party_find(cm, m->call, m->device);
    struct party *previous = party_find(cm, m->consult_of, m->device);
    struct call_id moved = no_call;
    if (p == NULL && m->state == LEG_ENDED) {
        if (cm->devices[m->device.v].kind == DEVICE_KIND_ROUTE_POINT) {
            mesh_failed(cm, cm->self, m->call, m->device, m->reason);
        }
        return;
    }

    if (p == NULL && m->state == LEG_DIALING) {
        p = consulting_leg(cm, peer, m);
    } else if (p == NULL && previous != NULL && proc_id_eq(previous->owner, peer) &&
               !previous->preserved) {
        /* A transfer or conference moves the leg from its previous call into this one. A phone
         * would not follow with a preserved leg. */
        p = previous;
        moved = m->consult_of;
        party_move(cm, p, m->call);
    }
    if (p == NULL || !proc_id_eq(p->owner, peer)) {
        mesh_gone(cm, peer, m->call, m->device, REASON_NO_CALL);
        return;
    }

    if (m->reason == REASON_PRESERVED && party_established(p)) {
        party_preserve(cm, p);
        return;
    }

    struct party_change c = {.state = m->state,
                             .reason = m->reason,
                             .number = m->number,
                             .peer = m->peer,
                             .peer2 = m->peer2,
                             .peer_at = endpoint_of(m->media_ip, m->media_port),
                             .peer2_at = endpoint_of(m->media2_ip, m->media2_port),
                             .codecs = m->codecs,
                             .codecs2 = m->codecs2,
                             .consult_of = m->consult_of};
    party_show(cm, p, &c, moved);
    if (p->state != LEG_ENDED) {
        return;
    }

    /* A transfer ends the consultation too. */
    if (m->reason != REASON_TRANSFERRED) {
        forget_held_call(cm, p);
    }
    party_drop(cm, p);
}

/* ---- Keys: from the server of the device to the owner of the call ---- */

/* Find the party in one of our calls, provided that `server` serves its device. */
static struct party *party_of(struct callmanager *cm, struct proc_id server, struct call_id id,
                              struct device_id device)
{
    struct call *call = call_find(cm, id);
    struct party *p = call != NULL ? call_party(cm, call, device) : NULL;
    return p != NULL && proc_id_eq(p->server, server) ? p : NULL;
}

static void take_key(struct callmanager *cm, struct proc_id peer, const struct msg_sdl_key *m)
{
    struct party *p = party_of(cm, peer, m->call, m->device);
    enum reason reason = REASON_NO_CALL;
    if (p != NULL) {
        reason = party_media_key(
            cm, call_find(cm, m->call), p, m->key, m->number,
            (struct party_audio){endpoint_of(m->media_ip, m->media_port), m->codecs});
    }

    struct msg *out = callmanager_out(cm, MSG_SDL_KEY_RESULT, m->call.v);
    out->sdl_key_result = (struct msg_sdl_key_result){
        .call = m->call, .device = m->device, .key = m->key, .reason = reason};
    world_send(cm->world, LINK_SDL, peer, out);
}

static void take_key_result(struct callmanager *cm, struct proc_id peer,
                            const struct msg_sdl_key_result *m)
{
    struct party *p = party_find(cm, m->call, m->device);
    enum reason reason = (enum reason)m->reason;

    /* The owner no longer knows the call: end the leg here. A HANGUP then counts as successful. A
     * leg that was preserved while its key was on the way talks on. */
    bool over = p != NULL && reason == REASON_NO_CALL && proc_id_eq(p->owner, peer) &&
                proc_id_eq(p->server, cm->self) && (!p->preserved || m->key == KEY_HANGUP);
    if (over) {
        bool released = m->key == KEY_HANGUP;
        struct party_change c = {.state = LEG_ENDED,
                                 .reason = released ? REASON_HUNG_UP : REASON_NO_CALL};
        party_show(cm, p, &c, no_call);
        party_drop(cm, p);
        if (released) {
            reason = REASON_NONE;
        }
    }

    keypad_result(cm, m->device, m->call, m->key, reason);
}

static void take_gone(struct callmanager *cm, struct proc_id peer, const struct msg_sdl_gone *m)
{
    struct party *p = party_of(cm, peer, m->call, m->device);
    if (p != NULL) {
        call_party_gone(cm, call_find(cm, m->call), p, m->reason);
        return;
    }

    /* The owner gets no answer, because it may already have offered the same leg again. */
    p = party_find(cm, m->call, m->device);
    if (p != NULL && proc_id_eq(p->owner, peer) && needs_owner(p)) {
        preserve_or_end(cm, p);
    }
}

static void take_offered(struct callmanager *cm, struct proc_id peer,
                         const struct msg_sdl_offered *m)
{
    struct party *p = party_of(cm, peer, m->call, m->device);
    if (p != NULL) {
        route_taken(cm, call_find(cm, m->call), p);
        return;
    }

    /* Either the offer was withdrawn, or an sdl_gone for the device's earlier leg in this call was
     * taken for its answer. In the second case the server has a leg that nothing else would end. */
    mesh_gone(cm, peer, m->call, m->device, REASON_DROPPED_IN_SETUP);
}

void mesh_message(struct callmanager *cm, enum link link, struct proc_id peer,
                  const struct msg *msg)
{
    ASSERT(link == LINK_SDL || link == LINK_LOCAL);
    if (link == LINK_SDL && !mesh_is_up(cm, peer)) {
        cm->rejected++;
        return;
    }

    if (broker_message(cm, link, peer, msg)) {
        return;
    }
    if (link != LINK_SDL) {
        cm->rejected++;
        return;
    }

    if (msg->kind == MSG_SDL_OFFER) {
        take_offer(cm, peer, &msg->sdl_offer);
    } else if (msg->kind == MSG_SDL_OFFERED) {
        take_offered(cm, peer, &msg->sdl_offered);
    } else if (msg->kind == MSG_SDL_LEG) {
        take_leg(cm, peer, &msg->sdl_leg);
    } else if (msg->kind == MSG_SDL_KEY) {
        take_key(cm, peer, &msg->sdl_key);
    } else if (msg->kind == MSG_SDL_KEY_RESULT) {
        take_key_result(cm, peer, &msg->sdl_key_result);
    } else if (msg->kind == MSG_SDL_GONE) {
        take_gone(cm, peer, &msg->sdl_gone);
    } else if (msg->kind == MSG_STATION_FALLBACK) {
        device_move_asked(cm, peer, &msg->station_fallback);
    } else if (msg->kind == MSG_STATION_FALLBACK_ANSWER) {
        device_move_answered(cm, &msg->station_fallback_answer);
    } else if (msg->kind == MSG_STATION_STRANDED) {
        takeover_asked(cm, link, peer, &msg->station_stranded);
    } else if (msg->kind == MSG_STATION_TAKEOVER) {
        takeover_offered(cm, peer);
    } else {
        cm->rejected++;
    }
}
