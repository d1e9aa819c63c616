/* scenario_setup: what a scenario comes to on the cluster that it is played on.
 *
 * A file may be an exercise, a lesson, a drawn list of faults or a user's own test. This module
 * turns that into a topology and plain settings, once and before the run. The runner reads those,
 * and never asks what kind of file it plays. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_SETUP_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_SETUP_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/topology_file.h"

#include <stdio.h>

struct scenario_setup {
    bool is_paced;     /* each step waits for its effect in Raft (scenario_pace.h) */
    bool is_watched;   /* no step does, because the file sets its own pace */
    bool is_timed;     /* by a time for each step (scenario_timed.h) */
    bool holds_timers; /* a simulation holds the election timers, unless a step lets them run */
    /* An order that Raft refuses or gives up is part of the answer, and the steps go on. No order
     * is given twice. */
    bool takes_refusals;
    /* The seed draws only the election timeouts. All seeds then have the same history, until a
     * timer expires. */
    bool has_one_answer;
    /* Chance chose the faults and the workload. A fault may then be skipped, and the run gives no
     * advice about its file. */
    bool is_random;
    bool traces_logs;      /* the simulation records each entry, for the Raft view */
    bool thins_logs;       /* but only every 10 ms, as real nodes do */
    const char *unaudited; /* why the simulation cannot audit it; NULL: it can */
    bool has_load;         /* the workload has too many requests to log each one */
    uint32_t lookups;      /* a second */
    uint32_t writes;       /* of the workload, a second */
};

struct scenario_setup scenario_setup_of(const struct scenario *s, const struct topology *t);

/* What the scenario's own fields change in a topology file. It borrows from `s`. */
struct topology_change scenario_setup_change(const struct scenario *s);
/* Load the topology that the scenario is played on: the file or delivered topology `name`, or with
 * NULL its own. `profile` may be NULL too. `seed` is for the traffic. Prints any error. */
MUST_CHECK int scenario_setup_load(const struct scenario *s, const char *name, const char *profile,
                                   uint64_t seed, struct topology *ret);
/* Print as a topology file the cluster that a scenario describes itself, instead of naming one. */
void scenario_setup_write(FILE *out, const struct scenario *s);
/* OUTCOME_CONFIG, printed with its remedy, if the cluster can never become ready for the steps,
 * or can never do without a node that a step removes. */
MUST_CHECK int scenario_setup_admit(const struct scenario *s, const struct topology *t);

#endif
