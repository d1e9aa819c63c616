/* overview: one page about many runs, which leads to the report of each. */
#ifndef CLUSTER_CONTROL_SCENARIO_OVERVIEW_H
#define CLUSTER_CONTROL_SCENARIO_OVERVIEW_H

#include "cluster/control/place/workdir.h"

#include <stdbool.h>
#include <stdint.h>

struct overview_row {
    const char *name, *title, *verdict;
    const char *text;              /* what the run showed, or why there is none */
    char report[WORKDIR_PATH_MAX]; /* beside the page; "": there is none */
};

/* Written in one piece. OUTCOME_DONE, or prints the error. */
MUST_CHECK int overview_write(const char *path, const char *site, const struct overview_row *rows,
                              uint32_t n);

#endif
