/* raft_timers: a site's own election timeout, and the leases and bounds that follow from it.
 *
 * A follower stands after `raft_election` plus a random time of up to `raft_spread`. */
#ifndef NODE_BASE_RAFT_TIMERS_H
#define NODE_BASE_RAFT_TIMERS_H

#include "node/base/topology.h"

/* Change the timers of a profile. The heartbeat shrinks with a shorter timeout. Leases and bounds
 * grow with a longer one; they never shrink, because the network and the disks get no faster. */
void raft_timers_set(struct topology_timers *t, struct duration election, struct duration spread);

/* Half of the longest wait for a leader, but at least the election timeout: the unit of every wait
 * that must outlast an election. */
struct duration raft_timers_unit(const struct topology_timers *t);

/* How much longer a failover may take than with the timers of the profile. */
struct duration raft_timers_slack(const struct topology_timers *t);

#endif
