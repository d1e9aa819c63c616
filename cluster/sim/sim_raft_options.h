/* sim_raft_options: how a simulation runs and records Raft for someone who studies it. All zero is
 * the plain simulation. */
#ifndef CLUSTER_SIM_SIM_RAFT_OPTIONS_H
#define CLUSTER_SIM_SIM_RAFT_OPTIONS_H

#include "cluster/sim/sim_bug.h"
#include "node/base/time.h"

#include <stdint.h>

struct sim_raft_options {
    bool trace_logs;         /* entries, indexes and votes, as real nodes do (replica_watch) */
    bool thins_logs;         /* only as often as real nodes do, and not at every change */
    bool trace_messages;     /* also every message and election timer */
    struct duration latency; /* added to every message, so that it can be seen in flight */
    enum sim_bug bug;        /* the rule that is off */
    const bool *timers_held; /* borrowed; may be NULL (replica_timers_held) */
    uint64_t timer_seed;     /* varies the election timeouts, and nothing else */
    struct sim_era *era;     /* of the last recovery; sim_world sets it, and it may be NULL */
};

static inline bool sim_raft_options_trace_all(const struct sim_raft_options *o)
{
    return o->trace_logs && !o->thins_logs;
}

#endif
