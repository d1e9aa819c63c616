/* branches: prepares a site whose devices have places of their own for the losses of those places.
 *
 * A fault cuts off or stops whole processes, so the devices of a place get a fleet of their own. A
 * site may have far more places than processes, and each loss takes time to simulate. So every
 * place with a server gets a fleet. Of the other places, the branches, only those with the largest
 * share of the phones, of the gateways or of a skill group get one. Of equal branches, the
 * twins, one stands for all. */
#ifndef CLUSTER_STUDY_IMPACT_BRANCHES_H
#define CLUSTER_STUDY_IMPACT_BRANCHES_H

#include "node/base/topology.h"

#define BRANCHES_MAX 16

/* By place, from index 1: the place whose loss stands for its own. Two branches are twins if they
 * have as many phones in each group, equal gateways, agents and links, and the same SRST settings.
 * A place with a fleet stands for itself. The caller frees the result. */
uint16_t *branches_models(const struct topology *t);

/* Move each device with a place of its own to a fleet in that place, which is added if necessary.
 * The devices of the remaining branches go to fleets without a place, one for each set of links.
 * Returns for how many of those places no twin stands. `t` must own its tables. */
uint32_t branches_separate(struct topology *t);

#endif
