/* raft_entries: what each entry of the final logs is, and which servers have it on their disks. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RAFT_ENTRIES_H
#define CLUSTER_JUDGE_JUDGEMENT_RAFT_ENTRIES_H

#include "cluster/judge/judgement/run_figures.h"

#include <jansson.h>

#define RAFT_ENTRIES_MAX 1000 /* of a longer log, only the last are listed */

/* The list `entries` of the object `raft`, by index and term. A new reference. The figures must
 * have a story. */
json_t *raft_entries_json(const struct run_figures *f);

#endif
