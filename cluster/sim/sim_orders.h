/* sim_orders: the changes of the members that the steps of an exercise order.
 *
 * A change takes several entries, and a leader makes one each time that it is asked. An order asks
 * one leader for one entry after the other, and never for the same entry twice. So it ends when
 * that leader refuses or loses its term. Only a leader that is itself to go passes the order on, to
 * the successor to which it hands over. The operator of sim_members, in contrast, never gives
 * up. */
#ifndef CLUSTER_SIM_SIM_ORDERS_H
#define CLUSTER_SIM_SIM_ORDERS_H

#include "cluster/sim/sim_proc.h"
#include "node/base/members.h"

#define SIM_ORDERS_WHY_LEN 160

enum sim_orders_state { SIM_ORDERS_OPEN, SIM_ORDERS_DONE, SIM_ORDERS_REFUSED, SIM_ORDERS_GIVEN_UP };

struct sim_orders_one {
    enum sim_orders_state state;
    struct proc_id node, leader;
    enum membership wanted;
    bool has_begun;               /* the leader has acted on it */
    bool hands_over;              /* by beginning a handover */
    uint64_t term;                /* of the leader */
    uint64_t committed;           /* the index of its members when it was last asked */
    char why[SIM_ORDERS_WHY_LEN]; /* it was refused or given up */
};

struct sim_orders {
    struct sim_shared *shared;
    struct sim_proc *const *procs; /* by process */
    struct sim_orders_one *all;
    uint32_t n;
    bool awake; /* a turn is scheduled */
    /* The answer to the request that is being made. */
    enum reason reason;
    char why[SIM_ORDERS_WHY_LEN];
};

void sim_orders_init(struct sim_orders *s, struct sim_shared *shared,
                     struct sim_proc *const *procs);
void sim_orders_deinit(struct sim_orders *s);
/* Ask a running leader at once. Returns the order's place in `all`. */
uint32_t sim_orders_give(struct sim_orders *s, struct proc_id leader, struct proc_id node,
                         enum membership wanted);
bool sim_orders_is_open(const struct sim_orders *s, struct proc_id node);
/* Call it for every answer to an operator's command. */
void sim_orders_answer(struct sim_orders *s, const struct msg *msg);

#endif
