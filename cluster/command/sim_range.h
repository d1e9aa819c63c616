/* sim_range: plays a range of seeds of whole sites for `rehome sim`, and prints their totals. */
#ifndef CLUSTER_COMMAND_SIM_RANGE_H
#define CLUSTER_COMMAND_SIM_RANGE_H

#include "cluster/chaos/random/sim_seed.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/seed_range.h"

/* `seeds` is not open yet. Returns an outcome, and prints any error. */
int sim_range_run(const struct sim_seed *ask, const struct seed_range *seeds, uint32_t jobs,
                  struct judge_print_form form);

#endif
