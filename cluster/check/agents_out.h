/* agents_out: an agent whose phone loses its server is logged out and takes no calls until it is
 * back: a contact centre's most expensive time. An agent in a call counts as out from the
 * hang-up. */
#ifndef CLUSTER_CHECK_AGENTS_OUT_H
#define CLUSTER_CHECK_AGENTS_OUT_H

#include "cluster/check/history.h"

struct agents_out {
    uint32_t agents;  /* that were logged out at least once */
    int64_t longest;  /* single logout, in microseconds; to the end if the agent never returned */
    int64_t together; /* of all */
};

struct agents_out agents_out_find(const struct history *h);

#endif
