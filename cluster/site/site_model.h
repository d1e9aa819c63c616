/* site_model: how rehome models what an engineer knows of a site. `topology new` and `topology
 * import` both build their topology with it, so that one site has one model.
 *
 *     site_model_add (each process), the groups --> site_model_finish --> site_file_write */
#ifndef CLUSTER_SITE_SITE_MODEL_H
#define CLUSTER_SITE_SITE_MODEL_H

#include "node/base/topology.h"

#define SITE_MODEL_FIRST_PAIR  5000
#define SITE_MODEL_FIRST_SKILL 5101

/* Add a process, and give it its host. The first node is the publisher, and two sides in a row form
 * a pair. */
struct topology_proc *site_model_add(struct topology *t, enum proc_kind kind, const char *name);
/* Add a group without members. */
struct topology_group *site_model_group(struct topology *t, const char *name);
void site_model_skill(struct topology *t, const char *name);

/* Set what follows from the groups and the PG sides: the services and the policies. */
void site_model_finish(struct topology *t);

/* Made-up traffic. */
struct topology_traffic site_model_traffic(uint32_t phones, uint32_t agents);
/* The made-up channels of each gateway. */
uint32_t site_model_channels(uint32_t agents, uint32_t gateways);

#endif
