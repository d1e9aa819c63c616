/* ged188_precall: announces a routed call before it reaches its agent. */
#ifndef NODE_EDGE_GED188_GED188_PRECALL_H
#define NODE_EDGE_GED188_GED188_PRECALL_H

#include "node/edge/ged188/ged188_server.h"

/* Take the route for which the topology's nth agent is reserved; it has no call if the agent is
 * not. A new route is announced, and an earlier one whose call never arrived is withdrawn. */
void ged188_precall_set(struct ged188_server *s, uint32_t nth, const struct ged188_route *route);
/* The phone of the agent that waits for this call; none if no agent of this pair does. */
struct device_id ged188_precall_phone(const struct ged188_server *s, struct call_id call);

#endif
