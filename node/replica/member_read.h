/* member_read: the linearizable reads of the local roles. The node asks the leader for an index
 * (member_confirm.h), and allows a read when it has applied that. Only the member calls it. */
#ifndef NODE_REPLICA_MEMBER_READ_H
#define NODE_REPLICA_MEMBER_READ_H

#include "node/replica/member.h"

/* The nth pending read; 0 is the oldest. */
const struct member_read_item *member_read_at(const struct member *m, uint32_t nth);

/* Ask the leader about the reads that are new, or whose answer is overdue. */
void member_read_send(struct member *m, struct instant now);
/* The node that was asked is gone or does not lead: ask again. */
void member_read_resend(struct member *m, struct instant at);
void member_read_answer(struct member *m, const struct msg_read_index_answer *answer);
/* Allow the reads whose index is applied, and give up those that are too old. */
void member_read_deliver(struct member *m, struct instant now);
struct instant member_read_deadline(const struct member *m);

#endif
