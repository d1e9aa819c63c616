/* The tables of a process have room for the largest site, so a loop that runs one row too far
 * finds zeros in every smaller one. Under AddressSanitizer, that row must not be touched. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"

#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#endif

#define FENCE_MIN 16 /* bytes; the sanitizer knows memory in pieces of 8 */
#define FENCE_MAX 512

#define FENCE(table, used, up) \
    fence((table) + (used), sizeof(table) - (used) * sizeof *(table), sizeof *(table), up)

static void fence(const void *row, size_t unused, size_t row_size, bool up)
{
    const size_t size = min(unused, min(row_size + FENCE_MIN, (size_t)FENCE_MAX));
#ifdef __SANITIZE_ADDRESS__
    if (up) {
        ASAN_POISON_MEMORY_REGION(row, size);
    } else {
        ASAN_UNPOISON_MEMORY_REGION(row, size);
    }
#else
    (void)row;
    (void)size;
    (void)up;
#endif
}

static void fence_node(const struct node *n, const struct topology *t, bool up)
{
    const struct ctimanager *cti = &n->ctimanager;
    const uint32_t devices = topology_devices(t);

    FENCE(n->registry.devices, devices, up);
    FENCE(n->member.config.peers, n->member.config.peers_n, up);
    FENCE(n->callmanager.devices, devices + 1, up);
    FENCE(n->island.devices, devices + 1, up);
    FENCE(cti->devices, devices + 1, up);
    FENCE(cti->points, t->dialled_n, up);
    FENCE(cti->providers, cti->providers_n, up);
}

static void fence_pg(const struct pg *pg, bool up)
{
    const struct opc *o = &pg->opc;
    FENCE(o->agents, o->agents_n, up);
    FENCE(o->devices, o->devices_n + 1, up);
    FENCE(pg->desktop.peers, o->agents_n, up);
    FENCE(pg->pim.monitors, pg->pim.monitors_n, up);
}

void audit_fence_set(const struct audit *a, struct proc_id proc, bool up)
{
    const struct sim_life_parts *p = &a->procs[proc.v].parts;
    if (p->node != NULL) {
        fence_node(p->node, a->topology, up);
    } else if (p->pg != NULL) {
        fence_pg(&p->pg->pg, up);
    } else if (p->icm != NULL) {
        FENCE(p->icm->mds.icm.router.agents, topology_agents_total(a->topology), up);
    }
}
