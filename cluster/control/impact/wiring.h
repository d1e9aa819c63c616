/* wiring: the picture of who is wired to whom, in four columns: groups of phones, nodes, PG sides,
 * controller sides. A page holds it once; each further picture refers to it, and adds its marks. */
#ifndef CLUSTER_CONTROL_IMPACT_WIRING_H
#define CLUSTER_CONTROL_IMPACT_WIRING_H

#include "cluster/control/impact/loss.h"

#include <stdio.h>

/* The picture itself; the servers of `weak` are marked as single points of failure. */
void wiring_draw(FILE *f, const struct topology *t, uint64_t weak);
void wiring_draw_loss(FILE *f, const struct topology *t, const struct loss *loss);

#endif
