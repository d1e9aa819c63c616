/* chaos_wipe: lost disks in the seeds of `rehome sim`. They are drawn apart from a seed's other
 * faults, which therefore stay what they are. */
#ifndef CLUSTER_CHAOS_RANDOM_CHAOS_WIPE_H
#define CLUSTER_CHAOS_RANDOM_CHAOS_WIPE_H

#include "cluster/chaos/scenario/scenario.h"

/* In one seed of five, nodes and sides lose their disks when they crash. One node does so while an
 * old leader sleeps behind a cut, and one controller side while its partner is down. `kinds` must
 * allow crashes, hangs and cuts, and no change of members. Returns whether it is such a seed. */
bool chaos_wipe_add_to_seed(uint64_t seed, uint32_t kinds, struct scenario *s);

#endif
