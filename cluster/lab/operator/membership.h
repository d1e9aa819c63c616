/* membership: change the members of a running cluster, through whichever node leads at the time. */
#ifndef CLUSTER_LAB_OPERATOR_MEMBERSHIP_H
#define CLUSTER_LAB_OPERATOR_MEMBERSHIP_H

#include "cluster/lab/operator/status_poll.h"

struct membership_change {
    struct proc_id node;
    enum membership wanted;
    bool or_standby; /* accept standby if no further node may vote */
    bool no_wait;    /* do not wait for the node to start or stop its services */
    bool tell;       /* print each step on stderr */
};

/* Returns when the change is committed. After a failure the node may be a standby, and repeating
 * the change completes it. Prints any error. `*ret_status`: the cluster afterwards. */
MUST_CHECK int membership_change(struct operator_client *o, const struct cluster *c,
                                 const struct membership_change *change,
                                 struct cluster_status *ret_status);

/* Inject and undo the faults `remove` and `replace` (`empty`). OUTCOME_NO: the cluster cannot spare
 * the node at the moment. */
MUST_CHECK int membership_leave(struct operator_client *o, const struct cluster *c,
                                struct proc_id node, bool empty);
MUST_CHECK int membership_return(struct operator_client *o, const struct cluster *c,
                                 struct proc_id node, enum membership as);
/* The node's present membership. */
enum membership membership_of(struct operator_client *o, const struct cluster *c,
                              struct proc_id node);

/* The cluster's topology as if it had been written for today's members: every node without a vote
 * is a spare, and no group lists a node that was removed. It decides what can be played. */
void membership_topology(struct operator_client *o, const struct cluster *c, struct topology *ret);

#endif
