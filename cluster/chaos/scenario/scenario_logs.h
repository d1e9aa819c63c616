/* scenario_logs: the list `logs` of a scenario, with which simulated nodes start. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_LOGS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_LOGS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

#define SCENARIO_LOGS_ENTRIES_MAX 100 /* of one log */
#define SCENARIO_LOGS_TERM_MAX    1000

extern const cyaml_schema_value_t scenario_logs_schema;

/* Complain about logs that Raft cannot produce on any site. */
void scenario_logs_judge(struct yaml_file *f, const struct scenario *s);
/* The same on this site, for logs that have passed scenario_logs_judge. */
void scenario_logs_fit(struct yaml_file *f, const struct scenario *s, const struct topology *t);
/* The highest term of any entry; 0 without logs. */
uint32_t scenario_logs_term(const struct scenario *s);

#endif
