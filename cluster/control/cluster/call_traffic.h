/* call_traffic: starts and stops the fleets' call traffic, and checks whether it has drained. */
#ifndef CLUSTER_CONTROL_CLUSTER_CALL_TRAFFIC_H
#define CLUSTER_CONTROL_CLUSTER_CALL_TRAFFIC_H

#include "cluster/control/cluster/survey.h"

#define CALL_TRAFFIC_RESTERS_MAX 64

/* Start traffic at the topology's rates, or stop it; calls that are up continue. Prints any
 * error. */
MUST_CHECK int call_traffic_set(struct operator_desk *o, const struct cluster *c, bool on);
/* Tell the topology's last `n` agents (at most CALL_TRAFFIC_RESTERS_MAX) to go not ready, except
 * those already `told`; an agent in a call does so afterwards. Returns a bit for each agent told
 * now. An agent who is not logged in is not told. */
MUST_CHECK uint64_t call_traffic_rest(struct operator_desk *o, const struct cluster *c, uint32_t n,
                                      uint64_t told);
/* Whether no call is up, no agent at work, and every leg and record where it belongs, as of the
 * scene; `ret_why` names what remains. */
MUST_CHECK bool call_traffic_is_over(struct operator_desk *o, const struct cluster *c,
                                     const struct scene *s, char ret_why[SCENE_WHY_LEN]);

#endif
