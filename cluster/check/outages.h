/* outages: when a process, or a service of it, was down or degraded, from the events alone. */
#ifndef CLUSTER_CHECK_OUTAGES_H
#define CLUSTER_CHECK_OUTAGES_H

#include "cluster/check/history.h"

/* Fill h->outages. */
void outages_find(struct history *h);

#endif
