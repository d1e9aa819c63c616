/* fault_words: a fault and its targets in words, the same in the summary, the report and the live
 * page. */
#ifndef CLUSTER_JUDGE_FIGURES_FAULT_WORDS_H
#define CLUSTER_JUDGE_FIGURES_FAULT_WORDS_H

#include "cluster/judge/figures/site_state.h"

#define FAULT_WORDS_TARGET_LEN (PROCS_MAX * NAME_LEN + 8)
#define FAULT_WORDS_LEN        320 /* a longer text ends in "..." */

/* The part of a cut that the fault is about: the smaller one, else the first. */
uint64_t fault_words_core(uint64_t first, uint64_t second);
/* "sub1", "pga / pgb", "sub1 / rest" */
const char *fault_words_target(const struct topology *t, const uint64_t parts[2],
                               char ret[FAULT_WORDS_TARGET_LEN]);
/* The text of its events, with the network and the amounts: "slow private (80 ms, 1% loss)" */
const char *fault_words_how(const struct site_fault *f, char ret[FAULT_WORDS_LEN]);
/* "sub1 was killed", "the CTI Manager of sub1 was stopped", "sub1 was cut off from the rest" */
const char *fault_words_clause(const struct topology *t, const struct site_fault *f,
                               char ret[FAULT_WORDS_LEN]);

#endif
