/* search: the trials of a range of seeds, on several cores. Its memory grows only with the number
 * of trials that fail. */
#ifndef CLUSTER_CHAOS_SEARCH_SEARCH_H
#define CLUSTER_CHAOS_SEARCH_SEARCH_H

#include "cluster/chaos/search/trial_play.h"

#define SEARCH_FINDS_MAX 4

struct search_failure {
    uint64_t seed;
    struct trial_failure failure;
};

/* The trials that have met a quest. */
struct search_finds {
    uint64_t met;
    uint32_t n;
    struct search_find {
        uint64_t seed;
        uint32_t steps_n;
    } shortest[SEARCH_FINDS_MAX]; /* the shortest first */
};

struct search_trial {
    struct trial_counts counts;
    struct trial_failure failure;
    uint64_t memory_kib; /* the peak of its job */
};

struct search {
    uint64_t first, n;
    const uint64_t *seeds; /* `n` of them; NULL: those from `first` on */
    uint32_t jobs;
    int64_t until_us; /* as for struct pool_work */
    const struct trial_quest
        *quest; /* NULL: plain trials. Else the harm that it seeks is no failure. */
    const void *context;
    /* Called whenever further trials are done, with the number of new failures, which are the last
     * ones. May be NULL. */
    void (*progress)(const struct search *s, size_t new_failures);
    /* Called for each trial that was played. May be NULL. */
    void (*each)(const struct search *s, uint64_t seed, const struct search_trial *trial);

    /* The results. They do not depend on `jobs`. */
    uint64_t done;
    struct trial_counts counts;
    struct search_finds finds;
    uint64_t memory_kib;             /* the highest peak of any job */
    struct search_failure *failures; /* by seed, once the search is over; the caller frees them */
    size_t failures_n, failures_cap;
};

/* Count a trial among the results, as one that was played earlier. */
void search_add(struct search *s, uint64_t seed, const struct search_trial *trial);
/* Returns false if the search was interrupted, or the machine has ended it (pool_error). */
bool search_run(struct search *s);
/* The same for a quest, but it leaves out the rest of the seeds once it has enough to shrink. */
bool search_until_found(struct search *s);

#endif
