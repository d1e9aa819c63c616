/* watch_screen: draws the overview of the cluster for `rehome watch`. */
#ifndef CLUSTER_LAB_QUERY_WATCH_SCREEN_H
#define CLUSTER_LAB_QUERY_WATCH_SCREEN_H

#include "cluster/judge/status/cluster_status.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/terminal/frame.h"

#define WATCH_SCREEN_TITLE_LEN 320

struct watch_screen {
    const struct topology *topology;
    const char *name;
    char title[WATCH_SCREEN_TITLE_LEN]; /* the time shown, at the right of the first line */
    struct cluster_status cluster_status;
    struct cluster_status_homes homes;
    struct faults faults;
    bool healthy;
    char why[CLUSTER_STATUS_WHY_LEN];
};

/* Draw the top of a frame: the cluster's health, and with `whole` every process. */
void watch_screen_draw(const struct watch_screen *p, struct frame *f, bool whole);

#endif
