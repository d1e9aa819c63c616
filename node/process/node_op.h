/* node_op: a node's answers to operators: its status, lists, and commands. */
#ifndef NODE_PROCESS_NODE_OP_H
#define NODE_PROCESS_NODE_OP_H

#include "node/process/node.h"

void node_op_message(struct node *n, struct proc_id peer, const struct msg *msg);
/* What the node answers when it is asked for its status. */
void node_op_status(const struct node *n, struct msg_op_node_status *ret);
/* Whether it reads one forward or setting, or writes a forward. That waits for the poll at the end
 * of the turn. */
bool node_op_is_batched(const struct msg *msg);
/* The result of an operator's proposal or linearizable read. */
void node_op_result(struct node *n, uint64_t tag, enum reason reason, uint64_t index);
void node_op_read(struct node *n, uint64_t ticket, enum reason reason, uint64_t index);
/* Answer the pending service starts and leadership transfers that have completed or timed out. Call
 * when the registry changes or time passes. */
void node_op_check(struct node *n);
struct instant node_op_deadline(const struct node *n);

#endif
