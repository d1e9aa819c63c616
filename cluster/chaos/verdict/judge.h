/* judge: turns a cluster's folder or a recorded run into a verdict and a report
 * (cluster/judge/judgement). */
#ifndef CLUSTER_CHAOS_VERDICT_JUDGE_H
#define CLUSTER_CHAOS_VERDICT_JUDGE_H

#include "cluster/judge/judgement/judged.h"
#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>

/* The time up to which a cluster is judged. For a running cluster it is now, returned once all
 * processes have written their events so far; otherwise INT64_MAX, returned at once. */
int64_t judge_until(const struct cluster *c);

/* Tell a run file the clocks of the cluster, and limit it to this life until a moment. */
MUST_CHECK enum err judge_limit(const struct cluster *c, struct runfile *runfile, int64_t until_us);

/* The ledger of what a cluster has recorded until a moment. Prints any error. */
MUST_CHECK int judge_ledger(const struct cluster *c, int64_t until_us, json_t **ret_ledger);

/* Copy what a cluster has recorded until a moment into the folder of a run. */
MUST_CHECK int judge_record(const struct cluster *c, const char *run_folder,
                            const struct runfile_scenario *rehearsal, int64_t until_us);
/* Judge that run by the invariants and the scenario, and write verdict.json and report.html there.
 * Unless it passes, keep the logs too. The verdict is as in docs/reference/chaos.md. */
MUST_CHECK int judge_recorded(const struct cluster *c, const char *run_folder,
                              json_t **ret_verdict);
/* Make a run of all that a cluster has recorded until a moment, and judge it by the invariants. The
 * cluster may be running or stopped. */
MUST_CHECK int judge_cluster(const struct cluster *c, int64_t until_us, json_t **ret_verdict);
/* Make a run of a part that a trim has judged, with a verdict and a report. */
MUST_CHECK int judge_keep_part(const struct cluster *c, struct runfile *part,
                               char ret_folder[WORKDIR_PATH_MAX]);
/* Judge a run's folder again. If the folder cannot be written, the report goes to `out`, else to
 * reports/ in $REHOME_HOME, and if that fails too, there is no report (""). */
MUST_CHECK int judge_again(const char *run_folder, const char *out_or_null, json_t **ret_verdict);
/* As judge_again, but writes nothing; free the result with judged_free. */
MUST_CHECK int judge_open(const char *run_folder, struct topology *ret_topology,
                          struct judged *ret);
/* Load some events of a run's folder, without judging them; free the result with load_free. */
MUST_CHECK int judge_load(const char *run_folder, const struct event_choice *choice,
                          struct topology *ret_topology, struct load *ret);

/* Copy a file. Prints any error. */
MUST_CHECK int judge_copy(const char *from, const char *to);

/* The exit code for a verdict: 0 for pass, 1 for fail, 3 for inconclusive. */
int judge_outcome(const json_t *verdict);

#endif
