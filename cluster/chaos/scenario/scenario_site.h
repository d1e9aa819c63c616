/* scenario_site: the key `site` of a scenario file: a cluster described by its sizes, in place of a
 * topology file. cluster/sim/sim_topology.h says how such a cluster is wired. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_SITE_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_SITE_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

#include <stdio.h>

#define SCENARIO_SITE_SNAPSHOT_MAX 100000 /* of snapshot_every, as in a topology file */

extern const cyaml_schema_field_t scenario_site_fields[];

/* Complain about every value from which no cluster can be made. */
void scenario_site_judge(struct yaml_file *f, const struct scenario_site *site);
/* Print the key and its value. */
void scenario_site_print(FILE *out, const struct scenario_site *site);
/* Convert a valid rate to thousandths of a call a second, and back. */
uint32_t scenario_site_mps(const char *rate);
void scenario_site_rate(uint32_t mps, char ret[NAME_LEN]);

#endif
