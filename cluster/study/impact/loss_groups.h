/* loss_groups: joins the single losses of a study that have about the same result, worst first.
 * Those that depend wholly on a guess come after the facts. */
#ifndef CLUSTER_STUDY_IMPACT_LOSS_GROUPS_H
#define CLUSTER_STUDY_IMPACT_LOSS_GROUPS_H

#include "cluster/study/impact/study.h"

/* Losses with the same effect, the same numbers of phones and agents, and times within a second or
 * a fifth of those of the worst. */
struct loss_groups {
    const struct study_row **rows; /* the worst first */
    uint32_t n;
    struct study_row worst; /* the first row, with the greatest median of each figure */
};

struct loss_groups_list {
    struct loss_groups *at;
    uint32_t n;
};

struct loss_groups_list loss_groups_list_new(const struct study *s);
void loss_groups_list_free(struct loss_groups_list *list);

#endif
