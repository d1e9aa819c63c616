/* sim_members: a simulated operator that removes nodes and adds them again. It asks the leader for
 * one step at a time, while other faults come and go. */
#ifndef CLUSTER_SIM_SIM_MEMBERS_H
#define CLUSTER_SIM_SIM_MEMBERS_H

#include "cluster/sim/sim_proc.h"
#include "node/base/members.h"

struct sim_members {
    struct sim_shared *shared;
    struct sim_proc *const *procs;       /* by process */
    struct members known[PROCS_MAX + 1]; /* the membership that each node last traced */
    uint64_t leaders;                    /* sets of nodes, as in struct members */
    uint64_t leaving, joining, to_empty;
    struct proc_id asked; /* the node that the pending request is about */
    bool awake;           /* a turn is scheduled */
};

void sim_members_init(struct sim_members *s, struct sim_shared *shared,
                      struct sim_proc *const *procs);
/* `empty`: the node gets a new disk, as soon as all others know that it does not vote. */
void sim_members_remove(struct sim_members *s, struct proc_id node, bool empty);
void sim_members_add(struct sim_members *s, struct proc_id node);
/* Call these for every traced event, and for every answer to an operator's command. */
void sim_members_traced(struct sim_members *s, const struct event *e);
void sim_members_answer(struct sim_members *s, const struct msg *msg);

#endif
