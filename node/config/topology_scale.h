/* topology_scale: a topology with more or fewer phones, agents and calls than its file says. */
#ifndef NODE_CONFIG_TOPOLOGY_SCALE_H
#define NODE_CONFIG_TOPOLOGY_SCALE_H

#include "node/config/topology_file.h"
#include "node/config/topology_raw.h"

/* Apply `change`. Ranges keep their proportions. A range of phones that grows into the next one
 * moves that one to higher numbers, along with its agents. ERR_INVALID: the change is impossible;
 * the reason goes to `complaints`. */
MUST_CHECK enum err topology_scale_apply(struct raw_topology *raw,
                                         const struct topology_change *change, FILE *complaints);

#endif
