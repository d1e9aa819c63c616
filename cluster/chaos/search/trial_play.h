/* trial_play: plays a trial with the runner and the checks of any simulated exercise, but keeps no
 * run. A bug may crash the process, so call these in a child (cluster/chaos/runner/pool.h). */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_PLAY_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_PLAY_H

#include "cluster/chaos/search/trial_quest.h"
#include "cluster/chaos/shrink/same_failure.h"
#include "cluster/judge/check/history/verdict.h"

/* The check that failed first. */
struct trial_failure {
    char check[CHECK_ID_LEN]; /* "": none did */
    char observed[CHECK_OBSERVED_LEN];
};

struct trial_counts {
    uint64_t digest;
    uint64_t events, elections, snapshots, truncations, changes;
    uint64_t fired[FAULT_COUNT];
    int64_t virtual_us;
};

/* How a trial has met a quest. */
struct trial_find {
    bool is_met;
    struct proc_id server;            /* at which; none for evidence alone */
    int64_t at_us;                    /* for evidence alone, the end of the run */
    struct trial_watch_timers timers; /* until then */
};

struct trial_result {
    struct trial_find find;
    struct trial_failure failure;
    struct trial_counts counts;
};

/* Draw the trial of a seed, and play it. `ret_trial` has each step before that is played, and so
 * tells what led to a crash. */
void trial_play_seed(uint64_t seed, struct trial *ret_trial, struct trial_result *ret);
/* Play the steps that `t` has. Then let `seed` draw further ones, until there are `steps_n`. A
 * broken rule of the audit ends a trial, and the steps that were not reached are cut off. */
void trial_play(struct trial *t, uint64_t seed, uint32_t steps_n, struct trial_result *ret);
/* The same two for a quest, with the aimed draw. The trial ends when the quest is met. It is judged
 * only for the harm of a bug, or after a broken rule of the audit. */
void trial_play_quest_seed(const struct trial_quest *q, uint64_t seed, struct trial *ret_trial,
                           struct trial_result *ret);
void trial_play_quest(const struct trial_quest *q, struct trial *t, uint64_t seed, uint32_t steps_n,
                      struct trial_result *ret);
/* The failure of a child that ended with this message. */
struct trial_failure trial_play_crash(const char *message);
/* Whether both have failed by the same rule, whatever the servers and the values. */
bool trial_play_fails_alike(const struct trial_failure *a, const struct trial_failure *b);

#endif
