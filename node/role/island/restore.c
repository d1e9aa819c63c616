#include "node/role/island/restore.h"

#include "node/base/plant.h"
#include "node/role/island/island.h"

/* A tag holds the device in its low bits, and above them 1 + the position of the request, or 0. */
#define DEVICE_BITS 17
#define DEVICE_MASK ((UINT64_C(1) << DEVICE_BITS) - 1)

static_assert(DEVICES_MAX <= DEVICE_MASK, "every device fits into a tag");
static_assert(ISLAND_TAG_BITS - DEVICE_BITS >= 40, "no run has more requests than fit into a tag");

bool restore_may_propose(const struct island *is)
{
    const struct registry_node *self = registry_node(is->replica, is->self);
    return is->hooks.lease(is->hooks.context, is->now) && self->service_up[SERVICE_CALLMANAGER] &&
           incarnation_eq(self->service[SERVICE_CALLMANAGER], is->incarnation);
}

static bool propose(struct island *is, const struct msg_command *command, uint64_t number)
{
    if (is->hooks.propose(is->hooks.context, command, number << DEVICE_BITS | command->device.v) !=
        ERR_OK) {
        return false;
    }

    is->devices[command->device.v].in_flight++;
    is->in_flight++;
    return true;
}

bool restore_propose(struct island *is, const struct msg_command *command, uint64_t position)
{
    return propose(is, command, position + 1);
}

bool restore_answered(struct island *is, uint64_t tag, uint64_t *ret_position)
{
    const struct device_id device = {(uint32_t)(tag & DEVICE_MASK)};
    ASSERT(is->devices[device.v].in_flight > 0);

    is->devices[device.v].in_flight--;
    is->in_flight--;
    restore_mark(is, device);

    *ret_position = (tag >> DEVICE_BITS) - 1;
    return tag >> DEVICE_BITS != 0;
}

void restore_mark(struct island *is, struct device_id device)
{
    if (is->devices[device.v].dirty_next != 0) {
        return;
    }

    if (is->dirty_first == 0) {
        is->dirty_first = device.v;
    } else {
        is->devices[is->dirty_last].dirty_next = device.v;
    }
    is->devices[device.v].dirty_next = device.v;
    is->dirty_last = device.v;
}

static struct device_id unmark_first(struct island *is)
{
    const struct device_id device = {is->dirty_first};
    struct island_device *d = &is->devices[device.v];

    is->dirty_first = d->dirty_next != device.v ? d->dirty_next : 0;
    d->dirty_next = 0;
    return device;
}

/* The command that records our claim; COMMAND_NONE if it is recorded, or must wait for another
 * owner to go. That owner either releases the device, or meets us and settles the matter. */
static enum command to_record(const struct registry_device *row, const struct claim *own)
{
    if (row->kind == DEVICE_KIND_ROUTE_POINT) {
        return proc_id_some(row->owner) ? COMMAND_NONE : COMMAND_ROUTE_POINT_OPEN;
    }

    const bool accepted =
        own->counter > row->counter || (own->counter == row->counter && !proc_id_some(row->owner));
    return accepted && !PLANTED(NO_RESTORE) ? COMMAND_RESTORE : COMMAND_NONE;
}

/* The command for a device that we do not claim. */
static enum command to_clear(struct island *is, struct device_id device,
                             const struct registry_device *row)
{
    struct island_device *d = &is->devices[device.v];
    if (proc_id_eq(row->owner, is->self)) {
        return COMMAND_RELEASE;
    }

    if (d->in_call && row->state == DEVICE_STATE_UNREGISTERED && row->epoch != 0) {
        d->in_call = false;
        return COMMAND_IN_CALL;
    }
    return COMMAND_NONE;
}

/* Returns false if Raft has no room for the command. */
static bool review(struct island *is, struct device_id device)
{
    const struct registry_device *row = registry_device(is->replica, device);
    const struct claim *own = claim_own(is, device);

    /* The device has made a later registration, which has ended too. Ours can never be recorded. */
    const bool passed = row->kind != DEVICE_KIND_ROUTE_POINT && row->counter > own->counter;
    if (own->epoch != 0 && passed &&
        (!proc_id_some(row->owner) || proc_id_eq(row->owner, is->self))) {
        claim_drop(is, device, REASON_OLD_COUNTER);
        return true;
    }

    const struct msg_command command = {.kind = own->epoch != 0 ? to_record(row, own)
                                                                : to_clear(is, device, row),
                                        .device = device,
                                        .node = is->self,
                                        .incarnation = is->incarnation,
                                        .counter = own->counter,
                                        .epoch = row->epoch};
    if (command.kind == COMMAND_NONE) {
        return true;
    }

    if (command.kind == COMMAND_RESTORE) {
        world_trace(is->world, &(struct event){.kind = EVENT_RESTORE_SENT,
                                               .device = device,
                                               .value = (int64_t)own->counter});
    }
    return propose(is, &command, 0);
}

void restore_poll(struct island *is)
{
    if (is->dirty_first == 0 || !restore_may_propose(is)) {
        return;
    }

    while (is->dirty_first != 0 && is->in_flight < RESTORE_IN_FLIGHT_MAX) {
        const struct device_id device = unmark_first(is);

        /* The result of a command in flight marks the device again. */
        if (is->devices[device.v].in_flight == 0 && !review(is, device)) {
            restore_mark(is, device);
            return;
        }
    }
}
