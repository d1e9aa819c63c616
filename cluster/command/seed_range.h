/* seed_range: what `rehome sim` does for any range of seeds, of whole sites or of Raft alone: its
 * folders, its limit of time, its JUnit file, and its end. */
#ifndef CLUSTER_COMMAND_SEED_RANGE_H
#define CLUSTER_COMMAND_SEED_RANGE_H

#include "cluster/chaos/runner/seed_log.h"

struct seed_range {
    struct seed_log log;
    const char *name;  /* of the suite in the JUnit file */
    const char *junit; /* NULL: no such file */
    int64_t began_us;
    int64_t until_us; /* as for struct pool_work */
    bool json, quiet;
};

/* Open the log, and say how many seeds it has. Prints any error. */
MUST_CHECK int seed_range_open(struct seed_range *r);
/* The outcome of work that did not come to its end. */
int seed_range_cut_short(void);
double seed_range_wall_s(const struct seed_range *r);
/* Complete the JSON of the range, of which `done` seeds have a result; print it if that was asked
 * for, and release it. Returns `code`, but OUTCOME_TIMEOUT if all is well and seeds are left. */
int seed_range_end(const struct seed_range *r, uint64_t done, json_t *sum, int code);
/* Close the log, and release its options. Returns `code`, unless results could not be stored. */
int seed_range_close(struct seed_range *r, int code);

#endif
