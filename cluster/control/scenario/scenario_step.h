/* scenario_step: what each step of a scenario waits for or does. */
#ifndef CLUSTER_CONTROL_SCENARIO_SCENARIO_STEP_H
#define CLUSTER_CONTROL_SCENARIO_SCENARIO_STEP_H

#include "cluster/control/cluster/break.h"
#include "cluster/control/cluster/narrate.h"
#include "cluster/control/cluster/survey.h"
#include "cluster/control/cluster/tail.h"
#include "cluster/control/scenario/scenario.h"

#define SCENARIO_FAULTS_MAX 16 /* at a time */

/* What a step broke or cut. */
struct scenario_fault {
    const char *whom;      /* as the file has it: a target, or the parts of a cut */
    struct proc_id target; /* the process it resolved to; none: a cut */
    enum service service;
    enum fault_kind how;
    struct cut cut;
    struct dose dose;
    int64_t until_us; /* of one of the list `faults`; 0: a step undoes it */
    uint32_t id;      /* in the list of faults; set when the fault is made */
};

/* The operations that a step needs besides queries. scenario_live implements them for a real
 * cluster, scenario_sim for a simulated one. */
struct scenario_step_ways {
    void *context;
    int64_t (*now_us)(void *context);
    void (*pass_ms)(void *context, uint32_t ms);      /* let time pass */
    void (*pass_until)(void *context, int64_t at_us); /* returns early if interrupted */
    bool (*interrupted)(void *context);
    void (*survey)(void *context, struct scene *ret);
    /* As break_make and break_undo. */
    int (*make)(void *context, struct scenario_fault *fault, int64_t *ret_t0_us);
    int (*undo)(void *context, const struct scenario_fault *fault);
    /* The events since the previous call; on the first, all since the cluster started. */
    void (*hear)(void *context, tail_event *each, void *each_context);
    bool writes; /* events are written below the cluster's folder while they happen */
};

/* The stage on which steps act. */
struct scenario_step_stage {
    const struct scenario_step_ways *ways;
    const struct cluster *cluster;
    struct operator_desk *desk;
    struct scene *scene;
    const struct scenario *scenario;
    const struct scenario_trigger *trigger;
    struct scenario_fault faults[SCENARIO_FAULTS_MAX]; /* the active ones, oldest first */
    uint32_t faults_n;
    struct proc_id active; /* the PG side that was active before the first of them */
    bool pg_lost;          /* one of them took down that side or its CTI Manager */
    uint64_t before;       /* calls that were routed, or entries committed, when the step began */
    bool counted;          /* `before` is set */
    uint64_t told;         /* agents whose PG granted what a REST step told them: a bit for each */
    uint64_t hash;         /* of the state that all nodes hold, and since when; 0: they do not */
    int64_t hash_since_us;
    /* The list `faults` as it was played, by names and true times; owned like `narrate`. NULL: it
     * was not. */
    struct scenario_entry *played;
    uint32_t played_n;
    bool quiet;
    struct narrate *narrate;  /* prints the fault's effects; the stage's owner frees it */
    char why[SCENE_WHY_LEN];  /* what is still missing */
    char said[SCENE_WHY_LEN]; /* what the step found, or whom it broke; "": its text says all */
};

/* How long a step may take. The file gives the time for the profile lab; in another profile it
 * grows in proportion to the time that phones take to go home. LOOK_ON depends on the traffic, so
 * its time is the same in all profiles. In an exact scenario LOOK_ON and FAULTS last just as long
 * as the file says. */
struct duration scenario_step_within(const struct scenario_step *step, const struct topology *t);
/* Run a step, giving up after its time. OUTCOME_TIMEOUT: it timed out (`why` says what was missing,
 * nothing is printed); OUTCOME_INTERRUPTED; any other error has been printed. */
MUST_CHECK int scenario_step_run(struct scenario_step_stage *stage,
                                 const struct scenario_step *step);

#endif
