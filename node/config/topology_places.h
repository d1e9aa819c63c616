/* topology_places: the `branches` and `links` of a topology file (docs/reference/places.md). */
#ifndef NODE_CONFIG_TOPOLOGY_PLACES_H
#define NODE_CONFIG_TOPOLOGY_PLACES_H

#include "node/config/topology_raw.h"
#include "node/config/topology_rows.h"

/* Check and add the branches with their devices, and then the links. Call when all other devices
 * are added, because these entries may name their places. */
void topology_places_add(struct topology_rows *r, const struct raw_topology *raw);

#endif
