/* scenario_write: trial writes of configuration and user data, to see whether they are accepted. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_WRITE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_WRITE_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/lab/operator/status_poll.h"

/* The forward of the last phone, which a trial write of user data sets again. It is empty in a new
 * cluster. */
struct scenario_forward {
    bool unknown;
    char to[NUMBER_LEN];
};

/* Whether a step of the scenario may make trial writes of user data. */
bool scenario_write_is_used(const struct scenario *s);
/* Find the forward. It stays unknown if no leader answers. */
void scenario_write_find(struct operator_client *o, const struct cluster_status *s,
                         struct scenario_forward *forward);

/* Try a harmless write at the running nodes. With `accepted`, returns whether every eligible node
 * accepted it (the publisher for configuration, every node for user data); without, whether all
 * refused it. False if no node was tried. `ret_why` names a node that did otherwise. */
bool scenario_write_is(struct operator_client *o, const struct topology *t,
                       const struct scenario_forward *forward, const struct cluster_status *s,
                       enum scenario_write write, bool accepted,
                       char ret_why[CLUSTER_STATUS_WHY_LEN]);
/* Whether the log is committed up to `index`; if not, write some entries at the leader. */
bool scenario_write_until(struct operator_client *o, const struct scenario_forward *forward,
                          const struct cluster_status *s, uint64_t index);
/* Whether all nodes with a lease have a snapshot that holds `index`; if not, ask for them. */
bool scenario_write_snapshots(struct operator_client *o, const struct cluster_status *s,
                              uint64_t index);
/* The number that is written and read if a step names none: that of the last phone, if any. */
const char *scenario_write_number(const struct topology *t);

#endif
