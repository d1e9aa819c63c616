/* call_log: the legs that took place in a recorded run, as the phones logged them. */
#ifndef CLUSTER_COMMAND_CALL_LOG_H
#define CLUSTER_COMMAND_CALL_LOG_H

#include "cluster/lab/query/cluster_view.h"

/* Print, as CSV, each leg that had begun by the moment of the view. One that was still up then has
 * no end. */
void call_log_print(const struct view *s);

#endif
