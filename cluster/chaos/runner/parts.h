/* parts: the folders of --from, each with the results of some seeds of a range.
 *
 * A command leaves its results in one JSON file in the folder of --report. That file names the
 * build, and the options that decide what a seed plays. Results only go together if both agree. */
#ifndef CLUSTER_CHAOS_RUNNER_PARTS_H
#define CLUSTER_CHAOS_RUNNER_PARTS_H

#include "node/base/err.h"

#include <jansson.h>
#include <stdint.h>

struct parts {
    const char *file;  /* the name of the results in a folder, as "sweep.json" */
    const char *build; /* NULL: that of these programs */
    /* An object such as {"--traffic": 50}, without the options for the range and the output. Give
     * a file by a hash of its content, because each machine may have it at another path. */
    json_t *options;

    /* Only for parts_read. */
    const char *const *from; /* ends with NULL */
    const char *report;      /* this folder may have no results yet; may be NULL */
    void *context;
    /* Take the seeds that are wanted and still missing. Returns an outcome, and prints any
     * error. NULL: the folders are only checked. */
    int (*take)(void *context, const char *folder, const json_t *results);
};

/* Give an object of results the keys `schema`, `build` and `options`. */
void parts_sign(const struct parts *p, json_t *results);
/* Call `take` for each folder of `from`. One without the file stands for the folders in it that
 * have it. Prints any error: OUTCOME_DATA for a folder of another build or of other options, for
 * a damaged one, and for one without results. */
MUST_CHECK int parts_read(const struct parts *p);
/* Whether the folder has results that parts_read would take. Prints nothing. */
bool parts_match(const struct parts *p, const char *folder);
/* The hash of a text, as a value for `options`. */
json_t *parts_hash(const char *text);
/* Likewise, the names of the faults in a mask of 1 << kind. */
json_t *parts_kinds(uint32_t kinds);
/* For `take`: print that the results are damaged, and return OUTCOME_DATA. */
int parts_damaged(const struct parts *p, const char *folder);

#endif
