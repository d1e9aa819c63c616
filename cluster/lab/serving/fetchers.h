/* fetchers: child processes that keep fetching the events of a cluster on other machines, for its
 * live page. Each process of the cluster has one, so a machine that does not answer delays only its
 * own events. They end with their parent. */
#ifndef CLUSTER_LAB_SERVING_FETCHERS_H
#define CLUSTER_LAB_SERVING_FETCHERS_H

#include "cluster/lab/host/workdir/workdir.h"

/* Call before any thread or ssh is started. The children close `socket`. Prints any error. */
MUST_CHECK int fetchers_start(const struct cluster *c, int socket);
/* The time up to which the events of all machines that answer have been fetched. With `hurry`, the
 * children fetch often for the next second. */
int64_t fetchers_until_us(bool hurry);
/* Kill the children and wait for them. Does nothing if there are none. */
void fetchers_stop(void);

#endif
