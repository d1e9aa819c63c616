/* stored_copy: lets a cluster go back to a copy of the folders of all its processes.
 *
 * The carried state lies outside those folders. If an edit, a recovery or a restore has made it
 * after the copy was taken, every node would install it in place of the copy's log. */
#ifndef CLUSTER_LAB_STATE_STORED_COPY_H
#define CLUSTER_LAB_STATE_STORED_COPY_H

#include "cluster/lab/host/workdir/workdir.h"

/* Call for a kept cluster whose folders were put back together, before anything in it changes. If
 * the carried state is later, set that aside. Refuse, and change nothing, if the copy's logs need
 * another topology or an earlier carried state. Prints any error. */
MUST_CHECK int stored_copy_go_back(const struct cluster *last);

#endif
