/* timeline: what the time bar shows of a whole run: the faults, the standing of each process, and
 * how many phones each node served. It holds changes only, so a calm cluster adds nothing. */
#ifndef CLUSTER_LIVE_TIMELINE_H
#define CLUSTER_LIVE_TIMELINE_H

#include "cluster/figures/site_procs.h"

#include <jansson.h>

#define TIMELINE_SLICES 400 /* per answer; each gives its worst and its last moment */

struct timeline;

struct timeline *timeline_new(void);
void timeline_free(struct timeline **timeline);
/* After each event. */
void timeline_note(struct timeline *c, const struct site_state *s, const struct event *e);
/* A number that rises with every change. */
uint64_t timeline_version(const struct timeline *c);
/* All faults; the rest within from..until. */
json_t *timeline_json(const struct timeline *c, const struct topology *t, int64_t from_us,
                      int64_t until_us);

#endif
