#include "node/registry/registry_era.h"

#include "node/base/minmax.h"
#include "node/registry/registry_row.h"

#include <stdio.h>

struct registry_era registry_era_max(struct registry_era a, struct registry_era b)
{
    return (struct registry_era){.index = max(a.index, b.index),
                                 .term = max(a.term, b.term),
                                 .epoch = max(a.epoch, b.epoch)};
}

static uint64_t leap(uint64_t known, uint64_t step)
{
    return (known / step + 2) * step;
}

struct registry_era registry_era_after(struct registry_era reached)
{
    ASSERT(reached.epoch <= REGISTRY_ERA_EPOCH_MAX);
    return (struct registry_era){.index = leap(reached.index, REGISTRY_ERA_INDEX_STEP),
                                 .term = leap(reached.term, REGISTRY_ERA_TERM_STEP),
                                 .epoch = (uint32_t)leap(reached.epoch, REGISTRY_ERA_EPOCH_STEP)};
}

uint32_t registry_era_epoch(const struct registry *r)
{
    uint32_t epoch = 0;
    for (uint32_t i = 0; i < r->devices_n; i++) {
        epoch = max(epoch, r->devices[i].epoch);
    }
    return epoch;
}

void registry_era_begin(struct registry *r, struct registry_era era)
{
    ASSERT(r->applied == 0);

    /* A device that never had an owner may have got one in an entry that is lost. */
    for (uint32_t i = 0; i < r->devices_n; i++) {
        r->devices[i].state = DEVICE_STATE_UNREGISTERED;
        r->devices[i].epoch = era.epoch;
        r->devices[i].since = era.index;
    }

    r->applied = era.index;
    r->hash = registry_row_hash(r);
}

static bool write_text(struct registry *r, const struct msg_command *c)
{
    struct registry_change ignored;
    return registry_row_text(r, topology_publisher(r->topology), c, &ignored) == REASON_NONE;
}

bool registry_era_forward(struct registry *r, const struct registry_forward *forward)
{
    struct msg_command c = {.kind = COMMAND_FORWARD};
    snprintf(c.number, sizeof c.number, "%s", forward->number);
    snprintf(c.text, sizeof c.text, "%s", forward->to);
    return write_text(r, &c);
}

bool registry_era_setting(struct registry *r, const struct registry_setting *setting)
{
    struct msg_command c = {.kind = COMMAND_CONFIG};
    const int length = snprintf(c.text, sizeof c.text, "%s=%s", setting->key, setting->value);
    return length > 0 && (size_t)length < sizeof c.text && write_text(r, &c);
}
