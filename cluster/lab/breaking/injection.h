/* injection: applies, undoes and inspects the mechanism of a fault: a signal, an order, a cable or
 * network rules. It keeps no state, and only `break` uses it. */
#ifndef CLUSTER_LAB_BREAKING_INJECTION_H
#define CLUSTER_LAB_BREAKING_INJECTION_H

#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/operator/operator.h"

/* Make a fault of the list. Its time is updated to when the signal was sent or the order given, if
 * that is known more exactly. Prints any error. */
MUST_CHECK int injection_make(struct operator_client *o, const struct cluster *c,
                              const struct faults *all, struct fault *f);
/* Undo only the fault's own effect: undoing a hang does not start a dead process, and undoing a
 * crash does not continue a stopped one. Prints any error. */
MUST_CHECK int injection_undo(struct operator_client *o, const struct cluster *c,
                              const struct faults *all, const struct fault *f);
/* Whether the fault is in effect: the process is gone, the cable is out, or rules were installed. A
 * process that does not answer counts as running no service, and a fault on a machine that cannot
 * be reached as in effect. */
bool injection_is_active(struct operator_client *o, const struct cluster *c, const struct fault *f);
/* The existing state that prevents the fault: "down", "hung"; NULL: none. */
const char *injection_already(struct operator_client *o, const struct cluster *c,
                              const struct fault *f);

/* Start a process that is gone, continue one that is stopped. Prints any error. */
MUST_CHECK int injection_wake(const struct cluster *c, struct proc_id target);
/* Wait until the process answers; ^C ends the wait. If it exits instead, that is an error unless it
 * `may_exit`. Prints any error. */
MUST_CHECK int injection_wait_answer(struct operator_client *o, const struct cluster *c,
                                     struct proc_id target, bool may_exit);
/* Start the services that a node should run and does not: one service, or both (SERVICE_NONE). */
MUST_CHECK int injection_start_services(struct operator_client *o, const struct cluster *c,
                                        struct proc_id target, enum service service);
/* Tell the fleets other than its own whether the entry of `f` is lost. They only take over its
 * callers, so the order need not reach one that is down. */
void injection_share_entry(struct operator_client *o, const struct cluster *c,
                           const struct fault *f, bool lost);

#endif
