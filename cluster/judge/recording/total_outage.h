/* total_outage: a run that was ended while its faults left no service. It cannot show a recovery,
 * so several checks may not pass for that one reason, which the ending tells once. */
#ifndef CLUSTER_JUDGE_RECORDING_TOTAL_OUTAGE_H
#define CLUSTER_JUDGE_RECORDING_TOTAL_OUTAGE_H

#include "cluster/judge/recording/judged.h"

/* The result under which the ending tells of such an outage; NULL if the verdict is due to none. */
const struct check_result *total_outage_teller(const struct judged *j);
/* What was missing at the end, as a clause; NULL if the run did not end in such an outage. */
const char *total_outage_clause(const struct judged *j);
/* Whether the result says no more than that the run ended in such an outage. */
bool total_outage_explains(const struct judged *j, const struct check_result *r);
/* When the first harmful fault that was never undone began; SITE_NEVER if there is none. */
int64_t total_outage_unhealed_since(const struct effects *all);

#endif
