/* clients_json: the list `clients` of a verdict (docs/reference/clients.md). */
#ifndef CLUSTER_JUDGE_JUDGEMENT_CLIENTS_JSON_H
#define CLUSTER_JUDGE_JUDGEMENT_CLIENTS_JSON_H

#include "cluster/judge/judgement/judged.h"

/* A new reference. */
json_t *clients_json_of(const struct judged *j);

#endif
