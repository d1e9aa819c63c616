/* user_output: cuts what a user's program writes into lines of plain text, each with its time.
 *
 * The lines end up in a terminal, in HTML and in XML, so they hold valid UTF-8 without escape
 * sequences or control characters. */
#ifndef CLUSTER_LAB_PROGRAM_USER_OUTPUT_H
#define CLUSTER_LAB_PROGRAM_USER_OUTPUT_H

#include <stdint.h>
#include <stdio.h>

#define USER_OUTPUT_LINE_LEN  400 /* with its NUL; the rest of a longer line is dropped */
#define USER_OUTPUT_LINES_MAX 50000

/* Zeroed at first, but for `out`. */
struct user_output {
    FILE *out;        /* gets "AT_US TEXT\n" for each line that is not empty */
    uint64_t lines_n; /* beyond USER_OUTPUT_LINES_MAX only the last one is written */

    /* The remaining fields are private. */
    char line[USER_OUTPUT_LINE_LEN], last[USER_OUTPUT_LINE_LEN];
    size_t line_n;
    int64_t line_us, last_us;
};

void user_output_take(struct user_output *o, const char *bytes, size_t n, int64_t at_us);
/* The program has ended: write what is held back. */
void user_output_end(struct user_output *o);
/* Make any text plain, in place. */
void user_output_clean(char *text);

#endif
