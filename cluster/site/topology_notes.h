/* topology_notes: what is valid in a topology, but probably not what its author meant. */
#ifndef CLUSTER_SITE_TOPOLOGY_NOTES_H
#define CLUSTER_SITE_TOPOLOGY_NOTES_H

#include "node/base/topology.h"

#include <jansson.h>
#include <stdio.h>

/* Print a warning for each unwise setting of Raft, and for each that the profile ignores. */
void topology_notes_settings(const struct topology *t, FILE *f);
/* Print a warning if the traffic needs more agents or gateway channels than the site has, a note
 * for a skill group whose agents get no calls, and with `settings` the warnings above. An import
 * omits those: it writes the real site's timers for `rehome impact`, whatever the profile. */
void topology_notes_print(const struct topology *t, bool settings, FILE *f);

/* The same sentences as a new array of strings, without their labels. */
json_t *topology_notes_json(const struct topology *t, bool settings);
/* As topology_notes_json, but only the warnings about the traffic. */
json_t *topology_notes_warnings(const struct topology *t);

#endif
