/* scenario_live: runs scenario steps against a cluster of real processes. */
#ifndef CLUSTER_CONTROL_RUNNER_SCENARIO_LIVE_H
#define CLUSTER_CONTROL_RUNNER_SCENARIO_LIVE_H

#include "cluster/control/runner/companions.h"
#include "cluster/control/runner/scenario_step.h"

struct scenario_live {
    const struct cluster *cluster;
    struct operator_client *client;
    const struct companions
        *companions;   /* one that cannot start interrupts the steps; may be NULL */
    struct tail *tail; /* NULL at first; freed by the caller */
};

struct scenario_step_ops scenario_live(struct scenario_live *live);

#endif
