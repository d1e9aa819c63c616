/* operator: the command's client for the OPERATOR link of a cluster's processes.
 *
 * Questions go to many processes at once and their answers are waited for together; a dead process
 * causes no wait. */
#ifndef CLUSTER_LAB_OPERATOR_OPERATOR_H
#define CLUSTER_LAB_OPERATOR_OPERATOR_H

#include "cluster/lab/host/workdir/workdir.h"
#include "proto/msg.h"

struct operator_client;

/* One question to one process. */
struct operator_ask {
    struct proc_id to;
    struct msg question; /* op_status, op_list, op_log_read or an order; its id is filled in */
    struct msg answer;   /* if err is ERR_OK */
    enum err err;        /* ERR_UNKNOWN: the process is not running; ERR_TIMEOUT: no answer */
};

/* A transport that replaces the OPERATOR link. It fills in the answer or error of every question
 * within the time. Their ids are already set. */
typedef void operator_transport(void *context, struct operator_ask *asks, uint32_t n,
                                uint32_t timeout_ms);
/* Open an operator that uses this transport. `topology` is borrowed. */
struct operator_client *operator_open_over(const struct topology *topology, operator_transport *way,
                                           void *context);
/* Whether `answer`, which came from `from`, answers this question. */
bool operator_fits(const struct operator_ask *ask, struct proc_id from, const struct msg *answer);

/* Prints any error and returns an exit code; nothing is contacted yet. */
MUST_CHECK int operator_open(const struct cluster *c, struct operator_client **ret);
void operator_close(struct operator_client **o);
/* The topology of the cluster being queried. */
const struct topology *operator_topology(const struct operator_client *o);

/* Send the questions, and wait until each is answered, its process has exited, or the time is over.
 * `timeout_ms` applies to the profile `lab`, and is scaled for slower profiles. */
void operator_ask(struct operator_client *o, struct operator_ask *asks, uint32_t n,
                  uint32_t timeout_ms);
/* As operator_ask for one question; the result is valid until the next. */
const struct operator_ask *operator_ask_one(struct operator_client *o, struct proc_id to,
                                            const struct msg *question, uint32_t timeout_ms);

/* Give one process an order. Returns OUTCOME_DONE or prints the error. `*ret_done` may be NULL. */
MUST_CHECK int operator_order(struct operator_client *o, struct proc_id to,
                              const struct msg *command, uint32_t timeout_ms,
                              struct msg_op_done *ret_done);
/* As operator_order, for an order that is safe to repeat. A broken session loses the order, so it
 * is resent if no answer comes. */
MUST_CHECK int operator_order_retrying(struct operator_client *o, struct proc_id to,
                                       const struct msg *command, uint32_t timeout_ms);
/* Send the order, and wait only `notice_ms` for a refusal. No answer counts as success, and leaves
 * `*ret_done` unchanged. */
MUST_CHECK int operator_send(struct operator_client *o, struct proc_id to,
                             const struct msg *command, uint32_t notice_ms,
                             struct msg_op_done *ret_done);

#endif
