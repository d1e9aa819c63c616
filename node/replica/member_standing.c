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
        s->too_far = false;
    }

    const bool needs_lease = !topology_has_islands(t) && !PLANTED(STAY_LEASELESS);
    s->stranded = needs_lease && s->lacked.us >= election.us;
}

void member_standing_granted(struct member *m, struct instant now)
{
    if (m->standing.stranded && !member_has_lease(m, now)) {
        m->standing.too_far = true;
    }
}

/* Whether another CallManager is up in any group of this node. */
static bool has_backup(const struct member *m)
{
    const struct topology *t = m->config.topology;
    for (uint32_t g = 0; g < t->groups_n; g++) {
        if (topology_rank(t, g, m->config.self) == GROUP_MEMBERS_MAX) {
            continue;
        }

        for (uint32_t i = 0; i < t->groups[g].members_n; i++) {
            const struct proc_id node = t->groups[g].members[i];
            if (!proc_id_eq(node, m->config.self) &&
                registry_service_up(m->config.registry, node, SERVICE_CALLMANAGER)) {
                return true;
            }
        }
    }
    return false;
}

bool member_standing_withdraws(const struct member *m)
{
    return m->standing.too_far && has_backup(m);
}
