/* model: a site in virtual time. It warms up once for each seed; each loss then runs on a copy, in
 * a forked process. */
#ifndef CLUSTER_STUDY_IMPACT_MODEL_H
#define CLUSTER_STUDY_IMPACT_MODEL_H

#include "cluster/study/impact/loss_cost.h"

struct model;

/* Returns what play_warm returns. The caller frees the model even on failure. */
MUST_CHECK const char *model_new(const struct topology *site, uint64_t seed,
                                 struct model **ret_model);
void model_free(struct model **model);
/* The callers who wait after the warm-up; see baseline_begin. */
struct baseline model_waiting(const struct model *m);

/* These run on without a loss, and with one. The model cannot be used afterwards, so call them in a
 * forked child. */
void model_go_on(struct model *m, struct baseline *baseline);
void model_lose(struct model *m, const struct loss *loss, bool and_back,
                const struct baseline *baseline, struct loss_cost *ret);

#endif
