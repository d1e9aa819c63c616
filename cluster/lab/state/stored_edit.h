/* stored_edit: a kept cluster and the topology that it is to follow; what the stored_ modules
 * share. */
#ifndef CLUSTER_LAB_STATE_STORED_EDIT_H
#define CLUSTER_LAB_STATE_STORED_EDIT_H

#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>

#define STORED_EDIT_TOPOLOGY "topology.yaml"

struct stored_edit {
    const struct cluster *last;      /* as it was kept */
    const struct topology *topology; /* the new one */
    const char *text;                /* of the new effective file */
    const char *up;                  /* the user's `rehome up`, without topology and cluster */
    json_t *changes;                 /* an array that gets the differences; may be NULL */
    bool quiet;
};

/* The command that starts the cluster with the topology that it was kept with. */
void stored_edit_as_kept(const struct stored_edit *edit, char ret[ADVICE_MAX]);
/* Print why the edit cannot be carried over, and return OUTCOME_CONFIG. The advice is to start the
 * cluster as it was kept, type `then` (may be NULL) and take it down; or to destroy it. */
int stored_edit_refuse(const struct stored_edit *edit, const char *then, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
