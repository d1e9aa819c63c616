/* replica_change: what becomes of each change of the members, as events.
 *
 * A leader logs that it refuses a change, appends its entry, or commits it; that may be the entry
 * of an earlier leader. Every node logs it if such an entry is overwritten in its log. */
#ifndef NODE_REPLICA_REPLICA_CHANGE_H
#define NODE_REPLICA_REPLICA_CHANGE_H

#include "node/replica/replica.h"

/* `why` must be static. */
void replica_change_refuse(struct replica *r, struct proc_id node, enum membership wanted,
                           enum reason reason, const char *why);
/* Whether this node awaits the commit of an entry for `node`, or its catch-up before one. */
bool replica_change_awaits(const struct replica *r, struct proc_id node);
/* Call it after libraft has handled a message or a change, and after every event. */
void replica_change_notice(struct replica *r);

#endif
