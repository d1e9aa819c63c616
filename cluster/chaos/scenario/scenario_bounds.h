/* scenario_bounds: the field `at_most` of a scenario, which is the option --at-most in a file. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_BOUNDS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_BOUNDS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

#include <jansson.h>

extern const cyaml_schema_field_t scenario_bounds_fields[];

/* Complain of each bound that is no number of milliseconds. */
void scenario_bounds_judge(struct yaml_file *f, const struct scenario_bounds *bounds);
/* Print the field, unless it is empty. */
void scenario_bounds_print(FILE *out, const struct scenario_bounds *bounds);

/* The bounds of a run, {key of timings: ms}: those of the command line, which may be NULL, and for
 * the other timings those of the file. A new reference, or NULL if there are none. */
json_t *scenario_bounds_json(const struct scenario_bounds *of_file, const json_t *given);
/* The reverse. `bounds` may be NULL. */
struct scenario_bounds scenario_bounds_of(const json_t *bounds);

#endif
