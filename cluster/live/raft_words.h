/* raft_words: an event of Raft as the rest of a sentence that begins with its node's name. */
#ifndef CLUSTER_LIVE_RAFT_WORDS_H
#define CLUSTER_LIVE_RAFT_WORDS_H

#include "node/base/event.h"
#include "node/base/members.h"

#define RAFT_WORDS_LEN (3 * MEMBERS_NAMES_LEN)

/* The last raft_state of each node; all zero at first. */
struct raft_words {
    int64_t state[PROCS_MAX + 2], term[PROCS_MAX + 2];
};

/* Pass every event of the nodes, in order. false: this event has no sentence. */
bool raft_words_describe(struct raft_words *w, const struct topology *t, const struct event *e,
                         char ret[RAFT_WORDS_LEN]);

#endif
