/* slowdown: the factor by which timeouts are stretched. */
#ifndef CLUSTER_CONTROL_PLACE_SLOWDOWN_H
#define CLUSTER_CONTROL_PLACE_SLOWDOWN_H

#include "node/base/topology.h"

/* The factor relative to the profile lab. The profile slow is for slow machines, and its elections
 * take longer by the same factor. */
uint32_t slowdown_of(const struct topology *t);

#endif
