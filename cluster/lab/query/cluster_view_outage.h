/* cluster_view_outage: who has no service in a view, and why. */
#ifndef CLUSTER_LAB_QUERY_CLUSTER_VIEW_OUTAGE_H
#define CLUSTER_LAB_QUERY_CLUSTER_VIEW_OUTAGE_H

#include "cluster/judge/figures/site_outage.h"
#include "cluster/lab/query/cluster_view.h"

/* For a running cluster, this asks the processes that answered the view's last survey. */
struct site_outage cluster_view_outage(struct view *v);

#endif
