/* workload_request: the workload's single requests: their keys, contents, messages and events. */
#ifndef NODE_PROCESS_WORKLOAD_REQUEST_H
#define NODE_PROCESS_WORKLOAD_REQUEST_H

#include "node/process/workload.h"

/* In the simulation all clients share one link, and the others use lower ids. */
#define WORKLOAD_REQUEST_FIRST_ID (UINT64_C(1) << 60)
#define WORKLOAD_REQUEST_LOAD_KEY WORKLOAD_JUDGED

/* These take a key below WORKLOAD_KEYS. */
bool workload_request_is_forward(uint32_t key);
void workload_request_name(uint32_t key, char ret[NUMBER_LEN]);

/* The next request, which a schedule keeps track of. */
struct workload_request workload_request_next(struct workload *w, uint32_t key);
/* The next request, in a slot of the node. NULL if the node is not connected, or has too many
 * requests of this kind pending. */
struct workload_request *workload_request_add(struct workload *w, struct instant now,
                                              struct proc_id node, uint32_t key, bool writes);
/* Whether one of `nodes` owes an answer about the key. */
bool workload_request_is_pending(const struct workload *w, uint64_t nodes, uint32_t key);

/* Log the request and send it. A write's content is its number, or nothing for a deletion. */
void workload_request_write(struct workload *w, struct proc_id node,
                            const struct workload_request *r);
void workload_request_read(struct workload *w, struct proc_id node,
                           const struct workload_request *r, bool local);
/* Send without logging. */
void workload_request_send(void *workload, struct proc_id node,
                           const struct msg_op_command *command);
/* Log an event about the request. */
void workload_request_trace(const struct workload *w, const struct workload_request *r,
                            struct event e);

#endif
