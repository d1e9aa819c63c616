/* raft_words: an event of Raft as the rest of a sentence that begins with its node's name. */
#ifndef CLUSTER_WEB_LIVE_RAFT_WORDS_H
#define CLUSTER_WEB_LIVE_RAFT_WORDS_H

#include "cluster/judge/figures/raft_fact.h"

#define RAFT_WORDS_LEN RAFT_FACT_LEN

#define RAFT_WORDS_SENTENCE_LEN (NAME_LEN + RAFT_WORDS_LEN)

/* The last raft_state and raft_log of each node; all zero at first. */
struct raft_words {
    int64_t state[PROCS_MAX + 2], term[PROCS_MAX + 2];
    int64_t stored[PROCS_MAX + 2], committed[PROCS_MAX + 2];
};

/* The kinds of events that raft_words_describe reads; the list ends with EVENT_NONE. */
extern const enum event_kind raft_words_kinds[];
/* Pass every event of the nodes, in order. false: this event has no sentence. */
bool raft_words_describe(struct raft_words *w, const struct topology *t, const struct event *e,
                         char ret[RAFT_WORDS_LEN]);

enum raft_words_weight {
    RAFT_WORDS_NONE,
    RAFT_WORDS_MESSAGE, /* a message was sent or received */
    RAFT_WORDS_DETAIL,  /* a log, an index or the way to serve a follower changed */
    RAFT_WORDS_NEWS     /* the rest of raft_words_describe, and changes to messages */
};

/* As raft_words_describe, but a whole sentence, and for every event that the Raft view shows.
 * Faults have none. */
enum raft_words_weight raft_words_sentence(struct raft_words *w, const struct topology *t,
                                           const struct event *e,
                                           char ret[RAFT_WORDS_SENTENCE_LEN]);

#endif
