/* watch_screen: a scene as a picture of a terminal. */
#ifndef CLUSTER_CONTROL_LOOK_WATCH_SCREEN_H
#define CLUSTER_CONTROL_LOOK_WATCH_SCREEN_H

#include "cluster/control/cluster/faults.h"
#include "cluster/control/terminal/frame.h"
#include "cluster/recording/scene.h"

#define WATCH_SCREEN_TITLE_LEN 160

struct watch_screen {
    const struct topology *topology;
    const char *name;
    char title[WATCH_SCREEN_TITLE_LEN]; /* of what moment; at the right of the first line */
    struct scene scene;
    struct scene_homes homes;
    struct faults faults;
    bool healthy;
    char why[SCENE_WHY_LEN];
};

/* The top of a frame that was begun: the health, and with `whole` all processes. */
void watch_screen_draw(const struct watch_screen *p, struct frame *f, bool whole);

#endif
