/* symmetry: finds the losses that are equal but for names, so that only one is played.
 *
 * Two losses are equal if the servers, fleets, groups, PG pairs and places of the site can be
 * renamed so that the site stays the same, and one loss becomes the other. A large site repeats one
 * cell of servers, and each loss costs a simulation of the whole site. A renaming that is missed
 * only costs time.
 *
 * A new topology field that changes how a server or device behaves must be added to the facts in
 * symmetry.c, or unequal losses pass for equal. */
#ifndef CLUSTER_STUDY_IMPACT_SYMMETRY_H
#define CLUSTER_STUDY_IMPACT_SYMMETRY_H

#include "cluster/study/impact/loss_cost.h"

/* How a loss follows from an earlier one. */
struct symmetry {
    uint32_t original;                   /* the index of that loss; its own if there is none */
    struct proc_id procs[PROCS_MAX + 1]; /* by proc.v: what takes the part of this process */
    uint16_t groups[GROUPS_MAX];
};

/* One entry for each of the losses; the caller frees them. */
struct symmetry *symmetry_find(const struct topology *t, const struct loss_list *losses);
/* The figures of a loss, from those of its original. */
void symmetry_apply(const struct symmetry *s, const struct topology *t,
                    const struct loss_cost *original, struct loss_cost *ret);

#endif
