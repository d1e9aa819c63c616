/* raft_show: a node's Raft state, for the commands that show it. */
#ifndef CLUSTER_LAB_QUERY_RAFT_SHOW_H
#define CLUSTER_LAB_QUERY_RAFT_SHOW_H

#include "cluster/judge/status/cluster_status.h"

#include <jansson.h>

#define RAFT_SHOW_HASH_LEN 17

const char *raft_show_word(const struct cluster_status_proc *p);
/* The same for a table, which has no other place to show that a node abstains. */
const char *raft_show_cell(const struct cluster_status_proc *p);
uint64_t raft_show_trails(const struct cluster_status *s, const struct cluster_status_proc *p);
/* The last index on the node's disk; -1: unknown, as in a recorded run. */
int64_t raft_show_stored(const struct cluster_status *s, const struct cluster_status_proc *p);
/* The state's hash at the applied index; NULL: the recording has none for that index. */
const char *raft_show_hash(const struct cluster_status *s, const struct cluster_status_proc *p,
                           char ret_hash[RAFT_SHOW_HASH_LEN]);
/* A node's `raft` object in the JSON output. */
json_t *raft_show_json(const struct cluster_status *s, const struct cluster_status_proc *p);
enum membership raft_show_membership(const struct cluster_status *s,
                                     const struct cluster_status_proc *p);
/* The leader's replication progress for this follower; NULL if there is none. */
const struct msg_op_follower *raft_show_progress(const struct cluster_status *s,
                                                 const struct cluster_status_proc *p);

#endif
