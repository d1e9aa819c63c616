#include "node/role/island/claim.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/proc_set.h"
#include "node/base/valid.h"
#include "node/registry/registry_view.h"
#include "node/role/island/island.h"
#include "node/role/island/restore.h"

#include <string.h>

static uint32_t rank_of(const struct island *is, struct device_id device, struct proc_id node)
{
    return topology_rank(is->topology, is->devices[device.v].group, node);
}

/* NULL if the node is not in the device's group, or if there is no such device. */
static struct claim *claim_of(struct island *is, struct device_id device, struct proc_id node)
{
    if (registry_device(&is->view, device) == NULL) {
        return NULL;
    }

    const uint32_t rank = rank_of(is, device, node);
    return rank < GROUP_MEMBERS_MAX ? &is->devices[device.v].claims[rank] : NULL;
}

const struct claim *claim_own(const struct island *is, struct device_id device)
{
    static const struct claim none = {0};
    const uint32_t rank = rank_of(is, device, is->self);
    return rank < GROUP_MEMBERS_MAX ? &is->devices[device.v].claims[rank] : &none;
}

/* The rank of the claim that counts; GROUP_MEMBERS_MAX if there is none. Counters are equal for a
 * route point, and may be for a SIP phone, whose counter the nodes choose. */
static uint32_t winner_of(const struct island_device *d)
{
    uint32_t best = GROUP_MEMBERS_MAX;
    for (uint32_t rank = 0; rank < GROUP_MEMBERS_MAX; rank++) {
        const struct claim *c = &d->claims[rank];
        if (c->epoch != 0 && (best == GROUP_MEMBERS_MAX || c->counter > d->claims[best].counter)) {
            best = rank;
        }
    }
    return best;
}

bool claim_is_outdated(const struct island *is, struct device_id device, uint64_t counter)
{
    const struct island_device *d = &is->devices[device.v];
    const uint32_t best = winner_of(d);
    if (best == GROUP_MEMBERS_MAX) {
        return false;
    }

    if (d->claims[best].counter != counter) {
        return d->claims[best].counter > counter;
    }
    return best < rank_of(is, device, is->self);
}

/* ---- The view ---- */

static void notify_device(struct island *is, struct device_id device, struct proc_id was,
                          enum reason reason)
{
    const struct registry_device *row = registry_device(&is->view, device);
    is->hooks.changed(is->hooks.context, &(struct registry_change){.kind = REGISTRY_CHANGE_DEVICE,
                                                                   .device = device,
                                                                   .node = row->owner,
                                                                   .was = was,
                                                                   .incarnation = row->incarnation,
                                                                   .epoch = row->epoch,
                                                                   .state = row->state,
                                                                   .reason = reason});
}

static void clear_row(struct registry_device *row)
{
    row->owner = (struct proc_id){0};
    row->incarnation = (struct incarnation){0};
    row->state = DEVICE_STATE_UNREGISTERED;
}

/* Show the claim that counts. A provisional claim may have the epoch of the one before it, so the
 * services see the change only because the device is without an owner in between. `renewed` is the
 * node whose claim has just changed. */
static void show(struct island *is, struct device_id device, struct proc_id renewed,
                 enum reason reason)
{
    struct island_device *d = &is->devices[device.v];
    struct registry_device *row = registry_view_device(&is->view, device);
    const struct proc_id was = row->owner;
    const uint32_t best = winner_of(d);

    struct proc_id owner = {0};
    if (best < GROUP_MEMBERS_MAX) {
        owner = is->topology->groups[d->group].members[best];
    }
    if (proc_id_eq(owner, was) && !proc_id_eq(owner, renewed)) {
        return;
    }

    if (proc_id_some(was)) {
        clear_row(row);
        notify_device(is, device, was, reason);
    }
    if (proc_id_some(owner)) {
        row->owner = owner;
        row->incarnation = registry_node(&is->view, owner)->service[SERVICE_CALLMANAGER];
        row->state = DEVICE_STATE_REGISTERED;
        row->epoch = d->claims[best].epoch;
        row->counter = max(row->counter, d->claims[best].counter);
        d->in_call = false;
        notify_device(is, device, (struct proc_id){0}, REASON_NONE);
    }
}

static void show_service(struct island *is, struct proc_id node, struct incarnation incarnation,
                         bool up)
{
    struct registry_node *row = registry_view_node(&is->view, node);
    row->service[SERVICE_CALLMANAGER] = incarnation;
    row->service_up[SERVICE_CALLMANAGER] = up;
    row->up = row->up || up;

    is->hooks.changed(is->hooks.context, &(struct registry_change){.kind = REGISTRY_CHANGE_SERVICE,
                                                                   .node = node,
                                                                   .service = SERVICE_CALLMANAGER,
                                                                   .incarnation = incarnation,
                                                                   .up = up});
}

void claim_replica_changed(struct island *is, struct device_id device)
{
    struct registry_device *row = registry_view_device(&is->view, device);
    row->counter = max(row->counter, registry_device(is->replica, device)->counter);

    if (rank_of(is, device, is->self) < GROUP_MEMBERS_MAX) {
        restore_mark(is, device);
    }
}

/* ---- Our own claims ---- */

void claim_flush(struct island *is)
{
    struct msg_sdl_claims *m = &is->news.sdl_claims;
    if (m->claims_n == 0) {
        return;
    }

    m->incarnation = is->incarnation;
    PROC_SET_EACH (peer, is->sessions) {
        world_send(is->world, LINK_SDL, peer, &is->news);
    }
    m->claims_n = 0;
}

static void announce(struct island *is, struct device_id device, struct claim claim)
{
    struct msg_sdl_claims *m = &is->news.sdl_claims;
    m->claims[m->claims_n++] =
        (struct msg_claim){.device = device, .epoch = claim.epoch, .counter = claim.counter};

    /* Calls that wait for a route point are offered to it at once, and their events must not
     * overtake the claim. */
    if (m->claims_n == MAX_claim ||
        registry_device(&is->view, device)->kind == DEVICE_KIND_ROUTE_POINT) {
        claim_flush(is);
    }
}

void claim_take(struct island *is, struct device_id device, uint64_t counter, uint32_t epoch)
{
    struct claim *own = claim_of(is, device, is->self);
    ASSERT(own != NULL);

    const uint32_t newest =
        max(registry_device(&is->view, device)->epoch, registry_device(is->replica, device)->epoch);
    *own = (struct claim){.counter = counter,
                          .epoch = epoch != 0 ? epoch : max(newest, 1u),
                          .serial = ++is->claims_made};

    world_trace(is->world, &(struct event){.kind = EVENT_CLAIMED,
                                           .device = device,
                                           .epoch = own->epoch,
                                           .value = (int64_t)counter,
                                           .value2 = epoch == 0 ? 1 : 0});
    announce(is, device, *own);
    restore_mark(is, device);
    show(is, device, is->self, REASON_NONE);
}

void claim_point(struct island *is, struct device_id device)
{
    const struct registry_device *row = registry_device(&is->view, device);
    if (claim_of(is, device, is->self) == NULL || row->kind != DEVICE_KIND_ROUTE_POINT) {
        is->rejected++;
    } else if (!proc_id_some(row->owner)) {
        claim_take(is, device, 0, 0);
    }
}

void claim_drop(struct island *is, struct device_id device, enum reason reason)
{
    struct claim *own = claim_of(is, device, is->self);
    if (own == NULL || own->epoch == 0) {
        return;
    }

    world_trace(is->world, &(struct event){.kind = EVENT_CLAIM_ENDED,
                                           .device = device,
                                           .epoch = own->epoch,
                                           .reason = reason});
    *own = (struct claim){0};
    announce(is, device, *own);
    restore_mark(is, device);
    show(is, device, is->self, reason);
}

/* Send all our claims. An empty table is sent too, because it says that the CallManager serves. */
static void send_table(struct island *is, struct proc_id peer)
{
    struct msg out;
    struct msg_sdl_claims *m = &out.sdl_claims;
    out.kind = MSG_SDL_CLAIMS;
    out.correlation = 0;
    m->incarnation = is->incarnation;
    m->table = true;
    m->claims_n = 0;

    for (struct device_id id = {1}; id.v <= registry_devices(&is->view); id.v++) {
        const struct claim *own = claim_own(is, id);
        if (own->epoch != 0) {
            m->claims[m->claims_n++] =
                (struct msg_claim){.device = id, .epoch = own->epoch, .counter = own->counter};
        }
        if (m->claims_n == MAX_claim) {
            world_send(is->world, LINK_SDL, peer, &out);
            m->claims_n = 0;
        }
    }
    world_send(is->world, LINK_SDL, peer, &out);
}

void claim_begin(struct island *is)
{
    PROC_SET_EACH (peer, is->sessions) {
        send_table(is, peer);
    }
    show_service(is, is->self, is->incarnation, true);
}

void claim_forget_all(struct island *is)
{
    is->sessions = 0;
    is->news.sdl_claims.claims_n = 0;

    for (struct device_id id = {1}; id.v <= registry_devices(&is->view); id.v++) {
        memset(is->devices[id.v].claims, 0, sizeof is->devices[id.v].claims);
        clear_row(registry_view_device(&is->view, id));
    }

    PROC_SET_EACH (node, proc_set_all(is->topology)) {
        if (registry_node(&is->view, node) != NULL) {
            registry_view_node(&is->view, node)->service_up[SERVICE_CALLMANAGER] = false;
        }
    }
}

/* ---- The claims of other nodes ---- */

void claim_meet(struct island *is, struct proc_id peer)
{
    claim_flush(is); /* the table contains these changes */
    is->sessions |= proc_set_of(peer);
    is->met_at[peer.v] = is->claims_made;

    if (is->serving) {
        send_table(is, peer);
    }
}

bool claim_knows(const struct island *is, struct proc_id peer)
{
    return registry_node(&is->view, peer) != NULL && proc_set_has(is->sessions, peer);
}

/* The peer gives its claim up for the same reason when it reads our table, so it is not stored. */
static void reset_duplicate(struct island *is, struct proc_id peer, const struct msg_claim *theirs)
{
    world_trace(is->world, &(struct event){.kind = EVENT_DUPLICATE,
                                           .device = theirs->device,
                                           .peer = peer,
                                           .value = (int64_t)claim_own(is, theirs->device)->counter,
                                           .value2 = (int64_t)theirs->counter});
    claim_drop(is, theirs->device, REASON_DUPLICATE);
}

static void receive_one(struct island *is, struct proc_id peer, const struct msg_claim *theirs,
                        bool table)
{
    struct claim *stored = claim_of(is, theirs->device, peer);
    if (stored == NULL) {
        is->rejected++;
        return;
    }

    const struct device_id device = theirs->device;
    const struct claim *own = claim_own(is, device);
    const bool both = own->epoch != 0 && theirs->epoch != 0;
    const bool point = registry_device(&is->view, device)->kind == DEVICE_KIND_ROUTE_POINT;

    /* A claim that we made after sending our table reaches the peer as an ordinary move. */
    const bool in_both_tables = both && table && own->serial <= is->met_at[peer.v];
    if (in_both_tables && !point && !PLANTED(NEWER_WINS)) {
        reset_duplicate(is, peer, theirs);
        return;
    }

    *stored = (struct claim){.counter = theirs->counter, .epoch = theirs->epoch};
    if (both && claim_is_outdated(is, device, own->counter) && !PLANTED(TWO_OWNERS)) {
        claim_drop(is, device, REASON_NOT_OWNER);
    } else {
        show(is, device, peer, REASON_NONE);
    }
}

void claim_receive(struct island *is, struct proc_id peer, const struct msg_sdl_claims *m)
{
    if (!incarnation_some(m->incarnation)) {
        is->rejected++;
        return;
    }

    if (!registry_service_up(&is->view, peer, SERVICE_CALLMANAGER)) {
        show_service(is, peer, m->incarnation, true);
    }
    for (uint32_t i = 0; i < m->claims_n; i++) {
        receive_one(is, peer, &VALID_AT(m->claims, i), m->table);
    }
}

void claim_forget(struct island *is, struct proc_id peer, bool alive)
{
    is->sessions &= ~proc_set_of(peer);

    /* The CTI Manager reads the node's row to say why each device is out of service. */
    struct registry_node *row = registry_view_node(&is->view, peer);
    const bool served = row->service_up[SERVICE_CALLMANAGER];
    row->up = alive;
    row->service_up[SERVICE_CALLMANAGER] = false;
    if (!served) {
        return;
    }

    for (struct device_id id = {1}; id.v <= registry_devices(&is->view); id.v++) {
        struct claim *theirs = claim_of(is, id, peer);
        if (theirs != NULL && theirs->epoch != 0) {
            *theirs = (struct claim){0};
            show(is, id, peer, REASON_NONE);
        }
    }
    show_service(is, peer, row->service[SERVICE_CALLMANAGER], false);
}
