/* raft_json: the object `raft` of a verdict (docs/reference/scenarios.md). */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RAFT_JSON_H
#define CLUSTER_JUDGE_JUDGEMENT_RAFT_JSON_H

#include "cluster/judge/judgement/run_figures.h"

#include <jansson.h>

#define RAFT_JSON_TERMS_MAX 10000 /* of a longer log, only the last entries are listed */

/* A new reference; NULL unless the cluster has only Raft. `steps` are those that the run has
 * stored, and may be NULL. */
json_t *raft_json(const struct run_figures *f, const json_t *steps);
/* What a server was at the end of the run: its role in Raft, "standby", "spare", "down" or
 * "hung". */
const char *raft_json_state(const struct run_figures *f, struct proc_id node);

#endif
