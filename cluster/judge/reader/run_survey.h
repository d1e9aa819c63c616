/* run_survey: what one quick scan of a run file's events tells, without decoding or sorting them:
 * the lives of the processes, the gaps in their numbers, and the rows of the rare events. */
#ifndef CLUSTER_JUDGE_READER_RUN_SURVEY_H
#define CLUSTER_JUDGE_READER_RUN_SURVEY_H

#include "cluster/judge/reader/life_clocks.h"
#include "cluster/judge/reader/sorted_keys.h"

#include <sqlite3.h>

#define RUN_SURVEY_RARE_MAX 8192 /* a kind with more events is frequent */

struct run_survey {
    struct life_clocks lives;
    bool shifted;  /* a life ran on a clock that was not measured, so at_us is not the order */
    uint32_t gaps; /* the places since `from_us` at which the numbers of a life have a gap */
    int64_t first_us, last_us; /* the least and the greatest at_us */
    /* The rows of each life's first and last event, both in all and within the limits, and of the
     * last event of a process before each of its starts. */
    struct sorted_keys edges;
    struct run_survey_kind {
        bool frequent;
        struct sorted_keys rows; /* empty if it is frequent */
    } kinds[EVENT_COUNT];
    /* By proc.v: whether its wall clock may have stepped. Index 0 is for all processes together. */
    bool stepped[PROCS_MAX + 2];
};

/* from_us..until_us are the limits of the run, on its clock. Free the survey with
 * run_survey_deinit, also after an error.
 * Errors   ERR_IO, ERR_CORRUPT */
MUST_CHECK enum err run_survey_make(sqlite3 *db, const struct topology *topology,
                                    struct life_clocks_clock clock, int64_t from_us,
                                    int64_t until_us, struct run_survey *ret);
void run_survey_deinit(struct run_survey *survey);

#endif
