/* old_peer: the command's refusal of processes that are older than OLDEST_PEER.
 *
 * It meets them in two ways: an older command has started the cluster, or a host has older
 * packages. `rehome down` asks for neither, so that the user can follow the advice. */
#ifndef CLUSTER_LAB_HOST_PROCESS_OLD_PEER_H
#define CLUSTER_LAB_HOST_PROCESS_OLD_PEER_H

#include "cluster/lab/host/workdir/workdir.h"

#include <stdio.h>

/* Refuse a cluster that runs since an older command started it. Prints the error. */
MUST_CHECK int old_peer_check_cluster(const struct cluster *c);
/* Write a line for a shell function, which says so and returns `code` if the program is older. */
void old_peer_put_check(FILE *out, const char *folder, const char *program, int code);
/* Print the error for the line that this check has printed on the host of the process `name`. */
MUST_CHECK int old_peer_refuse_host(const char *name, const char *line);

#endif
