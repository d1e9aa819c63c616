/* formula: the mean that theory predicts for a variant, and whether its assumptions hold there. */
#ifndef CLUSTER_STUDY_SWEEP_FORMULA_H
#define CLUSTER_STUDY_SWEEP_FORMULA_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/study/sweep/experiment.h"

struct formula {
    int64_t mean; /* MEASURE_NONE: none applies */
    bool holds;
};

struct formula formula_predict(enum experiment_formula which, const struct scenario *s,
                               const struct topology *t);

/* For tables and charts. */
static inline int64_t formula_shown(const struct formula *f)
{
    return f->holds ? f->mean : MEASURE_NONE;
}

#endif
