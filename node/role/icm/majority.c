#include "node/role/icm/majority.h"

#include "node/base/plant.h"
#include "node/base/timeouts.h"
#include "node/base/valid.h"

/* `linked` is indexed by process id; NULL means that all processes are linked. */
static bool is_linked(const bool *linked, uint32_t index)
{
    return linked == NULL || linked[index + 1];
}

/* Whether a linked side of the same pair comes before the process at `index`. */
static bool pair_is_counted(const struct topology *t, const bool *linked, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++) {
        if (VALID_AT(t->procs, i).pair == t->procs[index].pair && is_linked(linked, i)) {
            return true;
        }
    }
    return false;
}

static uint32_t count(const struct topology *t, const bool *linked)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (VALID_AT(t->procs, i).kind != PROC_PG || !is_linked(linked, i)) {
            continue;
        }
        if (!t->policies.pg_counts_once || !pair_is_counted(t, linked, i)) {
            n++;
        }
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
    struct duration timeout = {timeouts_mesh_us(timers)};
    m->not_before = instant_add(now, timeout);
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
    if (m->abstains) {
        return false;
    }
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
    /* The private link times out sooner than the PG paths do. So the majority that let this side
     * continue may have included PG sides that were already unreachable. */
    if (!majority_reached(m) && !PLANTED(MINORITY)) {
        return true;
    }

    return m->side == SIDE_B && m->tested && m->other.state == MDS_STATE_ISOLATED_ENABLED;
}
