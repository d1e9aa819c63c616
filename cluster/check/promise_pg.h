/* promise_pg: promises about which side of a PG pair loses, takes or keeps control. */
#ifndef CLUSTER_CHECK_PROMISE_PG_H
#define CLUSTER_CHECK_PROMISE_PG_H

#include "cluster/check/check.h"

/* How many monitors an active side of the pair has to have, by the topology. */
uint64_t promise_pg_monitors(const struct history *h, uint32_t pair);

#endif
