/* reconcile: makes the hosts match the list of faults. The list says what should be. One idempotent
 * operation sets the cuts, plugs, slow links, disk faults, clocks and limits of a host from it, and
 * removes all others of ours. The functions here differ only in where they apply it.
 *
 * A machine that does not answer is named, and is no error. If it misses a change, it is behind
 * (machines.h) until it is set as a whole.
 *
 * The caller holds the cluster's lock. Functions that return an int print any error. */
#ifndef CLUSTER_LAB_BREAKING_RECONCILE_H
#define CLUSTER_LAB_BREAKING_RECONCILE_H

#include "cluster/lab/breaking/faults.h"

/* Whether the fault is a setting of its hosts, unlike an act such as a signal. */
bool reconcile_covers(const struct fault *f);

/* Set the hosts of `f`, which begins or ends. It is in the list, or it is the standing delay
 * (degrade.h). A fault of one process cannot begin unless its machine answers. */
MUST_CHECK int reconcile_fault(const struct cluster *c, const struct faults *all,
                               const struct fault *f);
/* Set everything on the hosts of these processes (a proc_set). */
MUST_CHECK int reconcile_hosts(const struct cluster *c, const struct faults *all, uint64_t procs);
/* Put back what the hosts have lost of the listed faults, and set those that are behind. What a
 * running process has missed is noted as a lapse (lapses.h). */
MUST_CHECK int reconcile_listed(const struct cluster *c, const struct faults *all);
/* Remove every fault from the machines of these processes, whichever cluster made it. */
MUST_CHECK int reconcile_clear(const struct cluster *c, uint64_t procs);

#endif
