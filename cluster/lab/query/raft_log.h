/* raft_log: prints the Raft log of a node, live or recorded, as a table or as JSON. */
#ifndef CLUSTER_LAB_QUERY_RAFT_LOG_H
#define CLUSTER_LAB_QUERY_RAFT_LOG_H

#include "cluster/lab/query/cluster_view.h"

#define RAFT_LOG_TAIL_MAX 1024 /* entries that a node keeps in memory for this command */

/* Print the last `tail` entries; with a device, the last that name it. A recorded run takes no
 * device. Ends the command if the node does not answer. */
void raft_log_show(const struct view *s, struct proc_id node, uint32_t tail,
                   struct device_id device, bool json);

#endif
