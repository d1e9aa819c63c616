/* timeline: what the time bar shows of a whole run: the faults, the status of each process, and how
 * many phones each node served. It stores only changes of those, and a bounded series of commit
 * latency and lag. */
#ifndef CLUSTER_WEB_LIVE_TIMELINE_H
#define CLUSTER_WEB_LIVE_TIMELINE_H

#include "cluster/judge/figures/site_procs.h"

#include <jansson.h>

#define TIMELINE_SLICES 400 /* per response; each slice gives its worst and its last moment */

struct timeline;

struct timeline *timeline_new(void);
void timeline_free(struct timeline **timeline);
/* Call it after the site has taken each event. */
void timeline_note(struct timeline *c, const struct site_state *s, const struct event *e);
/* Forget what happened after a moment; `s` is the state at that moment. */
void timeline_rewind(struct timeline *c, const struct site_state *s, int64_t at_us);
/* Forget what was over before a moment. */
void timeline_forget(struct timeline *c, int64_t before_us);
/* A number that rises with every change. */
uint64_t timeline_version(const struct timeline *c);
/* The faults that were not over before `shown_us`, and the moments within from_us..until_us,
 * divided into that many slices. */
json_t *timeline_json(const struct timeline *c, const struct topology *t, int64_t shown_us,
                      int64_t from_us, int64_t until_us, int64_t slices);
/* Commit latency and lag in about `most` slices, without those in which nothing happened.
 * They do not count for the version. */
json_t *timeline_replication(const struct timeline *c, const struct topology *t, int64_t from_us,
                             int64_t until_us, int64_t most);

#endif
