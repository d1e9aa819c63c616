/* member_standing: whether a node's lease can be relied on, judged over more than an election.
 *
 * A node is steady once it has held its lease for topology_register_wait without a break. It is
 * stranded once it has lacked the lease for as long in all since it was last steady, so a lease
 * that comes and goes strands it too. In between, as during an ordinary election, it is neither.
 *
 * Source: docs/development/adr/0005-minority-refuses.md. */
#ifndef NODE_REPLICA_MEMBER_STANDING_H
#define NODE_REPLICA_MEMBER_STANDING_H

#include "node/base/topology.h"

struct member;

struct member_standing {
    struct instant looked;
    struct duration held;   /* without a break */
    struct duration lacked; /* since the node was last steady */
    bool steady, stranded;
};

/* Call at each poll, before `m->leased` is brought up to date. */
void member_standing_update(struct member *m, struct instant now);

#endif
