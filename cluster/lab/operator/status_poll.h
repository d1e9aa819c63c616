/* survey: takes a snapshot of the status of all processes of a running cluster. */
#ifndef CLUSTER_LAB_OPERATOR_SURVEY_H
#define CLUSTER_LAB_OPERATOR_SURVEY_H

#include "cluster/judge/recording/cluster_status.h"
#include "cluster/lab/operator/operator.h"

/* A process that does not answer within the time is down, hung or starting. */
void survey_take(struct operator_client *o, const struct cluster *c, uint32_t timeout_ms,
                 struct cluster_status *ret);

/* Store a process's answer to op_status in the cluster status, and mark the process as up. */
void survey_answer(struct cluster_status_proc *p, const struct msg *answer);

/* All devices as one node has them, in the order of their numbers; `*ret_rows` is freed by the
 * caller. `*ret_reason`: why a linearizable read was refused. */
MUST_CHECK enum err survey_devices(struct operator_client *o, struct proc_id node,
                                   bool linearizable, struct msg_op_device **ret_rows,
                                   uint32_t *ret_n, uint64_t *ret_index, enum reason *ret_reason);
MUST_CHECK enum err survey_calls(struct operator_client *o, struct proc_id who,
                                 struct msg_op_call **ret_rows, uint32_t *ret_n);
/* The agents of a PG side, or of a fleet as their desktops see them. */
MUST_CHECK enum err survey_agents(struct operator_client *o, struct proc_id who,
                                  struct msg_op_agent **ret_rows, uint32_t *ret_n);
/* Legs of all fleets; agents of all active PG sides. A silent process contributes none. */
struct msg_op_call *survey_all_calls(struct operator_client *o, const struct cluster_status *s,
                                     uint32_t *ret_n);
struct msg_op_agent *survey_all_agents(struct operator_client *o, const struct cluster_status *s,
                                       uint32_t *ret_n);
/* Count the devices that are on their home node, according to the node that cluster_status_node
 * picks. ERR_STATE: no node is up, and `*ret` is as after cluster_status_no_homes. */
MUST_CHECK enum err survey_homes(struct operator_client *o, const struct cluster *c,
                                 const struct cluster_status *s, struct cluster_status_homes *ret);
/* As survey_homes, but a device of a fleet is registered only while it knows that itself. */
MUST_CHECK enum err survey_acknowledged_homes(struct operator_client *o, const struct cluster *c,
                                              const struct cluster_status *s,
                                              struct cluster_status_homes *ret);

#endif
