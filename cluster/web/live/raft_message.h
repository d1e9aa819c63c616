/* raft_message: reads a Raft message from the text of its events, which sim_message_describe
 * writes: "append prev=6 prev_term=2 entries=1 commit=6". */
#ifndef CLUSTER_WEB_LIVE_RAFT_MESSAGE_H
#define CLUSTER_WEB_LIVE_RAFT_MESSAGE_H

#include <jansson.h>
#include <stddef.h>

/* What the message is, as the object of a sentence: "entry 7", "a heartbeat". */
void raft_message_words(const char *text, char *ret, size_t size);
/* A new object with the keys type, text and fields. */
json_t *raft_message_json(const char *text);

#endif
