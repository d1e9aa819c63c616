/* import_devices: adds the phones, gateways and route points of an export to its plan. */
#ifndef CLUSTER_SITE_IMPORT_DEVICES_H
#define CLUSTER_SITE_IMPORT_DEVICES_H

#include "cluster/site/import_plan.h"

/* The plan has its groups and pairs. Returns an exit code, and has printed the error: OUTCOME_DATA
 * if there are too many agents, dialled numbers or places. */
int import_devices_add(struct import_plan *p);

#endif
