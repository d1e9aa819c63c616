/* degrade_common: code shared by the commands slow, disk, clock and starve. */
#ifndef CLUSTER_COMMAND_DEGRADE_COMMON_H
#define CLUSTER_COMMAND_DEGRADE_COMMON_H

#include "cluster/lab/query/cluster_view.h"

/* Parse the options that set a fault's strength into `ret`, and return how many were given. An
 * invalid one exits with 64. */
uint32_t degrade_common_params(const char *const words[FAULT_PARAMS_PARTS],
                               struct fault_params *ret);
/* Inject the fault, print it and its effects, and undo it after `time_or_null`. */
int degrade_common_inject(const struct options *o, struct view *s, struct fault *f,
                          const char *time_or_null);

#endif
