/* summary_load: what a run with a load has reached, in sentences. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_SUMMARY_LOAD_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_SUMMARY_LOAD_H

#include "cluster/judge/judgement/run_figures.h"

#include <jansson.h>

/* A new string. It is empty if the run had no load; otherwise it ends with a blank. */
json_t *summary_load(const struct run_figures *f);

#endif
