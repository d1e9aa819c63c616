/* takeover: how the devices of a node without a lease find one that can serve them.
 *
 *   stranded node --station_stranded--> fleet --station_stranded--> the other nodes
 *                                       fleet <--station_takeover-- each one that is steady
 *
 * The question goes through the fleet, because the nodes may not reach each other, and because the
 * answer then proves that the devices reach the other node. The stranded node also asks over SDL,
 * to learn whether it should give up its route points and SIP phones, which no fleet moves.
 *
 * Source: docs/development/protocol/station.md, "Leaving a node without a lease". */
#ifndef NODE_ROLE_CALLMANAGER_TAKEOVER_H
#define NODE_ROLE_CALLMANAGER_TAKEOVER_H

#include "node/base/time.h"
#include "proto/msg.h"

struct callmanager;

/* The standing of the node's lease (node/replica/member_standing.h). Call it at each poll. */
void takeover_standing(struct callmanager *cm, struct instant now, bool stranded, bool steady);
/* Another node is stranded. */
void takeover_asked(struct callmanager *cm, enum link link, struct proc_id peer,
                    const struct msg_station_stranded *m);
/* `backup` has answered our own notice. */
void takeover_offered(struct callmanager *cm, struct proc_id backup);

#endif
