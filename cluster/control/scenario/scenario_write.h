/* scenario_write: trial writes of configuration and user data, to see whether they are accepted. */
#ifndef CLUSTER_CONTROL_SCENARIO_SCENARIO_WRITE_H
#define CLUSTER_CONTROL_SCENARIO_SCENARIO_WRITE_H

#include "cluster/control/cluster/survey.h"
#include "cluster/control/scenario/scenario.h"

/* Try the write at every node that is up in the scene; a write that is taken has no effect on
 * calls. Returns whether every eligible node took it (`accepted`: configuration only the publisher,
 * user data every node), or all refused; at least one was asked. `ret_why`: the node that did
 * not. */
bool scenario_write_is(struct operator_desk *o, const struct topology *t, const struct scene *s,
                       enum scenario_write write, bool accepted, char ret_why[SCENE_WHY_LEN]);
/* Send the nth of a steady flow of writes, to the nodes in turn, waiting only briefly for the
 * answer. */
void scenario_write_one(struct operator_desk *o, const struct topology *t, uint32_t nth);
/* Whether the log is committed up to `index`; if not, write some entries at the leader. */
bool scenario_write_until(struct operator_desk *o, const struct scene *s, uint64_t index);
/* Whether all nodes with a lease have a snapshot that holds `index`; if not, ask for them. */
bool scenario_write_snapshots(struct operator_desk *o, const struct scene *s, uint64_t index);

#endif
