/* junit: verdicts as the XML that CI servers read: a suite for each run, a case for each check.
 *
 * A check that saw nothing is skipped, unless that made the run inconclusive: then it is an error.
 */
#ifndef CLUSTER_CONTROL_SCENARIO_JUNIT_H
#define CLUSTER_CONTROL_SCENARIO_JUNIT_H

#include "node/base/err.h"

#include <jansson.h>
#include <stdbool.h>

struct junit {
    const json_t *verdicts; /* one, a list of them, or NULL */
    bool campaign;          /* the seed is a part of each case's name, as the runs have no other */
    const char *unfinished; /* why verdicts are missing, for a case with an error; NULL: none is */
};

/* Without a path nothing is done. Prints any error. */
MUST_CHECK int junit_write(const char *path_or_null, const struct junit *j);

#endif
