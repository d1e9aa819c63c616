/* link_delay: the standing delay between the nodes that a scenario asks for with `link_latency` and
 * `link_jitter`. It describes the network and is no fault, so no timing counts from it, and no
 * check makes an allowance for it. All functions do nothing for a scenario without one. */
#ifndef CLUSTER_CHAOS_RUNNER_LINK_DELAY_H
#define CLUSTER_CHAOS_RUNNER_LINK_DELAY_H

#include "cluster/chaos/scenario/scenario.h"

struct cluster;
struct sim_world;

/* The mean delay in one direction. */
int64_t link_delay_mean_us(const struct scenario *s);

void link_delay_simulate(const struct scenario *s, struct sim_world *world);

/* On real processes. Prints any error. Call degrade_undo_delay even if this failed. */
MUST_CHECK int link_delay_make(const struct scenario *s, const struct cluster *c);

#endif
