/* setting: a field of a topology or a scenario with the values that a sweep gives it, written as
 * "raft.election_timeout=150ms,300ms".
 *
 * A setting is applied to the tree of its file (yaml_edit.h). The file's own loader then decides
 * whether the field exists and the value is valid, so every field can be varied. */
#ifndef CLUSTER_STUDY_SWEEP_SETTING_H
#define CLUSTER_STUDY_SWEEP_SETTING_H

#include <jansson.h>
#include <stdint.h>

#define SETTING_NAME_LEN   64
#define SETTING_VALUE_LEN  200
#define SETTING_VALUES_MAX 32

struct setting {
    char name[SETTING_NAME_LEN];
    char values[SETTING_VALUES_MAX][SETTING_VALUE_LEN];
    uint32_t n;
};

/* These return NULL, or what is wrong. */
const char *setting_parse(const char *text, struct setting *ret);
const char *setting_apply(json_t *tree, const char *name, const char *value);

/* Whether the field is in the scenario. All others are in the topology. */
bool setting_is_of_scenario(const char *name);
/* The name without its section: "election_timeout". That of a fault's field stays whole. */
const char *setting_short(const char *name);
/* A time, a share or a number as a position on an axis; false for a word. */
bool setting_number(const char *value, double *ret);

#endif
