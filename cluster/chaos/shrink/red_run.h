/* red_run: what `rehome shrink` needs to know of a failed run: its failure, and the scenarios that
 * may repeat it. */
#ifndef CLUSTER_CHAOS_SHRINK_RED_RUN_H
#define CLUSTER_CHAOS_SHRINK_RED_RUN_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/lab/host/workdir/workdir.h"

struct red_run {
    char folder[WORKDIR_PATH_MAX];
    struct check_result failure;
    /* When it happened, or when the fault behind a missed bound began, counted from the first
     * fault; INT64_MAX: that is not known. */
    int64_t failed_us;
    uint32_t faults_n;
    uint64_t seed;
    char backend[NAME_LEN]; /* "": it was real, and does not say where */
    int64_t recovery_us;    /* the time that its site may take to recover from a fault */
    uint32_t programs_n;    /* of --with */
    bool is_by_hand;

    /* At least one of these is not NULL. Both have the topology in the run's folder, or a cluster
     * of their own, and no bound but the one that was missed. */
    struct scenario *listed; /* the faults as they happened, as a list */
    struct scenario *asked;  /* as it was asked for, if that may fail where `listed` does not */
};

/* Judge the run in `folder`, and choose the failure: of the check or the bound `check`, or with
 * NULL the run's first reason. It may write SCENARIO_PLAYED_ON there. Prints any error;
 * OUTCOME_USAGE if the run has no such failure. In every case `ret` needs red_run_close. */
MUST_CHECK int red_run_open(const char *folder, const char *check, struct red_run *ret);
void red_run_close(struct red_run *r);

#endif
