/* sim_message: libraft's messages as bytes. They omit the sender, which the connection
 * identifies. */
#ifndef CLUSTER_SIM_SIM_MESSAGE_H
#define CLUSTER_SIM_SIM_MESSAGE_H

#include "cluster/sim/sim_bytes.h"
#include "node/base/err.h"
#include "node/base/event.h"

struct raft_message;

#define SIM_MESSAGE_ADDRESS_LEN 64

/* Encode a message into `b`, replacing its content. `address` is the sender's. */
void sim_message_encode(struct sim_bytes *b, const char *address,
                        const struct raft_message *message);
/* Decode a message, except for its server_id. Pass it to libraft's recv callback, which frees its
 * memory. Its server_address points to `ret_address`.
 *
 * Errors   ERR_CORRUPT: the bytes are not from sim_message_encode; nothing is allocated */
MUST_CHECK enum err sim_message_decode(const uint8_t *bytes, size_t len,
                                       char ret_address[SIM_MESSAGE_ADDRESS_LEN],
                                       struct raft_message *ret_message);

/* Write a message's type and fields as the text of an event, and its term as value2:
 * "append prev=6 prev_term=2 entries=1 commit=6". The bytes must come from sim_message_encode. */
void sim_message_describe(const uint8_t *bytes, size_t len, struct event *e);
/* Free a decoded message that is not passed to libraft. */
void sim_message_free(struct raft_message *message);

#endif
