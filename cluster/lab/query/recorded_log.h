/* recorded_log: the log of a node at the moment of a recorded run, from its events. Those describe
 * an entry in one line, and a busy node leaves some out.
 *
 * It keeps the words of every entry, of one node. cluster/judge/figures/raft_logs.h follows all
 * nodes in a fixed size, and so forgets most words and the oldest terms. */
#ifndef CLUSTER_LAB_QUERY_RECORDED_LOG_H
#define CLUSTER_LAB_QUERY_RECORDED_LOG_H

#include "cluster/lab/query/cluster_view.h"

/* The last `tail` entries, a row each, whose `text` has the words. One that the run lacks is of the
 * kind LOG_ENTRY_NONE. `ret_marks` gets only the indexes. The caller frees the rows.
 * Returns false if the run has no entry of that node. */
bool recorded_log_read(const struct view *s, struct proc_id node, uint32_t tail,
                       struct msg_op_log_row **ret_rows, uint32_t *ret_n,
                       struct msg_op_log *ret_marks);

#endif
