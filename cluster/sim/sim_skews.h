/* sim_skews: by how much the wall clock of a PG side was wrong when it dated each call record. The
 * judges need the true time, which the date alone does not tell after the clock was set back. */
#ifndef CLUSTER_SIM_SIM_SKEWS_H
#define CLUSTER_SIM_SIM_SKEWS_H

#include "node/base/time.h"

#include <stddef.h>

struct sim_skews_step {
    struct instant from;
    int64_t offset_us; /* the wall clock minus the monotonic clock, as the roles were told */
    int64_t skew_us;
};

/* Consecutive records with one skew. */
struct sim_skews_span {
    uint64_t outbox; /* the number of the first */
    int64_t skew_us;
};

/* A zeroed struct is valid. It outlives the restarts of its process. */
struct sim_skews {
    struct sim_skews_step *steps;
    struct sim_skews_span *spans;
    size_t steps_n, spans_n;
};

/* The roles read the wall clock, at their start or after it has jumped. */
void sim_skews_step(struct sim_skews *s, struct sim_skews_step step);
/* The side stores a record that it has dated `wall_us`. The numbers must rise. */
void sim_skews_record(struct sim_skews *s, struct instant now, uint64_t outbox, int64_t wall_us);
int64_t sim_skews_of(const struct sim_skews *s, uint64_t outbox);
void sim_skews_deinit(struct sim_skews *s);

#endif
