/* run_settings: the settings of a run's topology as texts, by which two runs are compared. */
#ifndef CLUSTER_JUDGE_STORE_RUN_SETTINGS_H
#define CLUSTER_JUDGE_STORE_RUN_SETTINGS_H

#include "node/base/topology.h"

#include <jansson.h>

/* A new array of {"name", "value"} with the values in force, defaults included. Every topology
 * gives the same names in the same order. Devices and agents are only counted. */
json_t *run_settings_of(const struct topology *t);

#endif
