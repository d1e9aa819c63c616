/* fold: joins the single losses of a study that have about the same result, worst first. Those
 * that depend wholly on a guess come after the facts. */
#ifndef CLUSTER_STUDY_IMPACT_FOLD_H
#define CLUSTER_STUDY_IMPACT_FOLD_H

#include "cluster/study/impact/study.h"

/* Losses with the same effect, the same numbers of phones and agents, and times within a second or
 * a fifth of those of the worst. */
struct fold {
    const struct study_row **rows; /* the worst first */
    uint32_t n;
    struct study_row worst; /* the first row, with the greatest median of each figure */
};

struct fold_list {
    struct fold *at;
    uint32_t n;
};

struct fold_list fold_list_new(const struct study *s);
void fold_list_free(struct fold_list *list);

#endif
