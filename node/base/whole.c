#include "node/base/whole.h"

static uint32_t bit_if(bool condition, enum whole_need need)
{
    return condition ? WHOLE_BIT(need) : 0;
}

uint32_t whole_needs(const struct topology *t, struct members members, struct proc_id server)
{
    const struct topology_proc *p = topology_proc_of(t, server);

    if (p->kind == PROC_NODE && members_of(members, server) != MEMBERSHIP_SPARE) {
        return bit_if(p->callmanager, WHOLE_CALLMANAGER) | bit_if(p->ctimanager, WHOLE_CTIMANAGER) |
               WHOLE_BIT(WHOLE_LEASE) | WHOLE_BIT(WHOLE_LOG);
    }
    if (p->kind == PROC_PG) {
        const bool has_node = members_of(members, p->ctimanager_node) != MEMBERSHIP_SPARE;
        return WHOLE_BIT(WHOLE_CONTROLLER) | bit_if(has_node, WHOLE_PROVIDER) |
               WHOLE_BIT(WHOLE_MONITORS) | WHOLE_BIT(WHOLE_ACTIVE_SIDE);
    }
    return bit_if(p->kind == PROC_ICM, WHOLE_PARTNER);
}

uint32_t whole_met(const struct whole_facts *f)
{
    /* A simplex controller has no MDS state. */
    const bool paired = f->mds == MDS_STATE_NONE || f->mds == MDS_STATE_PAIRED_ENABLED ||
                        f->mds == MDS_STATE_PAIRED_DISABLED;

    return bit_if(f->callmanager, WHOLE_CALLMANAGER) | bit_if(f->ctimanager, WHOLE_CTIMANAGER) |
           bit_if(f->lease, WHOLE_LEASE) | bit_if(!f->abstains, WHOLE_LOG) |
           bit_if(f->controller, WHOLE_CONTROLLER) | bit_if(f->provider, WHOLE_PROVIDER) |
           bit_if(!f->lacks_monitors, WHOLE_MONITORS) | bit_if(f->pair_active, WHOLE_ACTIVE_SIDE) |
           bit_if(paired, WHOLE_PARTNER);
}

enum whole_need whole_lack(const struct topology *t, struct members members, struct proc_id server,
                           const struct whole_facts *facts)
{
    const uint32_t lacks = whole_needs(t, members, server) & ~whole_met(facts);
    return lacks != 0 ? (enum whole_need)__builtin_ctzll(lacks) : WHOLE_NEEDS;
}
