/* former_members: what nodes were before a scenario's steps changed their membership.
 *
 * The run notes it before the change, so that `heal` and `up` can undo the change if the run is
 * killed. A note is kept by the node's name, and outlives `down`. */
#ifndef CLUSTER_LAB_BREAKING_FORMER_MEMBERS_H
#define CLUSTER_LAB_BREAKING_FORMER_MEMBERS_H

#include "cluster/lab/operator/status_poll.h"

/* An earlier note of the node stays. Prints any error. */
MUST_CHECK int former_members_note(const struct cluster *c, struct proc_id node,
                                   enum membership was);
/* The present membership of these nodes is meant to stay. */
void former_members_forget(const struct cluster *c, uint64_t nodes);
/* Make those of `nodes` that have a note what they were, and say so. Goes on after an error, prints
 * it, and keeps that note. */
MUST_CHECK int former_members_restore(struct operator_client *o, const struct cluster *c,
                                      uint64_t nodes);

#endif
