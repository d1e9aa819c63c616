/* stored_state: lets a cluster that is down follow an edit of its topology
 * (docs/reference/running.md).
 *
 *     stored_raft, stored_records   read the state, and refuse what cannot be carried over
 *     stored_commit                 replaces the topology and what depends on it, as one step
 *     stored_changes                says what has changed
 *     stored_undo                   saves what it takes to go back
 *
 * The caller holds the lock of `up`. */
#ifndef CLUSTER_LAB_STATE_STORED_STATE_H
#define CLUSTER_LAB_STATE_STORED_STATE_H

#include "cluster/lab/state/stored_edit.h"

/* Fail if a file that describes the kept cluster cannot be read. It would be taken for missing, and
 * be replaced. Prints any error. */
MUST_CHECK int stored_state_check_readable(const struct cluster *c);
/* The cluster that is kept in the folder of `c`; NULL if no topology can be read there. Release it
 * with stored_state_free. Without that topology an edit cannot be followed, so one is an error. */
MUST_CHECK int stored_state_load(const struct cluster *c, struct cluster **ret_last);
void stored_state_free(struct cluster **last);

/* Finish any change that an earlier `up` began. Then make the edit's topology the cluster's, and
 * print the differences. Prints any error; after OUTCOME_CONFIG the edit has changed nothing. */
MUST_CHECK int stored_state_follow(const struct stored_edit *edit);

#endif
