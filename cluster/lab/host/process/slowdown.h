/* slowdown: the factor by which timeouts are stretched. */
#ifndef CLUSTER_LAB_HOST_PROCESS_SLOWDOWN_H
#define CLUSTER_LAB_HOST_PROCESS_SLOWDOWN_H

#include "node/base/topology.h"

/* How many times longer elections take than in the profile `lab`; at least 1. The profile `slow`,
 * for slow machines, keeps its factor if a site shortens them. */
uint32_t slowdown_of(const struct topology *t);

#endif
