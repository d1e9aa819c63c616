/* import_gateways: chooses the CallManager group of an imported trunk or gateway. */
#ifndef CLUSTER_SITE_IMPORT_GATEWAYS_H
#define CLUSTER_SITE_IMPORT_GATEWAYS_H

#include "cluster/site/import_plan.h"

/* The name of the group for that row of the trunks. A trunk that runs on all nodes may add a group
 * to the plan, whose servers must have their places. NULL: there is no room for that group. */
const char *import_gateways_group(struct import_plan *p, uint32_t row);

#endif
