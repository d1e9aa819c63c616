#include "node/role/callmanager/broker.h"

#include "node/base/proc_set.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/device_talk.h"

#include <string.h>

/* ---- Events ---- */

static void report_session(struct callmanager *cm, struct proc_id peer, bool up)
{
    if (cm->local_subscribed) {
        struct msg *m = callmanager_out(cm, MSG_SDL_SESSION, 0);
        m->sdl_session = (struct msg_sdl_session){.node = peer, .up = up};
        world_send(cm->world, LINK_LOCAL, cm->self, m);
    }
}

void broker_link_up(struct callmanager *cm, struct proc_id peer)
{
    if (cm->local_subscribed) {
        subscribers_send_own(cm, peer);
    }
    report_session(cm, peer, true);
}

void broker_link_down(struct callmanager *cm, struct proc_id peer)
{
    subscribers_forget(cm, proc_set_of(peer));
    report_session(cm, peer, false);
}

static void send_event(struct callmanager *cm, struct proc_id to, const struct msg_device_event *e)
{
    struct msg *m = callmanager_out(cm, MSG_SDL_EVENT, e->call.v);
    m->sdl_event.event = *e;
    world_send(cm->world, proc_id_eq(to, cm->self) ? LINK_LOCAL : LINK_SDL, to, m);
}

void broker_publish(struct callmanager *cm, const struct msg_device_event *event)
{
    const uint64_t subscribers = subscribers_of(cm, event->device);
    PROC_SET_EACH (node, subscribers) {
        send_event(cm, node, event);
    }
}

static void subscribe(struct callmanager *cm, enum link link, struct proc_id peer,
                      const struct msg_sdl_subscribe *s)
{
    if (link == LINK_SDL) {
        subscribers_take(cm, peer, s);
        return;
    }

    const bool anew = !subscribers_is_change(s);
    if (anew) {
        cm->local_subscribed = s->on;
    } else if (!cm->local_subscribed) {
        return; /* the CTI Manager has stopped since it sent this */
    }
    subscribers_take(cm, cm->self, s);

    PROC_SET_EACH (node, proc_set_all(cm->topology)) {
        if (!cm->mesh[node.v].up) {
            continue;
        }

        struct msg *m = callmanager_out(cm, MSG_SDL_SUBSCRIBE, 0);
        m->sdl_subscribe = *s;
        world_send(cm->world, LINK_SDL, node, m);
        if (anew) {
            report_session(cm, node, true);
        }
    }
}

/* ---- Snapshots ---- */

/* The index of the device's oldest party, which is the last of its list; 0 if it has none. */
static uint32_t oldest_party(struct callmanager *cm, struct device_id device)
{
    uint32_t oldest = 0;
    for (uint32_t i = cm->devices[device.v].parties; i != 0; i = party_at(cm, i)->next) {
        oldest = i;
    }
    return oldest;
}

/* Send the legs that the device has on hold, or else its other legs. The oldest comes first,
 * because a PG asks for routes in this order. */
static void send_legs(struct callmanager *cm, struct proc_id origin,
                      const struct msg_device_event *e, bool holding)
{
    for (uint32_t i = oldest_party(cm, e->device); i != 0; i = party_at(cm, i)->previous) {
        const struct party *p = party_at(cm, i);
        if (!proc_id_eq(p->server, cm->self) || (p->state == LEG_HOLDING) != holding) {
            continue;
        }

        struct msg_device_event row = *e;
        row.kind = DEVICE_EVENT_SNAPSHOT;
        row.call = p->call;
        row.other = p->other;
        row.old_call = p->consult_of;
        row.state = p->state;
        memcpy(row.from, p->from, sizeof row.from);
        memcpy(row.to, p->to, sizeof row.to);
        send_event(cm, origin, &row);
    }
}

static void answer_snapshot(struct callmanager *cm, struct proc_id origin, struct device_id device)
{
    /* Held calls come first, because a PG takes the agent's state from the last leg. */
    struct msg_device_event e = {.device = device, .epoch = device_epoch(cm, device)};
    send_legs(cm, origin, &e, true);
    send_legs(cm, origin, &e, false);

    e.kind = DEVICE_EVENT_SNAPSHOT_END;
    send_event(cm, origin, &e);

    /* Whoever asks may have missed this event too. */
    if (device_talk_event(cm, device, &e)) {
        send_event(cm, origin, &e);
    }
}

/* Only the device's owner knows its calls. A restarted CallManager must not answer, although the
 * registry shows its node as the owner until the restart is committed. If there is no owner, or no
 * session with it, the request goes unanswered: the CTI Manager asks again. */
static void snapshot(struct callmanager *cm, enum link link, struct proc_id peer,
                     const struct msg_sdl_snapshot *s)
{
    if (!device_exists(cm, s->device)) {
        cm->rejected++;
        return;
    }

    struct proc_id owner = registry_owner(cm->registry, s->device);
    struct incarnation incarnation = registry_device(cm->registry, s->device)->incarnation;
    if (proc_id_eq(owner, cm->self) && incarnation_eq(incarnation, cm->incarnation)) {
        answer_snapshot(cm, link == LINK_LOCAL ? cm->self : peer, s->device);
    } else if (link == LINK_LOCAL && !proc_id_eq(owner, cm->self) && mesh_is_up(cm, owner)) {
        struct msg *m = callmanager_out(cm, MSG_SDL_SNAPSHOT, s->device.v);
        m->sdl_snapshot = (struct msg_sdl_snapshot){.origin = cm->self, .device = s->device};
        world_send(cm->world, LINK_SDL, owner, m);
    }
}

/* ---- Requests ---- */

/* Plain SIP cannot make a phone dial, answer or hold. It can only end the phone's leg, which is all
 * that HANGUP and TRANSFER_BLIND need. */
static bool obeys(const struct callmanager *cm, struct device_id device, enum key key)
{
    struct device_info info;
    bool sip = topology_device_place(cm->topology, device, &info) && info.sip;
    return !sip || key == KEY_HANGUP || key == KEY_TRANSFER_BLIND;
}

static enum reason perform(struct callmanager *cm, const struct msg_sdl_request *r)
{
    if (!obeys(cm, r->device, r->key)) {
        return REASON_UNSUPPORTED;
    }

    if (r->key == KEY_DIAL) {
        if (!device_served(cm, r->device)) {
            return REASON_OUT_OF_SERVICE;
        }

        enum reason reason = device_may_dial(cm, r->device);
        if (reason != REASON_NONE) {
            return reason;
        }
        return call_dial(cm, r->device, cm->self, 0, r->number, "", PARTY_NO_AUDIO, NULL);
    }

    struct call *call = call_find(cm, r->call);
    struct party *p = call != NULL ? call_party(cm, call, r->device) : NULL;
    if (p == NULL) {
        return REASON_NO_CALL;
    }
    return call_key(cm, call, p, r->key, r->number);
}

void broker_answer(struct callmanager *cm, uint64_t id, struct proc_id origin, enum reason reason)
{
    struct msg *m = callmanager_out(cm, MSG_SDL_REQUEST_RESULT, 0);
    m->sdl_request_result =
        (struct msg_sdl_request_result){.id = id, .origin = origin, .reason = reason};
    world_send(cm->world, proc_id_eq(origin, cm->self) ? LINK_LOCAL : LINK_SDL, origin, m);
}

static void request(struct callmanager *cm, enum link link, struct proc_id peer,
                    const struct msg_sdl_request *r)
{
    struct msg_sdl_request q = *r;
    q.origin = link == LINK_LOCAL ? cm->self : peer;
    if (!device_exists(cm, q.device)) {
        broker_answer(cm, q.id, q.origin, REASON_UNKNOWN_DEVICE);
        return;
    }

    struct proc_id owner =
        q.key == KEY_DIAL ? registry_owner(cm->registry, q.device) : call_id_owner(q.call);
    if (link == LINK_SDL || proc_id_eq(owner, cm->self)) {
        /* Perform a DIAL before answering it, so that the result never overtakes its events. */
        enum reason reason = perform(cm, &q);
        struct call *call =
            reason == REASON_NONE && q.key == KEY_ROUTE ? call_find(cm, q.call) : NULL;
        if (call != NULL && call->routing) {
            route_answer_to(call, q.origin, q.id);
        } else {
            broker_answer(cm, q.id, q.origin, reason);
        }
    } else if (mesh_is_up(cm, owner)) {
        struct msg *m = callmanager_out(cm, MSG_SDL_REQUEST, q.call.v);
        m->sdl_request = q;
        world_send(cm->world, LINK_SDL, owner, m);
    } else if (q.key == KEY_DIAL) {
        broker_answer(cm, q.id, q.origin, REASON_OUT_OF_SERVICE);
    } else {
        broker_answer(cm, q.id, q.origin, proc_id_some(owner) ? REASON_NODE_LOST : REASON_NO_CALL);
    }
}

/* The CTI Manager knows a former owner's event by its epoch, but in an island two owners may have
 * the same one. */
static bool is_of_former_owner(const struct callmanager *cm, struct proc_id peer,
                               const struct msg *msg)
{
    return topology_has_islands(cm->topology) && msg->kind == MSG_SDL_EVENT &&
           !proc_id_eq(registry_owner(cm->registry, msg->sdl_event.event.device), peer);
}

/* Forward another node's event or request result to this node's CTI Manager. */
static void forward_to_local_cti(struct callmanager *cm, enum link link, struct proc_id peer,
                                 const struct msg *msg)
{
    if (link != LINK_SDL) {
        cm->rejected++;
    } else if (cm->local_subscribed && !is_of_former_owner(cm, peer, msg)) {
        world_send(cm->world, LINK_LOCAL, cm->self, msg);
    }
}

bool broker_message(struct callmanager *cm, enum link link, struct proc_id peer,
                    const struct msg *msg)
{
    if (msg->kind == MSG_SDL_SUBSCRIBE) {
        subscribe(cm, link, peer, &msg->sdl_subscribe);
    } else if (msg->kind == MSG_SDL_REQUEST) {
        request(cm, link, peer, &msg->sdl_request);
    } else if (msg->kind == MSG_SDL_SNAPSHOT) {
        snapshot(cm, link, peer, &msg->sdl_snapshot);
    } else if (msg->kind == MSG_SDL_EVENT || msg->kind == MSG_SDL_REQUEST_RESULT) {
        forward_to_local_cti(cm, link, peer, msg);
    } else {
        return false;
    }
    return true;
}
