/* cases_json: the cases of a check, as verdict.json has them. */
#ifndef CLUSTER_JUDGE_STORE_CASES_JSON_H
#define CLUSTER_JUDGE_STORE_CASES_JSON_H

#include "cluster/judge/check/history/cases.h"

#include <jansson.h>

/* {"judged": 80, "excused": 3, "reasons": [{"why": "...", "cases": 3}]}, a new reference. */
json_t *cases_json_of(const struct cases *cases);
/* The reverse. false: it has another form. */
bool cases_json_read(json_t *o, struct cases *ret);

#endif
