#include "cluster/control/host/slowdown.h"

#include "node/base/minmax.h"

uint32_t slowdown_of(const struct topology *t)
{
    struct topology_timers lab = {0};
    bool known = topology_profile("lab", &lab) == ERR_OK;
    ASSERT(known);

    int64_t times = t->timers.raft_election.us / lab.raft_election.us;
    return (uint32_t)max(times, 1);
}
