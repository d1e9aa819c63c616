/* registry_carry: translates a registry by name into that of another topology, while the whole
 * cluster is down. */
#ifndef NODE_REGISTRY_REGISTRY_CARRY_H
#define NODE_REGISTRY_REGISTRY_CARRY_H

#include "node/registry/registry.h"

/* Fill the empty registry `to`, as the change at log index `index`, which follows all of `from`.
 *
 * Devices and nodes that the new topology lacks are left out, and so are the forwards of numbers
 * that it lacks; a cluster that stays raft_only may forward any number. No process runs, so every
 * node is down and no device has an owner.
 *
 * Upholds  REG-1, REG-2: an epoch never falls, and rises where a device loses its owner */
void registry_carry_over(const struct registry *from, uint64_t index, struct registry *to);

#endif
