/* context: which cluster a command means. Without --cluster, that is the one that the last `up`
 * named, whether it runs, is stopped or is gone (docs/reference/clusters.md). Two files in the
 * workdir say so:
 *
 *     context           that name; empty if an earlier release left several clusters
 *     context.doubt     the last `up` ended before it had written its name there
 *
 * Every function that returns an exit code prints its error. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_CONTEXT_H
#define CLUSTER_LAB_HOST_WORKDIR_CONTEXT_H

#include "cluster/lab/host/workdir/workdir.h"

/* The environment variable that gives the programs of a run the folder of its cluster. */
#define CONTEXT_OF_RUN "REHOME_CLUSTER_FOLDER"

/* Who starts a cluster. */
enum context_starter {
    CONTEXT_RUN,       /* a command that removes the cluster again, and leaves the context alone */
    CONTEXT_UP,        /* `up`, which is refused while another cluster runs */
    CONTEXT_UP_BESIDE, /* `up --cluster` */
};

/* Note that an `up` begins. Until it has named its cluster, context_check_destroy refuses. */
void context_doubt(void);
/* Make this cluster, which need not exist, the one that later commands mean. */
MUST_CHECK int context_name(const struct workdir *h, const char *name);
/* Call after an `up`: the first cluster of a workdir is recorded only now. */
void context_settle(const struct workdir *h);
/* Call as soon as the name of a cluster that is to start is known. Aims all later advice at it. */
MUST_CHECK int context_start(const struct cluster *c, enum context_starter starter);

/* Load the cluster that a command means, as workdir_load does, and aim all later advice at it. */
MUST_CHECK int context_choose(const char *name_or_null, struct cluster *ret);
/* The same, and enter the cluster's user namespace if it has one (rootless.h). */
MUST_CHECK int context_cluster(const char *name_or_null, struct cluster *ret);
/* For commands that can do without a cluster: whether the one that is meant runs. If none is meant,
 * whether any runs; context_choose then refuses. */
bool context_runs(const struct workdir *h, const char *name_or_null);

/* Whether a scenario, chaos run or benchmark made the cluster for itself. */
bool context_is_temporary(const char *name, const char *again);
/* The cluster of a killed run, if a `down` without --cluster is to clear that away: its own cluster
 * is gone, or it is down and not to be destroyed. */
bool context_abandoned(const struct workdir *h, bool destroy, char ret_name[NAME_LEN]);
/* Call before a cluster is destroyed that the command line does not name. Refuses if the user may
 * have another one in mind. */
MUST_CHECK int context_check_destroy(const struct cluster *c);
/* Check that no cluster is up. If one is, the advice `next` is aimed at it. */
MUST_CHECK int context_none_up(const struct workdir *h, const char *next);
/* Tell the user of a cluster that is up, if there is one. */
void context_mention_running(const struct workdir *h);

#endif
