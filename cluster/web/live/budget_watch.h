/* budget_watch: starts `rehome runs trim` whenever a cluster nears its disk budget.
 *
 * A trim judges what it removes. It is a process of its own, so that neither the time nor the
 * memory for that is taken from the live page. */
#ifndef CLUSTER_WEB_LIVE_BUDGET_WATCH_H
#define CLUSTER_WEB_LIVE_BUDGET_WATCH_H

#include "node/base/topology.h"

#include <uv.h>

struct budget_watch;

/* NULL if the folder has no budget, as on a machine that only runs some of the processes.
 * `topology` is borrowed. */
struct budget_watch *budget_watch_new(uv_loop_t *loop, const char *cluster_dir,
                                      const struct topology *topology);
/* Ends a trim that is under way. NULL is fine. The memory is freed in the next turn of the loop. */
void budget_watch_free(struct budget_watch **watch);

#endif
