/* good_icm: a good run (good_run.h) of a cluster with a duplexed central controller, in which icma
 * is the enabled side. */
#ifndef TESTS_UNIT_CLUSTER_JUDGE_CHECK_GOOD_ICM_H
#define TESTS_UNIT_CLUSTER_JUDGE_CHECK_GOOD_ICM_H

#include "tests/unit/support/good_run.h"

#define GOOD_ICMB ((struct proc_id){9})

/* Build the run until all devices are registered and the controller sides are paired. */
void good_icm_begin(const char *scenario);
/* A controller side logs its state in the pair. */
struct event *good_icm_becomes(struct proc_id side, enum mds_state state, int64_t at_us);
/* A logger has recovered the rows that it lacked from its peer. */
void good_icm_recovers(struct proc_id side, struct proc_id peer, int64_t rows, int64_t at_us);
/* The sides lose each other at this time, after the machine stood still for `still_us`. They pair
 * again with icma as the enabled side. */
void good_icm_pairs_anew(int64_t at_us, int64_t still_us);
/* A row of a leg in both databases. */
void good_icm_row(const struct history_leg *leg, int64_t key, int64_t at_us);
/* Finish the run, assert that each of these checks passes, and free the history. */
void good_icm_all_pass(const char *const *ids, size_t n);

#endif
