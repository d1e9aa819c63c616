/* registry_view: a registry that no log fills, so that the roles can read what an island knows
 * (node/role/island) with the functions of registry.h.
 *
 * Begin with registry_init, without a watch. A view has no index and no hash. */
#ifndef NODE_REGISTRY_REGISTRY_VIEW_H
#define NODE_REGISTRY_REGISTRY_VIEW_H

#include "node/registry/registry.h"

/* The rows of a known device and of a known node, to write. */
struct registry_device *registry_view_device(struct registry *view, struct device_id device);
struct registry_node *registry_view_node(struct registry *view, struct proc_id node);

/* Take over the forwards and the configuration of a replica. */
void registry_view_copy_texts(struct registry *view, const struct registry *replica);

#endif
