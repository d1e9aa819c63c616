/* roster: what the ids in the nodes' stored state stand for.
 *
 * An id is a position in the topology, so stored state is valid only under the roster with which it
 * was written (docs/development/adr/0029-state-is-carried-by-name.md). */
#ifndef NODE_BASE_ROSTER_H
#define NODE_BASE_ROSTER_H

#include "node/base/topology.h"

/* A hash of the nodes in their order, the publisher, and the devices in their order, each with its
 * kind, name, number and fleet. It is stored, so its definition must never change. */
uint64_t roster_hash(const struct topology *t);

/* The process of `to` with exactly the name and the kind that `id` has in `from`; none if there is
 * none. */
struct proc_id roster_proc(const struct topology *from, struct proc_id id,
                           const struct topology *to);
/* The same for a device. */
struct device_id roster_device(const struct topology *from, struct device_id id,
                               const struct topology *to);

#endif
