/* raft_quest: `rehome sim --raft --bug` and `--find`: search, shrink, and tell the result. */
#ifndef CLUSTER_COMMAND_RAFT_QUEST_H
#define CLUSTER_COMMAND_RAFT_QUEST_H

#include "cluster/command/raft_search.h"

struct raft_quest_ask {
    struct raft_search_ask search; /* without a number of seeds, the search chooses it */
    const char *bug, *goal;        /* as typed; one of them may be NULL */
    bool prints;                   /* only the exercise */
};

/* Returns an outcome, and prints any error. */
int raft_quest(const struct raft_quest_ask *ask);

#endif
