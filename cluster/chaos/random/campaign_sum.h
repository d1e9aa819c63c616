/* campaign_sum: a summary of a campaign's verdicts: a row for each kind of fault, and the seeds
 * that did not pass. */
#ifndef CLUSTER_CHAOS_RANDOM_CAMPAIGN_SUM_H
#define CLUSTER_CHAOS_RANDOM_CAMPAIGN_SUM_H

#include "cluster/chaos/random/campaign.h"

/* Print the summary. Returns 1 if a seed failed, else 3 if one was inconclusive, else 75 if some
 * seeds remain to be played. */
int campaign_sum_print(const struct campaign *c, const json_t *verdicts, bool json);

#endif
