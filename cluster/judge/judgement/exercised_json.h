/* exercised_json: what a run exercised, for its verdict. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_EXERCISED_JSON_H
#define CLUSTER_JUDGE_JUDGEMENT_EXERCISED_JSON_H

#include "cluster/judge/figures/exercised.h"

#include <jansson.h>

/* {"elections": 2, ...}, a new reference. */
json_t *exercised_json(const struct exercised *x);
/* The sentence that names what the site could have done but never did, or ""; a new reference. */
json_t *exercised_json_never(const struct exercised *x, const struct topology *t, bool trimmed);

#endif
