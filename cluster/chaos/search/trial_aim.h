/* trial_aim: draws short trials whose steps are aimed, for `--bug` and `--find`.
 *
 * The harm of a bug needs several steps that each fall into a short moment, and trial_draw hits
 * those too seldom. Here a trial has one manner: a few kinds of step, and the cues of trial_watch
 * at which they come. No manner knows what is being sought. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_AIM_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_AIM_H

#include "cluster/chaos/search/trial_draw.h"
#include "cluster/chaos/search/trial_watch.h"

struct trial_aim {
    const struct trial_aim_manner *manner;
    struct trial_draw plain; /* for its chance, and for the manner that aims at nothing */
    uint32_t due_n;
    struct trial_step due[TRIAL_SERVERS_MAX + 1]; /* the rest of a move; the last comes first */
};

/* Begin the draws of a seed with the settings of its trial. Returns how many steps that has. */
uint32_t trial_aim_begin(struct trial_aim *a, uint64_t seed, struct trial_settings *ret_settings);
/* A seed of the same manner as `seed`, chosen by `chance`. */
uint64_t trial_aim_sibling(uint64_t seed, uint64_t chance);
/* Let the servers run until a cue, and draw the step that follows those of `t`. */
struct trial_step trial_aim_step(struct trial_aim *a, struct scenario_step_state *st,
                                 struct trial_watch *watch, const struct trial *t);

#endif
