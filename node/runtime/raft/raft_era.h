/* raft_era: decides whether a node installs an image that begins an era, and installs it.
 *
 * Such an image replaces any log of an earlier era, also one that is damaged or gone. It must never
 * replace a log of its own era, so the node keeps a marker beside its Raft folder. */
#ifndef NODE_RUNTIME_RAFT_RAFT_ERA_H
#define NODE_RUNTIME_RAFT_RAFT_ERA_H

#include "node/runtime/raft/raft_image.h"

#define RAFT_ERA_MARKER "era-" /* and the era's first index */

struct raft_era_node {
    const struct topology *topology;
    struct proc_id self;
    const char *state_dir;
    const char *folder; /* of its log */
    bool joined;        /* it has voted before */
};

/* Whether the node installs the image at its next start; false if the image begins no era. */
bool raft_era_is_due(const struct raft_era_node *node, const struct raft_image *image);

/* Install the image if it is due, and note that the node has entered its era. A log that the image
 * was not made from moves to FOLDER.before-recovery. It can be repeated after any error.
 * Errors   ERR_IO  see errno */
MUST_CHECK enum err raft_era_enter(const struct raft_era_node *node,
                                   const struct raft_image *image);

#endif
