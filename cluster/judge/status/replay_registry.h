/* replay_registry: the log of the registry's changes of devices, put together from what all nodes
 * of a recorded run traced.
 *
 * Every node applies the same log; so what one of them traced for an index holds for all of them,
 * and the state of a device at an index is known even if the queried node was down at the time. */
#ifndef CLUSTER_JUDGE_STATUS_REPLAY_REGISTRY_H
#define CLUSTER_JUDGE_STATUS_REPLAY_REGISTRY_H

#include "cluster/judge/check/history/history.h"

struct replay_change {
    struct device_id device;
    uint32_t older; /* the place of the device's change before this one; 0: none */
    uint64_t index;
    uint32_t epoch;
    enum device_state state;
    struct proc_id node;
    int64_t at_us;
};

struct replay_registry {
    uint32_t devices_n;
    struct replay_change *changes; /* each once; the one at index 0 is unused */
    size_t changes_n, changes_room;
    uint32_t *newest; /* by device: its last change by index, epoch and state; 0: none */
};

void replay_registry_init(struct replay_registry *r, uint32_t devices_n);
void replay_registry_deinit(struct replay_registry *r);
/* Any event, in any order and as often as it comes; all but changes of owners are ignored. */
void replay_registry_take(struct replay_registry *r, const struct event *e);
/* The last change of a device (1 to devices_n) up to an index, as it was traced
 * first; NULL: there was none. */
const struct replay_change *replay_registry_at(const struct replay_registry *r,
                                               struct device_id device, uint64_t index);

#endif
