/* scenario_file: parses a scenario file into a struct scenario, and reports errors with line and
 * column. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_FILE_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_FILE_H

#include "cluster/chaos/scenario/scenario.h"

#include <stdio.h>

/* Load a file. Errors are written to `complaints`, unless that is NULL. The caller frees *ret.
 * Errors   ERR_IO       it cannot be read
 *          ERR_INVALID  at least one complaint about its content; *ret is NULL */
MUST_CHECK enum err scenario_file_load(const char *path, FILE *complaints, struct scenario **ret);
/* Whether the file is meant as a scenario, valid or not, rather than as a topology. */
bool scenario_file_is_one(const char *path);
/* As scenario_file_load for a text; complaints name `path`. */
MUST_CHECK enum err scenario_file_parse(const char *path, const char *text, FILE *complaints,
                                        struct scenario **ret);
/* Take `local` out of the backends of a frame, for a scenario that cuts networks. */
void scenario_file_drop_local(struct scenario *s);
/* NULL is accepted. */
void scenario_file_free(struct scenario **scenario);
/* Print as a file that loads to the same scenario. */
void scenario_file_print(FILE *out, const struct scenario *s);
/* The same as a text, which the caller frees. */
char *scenario_file_text(const struct scenario *s);

#endif
