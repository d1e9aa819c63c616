#include "cluster/chaos/random/chaos_wipe.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/chaos_hard.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_site.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"

#include <stdio.h>

#define KIND(name) CHAOS_DRAW_KIND(FAULT_##name)
#define NEEDED     (KIND(CRASH) | KIND(HANG) | KIND(PARTITION))
#define EXCLUDED   (KIND(REMOVE) | KIND(REPLACE))
#define SEED_REST  2 /* of the seed's number; such a seed is not hard, and ends as usual */

/* A fault of the pattern. Its times are in election timeouts. */
struct move {
    int64_t at, lasts;
    enum fault_kind kind;
    bool of_leader; /* or else of the node that will lose its disk */
    bool wipe;
};

/* The node misses an election, so that leader expects nothing of its log. The leader then sleeps
 * through the next term. It wakes when the node has forgotten that term, and its leader is down. */
static const struct move pattern[] = {
    {0, 12, FAULT_CRASH, false, false},     {2, 1, FAULT_CRASH, true, false},
    {10, 15, FAULT_PARTITION, true, false}, {10, 20, FAULT_HANG, true, false},
    {24, 20, FAULT_CRASH, true, false},     {24, 2, FAULT_CRASH, false, true}};

#define MOVES          (sizeof pattern / sizeof pattern[0])
#define PATTERN_LENGTH 44

static void wipe_crashed_nodes(const struct topology *t, struct scenario *s)
{
    for (struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        const struct proc_id target = topology_proc_named(t, e->target);
        e->wipe = (e->fault == FAULT_CRASH || e->fault == FAULT_POWER) &&
                  proc_set_has(design_kind(t, PROC_NODE), target);
    }
}

static struct scenario_entry entry_of(const struct move *m, const char *node)
{
    struct scenario_entry e = {.fault = m->kind, .wipe = m->wipe};
    if (m->kind == FAULT_PARTITION) {
        snprintf(e.sides, sizeof e.sides, "leader / " CUT_PARTS_NODES);
    } else {
        snprintf(e.target, sizeof e.target, "%s", m->of_leader ? "leader" : node);
    }
    return e;
}

static void add_pattern(const struct topology *t, struct rand_state *rand, struct scenario *s)
{
    const int64_t unit_us = t->timers.raft_election.us;
    const int64_t latest_us = scenario_entries_us(s->when[0].within) - PATTERN_LENGTH * unit_us;
    const int64_t begin_us = rand_between(rand, 0, max(latest_us, 0));
    const char *node = t->procs[rand_below(rand, s->site.nodes)].name;

    s->faults_count = min(s->faults_count, (uint32_t)(CHAOS_DRAW_SEED_FAULTS_MAX - MOVES));
    s->faults = memory_more(s->faults, CHAOS_DRAW_SEED_FAULTS_MAX + 1, sizeof s->faults[0]);
    for (const struct move *m = pattern; m < pattern + MOVES; m++) {
        struct scenario_entry e = entry_of(m, node);
        scenario_entries_exact_time(begin_us + m->at * unit_us, e.at);
        scenario_entries_exact_time(m->lasts * unit_us, e.lasts);
        chaos_draw_insert(s, &e);
    }
}

void chaos_wipe_add_to_seed(uint64_t seed, uint32_t kinds, struct scenario *s)
{
    if (seed % CHAOS_HARD_SEED_EVERY != SEED_REST || (kinds & (NEEDED | EXCLUDED)) != NEEDED) {
        return;
    }

    struct rand_state rand = {seed * 0x9e3779b97f4a7c15 + 3};
    struct topology *t = memory_new(1, sizeof *t);
    scenario_topology(&s->site, NULL, t);

    wipe_crashed_nodes(t, s);
    add_pattern(t, &rand, s);

    topology_deinit(t);
    free(t);
}
