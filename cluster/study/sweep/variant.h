/* variant: a scenario and its topology with one value for each setting of a sweep. They become two
 * ordinary files, so that every other command can repeat a trial. */
#ifndef CLUSTER_STUDY_SWEEP_VARIANT_H
#define CLUSTER_STUDY_SWEEP_VARIANT_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/study/sweep/formula.h"

struct variant {
    json_t *settings;   /* by name, in the order in which they apply; the caller sets it */
    json_t *conditions; /* those, and the other settings that matter most to Raft */
    char *warnings;     /* lines about unwise settings */
    char *short_timers; /* why the timers do not fit the network; "": they do */
    json_t *in_force;   /* the settings of the topology, as the processes understand them */
    bool is_exercise;   /* its file has no topology */
    uint64_t hash;      /* of all that it plays, without the paths of this machine */
    struct formula predicted[MEASURES];
    const struct scenario *scenario; /* after variant_write */

    /* The remaining fields are private. */
    json_t *scenario_tree;
    char *topology_text;
    struct scenario_all files;
};

/* Apply the settings to a copy of the tree of a valid scenario, and check the result. Writes no
 * file. `formula` and `compared` are those of formula_predict. Prints any error. */
MUST_CHECK int variant_make(struct variant *v, const json_t *tree, enum experiment_formula formula,
                            uint32_t compared);
/* Write NUMBER.yaml and NUMBER-topology.yaml, and open the scenario. Prints any error. */
MUST_CHECK int variant_write(struct variant *v, const char *folder, uint32_t number);
void variant_deinit(struct variant *v);

#endif
