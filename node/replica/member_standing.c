#include "node/replica/member_standing.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/replica/member.h"

void member_standing_update(struct member *m, struct instant now)
{
    const struct topology *t = m->config.topology;
    struct member_standing *s = &m->standing;

    /* A running node polls at least once for each renewal. Any further time was a stall of its own,
     * which says nothing about its lease. */
    const int64_t step_us = min(instant_since(now, s->looked).us, t->timers.lease_renew.us);
    s->looked = now;
    if (m->leased) {
        s->held.us += step_us;
    } else {
        s->lacked.us += step_us;
    }
    if (!member_has_lease(m, now)) {
        s->held.us = 0;
    }

    const struct duration election = topology_register_wait(&t->timers);
    s->steady = s->held.us >= election.us;
    if (s->steady) {
        s->lacked.us = 0;
    }

    const bool needs_lease = !topology_has_islands(t) && !PLANTED(STAY_LEASELESS);
    s->stranded = needs_lease && s->lacked.us >= election.us;
}
