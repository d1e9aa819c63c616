/* all_nodes: the target `all:nodes` in a list of faults, which stands for a fault at every node.
 * For the fault `slow` it stands for the links between the nodes. */
#ifndef CLUSTER_CHAOS_SCENARIO_ALL_NODES_H
#define CLUSTER_CHAOS_SCENARIO_ALL_NODES_H

#include "cluster/chaos/scenario/scenario.h"

#define ALL_NODES "all:nodes"

/* Whether the names of all nodes fit into the `sides` of a fault. */
bool all_nodes_fit(const struct topology *t);
/* Give `copy` a list of faults of its own, in which such faults are spelt out. If there are any,
 * it may lose the quorum. The caller frees the list. */
void all_nodes_expand(const struct scenario *s, const struct topology *t, struct scenario *copy);

#endif
