/* drawn_run: the scenarios on which the tests of trims and of damage judge runs. */
#ifndef TESTS_UNIT_CLUSTER_CHAOS_RANDOM_DRAWN_RUN_H
#define TESTS_UNIT_CLUSTER_CHAOS_RANDOM_DRAWN_RUN_H

#include "cluster/chaos/scenario/scenario.h"

#define DRAWN_RUN_PHONES 40

enum flavour { PLAIN, CTI, SIP, ISLANDS };

/* A seed of `rehome sim` in the profile `lab`. Free it with scenario_file_free. */
struct scenario *drawn_run(uint64_t seed, enum flavour flavour, uint32_t kinds);
/* The same, made small, with its faults spread over a time that has room for trims. */
struct scenario *drawn_run_long(uint64_t seed, enum flavour flavour, uint32_t kinds);

#endif
