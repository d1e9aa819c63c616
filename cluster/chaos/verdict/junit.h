/* junit: verdicts as the XML that CI servers read: a suite for each run, a case for each check.
 *
 * A check that had nothing to judge is reported as skipped, or as an error if it made the run
 * inconclusive. */
#ifndef CLUSTER_CHAOS_VERDICT_JUNIT_H
#define CLUSTER_CHAOS_VERDICT_JUNIT_H

#include "node/base/err.h"

#include <jansson.h>

struct junit {
    const json_t *verdicts; /* one, a list of them, or NULL */
    bool campaign; /* put the seed in each case's name, since nothing else distinguishes the runs */
    const char *unfinished; /* why verdicts are missing, reported as an error; NULL: none is */
};

/* Write the XML file; do nothing for a NULL path. Prints any error. */
MUST_CHECK int junit_write(const char *path_or_null, const struct junit *j);
/* The same for the JSON of `rehome sim`, whose exit code is `code`. The whole range is one case,
 * because its seeds may be others each night. Seeds that are left make a skipped one. */
MUST_CHECK int junit_write_range(const char *path_or_null, const char *name, const json_t *range,
                                 int code);

#endif
