/* pg_switch: `rehome pg switch`, a planned switch of the active PG side. */
#ifndef CLUSTER_COMMAND_PG_SWITCH_H
#define CLUSTER_COMMAND_PG_SWITCH_H

#include "cluster/command/command.h"

/* Check the options of `rehome pg`; exits if they do not fit together. */
void pg_switch_check(const struct options *o);
MUST_CHECK int pg_switch_run(const struct options *o, const struct view *s);

#endif
