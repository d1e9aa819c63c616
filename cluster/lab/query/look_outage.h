/* look_outage: who has no service in a view, and why. */
#ifndef CLUSTER_CONTROL_QUERY_LOOK_OUTAGE_H
#define CLUSTER_CONTROL_QUERY_LOOK_OUTAGE_H

#include "cluster/control/query/look.h"
#include "cluster/figures/site_outage.h"

/* For a running cluster, this asks the processes that answered the view's last survey. */
struct site_outage look_outage(struct view *v);

#endif
