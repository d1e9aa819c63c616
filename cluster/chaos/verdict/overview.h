/* overview: an HTML page that lists many runs and links to the report of each. */
#ifndef CLUSTER_CHAOS_VERDICT_OVERVIEW_H
#define CLUSTER_CHAOS_VERDICT_OVERVIEW_H

#include "cluster/lab/host/workdir/workdir.h"

#include <stdint.h>

struct overview_row {
    const char *name, *title, *verdict;
    const char *reason;            /* why the run is no pass; may be "" */
    const char *text;              /* the run's summary, or why there was no run */
    char report[WORKDIR_PATH_MAX]; /* path relative to the page; "": there is no report */
};

/* Write the page atomically. Returns OUTCOME_DONE, or prints the error. */
MUST_CHECK int overview_write(const char *path, const char *site, const struct overview_row *rows,
                              uint32_t n);

#endif
