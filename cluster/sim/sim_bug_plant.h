/* sim_bug_plant: the bug of Figure 8 of the paper, planted in libraft from outside: a leader
 * commits an entry of an earlier term as soon as a majority holds it.
 *
 * Unlike the bugs of node/base/plant.h it is in every build, because a lesson shows it. Only the
 * simulation contains it; no daemon does. */
#ifndef CLUSTER_SIM_SIM_BUG_PLANT_H
#define CLUSTER_SIM_SIM_BUG_PLANT_H

#include "node/replica/replica.h"

/* `tracer` is storage that must live as long as the replica. */
void sim_bug_plant(struct replica *r, struct raft_tracer *tracer);
/* Whether an encoded message contradicts an entry that the replica has committed, which only the
 * bug makes possible. Unguarded, libraft aborts the process at such a message. */
bool sim_bug_plant_is_fatal(const struct replica *r, const uint8_t *bytes, size_t len);

#endif
