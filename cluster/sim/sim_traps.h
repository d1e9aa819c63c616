/* sim_traps: loses, delays or repeats one message of a read, a lease or a forwarded write.
 *
 * These messages cross a link in a fraction of a millisecond, so a step would hardly ever find one
 * in flight. A trap is set beforehand instead, and catches the next one at its receiver.
 *
 * It works above the sessions, and so does what they rule out: a late message is
 * overtaken, and may reach a later life of its receiver. The nodes must be safe all the same. */
#ifndef CLUSTER_SIM_SIM_TRAPS_H
#define CLUSTER_SIM_SIM_TRAPS_H

#include "cluster/sim/sim_heap.h"
#include "proto/msg.h"

enum sim_traps_prey { SIM_TRAPS_NOTHING, SIM_TRAPS_READS, SIM_TRAPS_LEASES, SIM_TRAPS_WRITES };

struct sim_traps_one {
    enum sim_traps_prey prey;
    uint64_t from, to; /* proc_sets */
    bool lets_pass;    /* the message also arrives on time */
    int64_t late_us;   /* it arrives that much later; 0: it does not */

    /* What it has caught. */
    bool has_caught;
    enum msg_kind kind;
    struct proc_id sender, receiver;
    struct msg *held; /* until it arrives */
};

struct sim_proc;

struct sim_traps {
    struct sim_heap *heap;
    struct sim_proc *const *procs; /* by process */
    struct sim_traps_one *all;
    uint32_t n, set_n; /* all of them, and those that have caught nothing yet */
};

void sim_traps_deinit(struct sim_traps *s);
/* Returns the trap's place in `all`. */
uint32_t sim_traps_set(struct sim_traps *s, const struct sim_traps_one *trap);
/* Whether a message that arrives on the link MEMBER now must be kept from its receiver. */
bool sim_traps_keep(struct sim_traps *s, struct proc_id from, struct proc_id to,
                    const struct msg *msg);

#endif
