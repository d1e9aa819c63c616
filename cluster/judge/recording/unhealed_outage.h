/* unhealed_outage: a run that ended while a fault, which nobody undid, left users without service.
 *
 * Such a run cannot show a recovery, so LIVE-1 does not pass. Two things must agree: the figures
 * say that the users are out of service, and the design says that the faults leave no way to serve
 * them. An outage that the design does not explain is for LIVE-2. */
#ifndef CLUSTER_JUDGE_RECORDING_UNHEALED_OUTAGE_H
#define CLUSTER_JUDGE_RECORDING_UNHEALED_OUTAGE_H

#include "cluster/judge/check/check.h"
#include "cluster/judge/recording/run_figures.h"

#define UNHEALED_OUTAGE_LEN 96

struct unhealed_outage {
    char clause[UNHEALED_OUTAGE_LEN]; /* "no caller could reach an agent"; "": there is no outage */
    bool total;                       /* of all phones, all callers or all agents */
    int64_t end_us;
    int64_t lasted_us; /* since its start or the last fault, whichever is later */
};

/* `h` is the last piece of the run, and `f` has the finished figures of all. */
struct unhealed_outage unhealed_outage_find(const struct history *h, const struct run_figures *f);
/* Withdraw a pass of LIVE-1, and of each promise that repeats it: the result is inconclusive within
 * live_bound, and a fail after it. */
void unhealed_outage_judge(const struct unhealed_outage *outage, const struct topology *t,
                           struct check_result *results, size_t n);

/* Whether `r`, one of the results, says no more than that the run ended in the outage. */
bool unhealed_outage_explains(const struct unhealed_outage *outage, const struct check_result *r);
/* The one of these under which the ending tells of the outage; NULL if there is none. */
const struct check_result *unhealed_outage_teller(const struct unhealed_outage *outage,
                                                  const struct check_result *results, size_t n);

#endif
