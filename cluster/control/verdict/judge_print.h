/* judge_print: prints a verdict (judge.h) for people. */
#ifndef CLUSTER_CONTROL_VERDICT_JUDGE_PRINT_H
#define CLUSTER_CONTROL_VERDICT_JUDGE_PRINT_H

#include <jansson.h>

/* On stdout: the whole verdict. */
void judge_print(const json_t *verdict);
/* On stdout: the checks that did not pass, the report's path and the summary. */
void judge_print_brief(const json_t *verdict);
/* On stderr: the checks that did not pass, the tally and the report's path. Nothing for NULL. */
void judge_print_short(const json_t *verdict_or_null);
/* On stderr: the tally, in one line. Nothing for NULL. */
void judge_print_line(const json_t *verdict_or_null);

#endif
