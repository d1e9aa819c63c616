/* A simulated process that loses its disk, or gets a new one. */
#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_proc_parts.h"
#include "node/process/icm.h"
#include "node/process/node.h"
#include "node/replica/replica_rejoin.h"

static void replace_disk(struct sim_proc *p)
{
    audit_wiped(p->shared->audit, p->self);
    sim_disk_free(&p->disk);
    p->disk = sim_disk_new(rand_next(&p->rand));
}

void sim_proc_replace(struct sim_proc *p)
{
    sim_proc_stop(p);
    replace_disk(p);
    sim_proc_start(p);
}

void sim_proc_wipe(struct sim_proc *p)
{
    ASSERT(!p->alive);
    if (p->kind == PROC_NODE) {
        replace_disk(p);
    } else {
        sim_db_wipe(p->store);
    }

    p->wiped = true;
    p->abstains = p->kind != PROC_PG;
}

bool sim_proc_abstains(const struct sim_proc *p)
{
    if (!p->abstains || !p->alive) {
        return p->abstains;
    }
    if (p->kind == PROC_ICM) {
        return mds_lacks_disk(&sim_life_parts(p->life).icm->mds);
    }
    return replica_rejoin_abstains(&sim_life_parts(p->life).node->member.replica);
}
