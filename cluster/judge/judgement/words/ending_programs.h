/* ending_programs: how the user's judges, programs and CTI clients fared, a sentence for each. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_PROGRAMS_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_PROGRAMS_H

#include "cluster/judge/judgement/judged.h"

#define ENDING_PROGRAMS_CLIENTS_MAX 10

/* A list of strings, a new reference. A judge that failed is not in it: it is a reason. */
json_t *ending_programs_json(const struct judged *j);

#endif
