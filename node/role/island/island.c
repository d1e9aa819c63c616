#include "node/role/island/island.h"

#include "node/base/raft_timers.h"
#include "node/registry/registry_view.h"
#include "node/role/island/restore.h"

/* A node that has just started waits this many election timeouts for a quorum, so that the
 * registrations of a healthy cluster are not provisional. */
#define START_ELECTIONS 10

void island_init(struct island *is, const struct topology *topology, struct proc_id self,
                 const struct world *world, const struct registry *replica,
                 const struct island_hooks *hooks)
{
    is->topology = topology;
    is->self = self;
    is->world = world;
    is->replica = replica;
    is->hooks = *hooks;
    is->alone_at = INSTANT_NEVER;
    is->news.kind = MSG_SDL_CLAIMS;
    registry_init(&is->view, topology, (struct registry_watch){0});

    struct device_info info;
    for (struct device_id id = {1}; topology_device_place(topology, id, &info); id.v++) {
        is->devices[id.v].group = (uint16_t)info.group;
    }
}

void island_start(struct island *is, struct instant now, struct incarnation incarnation)
{
    ASSERT(!incarnation_some(is->incarnation));
    is->incarnation = incarnation;

    if (is->alone_at.us == INSTANT_NEVER.us) {
        is->alone_at.us = now.us + START_ELECTIONS * raft_timers_unit(&is->topology->timers).us;
    }
}

void island_reset(struct island *is)
{
    is->incarnation = (struct incarnation){0};
    is->serving = false;
    is->head = is->taken = is->tail;
    claim_forget_all(is);
}

/* ---- Requests of the services ---- */

enum err island_propose(struct island *is, const struct msg_command *command, uint64_t tag)
{
    ASSERT(registry_device(&is->view, command->device) != NULL);
    if (is->tail - is->head == ISLAND_QUEUE_MAX) {
        return ERR_FULL;
    }

    is->queue[is->tail++ % ISLAND_QUEUE_MAX] =
        (struct island_request){.command = *command, .tag = tag};
    return ERR_OK;
}

static void answer(struct island *is, struct island_request *r, enum reason reason)
{
    const struct msg_command_result result = {
        .reason = reason, .epoch = registry_device(&is->view, r->command.device)->epoch};

    r->waits = false;
    is->hooks.result(is->hooks.context, r->tag, &result);
}

/* Claim the device, unless it has registered elsewhere meanwhile. `epoch` is the one that Raft has
 * committed, or 0 for a provisional claim. */
static void finish_registration(struct island *is, struct island_request *r, uint32_t epoch)
{
    const struct msg_command *c = &r->command;
    if (claim_is_outdated(is, c->device, c->counter)) {
        answer(is, r, REASON_OLD_COUNTER);
        return;
    }

    claim_take(is, c->device, c->counter, epoch);
    answer(is, r, REASON_NONE);
}

static void begin_registration(struct island *is, struct island_request *r, uint64_t position)
{
    const struct msg_command *c = &r->command;
    if (c->counter <= registry_device(&is->view, c->device)->counter) {
        answer(is, r, REASON_OLD_COUNTER);
        return;
    }

    r->waits = restore_may_propose(is) && restore_propose(is, c, position);
    if (!r->waits) {
        finish_registration(is, r, 0);
        return;
    }

    /* A quorum whose disks are full or slow keeps its lease. The phone must get its answer before
     * it tries the next node. */
    r->waits_until.us = is->now.us + topology_register_wait(&is->topology->timers).us / 2;
}

/* The node that is to hold the route point claims it first, and records it afterwards. */
static void open_point(struct island *is, const struct msg_command *c)
{
    if (proc_id_eq(c->node, is->self)) {
        claim_point(is, c->device);
        return;
    }

    struct msg out;
    out.kind = MSG_SDL_OPEN_POINT;
    out.correlation = c->device.v;
    out.sdl_open_point.device = c->device;
    world_send(is->world, LINK_SDL, c->node, &out);
}

static void begin(struct island *is, uint64_t position)
{
    struct island_request *r = &is->queue[position % ISLAND_QUEUE_MAX];
    const struct msg_command *c = &r->command;

    if (!is->serving) {
        answer(is, r, REASON_SERVICE_LOST);
        return;
    }
    if (c->kind == COMMAND_REGISTER) {
        begin_registration(is, r, position);
        return;
    }

    if (c->kind == COMMAND_ROUTE_POINT_OPEN) {
        open_point(is, c);
    } else if (c->kind == COMMAND_IN_CALL) {
        is->devices[c->device.v].in_call = true;
        restore_mark(is, c->device);
    } else if (claim_own(is, c->device)->epoch == c->epoch) {
        claim_drop(is, c->device, REASON_UNREGISTERED);
    }
    answer(is, r, REASON_NONE);
}

/* Free the finished requests. One that waits for Raft becomes provisional without a quorum, or when
 * its time is up. */
static void retire(struct island *is)
{
    const bool alone = !restore_may_propose(is);

    for (; is->head < is->taken; is->head++) {
        struct island_request *r = &is->queue[is->head % ISLAND_QUEUE_MAX];
        if (r->waits && !alone && !instant_reached(is->now, r->waits_until)) {
            return;
        }
        if (r->waits) {
            finish_registration(is, r, 0);
        }
    }
}

/* ---- Raft ---- */

void island_result(struct island *is, struct instant now, uint64_t tag,
                   const struct msg_command_result *result)
{
    is->now = now;

    uint64_t position = 0;
    if (!restore_answered(is, tag, &position)) {
        return;
    }

    struct island_request *r = &is->queue[position % ISLAND_QUEUE_MAX];
    if (position < is->head || !r->waits) {
        return; /* the registration has become provisional meanwhile */
    }

    if (result->reason == REASON_OLD_COUNTER) {
        answer(is, r, REASON_OLD_COUNTER);
    } else {
        finish_registration(is, r, result->reason == REASON_NONE ? result->epoch : 0);
    }
}

void island_replica_changed(struct island *is, struct instant now,
                            const struct registry_change *change)
{
    is->now = now;

    switch (change->kind) {
    case REGISTRY_CHANGE_DEVICE:
        claim_replica_changed(is, change->device);
        return;
    case REGISTRY_CHANGE_ALL:
        registry_view_copy_texts(&is->view, is->replica);
        for (struct device_id id = {1}; id.v <= registry_devices(&is->view); id.v++) {
            claim_replica_changed(is, id);
        }
        return;
    case REGISTRY_CHANGE_FORWARD:
    case REGISTRY_CHANGE_CONFIG:
        registry_view_copy_texts(&is->view, is->replica);
        return;
    case REGISTRY_CHANGE_SERVICE:
    case REGISTRY_CHANGE_NODE:
        return; /* the SDL sessions say which nodes belong to the island */
    }
    UNREACHABLE("every change is listed");
}

/* ---- The other CallManagers ---- */

bool island_takes(enum msg_kind kind)
{
    return kind == MSG_SDL_CLAIMS || kind == MSG_SDL_OPEN_POINT;
}

void island_message(struct island *is, struct instant now, struct proc_id peer,
                    const struct msg *msg)
{
    is->now = now;

    if (!claim_knows(is, peer)) {
        is->rejected++;
    } else if (msg->kind == MSG_SDL_CLAIMS) {
        claim_receive(is, peer, &msg->sdl_claims);
    } else if (is->serving) {
        claim_point(is, msg->sdl_open_point.device);
    }
}

void island_link_up(struct island *is, struct instant now, struct proc_id peer)
{
    is->now = now;
    if (incarnation_some(is->incarnation) && registry_node(&is->view, peer) != NULL) {
        claim_meet(is, peer);
    }
}

void island_link_down(struct island *is, struct instant now, struct proc_id peer, bool alive)
{
    is->now = now;
    if (claim_knows(is, peer)) {
        claim_forget(is, peer, alive);
    }
}

/* ---- Polling ---- */

static bool may_serve(const struct island *is)
{
    if (is->hooks.lease(is->hooks.context, is->now)) {
        return restore_may_propose(is);
    }
    return instant_reached(is->now, is->alone_at);
}

void island_poll(struct island *is, struct instant now)
{
    is->now = now;

    if (incarnation_some(is->incarnation) && !is->serving && may_serve(is)) {
        is->serving = true;
        claim_begin(is);
    }

    /* A result or a change may make a service submit more commands. */
    do {
        while (is->taken < is->tail) {
            begin(is, is->taken++);
        }
        retire(is);
        restore_poll(is);
    } while (is->taken < is->tail);

    claim_flush(is);
}

struct instant island_deadline(const struct island *is)
{
    const bool starts = incarnation_some(is->incarnation) && !is->serving;
    if (starts && !instant_reached(is->now, is->alone_at)) {
        return is->alone_at;
    }

    const struct island_request *oldest = &is->queue[is->head % ISLAND_QUEUE_MAX];
    if (is->head < is->taken && oldest->waits) {
        return oldest->waits_until;
    }
    return INSTANT_NEVER;
}

bool island_is_provisional(const struct island *is, struct device_id device)
{
    const struct registry_device *seen = registry_device(&is->view, device);
    const struct registry_device *recorded = registry_device(is->replica, device);
    if (!proc_id_some(seen->owner)) {
        return false;
    }

    /* The view's counter is the highest ever seen, and may be that of a claim that has ended. */
    const struct island_device *d = &is->devices[device.v];
    const struct claim *claim = &d->claims[topology_rank(is->topology, d->group, seen->owner)];
    const bool same_counter =
        seen->kind == DEVICE_KIND_ROUTE_POINT || claim->counter == recorded->counter;
    return !proc_id_eq(seen->owner, recorded->owner) ||
           !incarnation_eq(seen->incarnation, recorded->incarnation) || !same_counter;
}
