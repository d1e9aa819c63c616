/* status_json: the object of `rehome status --json`, and parts of it; each a new reference. */
#ifndef CLUSTER_COMMAND_STATUS_JSON_H
#define CLUSTER_COMMAND_STATUS_JSON_H

#include "cluster/lab/query/cluster_view.h"

json_t *status_json_all(const struct view *s, const struct cluster_status_homes *homes,
                        bool healthy, const char *why);
json_t *status_json_pg(const struct view *s, const struct topology_proc *t,
                       const struct cluster_status_proc *p);
/* The processes that ended without a listed fault. */
json_t *status_json_gone(const struct view *s, const struct faults *faults);
/* As unexpected_exits_disks_json; empty for a recorded run. */
json_t *status_json_dead_disks(const struct view *s);

#endif
