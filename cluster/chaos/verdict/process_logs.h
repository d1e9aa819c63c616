/* process_logs: what a run keeps of the logs of its processes, because its cluster may be destroyed
 * before anybody looks. Only the end of each log is read. */
#ifndef CLUSTER_CHAOS_VERDICT_PROCESS_LOGS_H
#define CLUSTER_CHAOS_VERDICT_PROCESS_LOGS_H

#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>
#include <stdio.h>

#define PROCESS_LOGS_BYTES_MAX (1024L * 1024)
#define PROCESS_LOGS_ERROR_LEN 400

/* The last error in a log that the process did not get over, or "". Paths lose the prefix
 * `folder`, so that a report can be handed on. */
void process_logs_last_error(FILE *log, const char *folder, char ret[PROCESS_LOGS_ERROR_LEN]);
/* {name: last error} of the processes that are down after an error; a new reference. */
json_t *process_logs_errors(const struct cluster *c);

/* Copy the logs into the folder of a run. A failure is printed, and changes no verdict. */
void process_logs_keep(const struct cluster *c, const char *run_folder);
/* Replace the logs in a copy of a run by those of the run, if it has any. Prints any error. */
MUST_CHECK int process_logs_copy(const char *run_folder, const char *to_folder);
void process_logs_remove(const char *run_folder);

#endif
