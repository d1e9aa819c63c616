/* scenario_entries: the schema and the validation of the list `faults` in a scenario file. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_ENTRIES_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_ENTRIES_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

extern const cyaml_schema_value_t scenario_entries_schema; /* of one entry */

/* Complain about errors that the schema cannot express. Returns whether any needs networks that can
 * be cut. */
bool scenario_entries_judge(struct yaml_file *f, const struct scenario *s);
/* The entry's `target` or its `sides`, or else words for the subject of its moment. */
const char *scenario_entries_whom(const struct scenario_entry *e);
/* Whether it has neither, and hits the process at which its moment comes. */
bool scenario_entries_hits_subject(const struct scenario_entry *e);
/* The word of its `upon`, which it must have. */
const char *scenario_entries_moment(const struct scenario_entry *e);

#endif
