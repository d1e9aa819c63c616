/* fault_moment: finds in a cluster's events the moments that a fault can be aimed at.
 *
 *     vote        a node has granted its vote to a candidate
 *     election    a node has won an election
 *     snapshot    a node has begun to take a snapshot
 *     install     a node has installed the leader's snapshot
 *     pg_switch   a PG side has got the grant, and begins to take its monitors */
#ifndef CLUSTER_CHAOS_RUNNER_FAULT_MOMENT_H
#define CLUSTER_CHAOS_RUNNER_FAULT_MOMENT_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/base/event.h"

struct fault_moment {
    enum scenario_moment kind;
    struct proc_id subject; /* the node or side of the list above */
};

/* All zero at first. */
struct fault_moment_finder {
    uint32_t granted[PROCS_MAX + 1]; /* by PG side: the epoch of its last grant */
};

/* Call for all events, in order. Most are of the kind SCENARIO_MOMENT_NONE. */
struct fault_moment fault_moment_find(struct fault_moment_finder *f, const struct event *e);

#endif
