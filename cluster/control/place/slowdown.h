/* slowdown: how long is waited for others. */
#ifndef CLUSTER_CONTROL_PLACE_SLOWDOWN_H
#define CLUSTER_CONTROL_PLACE_SLOWDOWN_H

#include "node/base/topology.h"

/* By how much more than in lab everybody has to be waited for: the profile slow is for machines
 * that are, and its elections take as much longer. */
uint32_t slowdown_of(const struct topology *t);

#endif
