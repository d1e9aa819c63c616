/* fleet_takeover: a fleet moves its devices from a stranded node to one that offers to take them
 * (node/role/callmanager/takeover.h). */
#ifndef NODE_PROCESS_FLEET_TAKEOVER_H
#define NODE_PROCESS_FLEET_TAKEOVER_H

#include "node/process/fleet.h"

/* `node` says that it is stranded: ask the other nodes. */
void fleet_takeover_ask(struct fleet *f, struct proc_id node);
/* `backup` can serve the devices of `node`. */
void fleet_takeover_offered(struct fleet *f, struct proc_id backup, struct proc_id node);

#endif
