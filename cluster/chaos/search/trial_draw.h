/* trial_draw: what chance chooses in a trial: its settings, and one step after the other.
 *
 * A step is drawn while the trial runs, from what the servers are doing. So it can hit a leader, or
 * a message that is in flight, and it follows the step before it after a few events. Each trial has
 * its own mix of steps, and lacks some kinds altogether ("Swarm testing", Groce and others, 2012):
 * a bug that needs three snapshots in a row is rare in an even mix. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_DRAW_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_DRAW_H

#include "cluster/chaos/runner/scenario_step.h"
#include "cluster/chaos/search/trial.h"
#include "cluster/chaos/search/trial_cue.h"
#include "node/base/rand.h"

#define TRIAL_DRAW_KINDS 24

struct trial_draw {
    struct rand_state rand;
    uint32_t weights[TRIAL_DRAW_KINDS];
    uint32_t most_events;      /* between two steps, as a rule */
    uint32_t patience_percent; /* of the elections, which no step disturbs */
    int64_t latency_us;
    uint32_t keys;
    enum scenario_step_kind last;
    struct trial_step last_write;
    uint64_t doomed; /* the servers that an outage has yet to hit */
    struct trial_cue cue;
    struct trial_step sequel; /* the next step, if the last one has decided it; else no target */
};

/* Begin the draws of a seed with the settings of its trial. */
void trial_draw_begin(struct trial_draw *d, uint64_t seed, struct trial_settings *ret_settings);
/* Let the servers run for a moment, and draw the step that comes then. `left` steps are to come,
 * this one included. The last two leave a healthy majority, which must then settle. */
struct trial_step trial_draw_step(struct trial_draw *d, struct scenario_step_state *st,
                                  uint32_t left);
/* One member of a proc_set, as a set; 0 if it is empty. */
uint64_t trial_draw_one_of(struct trial_draw *d, uint64_t set);

#endif
