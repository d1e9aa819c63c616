/* cluster_run: start a whole cluster, and wait until it is healthy. */
#ifndef CLUSTER_LAB_LIFECYCLE_CLUSTER_RUN_H
#define CLUSTER_LAB_LIFECYCLE_CLUSTER_RUN_H

#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/lifecycle/cluster_down.h"
#include "cluster/lab/operator/status_poll.h"
#include "node/config/topology_file.h"

#include <jansson.h>

struct cluster_run_options {
    const char *topology; /* a file, or the name of a bundled one; NULL: default */
    const char *backend;  /* NULL: local */
    struct backend_place place;
    const char *cluster; /* name; NULL: the topology's */
    const char *again;   /* the command that restarts it the same way; NULL: `rehome up` */
    const char *instead; /* suggested if the user may not use the backend; NULL: `up` on local */
    const char *bare;    /* `again` without the options that choose or change the topology */
    enum context_starter starter;
    struct topology_change change;
    json_t *changes; /* an array that gets the differences from the kept cluster; may be NULL */
    const struct address_options *page; /* NULL: it has no live page */
    const char *lan;                    /* the address for SIP and RTP; NULL: those of the block */
    bool disks;                         /* give the servers their own disks */
    int64_t budget_bytes;               /* 0: that of the kept cluster, or the default */
    bool evict;                         /* clear the machines of another cluster */
    bool wait;
    bool quiet;
};

/* Make the folder, the effective topology and the keys, carry any kept state over (stored_state.h),
 * reserve addresses and make the network; start everything in order; wait until it is healthy. On
 * failure, prints the error and leaves nothing running. */
MUST_CHECK int cluster_run_up(const struct workdir *h, const struct cluster_run_options *options,
                              struct cluster *ret);
/* Wait until the cluster is healthy: for a minute, or for the profile's `live_bound` if that is
 * longer. Unless quiet, prints progress lines with the time since `began_us`. */
MUST_CHECK int cluster_run_wait_healthy(struct operator_client *o, const struct cluster *c,
                                        int64_t began_us, bool quiet);
/* The path of a topology: a file, or one of those that are bundled with the program. Prints any
 * error (OUTCOME_CONFIG). */
MUST_CHECK int cluster_run_topology(const char *name, char *ret_path, size_t size);

#endif
