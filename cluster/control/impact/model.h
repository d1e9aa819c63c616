/* model: a site in virtual time. It warms up once for a seed; each loss then meets a copy of it, in
 * a process of its own.
 *
 * One more node, which serves no phone and is never lost, holds the majority of Raft (ADR 0021). */
#ifndef CLUSTER_CONTROL_IMPACT_MODEL_H
#define CLUSTER_CONTROL_IMPACT_MODEL_H

#include "cluster/control/impact/figures.h"

struct model;

/* Returns as play_warm; the caller frees it even on failure. */
MUST_CHECK const char *model_new(const struct topology *site, uint64_t seed,
                                 struct model **ret_model);
void model_free(struct model **model);
/* This uses the model up: call it in a child. */
void model_lose(struct model *m, const struct loss *loss, bool and_back, struct figures *ret);

#endif
