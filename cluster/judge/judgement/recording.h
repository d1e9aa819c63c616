/* recording: from the folder of a cluster to a run file, RUN/run.db, and from there to a judged
 * run. cluster/web/page/recording_judge.h writes its verdict and its report. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RECORDING_H
#define CLUSTER_JUDGE_JUDGEMENT_RECORDING_H

#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/store/runfile.h"

#define RECORDING_LOGS    "process-logs" /* NAME.log of each process, if the run did not pass */
#define RECORDING_REPORT  "report.html"
#define RECORDING_VERDICT "verdict.json"

/* Merge what the processes wrote below `cluster_dir` into RUN_DIR/run.db (both folders exist), and
 * store `rehearsal` there. Call it repeatedly while the cluster runs, and once after the end.
 * Errors: ERR_IO, ERR_VERSION. */
MUST_CHECK enum err recording_collect(const char *run_dir, const char *cluster_dir,
                                      const struct topology *topology,
                                      const struct runfile_scenario *rehearsal);
/* Limit the run to from_us..until_us, on the clock of the fleet's machine: anything recorded
 * earlier or later is not judged, and not shown. Use it for a cluster that was restarted, was
 * stopped, or is still running, where events not yet written would appear to be missing.
 * Errors   ERR_IO, ERR_VERSION */
MUST_CHECK enum err recording_limit(const char *run_dir, const struct topology *topology,
                                    int64_t from_us, int64_t until_us);
/* Store what the user's programs did (run_programs.h) in the run. Errors: ERR_IO, ERR_VERSION. */
MUST_CHECK enum err recording_programs(const char *run_dir, const struct topology *topology,
                                       const json_t *programs);
/* judged_make of RUN_DIR/run.db; nothing is written. */
MUST_CHECK enum err recording_open(const char *run_dir, const struct topology *topology,
                                   judged_older *older, struct judged *ret);

#endif
