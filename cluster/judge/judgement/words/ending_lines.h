/* ending_lines: what the faults cost, in a short line for each tile of the report. A usual line
 * fits 80 columns behind its label. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_LINES_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_LINES_H

#include "cluster/judge/judgement/judged.h"

/* A new object with those of "phones", "agents", "callers", "records" and "stalls" that the run
 * has; empty if it had no fault. */
json_t *ending_lines_json(const struct judged *j);

#endif
