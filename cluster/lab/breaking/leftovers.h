/* leftovers: undoes what a run leaves in a cluster besides its listed faults, if it is killed: the
 * workload and its keys, the lookups, the delay between the nodes, changes of members, and traffic
 * that is off. */
#ifndef CLUSTER_LAB_BREAKING_LEFTOVERS_H
#define CLUSTER_LAB_BREAKING_LEFTOVERS_H

#include "cluster/lab/operator/status_poll.h"

#define LEFTOVERS_RUN_LOCK "run.lock" /* in the cluster's folder; a run holds it while it lives */

/* A run notes that it begins, and that it has cleaned up by itself. Prints any error. */
MUST_CHECK int leftovers_expect(const struct cluster *c);
void leftovers_forget(const struct cluster *c);

/* Undo all of it. Does nothing while a run lives. Prints any error. */
MUST_CHECK int leftovers_undo(struct operator_client *o, const struct cluster *c);
/* Delete the keys of the workload, which must not be at work. Its settings stay while the publisher
 * is no member, which is no error. Prints any error. */
MUST_CHECK int leftovers_delete_keys(struct operator_client *o, const struct cluster *c);

#endif
