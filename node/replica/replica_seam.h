/* replica_seam: intercepts libraft's incoming and outgoing messages, and works around bugs of
 * libraft 0.22.1. For this folder only. */
#ifndef NODE_REPLICA_REPLICA_SEAM_H
#define NODE_REPLICA_REPLICA_SEAM_H

#include "node/replica/replica.h"

/* Put the seam between libraft and the raft_io of the replica's configuration: once, after
 * raft_init. */
void replica_seam_join(struct replica *r);
/* Make a follower forget its leader until it hears one, so that it grants pre-votes. */
void replica_seam_forget_leader(struct replica *r);
/* Fire an election timer that has expired between two ticks. Returns when to call again. */
struct instant replica_seam_timer(struct replica *r, struct instant now);
/* Expire the election timeout now: a follower or a candidate asks for pre-votes. */
void replica_seam_campaign(struct replica *r);
/* Send a leader's extra heartbeat to a follower whose log agrees up to `match`. */
void replica_seam_heartbeat(struct replica *r, struct proc_id to, uint64_t match);
/* The term of an entry; 0 if it is compacted or beyond the end of the log. */
uint64_t replica_seam_term_at(const struct replica *r, uint64_t index);
/* Whether a current leader sends entries that differ from those which this node has committed. */
bool replica_seam_contradicts(const struct replica *r, const struct raft_message *message);
/* The term of the last entry of libraft's in-memory log; 0: the log is empty. */
uint64_t replica_seam_last_term(const struct replica *r);

/* Call this during the start, as soon as it cannot fail any more: libraft's way out of a failed one
 * needs the entries as they were loaded. */
void replica_seam_own_loaded(struct replica *r);

#endif
