/* handover: a planned switch of the active side. The standby takes all monitors while the active
 * side still works, which is the slow part of a fail-over. Only then does the active side give up.
 *
 *   active:   --operator--> offers --the peer has all monitors--> gives up, with REASON_PLANNED
 *                                  --the peer can no longer take over--> stays active
 *   standby:  --the peer offers--> prepares --the offer ends, the peer is active--> drops them
 *
 * Source: docs/development/protocol/private.md, "Planned switch". */
#ifndef NODE_ROLE_PG_HANDOVER_H
#define NODE_ROLE_PG_HANDOVER_H

#include "node/role/pg/pg.h"

/* Begin a planned switch. Returns why not: REASON_NOT_ACTIVE, or REASON_PEER_LOST if there is no
 * partner that could take over. */
enum reason handover_offer(struct pg *pg);
/* Call with each status of the peer, after duplex_peer_status. */
void handover_peer_status(struct pg *pg, const struct msg_private_status *status);
/* Call off an offer that the peer can no longer take. */
void handover_review(struct pg *pg);

#endif
