/* topology_raft: checks the key `raft` of a topology file, and applies it. A value that only makes
 * the cluster slow or unavailable is valid: topology_notes warns of it. */
#ifndef NODE_CONFIG_TOPOLOGY_RAFT_H
#define NODE_CONFIG_TOPOLOGY_RAFT_H

#include "node/config/topology_raw.h"
#include "node/config/yaml_file.h"

void topology_raft_check(struct yaml_file *f, const struct raw_topology *raw);
/* `raw` has passed the check, and `t` has the timers of its profile. */
void topology_raft_apply(const struct raw_raft *raw, struct topology *t);

#endif
