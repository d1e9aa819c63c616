/* deserted: an active side that no desktop reaches leaves the work to a standby that they do reach.
 *
 * Only the standby sees that desktops are looking for a side, so it tells its peer. The active side
 * stays while it has a link to any fleet or desktop server, as a real CTI server does while it has
 * a client.
 *
 * Source: docs/development/protocol/private.md, "A side that cannot serve". */
#ifndef NODE_ROLE_PG_DESERTED_H
#define NODE_ROLE_PG_DESERTED_H

#include "node/base/topology.h"

struct pg;

struct deserted {
    uint64_t links;           /* the processes whose DESKTOP link is up */
    struct instant report_at; /* a standby sends no report before this */
    struct instant since;     /* an active side's first report without a link; 0: none */
};

void deserted_link(struct pg *pg, struct proc_id peer, bool up);
/* A desktop asks to open at this side. */
void deserted_asked(struct pg *pg);
/* The peer reports that it turns desktops away. Call duplex_step afterwards. */
void deserted_reported(struct pg *pg, uint32_t epoch);

#endif
