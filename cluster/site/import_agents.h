/* import_agents: finds the agents' phones and the route points of each PG pair.
 *
 * With Extension Mobility a PG's user controls device profiles, and the export does not say at
 * which phone each agent logs in. Such an agent is given a seat: a phone that is guessed. */
#ifndef CLUSTER_SITE_IMPORT_AGENTS_H
#define CLUSTER_SITE_IMPORT_AGENTS_H

#include "cluster/site/import_answers.h"

/* For each phone, route point or device profile, the PG pair that controls it, from 1; 0: none. A
 * device of two PG users belongs to the first. The caller frees the array. */
uint8_t *import_agents_controlled(const struct import_answers *a, enum export_kind kind);
/* The same for the phones, with the seats. */
uint8_t *import_agents_phones(const struct import_answers *a);

/* How many devices the user controls that no table of the export has. */
uint32_t import_agents_unknown(const struct site_export *e, uint32_t user);
/* Whether those of that pair's user count as device profiles. `pair` is from 1. */
bool import_agents_lack_profiles(const struct import_answers *a, uint8_t pair);

#endif
