/* scenario_servers: the cluster of an exercise, which the keys `servers`, `logs` and `raft` of its
 * file describe. It has these servers, any new ones that a step `add` names, and a recorder, and
 * nothing else (node/base/raft_only.h). */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_SERVERS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_SERVERS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/topology_file.h"
#include "node/config/yaml_file.h"

#include <stdio.h>

#define SCENARIO_SERVERS_FIRST "S1"

/* Complain about every value from which no cluster can be made. */
void scenario_servers_judge(struct yaml_file *f, const struct scenario *s);
/* Print the keys `servers` and `raft`, as far as the file has them. */
void scenario_servers_print(FILE *out, const struct scenario *s);
/* The cluster of a valid exercise, as a topology file. */
void scenario_servers_write(FILE *out, const struct scenario *s);
/* The same as a value. Errors as topology_file_prepare, and only because of `change`. */
MUST_CHECK enum err scenario_servers_topology(const struct scenario *s,
                                              const struct topology_change *change,
                                              struct topology *ret);

#endif
