/* recording_judge: judges a recorded run, and writes RUN/verdict.json and RUN/report.html. */
#ifndef CLUSTER_WEB_PAGE_RECORDING_JUDGE_H
#define CLUSTER_WEB_PAGE_RECORDING_JUDGE_H

#include "cluster/judge/judgement/recording.h"

#include <jansson.h>

/* Judge RUN_DIR/run.db, which is only read, as judged_make does. `report`: the file to write the
 * report to ("": none is written); NULL: it and the verdict go to RUN_DIR. The JSON verdict is a
 * new reference in *ret_json (may be NULL).
 * Errors   ERR_IO, ERR_VERSION; *ret_verdict is set on success only */
MUST_CHECK enum err recording_judge(const char *run_dir, const struct topology *topology,
                                    judged_older *older, const char *report,
                                    enum verdict *ret_verdict, json_t **ret_json);
/* The second half of that, for a run that is judged already. */
MUST_CHECK enum err recording_judge_write(const struct judged *j, const char *run_dir,
                                          const char *report_or_null, json_t **ret_json);
/* The verdict in a run's folder, as a new reference. NULL if judging again could give another: it
 * is of another release, or the run or this program has changed since. */
json_t *recording_judge_kept(const char *run_dir);

#endif
