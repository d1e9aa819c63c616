/* wiring: the connections of a site, as boxes and curves in four columns: groups of phones, nodes,
 * PG sides, controller sides. The impact page and the live page both show this picture. */
#ifndef CLUSTER_RECORDING_WIRING_H
#define CLUSTER_RECORDING_WIRING_H

#include "node/base/design.h"

#define WIRING_BOXES_MAX (PROCS_MAX + 1 + GROUPS_MAX)
#define WIRING_WIRES_MAX \
    (GROUPS_MAX * GROUP_MEMBERS_MAX + 4 * PROCS_MAX + NODES_MAX * NODES_MAX / 2)

struct wiring_size {
    int width, height; /* of a box; a long name makes its column wider */
    int across, down;  /* between two */
};

struct wiring_box {
    const char *name; /* NULL: there is no such box */
    const char *head; /* of its column, at the first box; else NULL */
    char note[NAME_LEN];
    uint64_t procs; /* the server; of a group, the fleets of its devices */
    int column, nth;
    int x, y, width; /* y is its middle */
};

struct wiring_wire {
    const struct wiring_box *from, *to;
    /* "home", "backup", "cti", "controller", "private"; between nodes "mesh", or "far" if others
     * stand between */
    const char *kind;
    char path[64]; /* as SVG has it */
};

struct wiring {
    struct wiring_size size;
    struct wiring_box boxes[WIRING_BOXES_MAX]; /* by proc.v, then the groups */
    struct wiring_wire wires[WIRING_WIRES_MAX];
    uint32_t wires_n;
    int width, height;
};

/* With these servers. */
void wiring_lay_out(const struct topology *t, uint64_t servers, struct wiring_size size,
                    struct wiring *ret);

#endif
