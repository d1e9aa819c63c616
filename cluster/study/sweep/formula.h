/* formula: the mean that theory predicts for a variant, and whether its assumptions hold there. */
#ifndef CLUSTER_STUDY_SWEEP_FORMULA_H
#define CLUSTER_STUDY_SWEEP_FORMULA_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/study/sweep/experiment.h"

struct formula {
    int64_t mean; /* MEASURE_NONE: none applies */
    bool holds;
};

/* By figure. `compared` is the experiment's first one, or MEASURES if it names none. */
void formula_predict(enum experiment_formula which, uint32_t compared, const struct scenario *s,
                     const struct topology *t, struct formula ret[MEASURES]);

/* For tables and charts. */
static inline int64_t formula_shown(const struct formula *f)
{
    return f->holds ? f->mean : MEASURE_NONE;
}

#endif
