/* timeouts: how long a link may be silent. A role and its judges take the figure from here. */
#ifndef NODE_BASE_TIMEOUTS_H
#define NODE_BASE_TIMEOUTS_H

#include "node/base/topology.h"

#define TIMEOUTS_OFFER_MS 50 /* between two offers of a call */

static inline int64_t timeouts_mesh_us(const struct topology_timers *t)
{
    return t->mesh_heartbeat.us * t->mesh_misses;
}

static inline int64_t timeouts_private_us(const struct topology_timers *t)
{
    return t->private_heartbeat.us * t->private_misses;
}

static inline int64_t timeouts_jtapi_us(const struct topology_timers *t)
{
    return t->jtapi_heartbeat.us * t->cti_misses;
}

/* A node gives a silent phone one keepalive more than the phone gives the node. */
static inline int64_t timeouts_phone_expiry_us(const struct topology_timers *t)
{
    return t->phone_keepalive.us * ((int64_t)t->phone_misses + 1);
}

#endif
