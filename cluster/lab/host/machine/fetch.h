/* fetch: copies the output of remote processes into the local cluster folder, converted to our
 * clocks, each line once. */
#ifndef CLUSTER_LAB_HOST_MACHINE_FETCH_H
#define CLUSTER_LAB_HOST_MACHINE_FETCH_H

#include "cluster/lab/host/workdir/workdir.h"

/* Fetch what was added to event files and call logs since the last time; with `all`, also measure
 * the clocks, and copy the logs and the databases of call records. A machine that cannot be reached
 * is reported, and its data is fetched next time. Prints any other error. */
MUST_CHECK int fetch_take(const struct cluster *c, bool all);
/* As fetch_take, but a machine that went back in time does not count against the coming run. */
MUST_CHECK int fetch_before_run(const struct cluster *c);
/* The files of a process are known to be gone: append its new ones to the copies, and never
 * take them for older ones. Prints any error. */
MUST_CHECK int fetch_rewind(const struct cluster *c, struct proc_id id);
/* Free the disk that the fetched events and call logs take on their machines. */
void fetch_free_originals(const struct cluster *c);
/* As fetch_take, for the events of one process; it also measures its clock at the usual age.
 * Several commands may fetch at once. */
int fetch_events_of(const struct cluster *c, struct proc_id id);

#endif
