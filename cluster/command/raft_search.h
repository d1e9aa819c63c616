/* raft_search: what `rehome sim --raft` prints of the search of Raft (cluster/chaos/search). Each
 * function returns an outcome, and prints any error. */
#ifndef CLUSTER_COMMAND_RAFT_SEARCH_H
#define CLUSTER_COMMAND_RAFT_SEARCH_H

#include "cluster/chaos/verdict/judge_print.h"

#include <stdint.h>

struct raft_search_ask {
    uint64_t first, n; /* the seeds */
    uint32_t jobs;
    const char *plant; /* for the commands that it suggests; NULL: no bug is planted */
    struct judge_print_form form;
    bool json, quiet;
};

int raft_search_range(const struct raft_search_ask *ask);
/* Print the trial of the first seed as an exercise file, or the shortest that fails like it. */
int raft_search_print(const struct raft_search_ask *ask, bool shrinks);
/* Find that shortest exercise, play it, and print its answer. */
int raft_search_shrink(const struct raft_search_ask *ask);

#endif
