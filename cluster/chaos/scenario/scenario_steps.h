/* scenario_steps: the steps and actions of a scenario file: their schema, their validation, and
 * what the table SCENARIO_STEP_MAP says about each. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_STEPS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_STEPS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/config/yaml_schema.h"

#define SCENARIO_STEPS_RUN_US      INT64_C(3600000000) /* the latest time of an action */
#define SCENARIO_STEPS_ENTRIES_MAX 20000 /* of a step `entries` that has no time limit */
#define SCENARIO_STEPS_LINE_LEN    (2 * SCENARIO_TEXT_LEN)

extern const cyaml_schema_value_t scenario_steps_schema;
/* The words for the kinds of read. */
extern const cyaml_strval_t scenario_steps_reads[2]; /* of one step */

/* What the steps need of a backend. */
struct scenario_steps_needs {
    bool cuts, simulation;
};

/* Complain about the usual word for a step or a fault of another name (synonym.h). Call it
 * before the schema, which could only suggest a similar spelling. */
void scenario_steps_judge_words(struct yaml_file *f);
/* Complain about errors that the schema cannot express. */
struct scenario_steps_needs scenario_steps_judge(struct yaml_file *f, const struct scenario *s);
/* The key of that field in a file. */
const char *scenario_steps_field_key(enum scenario_field field);
const char *scenario_steps_word(const struct scenario_step *step);
/* The step's text, or else its word. */
const char *scenario_steps_text(const struct scenario_step *step);
/* Its word, whom it is about, and the fields that change its meaning: "break S1, how: hang". */
const char *scenario_steps_line(const struct scenario_step *step,
                                char ret[SCENARIO_STEPS_LINE_LEN]);
bool scenario_steps_is_local_read(const struct scenario *s, const struct scenario_step *step);
/* These two give the step's row, except that a local read only looks, that a step which
 * concerns one node alone needs no leader, and that a step with `of` only sets a trap. */
enum scenario_requires scenario_steps_need(const struct scenario *s,
                                           const struct scenario_step *step);
enum scenario_effect scenario_steps_effect(const struct scenario *s,
                                           const struct scenario_step *step);
/* Why the site cannot give the step what it needs; NULL: it can. */
const char *scenario_steps_lack(const struct scenario_step *step, const struct topology *t);
/* Whether a step of this kind needs the field `count`. */
bool scenario_steps_has_count(const struct scenario_step *step);
/* Whether its `target` is a role, or its `sides` have one of Raft. */
bool scenario_steps_names_role(const struct scenario_step *step);
/* The number of choices of its step `choose`; 1 if it has none. */
uint32_t scenario_steps_branches(const struct scenario *s);

#endif
