/* chaos_draw: a scenario of random faults, from a seed.
 *
 * The kinds are dealt like cards, so each comes once before any comes again. A PG side, a
 * controller side and a minority of the nodes may have a fault at the same time. A fault lasts from
 * a sixth to twice the time in which phones notice a silent node, so some are over before any
 * process reacts. */
#ifndef CLUSTER_CONTROL_SCENARIO_CHAOS_DRAW_H
#define CLUSTER_CONTROL_SCENARIO_CHAOS_DRAW_H

#include "cluster/control/scenario/scenario.h"
#include "node/base/topology.h"

#define CHAOS_DRAW_KIND(kind) (1u << (kind))

struct chaos_wish {
    const struct topology *topology;
    const char *site; /* its file, or the name of a delivered one */
    uint32_t kinds;   /* of chaos_draw_kinds */
    int64_t duration_us;
    uint32_t faults; /* up to SCENARIO_ENTRIES_MAX; fewer if they do not all fit */
    bool lose_quorum;
};

/* The kinds of fault for which this site has a target. */
uint32_t chaos_draw_kinds(const struct topology *t, bool lose_quorum);
/* The same wish and seed give the same scenario, which is freed by scenario_file_free. */
struct scenario *chaos_draw(const struct chaos_wish *wish, uint64_t seed);

#endif
