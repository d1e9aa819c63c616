/* verdict_output: the shared options and final output of the commands that give a verdict. */
#ifndef CLUSTER_COMMAND_VERDICT_OUTPUT_H
#define CLUSTER_COMMAND_VERDICT_OUTPUT_H

#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/terminal/options.h"

#include <jansson.h>

#define VERDICT_OUTPUT_JUNIT      "write the checks there, as JUnit XML"
#define VERDICT_OUTPUT_AT_MOST    "fail if one of its `timings` is longer, as pg_active_ms=1000"
#define VERDICT_OUTPUT_STOP_AFTER "start no new seed after this time; exit 75 if some are left"
#define VERDICT_OUTPUT_SEEDS_MAX  1000000

/* Each of these ends the program with 64 if the text is wrong. */
/* "pg_active_ms=1000,elect_ms=500" as an object, a new reference; NULL for none. */
json_t *verdict_output_bounds(const char *text_or_null);
/* "crash,hang" as a mask of 1 << kind; "none" is 0. An error suggests `example`, followed by the
 * nearest kind. */
uint32_t verdict_output_kinds(const char *text, const char *example);
/* Parse "7" or "1..100", and return the number of seeds. */
uint64_t verdict_output_seeds(const char *text, const char *example, uint64_t *ret_first);

/* Take away the results that an earlier run left at these paths, so that a run without a verdict
 * leaves no old pass. The JUnit file gets a case with an error instead. Call it before anything
 * else can fail. */
void verdict_output_withdraw(const char *folder_or_null, const char *junit_or_null);
/* Exit with 73 unless these paths can be written, so that this is found before the run rather than
 * after it. The folder is made, and the JUnit file has its error case from now on. */
void verdict_output_prepare(const char *folder_or_null, const char *junit_or_null);
/* Print the verdict as JSON or with `print`, write it as JUnit XML if requested, and release it.
 * Returns `code`, or the exit code of a failure. Does nothing without a verdict. */
int verdict_output_print(const struct options *o, struct judge_print_form form,
                         json_t *verdict_or_null, const char *junit_or_null, int code);

#endif
