/* slowdown: the factor by which timeouts are stretched. */
#ifndef CLUSTER_CONTROL_HOST_SLOWDOWN_H
#define CLUSTER_CONTROL_HOST_SLOWDOWN_H

#include "node/base/topology.h"

/* The ratio of the topology's election timeout to that of the timer profile `lab`; at least 1. The
 * profile `slow`, for slow machines, has longer elections. */
uint32_t slowdown_of(const struct topology *t);

#endif
