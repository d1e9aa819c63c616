/* seed_log: the results of `rehome sim`, as --report leaves them and --from reads them.
 *
 *     sim.json      the build and the options (parts.h)
 *     seeds.jsonl   a line for each seed, appended when that is over
 *
 * A command that is killed thus leaves the seeds that it has finished. A line that cannot be read
 * is skipped, and its seed is played again. The lines of an earlier command stay if it had the
 * same build and options. */
#ifndef CLUSTER_CHAOS_RUNNER_SEED_LOG_H
#define CLUSTER_CHAOS_RUNNER_SEED_LOG_H

#include "node/base/err.h"

#include <jansson.h>
#include <stdint.h>

struct seed_log {
    uint64_t first, n;
    const char *const *from; /* ends with NULL */
    const char *report;      /* NULL: nothing is stored */
    json_t *options;         /* as for struct parts; borrowed */
    void *context;
    /* Called once for each seed of the range that `from` has. false: the result is damaged. */
    bool (*take)(void *context, uint64_t seed, json_t *result);

    /* Set by seed_log_open: the seeds that are left to play, in their order. */
    uint64_t *missing;
    uint64_t missing_n;

    /* The remaining fields are private. */
    uint8_t *states; /* by seed */
    int fd, error;
};

/* Read the folders, and copy their seeds into that of the report. Prints any error. Close the log
 * in every case. */
MUST_CHECK int seed_log_open(struct seed_log *log);
/* Store the result of a seed, an object, and release it. */
void seed_log_add(struct seed_log *log, uint64_t seed, json_t *result);
/* Prints the error if a result could not be stored. */
MUST_CHECK int seed_log_close(struct seed_log *log);

/* Numbers as a list for a result, and back; false if the list does not have `n` of them. */
json_t *seed_log_list(const uint64_t *numbers, size_t n);
bool seed_log_numbers(const json_t *list, size_t n, uint64_t *ret_numbers);

#endif
