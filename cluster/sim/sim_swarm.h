/* sim_swarm: one seed of the swarm: a cluster, its traffic and its faults, all drawn from the seed;
 * first faults, then everything heals and the traffic stops; then the judges.
 *
 *   0 ── warm-up ── faults, some healed ── all healed, no traffic ── bounds over ── verdict
 */
#ifndef CLUSTER_SIM_SIM_SWARM_H
#define CLUSTER_SIM_SIM_SWARM_H

#include "cluster/check/check.h"
#include "cluster/sim/sim_topology.h"
#include "cluster/sim/sim_world.h"

#define SIM_SWARM_FAULTS_MAX 24
#define SIM_SWARM_KIND(kind) (1u << ((kind)-1))
/* A seed stands for the same case in every release, so the kinds after this one are drawn only
 * when they are asked for by name. */
#define SIM_SWARM_LAST  FAULT_CLOCK
#define SIM_SWARM_ALL   (SIM_SWARM_KIND(SIM_SWARM_LAST + 1) - 1)
#define SIM_SWARM_EVERY ((1u << SIM_SWARM_FAULTS_MAX) - 1)

/* Everything that a run needs; drawn from a seed, and then free to be changed. */
struct sim_case {
    uint64_t seed;
    struct sim_topology_size size;
    int64_t warm_us, faults_us, calm_us; /* ends of the three phases */
    uint32_t snapshot_every;             /* entries of the log; 0: as many as usual */
    size_t faults_n;
    struct sim_fault faults[SIM_SWARM_FAULTS_MAX];
};

struct sim_outcome {
    enum verdict verdict;
    size_t results_n;
    struct check_result results[CHECK_RESULTS_MAX];
    uint64_t digest, events, legs, rows;
    uint64_t fired[FAULT_COUNT];
    uint64_t counts[EVENT_COUNT];
    int64_t virtual_us;
};

/* profile  "lab" or "srnd"; NULL: the seed draws
 * kinds    SIM_SWARM_KIND bits of the faults that may occur */
void sim_swarm_draw(uint64_t seed, const char *profile, uint32_t kinds, struct sim_case *ret_case);
/* Reduce a case: of its first `most` faults keep those set in `only`, 1 << (number - 1), and keep
 * the given percentage of its traffic. */
void sim_swarm_keep(struct sim_case *c, uint32_t only, size_t most);
void sim_swarm_traffic(struct sim_case *c, uint32_t percent);
/* A callback that inspects the history before it is freed; may be NULL. */
typedef void sim_swarm_look(void *context, const struct history *history);
void sim_swarm_run(const struct sim_case *c, sim_swarm_look *look, void *context,
                   struct sim_outcome *ret_outcome);
/* Collect a world's totals, except the judges' results. Call after sim_world_history. */
void sim_swarm_count(const struct sim_world *w, const struct history *h, struct sim_outcome *ret);

#endif
