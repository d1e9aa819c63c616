/* ending: what a run says at its end. The terminal, the report, the live page and JUnit show these
 * sentences in this order after the verdict, and compose none of their own.
 *
 *     "reasons"    why the run is no pass (ending_reason.h); the user's judges come first
 *     "also"       which further checks failed or decided; may be ""
 *     "programs"   a sentence for each of the user's programs and CTI clients
 *     "cost"       what the faults cost (summary.h)
 *     "brief"      the same without the figures, for a view that has "lines" or tiles
 *     "lines"      those figures (ending_lines.h)
 *     "tiles"      the same for a page (ending_tiles.h); may be empty
 *     "raft"       only of a cluster that has only Raft: what happened there (ending_raft.h)
 *     "never"      what the run did not exercise; may be "", as it is for a lesson
 *     "checks"     all checks in one line; "passed" and "counted" are its first two numbers
 *     "lesson"     only of a lesson: its checks (ending_lesson.h), which stand in for the cost
 *
 * It does not name the folder of the run, which may be copied elsewhere. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_H

#include "cluster/judge/judgement/judged.h"

#define ENDING_REASONS_MAX 3

/* The object `ending` of a verdict, a new reference. */
json_t *ending_json(const struct judged *j);
/* Whether the usual ending of this scenario shows "never". Only random faults are meant to exercise
 * everything. */
bool ending_tells_never(const char *scenario);

#endif
