/* trim: keeps a running cluster within its disk budget (ADR 0038). It judges the oldest piece of
 * the events, stores the findings and the state at the cut, and only then frees the disk. */
#ifndef CLUSTER_CHAOS_VERDICT_TRIM_H
#define CLUSTER_CHAOS_VERDICT_TRIM_H

#include "cluster/lab/host/workdir/workdir.h"

/* Trim the oldest piece of a cluster that has reached BUDGET_TRIM; another is left alone. Prints
 * what it did, or any error. OUTCOME_TIMEOUT: more can go only later. */
MUST_CHECK int trim_cluster(const struct cluster *c);

#endif
