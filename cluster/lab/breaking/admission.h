/* admission: lets processes start only if no acknowledged write and no record can be lost by that.
 * Otherwise it changes nothing, refuses, and names the ways out.
 *
 * A node without its own log abstains, and rejoins after a majority of the voters has committed an
 * entry without it. So that majority must still have its logs, or may have them on machines that do
 * not answer. Functions print their errors.
 *
 * Source: docs/development/adr/0042-a-lost-disk.md */
#ifndef CLUSTER_LAB_BREAKING_ADMISSION_H
#define CLUSTER_LAB_BREAKING_ADMISSION_H

#include "cluster/judge/status/cluster_status.h"
#include "cluster/lab/host/disk/disk_plan.h"

/* For all processes of a stopped cluster. The caller holds its lock (cluster_lock.h). */
MUST_CHECK int admission_of_all(const struct cluster *c, const struct disk_plan *plan);
/* For those of `procs` that are down in a running cluster. */
MUST_CHECK int admission_of_some(const struct cluster *c, const struct cluster_status *s,
                                 uint64_t procs);
/* The same for processes that are about to start, as the `admit` of proc_start. It surveys the
 * cluster itself. */
MUST_CHECK int admission_of_start(const struct cluster *c, uint64_t procs);

/* If nodes that abstain keep the cluster from electing a leader, say so, and name the ways out.
 * Fails if starting more nodes cannot help. */
int admission_explain(const struct cluster *c, const struct cluster_status *s);

#endif
