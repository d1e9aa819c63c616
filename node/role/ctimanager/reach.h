/* reach: how much of the cluster a PG side reaches through this CTI Manager, which is its weight.
 *
 * A device of the side's pair counts while its owner is this node, or one that the local
 * CallManager has a session with. A route point also counts while nobody holds it, because the side
 * could take it; a pair without agents has no other weight. None counts at a stranded node, which
 * cannot route, and whose replica may be out of date. The count is sent to the side when it has
 * changed, at most every REACH_EVERY_MS.
 *
 * Source: docs/development/protocol/private.md, "Side weight". */
#ifndef NODE_ROLE_CTIMANAGER_REACH_H
#define NODE_ROLE_CTIMANAGER_REACH_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define REACH_EVERY_MS 200

struct ctimanager;
struct provider;

/* The local CallManager's session with `node` came up or went down. */
void reach_session(struct ctimanager *m, struct instant now, struct proc_id node, bool up);
/* Whether the node is stranded (node/replica/member_standing.h). */
void reach_standing(struct ctimanager *m, struct instant now, bool stranded);
/* Schedule a recount, because devices may have changed owner. */
void reach_changed(struct ctimanager *m, struct instant now);
/* Send a newly opened provider its first count. */
void reach_opened(struct ctimanager *m, struct provider *p);
/* Forget all sessions, because the local CallManager has gone or come. */
void reach_forget(struct ctimanager *m);
void reach_tick(struct ctimanager *m, struct instant now);

#endif
