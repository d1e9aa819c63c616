/* breaches: the moments at which a run has broken a rule of Raft, for the page to show them as they
 * come. A simulated run with `raft_trace` keeps them in its steps, as "breaches". */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_BREACHES_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_BREACHES_H

#include "cluster/judge/check/history/verdict.h"

#include <jansson.h>

/* Whether the check has failed at a known moment, and judges Raft's safety. */
bool breaches_includes(const struct check_result *result);
/* A list of {check, rule, text, at_us, node, term} in the order of time, a new reference. `node` is
 * the server at which the rule broke, and `term` the one that it won at that moment; both are
 * optional. Of several checks that fail at one moment, the last stands for all, because promises
 * come last and have the names of the paper. */
json_t *breaches_json(const struct history *h, const struct check_result *results, size_t n);

#endif
