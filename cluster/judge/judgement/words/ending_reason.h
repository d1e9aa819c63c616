/* ending_reason: why one check kept a run from passing, for a reader who does not know the check.
 *
 *     "check"     its id
 *     "index"     its place in the list `checks`, from 0; several checks may have one id
 *     "text"      what went wrong, to whom and when
 *     "anchor"    the id of the element of the report that has the evidence
 *     "command"   shows the evidence when `--run RUN` is appended; may be ""
 *     "log"       the file in the run's folder that has the evidence; may be ""
 *     "advice"    what to do next; may be "" */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_REASON_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_REASON_H

#include "cluster/judge/judgement/judged.h"

/* Of the run's nth result; a new reference. With `quotes`, the text ends with the last errors of
 * the processes that are down. */
json_t *ending_reason_json(const struct judged *j, size_t nth, bool quotes);

#endif
