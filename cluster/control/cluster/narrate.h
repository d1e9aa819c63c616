/* narrate: tells a failure as it unfolds, from the events that the processes write: who noticed,
 * who leads, who took over, who moved. */
#ifndef CLUSTER_CONTROL_CLUSTER_NARRATE_H
#define CLUSTER_CONTROL_CLUSTER_NARRATE_H

#include "cluster/control/place/workdir.h"

struct narrate;

/* Tell on stderr what happens from `t0_us` on (quiet: only count). */
struct narrate *narrate_new(const struct cluster *c, int64_t t0_us, bool quiet);
void narrate_free(struct narrate **u);
/* Read what is new; tell what nothing earlier can precede any more. The moves of those that were
 * idle, how many and how fast, are summed up once: when all are there, at a heal, or when asked. */
void narrate_step(struct narrate *u);
/* Tell all that is known, whatever may still come; `sum`: sum up the moves, too, unless some of
 * them have still to be heard of (those of other machines come later). */
void narrate_tell(struct narrate *u, bool sum);
/* Read what is new, then tell all of it. */
void narrate_end(struct narrate *u);

#endif
