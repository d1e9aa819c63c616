#include "node/base/raft_timers.h"

#include "node/base/minmax.h"

#define HEARTBEATS_PER_TIMEOUT 5

/* Four rounds of an election take eight units, and both the leader's wait for a silent node and a
 * device's wait for a lost answer take four. */
#define FAILOVER_UNITS 16

struct duration raft_timers_unit(const struct topology_timers *t)
{
    const int64_t longest_us = t->raft_election.us + t->raft_spread.us;
    return (struct duration){max(t->raft_election.us, longest_us / 2)};
}

struct duration raft_timers_slack(const struct topology_timers *t)
{
    struct topology_timers usual = *t;
    err_ignore(topology_profile(t->profile, &usual), "without a profile there is no slack");

    const int64_t excess_us = raft_timers_unit(t).us - raft_timers_unit(&usual).us;
    return (struct duration){FAILOVER_UNITS * max(excess_us, INT64_C(0))};
}

void raft_timers_set(struct topology_timers *t, struct duration election, struct duration spread)
{
    const int64_t usual_us = raft_timers_unit(t).us;
    t->raft_election = election;
    t->raft_spread = spread;

    const int64_t heartbeat_ms = max(duration_to_ms(election) / HEARTBEATS_PER_TIMEOUT, INT64_C(1));
    t->raft_heartbeat = duration_ms(min(duration_to_ms(t->raft_heartbeat), heartbeat_ms));

    const int64_t unit_us = max(raft_timers_unit(t).us, usual_us);
    struct duration *const scaled[] = {&t->lease_renew, &t->lease_grant, &t->node_down_after};
    for (size_t i = 0; i < sizeof scaled / sizeof scaled[0]; i++) {
        *scaled[i] = duration_ms(duration_to_ms(*scaled[i]) * unit_us / usual_us);
    }

    t->home_bound.us += raft_timers_slack(t).us;
    t->live_bound.us += raft_timers_slack(t).us;
}
