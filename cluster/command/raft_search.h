/* raft_search: what `rehome sim --raft` prints of the search of Raft (cluster/chaos/search). Each
 * function returns an outcome, and prints any error. */
#ifndef CLUSTER_COMMAND_RAFT_SEARCH_H
#define CLUSTER_COMMAND_RAFT_SEARCH_H

#include "cluster/chaos/search/trial.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/seed_range.h"

#include <stdint.h>

struct raft_search_ask {
    uint64_t first, n; /* the seeds */
    uint32_t jobs;
    const char *plant; /* for the commands that it suggests; NULL: no bug is planted */
    struct judge_print_form form;
    bool json, quiet;
};

/* `range` has the seeds and the folders, and is not open yet. */
int raft_search_range(const struct raft_search_ask *ask, struct seed_range *range);
/* Print the trial of the first seed as an exercise file, or the shortest that fails like it. */
int raft_search_print(const struct raft_search_ask *ask, bool shrinks);
/* Find that shortest exercise, play it, and print its answer. */
int raft_search_shrink(const struct raft_search_ask *ask);

/* -- Also for raft_quest. -- */

/* Print the trial as --print does. */
void raft_search_put_file(const struct trial *t);
/* Save the trial in the folder of a new run. With a place for the verdict, also play it there; that
 * run becomes the latest. */
MUST_CHECK int raft_search_keep(const char *name, const struct trial *t,
                                char ret_path[SCENARIO_PATH_LEN], json_t **ret_verdict_or_null);
/* Print the command that shows a saved trial in the browser. */
void raft_search_put_watch(const char *path);

#endif
