/* privileges: what this user may break on this machine, and what to type otherwise. */
#ifndef CLUSTER_LAB_HOST_BACKEND_PRIVILEGES_H
#define CLUSTER_LAB_HOST_BACKEND_PRIVILEGES_H

#include "cluster/lab/host/workdir/workdir.h"

enum privileges_need { PRIVILEGES_CUTS, PRIVILEGES_SLOW, PRIVILEGES_DISKS, PRIVILEGES_CGROUPS };

/* Why this user cannot have that, even with the backend netns; NULL: nothing is in the way. */
const char *privileges_obstacle(enum privileges_need need);
/* Before a cluster starts: print the obstacle, if any, and offer this command with sudo, and the
 * command `instead`. */
MUST_CHECK int privileges_check(enum privileges_need need, const char *instead);
/* The same for disks, which an ordinary user gets only with the backend netns. */
MUST_CHECK int privileges_check_disks(const struct cluster *c, const char *instead);
/* For a running cluster: print `problem`, and the commands that restart the cluster with what it
 * needs. Returns `code`. */
MUST_CHECK int privileges_advise_restart(const struct cluster *c, enum privileges_need need,
                                         enum outcome code, const char *problem);

#endif
