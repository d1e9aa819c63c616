#include "cluster/judge/status/replay_registry.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

static int order_of(const struct replay_change *x, const struct replay_change *y)
{
    if (x->index != y->index) {
        return compare(x->index, y->index);
    }
    if (x->epoch != y->epoch) {
        return compare(x->epoch, y->epoch);
    }
    return compare(x->state, y->state);
}

void replay_registry_init(struct replay_registry *r, uint32_t devices_n)
{
    *r = (struct replay_registry){.devices_n = devices_n,
                                  .changes = memory_new(1, sizeof r->changes[0]),
                                  .changes_n = 1,
                                  .changes_room = 1,
                                  .newest = memory_new(devices_n + 1, sizeof r->newest[0])};
}

void replay_registry_take(struct replay_registry *r, const struct event *e)
{
    if (e->kind != EVENT_OWNER_CHANGED || e->device.v < 1 || e->device.v > r->devices_n) {
        return;
    }

    struct replay_change change = {.device = e->device,
                                   .index = (uint64_t)event_owner_changed_index(e),
                                   .epoch = e->epoch,
                                   .state = event_owner_changed_state(e),
                                   .node = e->peer,
                                   .at_us = e->at.us};
    r->changes = memory_grow(r->changes, r->changes_n, &r->changes_room, sizeof change);

    uint32_t *place = &r->newest[e->device.v];
    while (*place != 0 && order_of(&r->changes[*place], &change) > 0) {
        place = &r->changes[*place].older;
    }

    /* Every node logs the same change; keep the earliest copy. */
    struct replay_change *known = &r->changes[*place];
    if (*place != 0 && order_of(known, &change) == 0) {
        if (change.at_us < known->at_us) {
            change.older = known->older;
            *known = change;
        }
        return;
    }

    change.older = *place;
    *place = (uint32_t)r->changes_n;
    r->changes[r->changes_n++] = change;
}

const struct replay_change *replay_registry_at(const struct replay_registry *r,
                                               struct device_id device, uint64_t index)
{
    uint32_t place = r->newest[device.v];
    while (place != 0 && r->changes[place].index > index) {
        place = r->changes[place].older;
    }
    return place != 0 ? &r->changes[place] : NULL;
}

void replay_registry_deinit(struct replay_registry *r)
{
    free(r->changes);
    free(r->newest);
    *r = (struct replay_registry){0};
}
