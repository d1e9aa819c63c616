/* recovery_wait: lets `down` wait for a recovery that is under way, so that the verdict sees its
 * end. */
#ifndef CLUSTER_COMMAND_RECOVERY_WAIT_H
#define CLUSTER_COMMAND_RECOVERY_WAIT_H

#include "cluster/lab/query/cluster_view.h"

#define RECOVERY_WAIT_S 15

/* Wait until the running cluster of the view has nothing more to recover by itself, for at most
 * RECOVERY_WAIT_S, or until ^C. Draws its progress on stderr, which must be a terminal. A cluster
 * that cannot be asked is not waited for. */
void recovery_wait(struct view *s, bool quiet);

#endif
