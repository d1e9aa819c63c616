/* picture: a scene as a picture of a terminal. */
#ifndef CLUSTER_CONTROL_LOOK_PICTURE_H
#define CLUSTER_CONTROL_LOOK_PICTURE_H

#include "cluster/control/cluster/faults.h"
#include "cluster/control/terminal/frame.h"
#include "cluster/record/scene.h"

#define PICTURE_TITLE_LEN 160

struct picture {
    const struct topology *topology;
    const char *name;
    char title[PICTURE_TITLE_LEN]; /* of what moment; at the right of the first line */
    struct scene scene;
    struct scene_homes homes;
    struct faults faults;
    bool healthy;
    char why[SCENE_WHY_LEN];
};

/* The top of a frame that was begun: the health, and with `whole` all processes. */
void picture_draw(const struct picture *p, struct frame *f, bool whole);

#endif
