/* sim_bug_plant: switches a rule of sim_bug.h off in a simulated node. libraft and the replica stay
 * as they are: the simulator changes the messages that they see, and their state, from outside. */
#ifndef CLUSTER_SIM_SIM_BUG_PLANT_H
#define CLUSTER_SIM_SIM_BUG_PLANT_H

#include "cluster/sim/sim_bug.h"
#include "node/replica/member.h"

/* It must live as long as the member, and must not move. */
struct sim_bug_plant {
    enum sim_bug bug;
    struct member *member;
    struct raft_tracer tracer;
    struct replica_hooks hooks; /* the member's own */
};

/* Call it between member_init and member_start. With SIM_BUG_NONE, nothing below has an effect. */
void sim_bug_plant_init(struct sim_bug_plant *p, enum sim_bug bug, struct member *member);

/* Hand a message to the replica through `recv`, as the bug has it. */
void sim_bug_plant_receive(const struct sim_bug_plant *p, raft_io_recv_cb recv,
                           struct raft_message *message);
bool sim_bug_plant_stores_vote(const struct sim_bug_plant *p);
/* Call it after a poll of the member. Returns whether that needs another one. */
bool sim_bug_plant_polled(const struct sim_bug_plant *p);

/* Whether an encoded message contradicts an entry that the replica has committed, which only a bug
 * makes possible. */
bool sim_bug_plant_is_fatal(const struct replica *r, const uint8_t *bytes, size_t len);

#endif
