#include "node/role/callmanager/party.h"

#include "node/base/lookup.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/callmanager/device_talk.h"
#include "node/role/callmanager/party_media.h"

#include <stdio.h>
#include <string.h>

static const struct call_id no_call = {0};

static void copy_number(char *to, const char *from)
{
    /* snprintf is too slow to call for every change of a leg. */
    const size_t len = strlen(from);
    ASSERT(len < NUMBER_LEN);
    memmove(to, from, len + 1);
}

void party_forget_all(struct callmanager *cm)
{
    cm->parties_n = cm->parties_free = cm->parties_used = 0;
    cm->codecs.used = 0;
    memset(cm->party_buckets, 0, sizeof cm->party_buckets);
}

bool party_has_room(const struct callmanager *cm)
{
    return cm->parties_n < PARTIES_MAX - 1;
}

uint32_t party_index(const struct callmanager *cm, const struct party *p)
{
    ASSERT(p > cm->parties);
    ASSERT(p <= cm->parties + cm->parties_used);
    return (uint32_t)(p - cm->parties);
}

struct party *party_at(struct callmanager *cm, uint32_t index)
{
    ASSERT(index > 0);
    ASSERT(index <= cm->parties_used);
    return &cm->parties[index];
}

static uint32_t *bucket_of(struct callmanager *cm, struct call_id call)
{
    const uint32_t hash = lookup_hash_number((uint32_t)(call.v ^ call.v >> 32));
    return &cm->party_buckets[hash % PARTY_BUCKETS];
}

static void enter_bucket(struct callmanager *cm, struct party *p)
{
    uint32_t *first = bucket_of(cm, p->call);
    p->next_in_bucket = *first;
    *first = party_index(cm, p);
}

static void leave_bucket(struct callmanager *cm, const struct party *p)
{
    uint32_t *link = bucket_of(cm, p->call);
    while (party_at(cm, *link) != p) {
        link = &party_at(cm, *link)->next_in_bucket;
    }
    *link = p->next_in_bucket;
}

void party_move(struct callmanager *cm, struct party *p, struct call_id call)
{
    leave_bucket(cm, p);
    p->call = call;
    enter_bucket(cm, p);
}

struct party *party_add(struct callmanager *cm, struct call_id call, struct device_id device,
                        struct proc_id server, struct proc_id owner)
{
    ASSERT(call_id_some(call));
    ASSERT(device.v > 0 && device.v <= cm->devices_n);
    if (!party_has_room(cm)) {
        return NULL;
    }

    if (cm->parties_free == 0) {
        cm->parties_free = ++cm->parties_used;
        cm->parties[cm->parties_free] = (struct party){0};
    }
    const uint32_t index = cm->parties_free;
    struct party *p = party_at(cm, index);
    ASSERT(!call_id_some(p->call));
    cm->parties_free = p->next;
    cm->parties_n++;

    struct device *d = &cm->devices[device.v];
    *p = (struct party){.call = call,
                        .device = device,
                        .server = server,
                        .owner = owner,
                        .state = LEG_IDLE,
                        .since = cm->now,
                        .next = d->parties};
    if (d->parties != 0) {
        party_at(cm, d->parties)->previous = index;
    }
    d->parties = index;
    d->parties_n++;
    enter_bucket(cm, p);

    p->server_inc = (uint16_t)registry_device(cm->registry, device)->incarnation.v;
    copy_number(p->own, topology_device_number(cm->topology, device));
    return p;
}

void party_drop(struct callmanager *cm, struct party *p)
{
    ASSERT(call_id_some(p->call));
    uint32_t index = party_index(cm, p);

    struct device *d = &cm->devices[p->device.v];
    uint32_t *link = p->previous != 0 ? &party_at(cm, p->previous)->next : &d->parties;
    ASSERT(*link == index);
    *link = p->next;
    if (p->next != 0) {
        party_at(cm, p->next)->previous = p->previous;
    }
    d->parties_n--;
    party_codecs_release(&cm->codecs, p->codecs);
    leave_bucket(cm, p);
    device_talk_review(cm, p->device);

    *p = (struct party){.next = cm->parties_free};
    cm->parties_free = index;
    cm->parties_n--;
}

struct party *party_find(struct callmanager *cm, struct call_id call, struct device_id device)
{
    if (!device_exists(cm, device) || !call_id_some(call)) {
        return NULL;
    }
    for (uint32_t i = *bucket_of(cm, call); i != 0; i = party_at(cm, i)->next_in_bucket) {
        if (call_id_eq(party_at(cm, i)->call, call) &&
            device_id_eq(party_at(cm, i)->device, device)) {
            return party_at(cm, i);
        }
    }
    return NULL;
}

bool party_established(const struct party *p)
{
    return p->state == LEG_CONNECTED || p->state == LEG_HOLDING || p->state == LEG_HELD;
}

bool party_consults(struct callmanager *cm, const struct party *p)
{
    for (uint32_t i = cm->devices[p->device.v].parties; i != 0; i = party_at(cm, i)->next) {
        const struct party *q = party_at(cm, i);
        if (call_id_some(q->consult_of) && (q == p || call_id_eq(q->consult_of, p->call))) {
            return true;
        }
    }
    return false;
}

static bool is_route_point(const struct callmanager *cm, struct device_id device)
{
    return registry_device(cm->registry, device)->kind == DEVICE_KIND_ROUTE_POINT;
}

void party_publish(struct callmanager *cm, const struct party *p, enum device_event kind,
                   enum reason reason, struct call_id old_call)
{
    struct msg_device_event e = {.device = p->device,
                                 .epoch = device_epoch(cm, p->device),
                                 .call = p->call,
                                 .kind = kind,
                                 .reason = reason,
                                 .other = p->other,
                                 .old_call = old_call};
    copy_number(e.from, p->from);
    copy_number(e.to, p->to);
    broker_publish(cm, &e);
}

/* Whether a leg that ends for `reason` failed in setup, as opposed to being hung up or
 * redirected. */
static bool setup_failed(enum leg was, enum reason reason)
{
    bool setup = was == LEG_DIALING || was == LEG_RINGBACK || was == LEG_QUEUED;
    return setup && reason != REASON_HUNG_UP && reason != REASON_ABANDONED &&
           reason != REASON_TRANSFERRED && reason != REASON_CONFERENCED &&
           reason != REASON_REDIRECTED;
}

static void publish_connected(struct callmanager *cm, const struct party *p,
                              const struct party *was, const struct party_change *c,
                              struct call_id moved)
{
    bool joined = device_id_some(p->peer2) && !device_id_some(was->peer2);
    if (joined) {
        party_publish(cm, p, DEVICE_EVENT_CONFERENCED, c->reason,
                      call_id_some(moved) ? moved : c->consult_of);
    } else if (call_id_some(moved)) {
        party_publish(cm, p, DEVICE_EVENT_CONNECTED, c->reason, moved);
    } else if (was->state == LEG_HOLDING) {
        party_publish(cm, p, DEVICE_EVENT_RETRIEVED, c->reason, no_call);
    } else if (!party_established(was) || !device_id_eq(was->peer, p->peer)) {
        party_publish(cm, p, DEVICE_EVENT_CONNECTED, c->reason, no_call);
    }
}

static void publish_ended(struct callmanager *cm, const struct party *p, const struct party *was,
                          const struct party_change *c)
{
    bool route_point = is_route_point(cm, p->device);
    if (c->reason == REASON_TRANSFERRED && !call_id_some(was->consult_of) && !route_point) {
        party_publish(cm, p, DEVICE_EVENT_TRANSFERRED, c->reason, c->consult_of);
    } else if (!route_point && setup_failed(was->state, c->reason)) {
        party_publish(cm, p, DEVICE_EVENT_FAILED, c->reason, no_call);
    }
    party_publish(cm, p, DEVICE_EVENT_DISCONNECTED, c->reason, no_call);
}

static void publish_change(struct callmanager *cm, const struct party *p, const struct party *was,
                           const struct party_change *c, struct call_id moved)
{
    switch (p->state) {
    case LEG_DIALING:
        if (was->state == LEG_IDLE) {
            party_publish(cm, p, DEVICE_EVENT_ORIGINATED, c->reason, no_call);
        }
        return;
    case LEG_RINGING:
        if (was->state == LEG_IDLE || call_id_some(moved)) {
            party_publish(cm, p, DEVICE_EVENT_RINGING, c->reason, moved);
        }
        return;
    case LEG_QUEUED:
        if (was->state == LEG_IDLE) {
            party_publish(cm, p, DEVICE_EVENT_OFFERED, c->reason, no_call);
        }
        return;
    case LEG_CONNECTED:
        publish_connected(cm, p, was, c, moved);
        return;
    case LEG_HOLDING:
        if (was->state != LEG_HOLDING) {
            party_publish(cm, p, DEVICE_EVENT_HELD, c->reason, no_call);
        }
        return;
    case LEG_HELD:
        if (call_id_some(moved)) {
            party_publish(cm, p, DEVICE_EVENT_CONNECTED, c->reason, moved);
        } else if (was->state == LEG_HOLDING) {
            party_publish(cm, p, DEVICE_EVENT_RETRIEVED, c->reason, no_call);
        }
        return;
    case LEG_ENDED:
        publish_ended(cm, p, was, c);
        return;
    case LEG_IDLE:
    case LEG_RINGBACK:
    case LEG_CONSULTING:
    case LEG_COUNT:
        return;
    }
    UNREACHABLE("every state of a leg is listed");
}

static void show_device(struct callmanager *cm, const struct party *p,
                        const struct party_change *change, struct call_id consult_of)
{
    struct msg_station_call c = {.device = p->device,
                                 .call = p->call,
                                 .line = p->line,
                                 .state = p->state,
                                 .reason = change->reason,
                                 .peer = p->peer,
                                 .peer2 = p->peer2,
                                 .media_ip = p->peer_at.ip,
                                 .media_port = p->peer_at.port,
                                 .media2_ip = p->peer2_at.ip,
                                 .media2_port = p->peer2_at.port,
                                 .consult_of =
                                     call_id_some(consult_of) ? consult_of : p->consult_of};
    copy_number(c.number, p->number);

    if (proc_id_eq(p->owner, cm->self)) {
        party_media_codecs(cm, p, c.codecs, c.codecs2);
    } else if (change->codecs != NULL) {
        strcpy(c.codecs, change->codecs);
        strcpy(c.codecs2, change->codecs2);
    }
    device_show(cm, &c);
}

static void apply_change(struct callmanager *cm, struct party *p, const struct party_change *c)
{
    if (p->state != c->state) {
        p->since = cm->now;
    }
    p->state = c->state;
    p->peer = c->peer;
    p->peer2 = c->peer2;

    if (device_id_some(c->other)) {
        p->other = c->other;
    }
    if (device_id_some(c->peer)) {
        p->other = c->peer;
    }
    if (c->number != NULL && c->number != p->number) {
        copy_number(p->number, c->number);
    }

    if (proc_id_eq(p->owner, cm->self)) {
        party_media_find(cm, p);
    } else {
        p->peer_at = c->peer_at;
        p->peer2_at = c->peer2_at;
    }
}

void party_show(struct callmanager *cm, struct party *p, const struct party_change *change,
                struct call_id moved)
{
    ASSERT(proc_id_eq(p->server, cm->self));

    struct party was = *p;
    apply_change(cm, p, change);
    if (call_id_some(moved)) {
        copy_number(p->from, p->number);
        copy_number(p->to, p->own);
        p->consult_of = no_call;
    }

    show_device(cm, p, change, call_id_some(moved) ? moved : change->consult_of);
    publish_change(cm, p, &was, change, moved);
}

void party_set(struct callmanager *cm, struct party *p, const struct party_change *change,
               struct call_id moved)
{
    ASSERT(proc_id_eq(p->owner, cm->self));
    if (proc_id_eq(p->server, cm->self)) {
        party_show(cm, p, change, moved);
        return;
    }

    apply_change(cm, p, change);
    if (call_id_some(moved)) {
        p->consult_of = no_call;
    }

    struct call_id consult_of = p->consult_of;
    if (call_id_some(moved)) {
        consult_of = moved;
    } else if (call_id_some(change->consult_of)) {
        consult_of = change->consult_of;
    }

    struct msg *m = callmanager_out(cm, MSG_SDL_LEG, p->call.v);
    m->sdl_leg = (struct msg_sdl_leg){.call = p->call,
                                      .device = p->device,
                                      .line = p->line,
                                      .state = p->state,
                                      .reason = change->reason,
                                      .peer = p->peer,
                                      .peer2 = p->peer2,
                                      .media_ip = p->peer_at.ip,
                                      .media_port = p->peer_at.port,
                                      .media2_ip = p->peer2_at.ip,
                                      .media2_port = p->peer2_at.port,
                                      .consult_of = consult_of};
    copy_number(m->sdl_leg.number, p->number);
    party_media_codecs(cm, p, m->sdl_leg.codecs, m->sdl_leg.codecs2);
    world_send(cm->world, LINK_SDL, p->server, m);
}

void party_preserve(struct callmanager *cm, struct party *p)
{
    ASSERT(party_established(p));
    if (p->preserved) {
        return;
    }

    p->preserved = true;
    if (proc_id_eq(p->server, cm->self)) {
        show_device(cm, p, &(struct party_change){.reason = REASON_PRESERVED}, no_call);
        callmanager_trace(cm, &(struct event){.kind = EVENT_CALL_PRESERVED,
                                              .device = p->device,
                                              .call = p->call,
                                              .peer = p->owner,
                                              .epoch = device_epoch(cm, p->device)});
        return;
    }

    /* The device is on another node: send that node the unchanged state with the reason
     * PRESERVED. */
    struct party_change same = {
        .state = p->state, .reason = REASON_PRESERVED, .peer = p->peer, .peer2 = p->peer2};
    party_set(cm, p, &same, no_call);
}
