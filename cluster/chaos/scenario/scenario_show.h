/* scenario_show: prints the list of scenarios, or the content of one. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_SHOW_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_SHOW_H

#include "cluster/chaos/scenario/scenario.h"

/* Print the playable scenarios, then any refused files (OUTCOME_CONFIG). With a site, the JSON
 * says why a scenario does not apply to it. */
MUST_CHECK int scenario_show_list(const struct scenario_all *all,
                                  const struct topology *site_or_null, bool json);
/* Print a scenario's steps, its table, and the text of each check that the table names. */
MUST_CHECK int scenario_show(const struct scenario *s, bool json);

#endif
