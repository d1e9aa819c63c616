/* judge_print: prints the ending of a run from its verdict
 * (cluster/judge/judgement/words/ending.h). */
#ifndef CLUSTER_CHAOS_VERDICT_JUDGE_PRINT_H
#define CLUSTER_CHAOS_VERDICT_JUDGE_PRINT_H

#include <jansson.h>
#include <stdio.h>

#define JUDGE_PRINT_TALLY_LEN  48
#define JUDGE_PRINT_ALL_CHECKS "list every check with its cases, and all figures"

struct judge_print_form {
    bool all_checks; /* add the table of the checks, and the figures */
    bool last_line;  /* end with judge_print_line */
    bool is_shrunk;  /* do not propose `rehome shrink` */
};

/* The ending on stdout. */
void judge_print(const json_t *verdict, struct judge_print_form form);
/* The ending in its usual form. */
void judge_print_ending(FILE *out, const json_t *verdict);
/* The same without its last lines, which lead to the run and its report. */
void judge_print_sentences(FILE *out, const json_t *verdict);
/* One of its reasons, with the evidence and the advice. */
void judge_print_reason(FILE *out, const json_t *verdict, const json_t *reason);
/* The line that proposes `rehome shrink`, if the run has failed. A lesson fails on purpose. */
void judge_print_shrink(FILE *out, const json_t *verdict);
/* "subscriber-fails: pass, 38 of 38 checks passed" */
void judge_print_line(FILE *out, const json_t *verdict);

/* For a list of runs: "38 of 38 checks passed", and the main reason, which is NULL for a pass. */
const char *judge_print_tally(const json_t *verdict, char ret[JUDGE_PRINT_TALLY_LEN]);
const json_t *judge_print_first_reason(const json_t *verdict);

#endif
