#include "node/registry/registry_carry.h"

#include "node/base/raft_only.h"
#include "node/base/roster.h"
#include "node/base/valid.h"
#include "node/base/workload_key.h"
#include "node/registry/registry_row.h"

#include <string.h>

static void carry_devices(const struct registry *from, uint64_t index, struct registry *to)
{
    for (struct device_id id = {1}; id.v <= from->devices_n; id.v++) {
        const struct registry_device *was = &from->devices[id.v - 1];
        const struct device_id same = roster_device(from->topology, id, to->topology);
        if (was->since == 0 || !device_id_some(same)) {
            continue;
        }

        /* The counter stays 0. It orders the requests of one fleet, and no request survives a stop
         * of the cluster; kept, it would block a phone in a fleet that has started less often. */
        struct registry_device *is = &to->devices[same.v - 1];
        is->state = DEVICE_STATE_UNREGISTERED;
        is->epoch = was->epoch;
        is->since = index;
        if (proc_id_some(was->owner)) {
            is->epoch++;
        }
    }
}

static void carry_nodes(const struct registry *from, struct registry *to)
{
    for (struct proc_id id = {1}; id.v <= from->topology->procs_n; id.v++) {
        const struct proc_id same = roster_proc(from->topology, id, to->topology);
        if (!proc_id_some(same)) {
            continue;
        }

        struct registry_node *is = &to->nodes[same.v - 1];
        *is = from->nodes[id.v - 1];
        is->up = false;
        memset(is->service_up, 0, sizeof is->service_up);
        to->batches[same.v - 1] = from->batches[id.v - 1];
    }
}

/* Both tables stay sorted. */
static void carry_texts(const struct registry *from, struct registry *to)
{
    const bool any_number = raft_only(from->topology) && raft_only(to->topology);
    for (uint32_t i = 0; i < from->forwards_n; i++) {
        const char *number = VALID_AT(from->forwards, i).number;
        if (device_id_some(topology_number(to->topology, number)) ||
            (any_number && !workload_key_is_forward(number))) {
            to->forwards[to->forwards_n++] = VALID_AT(from->forwards, i);
        }
    }

    to->settings_n = from->settings_n;
    memcpy(to->settings, from->settings, from->settings_n * sizeof from->settings[0]);
}

void registry_carry_over(const struct registry *from, uint64_t index, struct registry *to)
{
    ASSERT(to->applied == 0);
    ASSERT(index > from->applied);

    carry_devices(from, index, to);
    carry_nodes(from, to);
    carry_texts(from, to);

    to->applied = index;
    to->hash = registry_row_hash(to);
}
