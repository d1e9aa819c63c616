/* replica_members: the members according to this node's log, and how a leader changes them.
 *
 * One node changes at a time (Ongaro's thesis, 4.1), along spare, standby, voter. The leader keeps
 * no plan: each call takes the next step from what the log says, so any later leader can finish the
 * change. */
#ifndef NODE_REPLICA_REPLICA_MEMBERS_H
#define NODE_REPLICA_REPLICA_MEMBERS_H

#include "node/replica/replica.h"

struct members replica_members_in(const struct raft_configuration *configuration);
/* The members according to the newest membership entry, committed or not. */
struct members replica_members(const struct replica *r);
/* The index of that entry if it is known to be committed; else 0. */
uint64_t replica_members_committed(const struct replica *r);
/* This node's membership, from its log or a leader's later message. */
enum membership replica_members_own(const struct replica *r);
/* Whether that may be a past membership: the log lacks committed entries, and no leader has
 * dismissed this node. */
bool replica_members_may_be_past(const struct replica *r);
/* Whether it takes no part in elections: it abstains (replica_rejoin.h), or is a spare. */
bool replica_members_stays_out(const struct replica *r);
/* A leader says that the committed entry `index` leaves this node out. The claim is ignored while
 * this node hears a different leader. */
void replica_members_dismiss(struct replica *r, struct proc_id by, uint64_t index);

/* Move a node one step towards a membership. `*ret_why` explains every result but NONE.
 *
 * Returns  NONE         it has that membership, and the entry is committed
 *          BUSY         ask again, perhaps another leader
 *          FULL         it is a standby, and members_limit nodes vote already
 *          NO_QUORUM    too few of the remaining voters answer; nothing has changed
 *          BAD_REQUEST  the site cannot do without it; nothing has changed */
enum reason replica_members_step(struct replica *r, struct proc_id node, enum membership wanted,
                                 const char **ret_why);
/* After every event: trace a change. */
void replica_members_notice(struct replica *r);

/* For replica_seam.c: correct an outgoing message, and pass an incoming one to libraft. */
void replica_members_send(const struct replica *r, struct raft_message *message);
void replica_members_receive(struct replica *r, struct raft_message *message);

#endif
