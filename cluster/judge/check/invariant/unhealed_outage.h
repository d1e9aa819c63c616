/* unhealed_outage: a run that ended while a fault, which nobody undid, left users without service.
 *
 * Such a run cannot show a recovery, so LIVE-1 does not pass. Two things must agree: the events
 * show that the users are out of service, and the design says that the faults leave no way to serve
 * them. An outage that the design does not explain is for LIVE-2. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_UNHEALED_OUTAGE_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_UNHEALED_OUTAGE_H

#include "cluster/judge/check/history/verdict.h"

#define UNHEALED_OUTAGE_LEN 96

struct unhealed_outage {
    char clause[UNHEALED_OUTAGE_LEN]; /* "no caller could reach an agent"; "": there is no outage */
    bool total;                       /* of all phones, all callers or all agents */
    int64_t end_us;
};

struct unhealed_outage unhealed_outage_find(const struct history *h);
/* If there is one, report it for LIVE-1 and return true: the result is inconclusive within
 * live_bound, and a fail after it. */
bool unhealed_outage_report(const struct history *h, struct check_result *ret);

/* Whether `r`, one of the results, says no more than that the run ended in the outage. */
bool unhealed_outage_explains(const struct unhealed_outage *outage, const struct check_result *r);
/* The one of these under which the ending tells of the outage; NULL if there is none. */
const struct check_result *unhealed_outage_teller(const struct unhealed_outage *outage,
                                                  const struct check_result *results, size_t n);

#endif
