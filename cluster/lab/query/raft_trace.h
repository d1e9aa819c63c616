/* raft_trace: prints the events of elections, catch-ups and membership changes as sentences. */
#ifndef CLUSTER_LAB_QUERY_RAFT_TRACE_H
#define CLUSTER_LAB_QUERY_RAFT_TRACE_H

#include "cluster/lab/query/cluster_view.h"

/* Print the last `tail` lines; with a node, only the events that it traced or is the peer of. */
void raft_trace_show(const struct view *s, struct proc_id node, uint32_t tail, bool json);

#endif
