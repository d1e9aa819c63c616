/* own_programs: the options --with and --judge, which `scenario run` and `chaos` share. */
#ifndef CLUSTER_COMMAND_OWN_PROGRAMS_H
#define CLUSTER_COMMAND_OWN_PROGRAMS_H

#include "cluster/chaos/runner/companions.h"

#define OWN_PROGRAMS_WITH "run your program beside the cluster; its output goes into the report"
#define OWN_PROGRAMS_JUDGE \
    "run your check after the heal; any exit code but 0 fails the run (USER-1, ...)"

/* Complete the options after they are parsed. Exits with 64 if a command is empty, or if the
 * backend, which may be NULL, has no real processes. */
void own_programs_prepare(struct companions_options *o, const char *backend);

#endif
