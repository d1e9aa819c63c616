/* page_server: the background `rehome open --daemon` that serves the live page of a cluster on
 * other machines. It runs beside the command, because its buttons need the command's access to the
 * machines (ADR 0017).
 *
 *     clusters/NAME/page.pid, page.log, page.db   its process, its output, and the events
 *
 * Functions that return an int print their errors and return an exit code. */
#ifndef CLUSTER_LAB_SERVING_PAGE_SERVER_H
#define CLUSTER_LAB_SERVING_PAGE_SERVER_H

#include "cluster/lab/host/workdir/workdir.h"

#define PAGE_SERVER_FILE "page.db"

/* Call before the cluster's processes start, so that the page omits events from earlier starts. */
MUST_CHECK int page_server_begin_life(const struct cluster *c);
/* Start the server, unless it runs. The cluster must have a page (address_of). */
MUST_CHECK int page_server_start(const struct cluster *c);
/* Stop the server if it runs, and wait until it has ended. */
void page_server_stop(const struct cluster *c);

#endif
