/* scenario_steps: the schema and the validation of the steps and actions in a scenario file. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_STEPS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_STEPS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

#define SCENARIO_STEPS_RUN_US INT64_C(3600000000) /* the latest time of an action */

extern const cyaml_schema_value_t scenario_steps_schema;
/* The words for the kinds of read. */
extern const cyaml_strval_t scenario_steps_reads[2]; /* of one step */

/* What the steps need of a backend. */
struct scenario_steps_needs {
    bool cuts, simulation;
};

/* Complain about steps under `when` that have the usual word for a step of another name. Call it
 * before the schema, which could only suggest a similar spelling. */
void scenario_steps_judge_words(struct yaml_file *f);
/* Complain about errors that the schema cannot express. */
struct scenario_steps_needs scenario_steps_judge(struct yaml_file *f, const struct scenario *s);
const char *scenario_steps_word(const struct scenario_step *step);
/* The step's text, or else its word. */
const char *scenario_steps_text(const struct scenario_step *step);
/* Whether a step of this kind needs the field `count`. */
bool scenario_steps_has_count(const struct scenario_step *step);
/* Whether its `target` is a role, or its `sides` have one of Raft. */
bool scenario_steps_names_role(const struct scenario_step *step);
/* The number of choices of its step `choose`; 1 if it has none. */
uint32_t scenario_steps_branches(const struct scenario *s);

#endif
