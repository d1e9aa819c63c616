/* lanes: a timeline of requests, with a lane for each node and a bar from each call to its answer,
 * over the bands of the faults.
 *
 * As in Porcupine's, the axis keeps the order of the events and not their distance. Most requests
 * take a thousandth of the time between them, and would have no room for their values. */
#ifndef CLUSTER_WEB_PAGE_LANES_H
#define CLUSTER_WEB_PAGE_LANES_H

#include "cluster/judge/judgement/judged.h"

#include <stdio.h>

#define LANES_VALUE_LEN NUMBER_LEN

struct lanes {
    const struct judged *judged;
    const struct request *const *requests; /* at least one, in the order of their calls */
    size_t n;
    bool opens_at_end; /* if it is wider than the page */
};

void lanes_draw(FILE *f, const struct lanes *l);
/* The value as a bar shows it. The workload's contents are long, so it has their last digits. */
const char *lanes_value(const struct request *r, char ret[LANES_VALUE_LEN]);

#endif
