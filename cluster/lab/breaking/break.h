/* break: make and undo a fault atomically, despite interruptions and concurrent commands.
 *
 *   1. lock the cluster; finish any killed command's work; check the hosts (reconcile.h)
 *   2. save the intent in the list        nothing is done if that fails
 *   3. do it                              (injection.h)
 *   4. log its time for the judges        (fault_log.h)
 *   5. mark it as done in the list, and unlock
 *
 * A command killed midway leaves a half-made or half-undone fault in the list. The next command
 * checks the real state, and completes or withdraws it. `kill`, `start`, `partition`, `heal`, the
 * steps of scenarios and `--for` all come here, and no other module breaks anything. */
#ifndef CLUSTER_LAB_BREAKING_BREAK_H
#define CLUSTER_LAB_BREAKING_BREAK_H

#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/operator/operator.h"

/* Whether this process fault can be applied to the service (SERVICE_NONE: the whole process) on the
 * cluster's backend; prints an error if not. */
MUST_CHECK int break_possible(const struct cluster *c, enum service service, enum fault_kind how);

/* Why this process cannot have the fault, such as "runs no ctimanager"; NULL if it can. */
const char *break_lacks(const struct topology_proc *p, enum service service, enum fault_kind how);

/* Build the fault of a process or one of its services (SERVICE_NONE: all), or of a network. */
struct fault break_process(const struct cluster *c, struct proc_id target, enum service service,
                           enum fault_kind how);
struct fault break_network(const struct cut *cut);
/* The loss of a gateway or CVP server, which must exist. */
struct fault break_entry(const struct cluster *c, const char *name);
/* Make the fault, and fill in its number and the time of the signal or order. Prints any error:
 * OUTCOME_EXISTS if the target already has this fault. After an error the fault is in effect only
 * if it is in the list. */
MUST_CHECK int break_make(struct operator_client *o, const struct cluster *c, struct fault *fault);
/* The same for faults of different targets, in their order and without waiting in between. If one
 * is refused, none is made. After another error, the first `*ret_made` were made. */
MUST_CHECK int break_make_all(struct operator_client *o, const struct cluster *c,
                              struct fault *faults, uint32_t n, uint32_t *ret_made);
/* Give the folders of the processes that these faults have ended a new mark (start_mark.h). */
void break_note_stops(const struct cluster *c, const struct fault *faults, uint32_t n);
/* Undo the fault with this number, and nothing else; it may be undone already. */
MUST_CHECK int break_undo(struct operator_client *o, const struct cluster *c, uint32_t id);
/* Bring back a process, or one of its services: plug it in, continue it, start it, start the
 * service, whichever is needed, even if `rehome` did not break it. */
MUST_CHECK int break_start(struct operator_client *o, const struct cluster *c,
                           struct proc_id target, enum service service);
/* A spare was added to the members by hand: end its listed removal, and the faults of its services.
 * Prints any error. */
MUST_CHECK int break_joined(struct operator_client *o, const struct cluster *c,
                            struct proc_id node);
/* Make every host match the list of faults. Prints any error. */
MUST_CHECK int break_reconcile(struct operator_client *o, const struct cluster *c);
/* For read-only commands: complete or withdraw the half-done work of a killed command, and let
 * machines that answer again catch up. */
void break_settle(const struct cluster *c);
/* The same, and also check that the hosts still have the listed faults. */
void break_verify(const struct cluster *c);
/* For each round of a command that polls: only let machines that answer again catch up. It may
 * begin to catch ^C (tick.h). */
void break_catch_up(const struct cluster *c);

#endif
