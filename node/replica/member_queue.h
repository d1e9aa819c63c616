/* member_queue: the pending commands of the local roles. Only the member calls it. */
#ifndef NODE_REPLICA_MEMBER_QUEUE_H
#define NODE_REPLICA_MEMBER_QUEUE_H

#include "node/replica/member.h"

#define MEMBER_FLIGHT_MAX (16 * MAX_command) /* commands in flight at once */
/* After NOT_LEADER, wait this long before resending the batch to the presumed leader. */
#define MEMBER_NOT_LEADER_WAIT_MS 10

void member_queue_init(struct member *m);
MUST_CHECK enum err member_queue_add(struct member *m, struct instant now,
                                     const struct msg_command *command, uint64_t tag,
                                     bool internal);
/* Handle the answer to a batch in flight, from the leader or (`own_log`) from the local registry.
 * Answers to other batches are ignored. */
void member_queue_answer(struct member *m, const struct msg_proposed *proposed, bool own_log);
/* The node to which the batches were sent is gone or does not lead: resend them at `at`. */
void member_queue_resend(struct member *m, struct instant at);

/* Deliver the results that are answered and applied locally. */
void member_queue_deliver(struct member *m, struct instant now);
/* Form the next batch and send it, or resend a batch that is due. */
void member_queue_send(struct member *m, struct instant now);
/* Give up on requests that are too old. */
void member_queue_tick(struct member *m, struct instant now);
struct instant member_queue_deadline(const struct member *m);

#endif
