/* scenario_fit: checks that the topology, processes and checks that a scenario names exist, and
 * that its name and number are unique. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_FIT_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_FIT_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/base/topology.h"

#include <stdio.h>

/* Complain, with line and column, about names that do not exist. `topology_or_null` is what it is
 * to be played on, NULL: the one that it names.
 * Errors   ERR_INVALID  at least one complaint
 *          ERR_IO       the file cannot be read any more */
MUST_CHECK enum err scenario_fit(const struct scenario *s, const struct topology *topology_or_null,
                                 FILE *complaints);
/* Say which process the scenario names and the topology lacks; "" if there is none. */
void scenario_fit_missing(const struct scenario *s, const struct topology *t,
                          char ret_why[SCENARIO_TEXT_LEN]);
/* Complain, naming both files, if another scenario has the same name or number. */
MUST_CHECK enum err scenario_fit_beside(const struct scenario *s, const struct scenario_all *others,
                                        FILE *complaints);

#endif
