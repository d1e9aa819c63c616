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
/* The scenario of `rehome chaos` without its faults. A file with a list of faults takes from it the
 * keys that it leaves out. The caller frees it. */
struct scenario *scenario_file_frame(void);
/* The same for a seed of `rehome sim`: an exact scenario that waits for nothing. The caller gives
 * it a site, and sets the times of its steps. */
struct scenario *scenario_file_exact_frame(void);
/* The same for `rehome open --sim`: a healthy cluster, and Raft messages that can be seen. Lessons
 * take their defaults from it. */
struct scenario *scenario_file_classroom_frame(void);
/* The keys of a valid text that may lack any, neither completed nor judged. */
struct scenario *scenario_file_parts(const char *text);
/* Whether `rehome chaos` wrote the list of faults. Its files have never had a key for that, so they
 * are known by the frame's name and by the form of their times. */
bool scenario_file_is_of_chaos(const struct scenario *s);
/* Whether its faults were drawn by `rehome sim` or `rehome chaos`, and not written by a person. */
bool scenario_file_is_random(const struct scenario *s);
/* Take `local` out of the backends of such a frame, for a scenario that cuts networks. */
void scenario_file_drop_local(struct scenario *s);
/* NULL is accepted. */
void scenario_file_free(struct scenario **scenario);
/* Print as a file that loads to the same scenario. */
void scenario_file_print(FILE *out, const struct scenario *s);

#endif
