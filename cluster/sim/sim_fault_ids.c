#include "cluster/sim/sim_fault_ids.h"

#include <string.h>

uint32_t sim_fault_ids_open(struct sim_fault_ids *ids, const struct sim_fault *f)
{
    if (ids->n == SIM_FAULT_IDS_MAX) {
        return 0;
    }

    ids->active[ids->n++] = (struct sim_fault_id){++ids->last, *f};
    return ids->last;
}

static bool is_same(const struct sim_fault *a, const struct sim_fault *b)
{
    return a->kind == b->kind && proc_id_eq(a->target, b->target) && a->service == b->service &&
           a->group == b->group && a->others == b->others && a->one_way == b->one_way &&
           strcmp(a->entry, b->entry) == 0;
}

uint32_t sim_fault_ids_close(struct sim_fault_ids *ids, const struct sim_fault *f)
{
    for (uint32_t i = 0; i < ids->n; i++) {
        if (is_same(&ids->active[i].fault, f)) {
            const uint32_t id = ids->active[i].id;
            ids->n--;
            memmove(&ids->active[i], &ids->active[i + 1], (ids->n - i) * sizeof ids->active[0]);
            return id;
        }
    }
    return 0;
}
