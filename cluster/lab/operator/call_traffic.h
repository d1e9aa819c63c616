/* call_traffic: starts and stops the fleets' call traffic, and checks whether it has drained. */
#ifndef CLUSTER_LAB_OPERATOR_CALL_TRAFFIC_H
#define CLUSTER_LAB_OPERATOR_CALL_TRAFFIC_H

#include "cluster/lab/operator/status_poll.h"

#define CALL_TRAFFIC_RESTERS_MAX 64

/* Start traffic at the topology's rates, or stop it; calls that are up continue. Prints any
 * error. */
MUST_CHECK int call_traffic_set(struct operator_client *o, const struct cluster *c, bool on);
/* Set the topology's last `n` agents (at most CALL_TRAFFIC_RESTERS_MAX) to not ready; for an agent
 * in a call that takes effect afterwards. `told` has a bit for each agent to skip. Returns `told`
 * plus the agents whose request was accepted, which requires that they are logged in. */
MUST_CHECK uint64_t call_traffic_rest(struct operator_client *o, const struct cluster *c,
                                      uint32_t n, uint64_t told);
/* Whether there are agents, and each is not ready at its own request. */
bool call_traffic_all_rest(struct operator_client *o, const struct cluster_status *s);

enum call_traffic_left {
    CALL_TRAFFIC_NOTHING,
    CALL_TRAFFIC_RECORDS, /* only records that are still to be delivered */
    CALL_TRAFFIC_CALLS    /* a call, a busy agent, or a leg that is still to be logged */
};

/* What the cluster status shows of the traffic. Unless that is nothing, `ret_why` names it. */
MUST_CHECK enum call_traffic_left call_traffic_left(struct operator_client *o,
                                                    const struct cluster *c,
                                                    const struct cluster_status *s,
                                                    char ret_why[CLUSTER_STATUS_WHY_LEN]);
/* Make the active PG sides end the calls and wrap-ups of the agents that foreign CTI clients drive.
 * One call does one step for each. Returns how many such agents were still at work. */
uint32_t call_traffic_dismiss(struct operator_client *o, const struct cluster *c,
                              const struct cluster_status *s);
/* Hang up the fleets' phones that an operator controls, whose calls would never end. Returns
 * whether there was one. */
bool call_traffic_end_by_hand(struct operator_client *o, const struct cluster *c);

#endif
