/* scenario_run: runs one scenario on real processes: starts a cluster, runs the steps, judges the
 * run, and takes the cluster down. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_RUN_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_RUN_H

#include "cluster/chaos/runner/companions.h"
#include "cluster/chaos/scenario/scenario.h"
#include "cluster/lab/host/backend/backend.h"

#include <jansson.h>

/* A key of the verdict: with --here, the cluster was not fit for the first fault. */
#define SCENARIO_RUN_UNPLAYED "unplayed"

struct scenario_run_options {
    const struct scenario *scenario;
    const char *word; /* the scenario's name on the command line; NULL: chaos drew it */
    const struct scenario_trigger *trigger;
    const char *topology; /* NULL: the scenario's */
    const char *backend;  /* NULL: local */
    struct backend_place place;
    const char *profile;
    uint64_t seed;
    bool seed_set;
    const char *folder;        /* of a real run; NULL: a new one, which becomes the latest */
    const char *report_folder; /* NULL: only the run's folder */
    const char *cluster;       /* the cluster's name, for --here */
    bool here;                 /* use a cluster that is already up */
    json_t *at_most;           /* bounds on its timings; may be NULL */
    struct companions_options companions;
    bool quiet;
};

/* The name of the private cluster that the process `pid` starts. */
void scenario_run_cluster(int pid, char ret[NAME_LEN]);
/* Whether this user can give servers their own disks on this machine. */
bool scenario_run_has_disks(const struct backend *b);
/* Stop the fleets before the run is judged. On a graceful exit a fleet logs the call legs that
 * still wait for wrap-up or media. */
MUST_CHECK int scenario_run_stop_fleets(const struct cluster *c);
/* Copy a run to another folder, which is made, and let the verdict name the report there. Prints
 * any error. */
MUST_CHECK int scenario_run_copy(const char *run_folder, const char *to_folder, json_t *verdict);
/* Remove the results that scenario_run_copy left in a folder. The scenario stays, because it may be
 * the one that is played next. */
void scenario_run_withdraw(const char *folder);
/* `*ret_verdict` is set if the run was judged. Returns 0, 1 or 3 by the verdict, or the reason why
 * there is none; a cluster of its own is gone in every case. */
MUST_CHECK int scenario_run(const struct workdir *h, const struct scenario_run_options *options,
                            json_t **ret_verdict);

#endif
