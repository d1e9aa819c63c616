/* member_confirm: how a leader confirms that it still leads before it gives an index for a
 * linearizable read. The node that asks chooses the way.
 *
 * By an entry: the leader commits a barrier, which it appends after the request.
 *
 * By a round (ReadIndex; Ongaro's dissertation, 6.4): the leader notes its commit index and asks
 * the voters whether they still follow it. It writes nothing. A round serves all requests that came
 * before it began, and rounds may overlap, so a request never waits for an earlier one.
 *
 * In both ways, a new leader holds a request until it has committed an entry of its own term.
 *
 * For the member only. */
#ifndef NODE_REPLICA_MEMBER_CONFIRM_H
#define NODE_REPLICA_MEMBER_CONFIRM_H

#include "node/replica/member.h"

/* A node, possibly this one, requests the index for its reads. */
void member_confirm_request(struct member *m, struct proc_id from,
                            const struct msg_read_index *request);
/* The result of replica_confirm. */
void member_confirm_barrier(struct member *m, bool ok, uint64_t index);

/* At a voter: a leader asks whether it is still followed. */
void member_confirm_round(struct member *m, struct proc_id from,
                          const struct msg_read_round *round);
void member_confirm_round_answer(struct member *m, struct proc_id from,
                                 const struct msg_read_round_answer *answer);
/* Take up the requests that a new leader has held, begin a round if one is due, and answer the
 * requests that a majority has confirmed. */
void member_confirm_poll(struct member *m);

void member_confirm_link_up(struct member *m);
void member_confirm_link_down(struct member *m, struct proc_id peer);
/* This node has stopped leading: refuse the requests that wait for a round. */
void member_confirm_end(struct member *m);

#endif
