/* companions: the user's own programs in a run on real processes: those of --with, which run beside
 * the cluster, and those of --judge, which run after it.
 *
 * Their commands come from the command line alone. What a run stores of them is only shown. */
#ifndef CLUSTER_CHAOS_RUNNER_COMPANIONS_H
#define CLUSTER_CHAOS_RUNNER_COMPANIONS_H

#include "cluster/lab/operator/operator.h"
#include "cluster/lab/program/user_program.h"
#include "cluster/terminal/options.h"

#define COMPANIONS_FLEET    "client" /* they share the network of this fleet, else of the first */
#define COMPANIONS_JUDGE_MS 300000   /* a judge that takes longer is stopped, and fails */
#define COMPANIONS_LOGS     (2 * OPTIONS_LIST_MAX)

struct companions_options {
    const char *with[OPTIONS_LIST_MAX + 1], *judge[OPTIONS_LIST_MAX + 1]; /* NULL after the last */
    /* The object of `rehome status --json`, as a new reference. */
    json_t *(*status)(const struct cluster *c, struct operator_client *client);
};

/* The first five fields are borrowed; the others are zero at first. */
struct companions {
    const struct companions_options *options;
    const struct cluster *cluster;
    struct operator_client *client;
    const char *folder; /* of the run */
    bool quiet;

    struct user_program *running[OPTIONS_LIST_MAX];
    json_t *variables, *results;
};

bool companions_any(const struct companions_options *o);
/* The name of the nth of the COMPANIONS_LOGS files that a run may have: "with-1.log". */
const char *companions_log(uint32_t nth, char ret[NAME_LEN]);

/* Each of these does nothing if no program is named, and prints any error. */

/* Wait until the cluster is healthy, and start the programs of --with. */
MUST_CHECK int companions_start(struct companions *c);
/* Whether a program of --with could not be started. The run would test nothing. */
bool companions_unstarted(const struct companions *c);
/* OUTCOME_USAGE if so, with what the shell said. */
MUST_CHECK int companions_check_started(struct companions *c);
/* The cluster has healed: stop them, and note its status for the judges. */
MUST_CHECK int companions_stop(struct companions *c);
/* The run is recorded: run the judges one after the other, and store all results in the run. */
MUST_CHECK int companions_judge(struct companions *c);
/* Stop what still runs, after an error or an interrupt. */
void companions_deinit(struct companions *c);

#endif
