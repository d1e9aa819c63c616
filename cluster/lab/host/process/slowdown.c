#include "cluster/lab/host/process/slowdown.h"

#include "node/base/minmax.h"
#include "node/base/raft_timers.h"

uint32_t slowdown_of(const struct topology *t)
{
    struct topology_timers lab = {0};
    bool known = topology_profile("lab", &lab) == ERR_OK;
    ASSERT(known);

    struct topology_timers profile = lab;
    err_ignore(topology_profile(t->timers.profile, &profile), "then only the site's timers count");

    int64_t times =
        max(raft_timers_unit(&t->timers).us, profile.raft_election.us) / lab.raft_election.us;
    return (uint32_t)max(times, 1);
}
