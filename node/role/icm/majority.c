#include "node/role/icm/majority.h"

#include "node/base/plant.h"

/* `linked` is by proc.v; NULL: all are. */
static uint32_t count(const struct topology *t, const bool *linked)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        bool counts = t->procs[i].kind == PROC_PG && (linked == NULL || linked[i + 1]);
        for (uint32_t k = 0; k < i && counts && t->policies.pg_counts_once; k++) {
            counts = t->procs[k].pair != t->procs[i].pair || (linked != NULL && !linked[k + 1]);
        }
        n += counts;
    }
    return n;
}

void majority_init(struct majority *m, const struct topology *topology, enum side side)
{
    *m =
        (struct majority){.topology = topology, .side = side, .devices_all = count(topology, NULL)};
}

void majority_paths(struct majority *m, const bool linked[PROCS_MAX + 1])
{
    m->devices = count(m->topology, linked);
}

void majority_wait(struct majority *m, struct instant now)
{
    const struct topology_timers *timers = &m->topology->timers;
    struct duration patience = {timers->mesh_heartbeat.us * (int64_t)timers->mesh_misses};
    m->not_before = instant_add(now, patience);
}

void majority_met(struct majority *m, struct instant now)
{
    m->not_before = now;
}

void majority_test(struct majority *m, const struct msg_mds_status *other)
{
    m->tested = other != NULL;
    if (other != NULL) {
        m->other = *other;
    }
}

bool majority_reached(const struct majority *m)
{
    return m->side == SIDE_B ? 2 * m->devices > m->devices_all : 2 * m->devices >= m->devices_all;
}

bool majority_may_go_on(const struct majority *m, struct instant now)
{
    if (!majority_reached(m) || !instant_reached(now, m->not_before)) {
        return false;
    }
    if (!m->tested) {
        return true;
    }
    bool serves = m->other.state == MDS_STATE_ISOLATED_ENABLED;
    return !serves && !(m->side == SIDE_B && m->other.majority);
}

bool majority_may_begin(const struct majority *m, struct instant now)
{
    bool orders = m->tested && m->other.state == MDS_STATE_PAIRED_ENABLED;
    return !orders && majority_may_go_on(m, now);
}

bool majority_must_end(const struct majority *m)
{
    /* The private link fails sooner than the paths do, so the count at that moment may have
     * included PG sides that were already gone. */
    if (!majority_reached(m) && !PLANTED(MINORITY)) {
        return true;
    }
    return m->side == SIDE_B && m->tested && m->other.state == MDS_STATE_ISOLATED_ENABLED;
}
