/* wiring: the connections of a site, as boxes and curves in four columns: groups of phones, nodes,
 * PG sides, controller sides. The impact page and the live page both show this picture. */
#ifndef CLUSTER_WEB_PAGE_WIRING_H
#define CLUSTER_WEB_PAGE_WIRING_H

#include "node/base/design.h"
#include "node/base/group_set.h"

/* A site with more groups than this gets one box for all groups with the same home node. */
#define WIRING_GROUPS_MAX 16
#define WIRING_BOXES_MAX  (PROCS_MAX + 1 + NODES_MAX)
#define WIRING_WIRES_MAX  (NODES_MAX * NODES_MAX + 4 * PROCS_MAX + NODES_MAX * NODES_MAX / 2)

struct wiring_size {
    int width, height; /* of a box; a long name makes its column wider */
    int across, down;  /* the horizontal and vertical gap between boxes */
};

struct wiring_box {
    const char *name; /* NULL: there is no such box */
    const char *head; /* the column heading, in the first box of a column; else NULL */
    char note[NAME_LEN];
    struct group_set groups;                  /* in the first column */
    char several[sizeof "4294967295 groups"]; /* the name of a box with several groups */
    uint64_t procs; /* the server itself; for a group, the fleets that run its devices */
    int column, nth;
    int x, y, width; /* y is its middle */
};

struct wiring_wire {
    const struct wiring_box *from, *to;
    /* "home", "backup", "cti", "controller", "private"; between nodes "mesh", or "far" if the boxes
     * are not adjacent */
    const char *kind;
    char path[64]; /* SVG path data */
};

struct wiring {
    struct wiring_size size;
    struct wiring_box boxes[WIRING_BOXES_MAX]; /* by proc.v, then the groups */
    struct wiring_wire wires[WIRING_WIRES_MAX];
    uint32_t wires_n;
    int width, height;
};

/* A group is used if it has a phone, a gateway or a dialled number. */
enum wiring_groups { WIRING_ALL_GROUPS, WIRING_USED_GROUPS };

/* Lay out the groups and the processes in the set `servers`. */
void wiring_lay_out(const struct topology *t, uint64_t servers, enum wiring_groups groups,
                    struct wiring_size size, struct wiring *ret);

#endif
