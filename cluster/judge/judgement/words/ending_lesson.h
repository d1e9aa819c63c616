/* ending_lesson: a lesson that was played to its claim ends with that claim and its own checks. The
 * invariants still count for the verdict, but appear only if they spoil it. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_LESSON_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_LESSON_H

#include "cluster/judge/judgement/judged.h"

/* Whether the ending leaves a result out; false in any other run. */
bool ending_lesson_omits(const struct judged *j, const struct check_result *r);
/* The object `lesson` of an ending, a new reference; NULL for any other run.
 *
 *     "checks"     [{"id", "title", "verdict", "observed"}], the claim first
 *     "intended"   true: the run failed, and only in checks that the lesson breaks on purpose
 *     "note"       a sentence that says so, or what a recovery gave up; may be "" */
json_t *ending_lesson_json(const struct judged *j);

#endif
