/* scenario_live: runs scenario steps against a cluster of real processes. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_LIVE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_LIVE_H

#include "cluster/chaos/runner/companions.h"
#include "cluster/chaos/runner/scenario_step.h"

struct scenario_live {
    const struct cluster *cluster;
    struct operator_client *client;
    /* One that cannot start interrupts the steps; may be NULL. */
    const struct companions *companions;

    struct tail *tail;  /* NULL at first */
    struct faults made; /* by this run; most are over */
    uint64_t changed;   /* the nodes whose membership a step has changed */
};

struct scenario_step_ops scenario_live(struct scenario_live *live);
/* Undo the faults and the changes of members that this run has made, and no others. Goes on after
 * an error, and prints it. */
MUST_CHECK int scenario_live_undo_all(struct scenario_live *live);
void scenario_live_deinit(struct scenario_live *live);

#endif
