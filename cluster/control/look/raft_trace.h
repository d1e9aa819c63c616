/* raft_trace: elections, catch-ups and changes of the members, told in sentences from the events.
 */
#ifndef CLUSTER_CONTROL_LOOK_RAFT_TRACE_H
#define CLUSTER_CONTROL_LOOK_RAFT_TRACE_H

#include "cluster/control/look/look.h"

/* Print the last `tail` lines; with a node, only what it said and what was said about it. */
void raft_trace_show(const struct view *s, struct proc_id node, uint32_t tail, bool json);

#endif
