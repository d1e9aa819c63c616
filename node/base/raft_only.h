/* raft_only: a cluster that consists of its Raft servers, as that of an exercise. It has no group,
 * and so no device, fleet or PG. */
#ifndef NODE_BASE_RAFT_ONLY_H
#define NODE_BASE_RAFT_ONLY_H

#include "node/base/topology.h"

static inline bool raft_only(const struct topology *t)
{
    return t->groups_n == 0 && t->phones_n == 0;
}

#endif
