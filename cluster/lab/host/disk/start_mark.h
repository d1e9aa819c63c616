/* start_mark: the test whether a folder is the one that its process last left.
 *
 * Before a node, a PG side or a controller side starts, the command draws a random mark. It writes
 * the mark into the process's folder, into a node's Raft folder, and into clusters/NAME/marks.json.
 * It does so again when it has stopped the process, because a copy may have been taken meanwhile.
 * Any copy thus has another mark as soon as the process has run without it.
 *
 * marks.json also remembers earlier marks. They tell an older state of the folder, whose records
 * belong to this cluster's history, from a state that the cluster has abandoned by going back. */
#ifndef CLUSTER_LAB_HOST_DISK_START_MARK_H
#define CLUSTER_LAB_HOST_DISK_START_MARK_H

#include "cluster/lab/host/workdir/workdir.h"
#include "node/runtime/raft/raft_start.h"

#include <jansson.h>

#define START_MARK_FILE   RAFT_START_FILE
#define START_MARK_OF_LOG "raft/" START_MARK_FILE
#define START_MARK_LEN    RAFT_START_LEN
#define START_MARK_LIST   "marks.json"

enum start_mark {
    START_MARK_NEVER, /* the process has not been marked yet, so any folder is adopted */
    START_MARK_VALID,
    START_MARK_EARLIER,
    START_MARK_MISSING,
    START_MARK_UNKNOWN, /* this cluster does not remember having drawn it */
};

/* Read marks.json, which need not exist. The caller frees `*ret_list`, which is NULL after an
 * error. Prints any error. */
MUST_CHECK int start_mark_load(const struct cluster *c, json_t **ret_list);
/* The same without a message; NULL after an error. */
json_t *start_mark_peek(const struct cluster *c);
/* What a mark in the folder of this process means. `mark` is empty if the folder has none. */
enum start_mark start_mark_judge(const json_t *list_or_null, const char *name, const char *mark);

/* Give these processes one new mark. The caller has made sure that their folders are their own. The
 * marks before it stay valid, except for the processes in `run`: those are about to start, or have
 * run until now. Prints any error, after which the folders are still valid. */
MUST_CHECK int start_mark_renew(const struct cluster *c, uint64_t procs, uint64_t run);
/* Make `mark` the valid one of all these processes at once. Prints any error. */
MUST_CHECK int start_mark_accept(const struct cluster *c, uint64_t procs, const char *mark);
/* Drop the marks of a process that has left the topology. Prints any error. */
MUST_CHECK int start_mark_forget(const struct cluster *c, const char *name);

#endif
