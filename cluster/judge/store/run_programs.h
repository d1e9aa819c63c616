/* run_programs: what a run keeps of the user's programs (--with, --judge). Nothing here runs one.
 *
 * The run file has {"with": [PROGRAM, …], "judges": [PROGRAM, …]}, where a PROGRAM is
 *
 *     {"command", "began_us", "ended_us", "exit", "stopped", "lines_n",
 *      "lines": [[AT_US, TEXT], …]}
 *
 * The file may come from anyone, so a reader expects any JSON. */
#ifndef CLUSTER_JUDGE_STORE_RUN_PROGRAMS_H
#define CLUSTER_JUDGE_STORE_RUN_PROGRAMS_H

#include "cluster/judge/check/history/verdict.h"

#include <jansson.h>

#define RUN_PROGRAMS_CHECK "USER-" /* a judge's id is this and its number, from 1 */

/* The texts are borrowed from the JSON. */
struct program {
    const char *command;
    int64_t began_us, ended_us;
    int exit;         /* 128 plus the signal, if one killed it */
    bool stopped;     /* it did not end by itself */
    uint64_t lines_n; /* that it wrote; `lines` may lack some before the last */
    const json_t *lines;
};

struct program_line {
    int64_t at_us;
    const char *text;
};

/* The nth of the list "with" or "judges"; false if there are fewer. `stored` may be NULL. */
bool run_programs_at(const json_t *stored, const char *list, size_t nth, struct program *ret);
/* The text is "" beyond the last line. */
struct program_line run_programs_line(const struct program *p, size_t nth);
const char *run_programs_last_line(const struct program *p);
/* Whether the shell says by this exit code that it could not find or execute a command. */
static inline bool run_programs_is_unstarted(int exit)
{
    return exit == 126 || exit == 127;
}
/* The check that the nth judge has made; false if there are fewer. */
bool run_programs_check(const json_t *stored, size_t nth, struct check_result *ret);
/* The list `programs` of a verdict, a new reference. */
json_t *run_programs_json(const json_t *stored);

#endif
