/* status_poll: takes a snapshot of the status of all processes of a running cluster. */
#ifndef CLUSTER_LAB_OPERATOR_STATUS_POLL_H
#define CLUSTER_LAB_OPERATOR_STATUS_POLL_H

#include "cluster/judge/status/cluster_status.h"
#include "cluster/lab/operator/operator.h"

/* A process that does not answer within the time is down, hung or starting. */
void status_poll_run(struct operator_client *o, const struct cluster *c, uint32_t timeout_ms,
                     struct cluster_status *ret);

/* Store a process's answer to op_status in the cluster status, and mark the process as up. */
void status_poll_answer(struct cluster_status_proc *p, const struct msg *answer);

/* All devices as one node has them at one index, in the order of their numbers; `*ret_rows` is
 * freed by the caller. `*ret_reason`: why a linearizable read was refused. ERR_FULL: the node kept
 * no copy, and its registry changed between the pages of each try. */
MUST_CHECK enum err status_poll_devices(struct operator_client *o, struct proc_id node,
                                        bool linearizable, struct msg_op_device **ret_rows,
                                        uint32_t *ret_n, uint64_t *ret_index,
                                        enum reason *ret_reason);

/* The devices as a node or a fleet sees them. The rows need not be of one moment. */
MUST_CHECK enum err status_poll_places(struct operator_client *o, struct proc_id who,
                                       struct msg_op_device **ret_rows, uint32_t *ret_n);

/* A read of forwards or settings at one node. */
struct status_poll_read {
    struct proc_id node;
    enum op_list table; /* OP_LIST_FORWARDS or OP_LIST_SETTINGS */
    const char *key;    /* NULL: all keys */
    bool linearizable;

    /* The answer. A key without a value has no row. The caller frees `rows`. */
    struct msg_op_text *rows;
    uint32_t n;
    uint64_t index;
    enum reason reason; /* with ERR_REFUSED */
};

/* All rows are of one index. The errors are those of status_poll_devices. */
MUST_CHECK enum err status_poll_texts(struct operator_client *o, struct status_poll_read *read);

MUST_CHECK enum err status_poll_calls(struct operator_client *o, struct proc_id who,
                                      struct msg_op_call **ret_rows, uint32_t *ret_n);
/* The agents of a PG side, or of a fleet as their desktops see them. */
MUST_CHECK enum err status_poll_agents(struct operator_client *o, struct proc_id who,
                                       struct msg_op_agent **ret_rows, uint32_t *ret_n);
/* Legs of all fleets; agents of all active PG sides. A silent process contributes none. */
struct msg_op_call *status_poll_all_calls(struct operator_client *o, const struct cluster_status *s,
                                          uint32_t *ret_n);
struct msg_op_agent *status_poll_all_agents(struct operator_client *o,
                                            const struct cluster_status *s, uint32_t *ret_n);
/* Count the devices that are on their home node, according to the node that cluster_status_node
 * picks. ERR_STATE: no node is up, and `*ret` is as after cluster_status_no_homes. */
MUST_CHECK enum err status_poll_homes(struct operator_client *o, const struct cluster *c,
                                      const struct cluster_status *s,
                                      struct cluster_status_homes *ret);
/* As status_poll_homes, but a device of a fleet is registered only while it knows that itself. */
MUST_CHECK enum err status_poll_acknowledged_homes(struct operator_client *o,
                                                   const struct cluster *c,
                                                   const struct cluster_status *s,
                                                   struct cluster_status_homes *ret);

#endif
