/* confirm: repeats one loss on a new cluster of real processes, and measures it as in the model. */
#ifndef CLUSTER_STUDY_IMPACT_CONFIRM_H
#define CLUSTER_STUDY_IMPACT_CONFIRM_H

#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/study/impact/study.h"

struct confirm {
    const struct study_row *row; /* NULL: nothing is confirmed */
    const struct backend *backend;
    struct backend_place place;
    bool quiet;
    /* Filled in by confirm_play. */
    struct loss_cost measured;
    char run[WORKDIR_PATH_MAX];
};

/* Checks that the backend can cause the loss, and that no cluster is running. Prints any error. */
MUST_CHECK int confirm_possible(const struct confirm *c, const struct workdir *h);
/* `path` is the file of the site. It ends the command if something fails; the cluster is destroyed
 * in any case. */
void confirm_play(struct confirm *c, const struct workdir *h, const char *path);
/* Whether a measured figure lies within the range of the seeds, plus a tolerance. */
bool confirm_agrees(const struct confirm *c, const struct study *s, enum figure figure);
uint32_t confirm_differences(const struct confirm *c, const struct study *s);

#endif
