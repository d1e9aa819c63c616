/* audit: the check STATE-SIM, which only a simulation can make. It looks into the memory of all
 * processes at once, several times a second, and reads what they send, store and log. It changes
 * nothing, so a run has the same history with and without it.
 *
 * The judges of cluster/judge/check see what a run recorded. They miss a leak, a standby with a
 * wrong copy or a lost answer, unless a later fault happens to expose it.
 *
 * Source: docs/reference/simulation.md, "The audit". */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_H
#define CLUSTER_SIM_AUDIT_AUDIT_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/sim/audit/audit_scope.h"
#include "cluster/sim/sim_fault_ids.h"
#include "cluster/sim/sim_proc.h"

#define AUDIT_CHECK "STATE-SIM"

/* A message that the roles of a process handle. On LINK_OPERATOR, `from` is no process. */
struct audit_input {
    struct proc_id at, from;
    enum link link;
    const struct msg *msg;
};

/* Both pointers are borrowed; `procs` is indexed by process id. NULL for AUDIT_NONE. */
struct audit *audit_new(const struct sim_shared *shared, struct sim_proc *const *procs,
                        enum audit_scope scope);
void audit_free(struct audit **audit);

/* The inputs. With NULL for the audit, they do nothing and no look is ever due. */
void audit_faults(struct audit *a, const struct sim_fault_ids *active);
void audit_traced(struct audit *a, const struct event *e);
void audit_sent(struct audit *a, struct proc_id from, struct proc_id to, const struct msg *msg);
void audit_received(struct audit *a, const struct audit_input *in, struct instant now);
void audit_handled(struct audit *a, const struct audit_input *in);
void audit_turn(struct audit *a, struct proc_id proc, struct instant now); /* it has ended */
void audit_ended(struct audit *a, struct proc_id proc);
void audit_wiped(struct audit *a, struct proc_id proc); /* its disk is about to be replaced */
void audit_stored(struct audit *a, struct proc_id by, const struct msg *msg);
int64_t audit_deadline_us(const struct audit *a);

/* Whether a rule has been broken so far. */
bool audit_is_broken(const struct audit *a);

/* Call at the deadline, between the turns of the processes. */
void audit_look(struct audit *a);
/* Call after the fleets have stopped. A failure names the first rule that was broken and what it
 * compared; the finding of its example is that rule alone. A pass says if only the safety rules
 * were judged. */
void audit_judge(struct audit *a, struct check_result *ret);

#endif
