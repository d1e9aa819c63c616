#include "cluster/chaos/random/chaos_wipe.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/chaos_hard.h"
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
    bool of_leader; /* or else of a process that is drawn */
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

/* Both controller sides die, and one comes back long before the other, without its disk. */
#define SIDES_MOVES  4  /* at most: the PG sides of a pair may die too */
#define SIDES_LENGTH 40 /* the partner is down for so many election timeouts */
#define SIDES_GAP    8  /* the other side may serve alone for so long before it dies */
#define SIDES_DOWN   4

static bool has_two_controllers(const struct topology *t)
{
    return members_count(design_kind(t, PROC_ICM)) == 2;
}

/* A single controller would nearly always lose records, so its crash would be skipped. */
static void wipe_crashed(const struct topology *t, struct scenario *s)
{
    uint64_t disks = design_kind(t, PROC_NODE) | design_kind(t, PROC_PG);
    if (has_two_controllers(t)) {
        disks |= design_kind(t, PROC_ICM);
    }

    for (struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        const struct proc_id target = topology_proc_named(t, e->target);
        e->wipe =
            (e->fault == FAULT_CRASH || e->fault == FAULT_POWER) && proc_set_has(disks, target);
    }
}

static struct scenario_entry entry_of(const struct move *m, const char *target)
{
    struct scenario_entry e = {.fault = m->kind, .wipe = m->wipe};
    if (m->kind == FAULT_PARTITION) {
        snprintf(e.sides, sizeof e.sides, "leader / " CUT_PARTS_NODES);
    } else {
        snprintf(e.target, sizeof e.target, "%s", m->of_leader ? "leader" : target);
    }
    return e;
}

static int64_t draw_begin_us(const struct topology *t, struct rand_state *rand,
                             const struct scenario *s, int64_t length)
{
    const int64_t latest_us = s->when[0].within.us - length * t->timers.raft_election.us;
    return rand_between(rand, 0, max(latest_us, 0));
}

static void add_move(const struct topology *t, const struct move *m, int64_t begin_us,
                     const char *target, struct scenario *s)
{
    const int64_t unit_us = t->timers.raft_election.us;
    struct scenario_entry e = entry_of(m, target);
    e.at = scenario_time_exact(begin_us + m->at * unit_us);
    e.lasts = scenario_time_exact(m->lasts * unit_us);
    chaos_draw_insert(s, &e);
}

static void add_node_pattern(const struct topology *t, struct rand_state *rand, struct scenario *s)
{
    const int64_t begin_us = draw_begin_us(t, rand, s, PATTERN_LENGTH);
    const char *node = t->procs[rand_below(rand, s->site.nodes)].name;

    for (const struct move *m = pattern; m < pattern + MOVES; m++) {
        add_move(t, m, begin_us, node, s);
    }
}

static void add_sides_pattern(const struct topology *t, struct rand_state *rand, struct scenario *s)
{
    const int64_t begin_us = draw_begin_us(t, rand, s, SIDES_LENGTH);
    const bool a_keeps = rand_below(rand, 2) == 0;
    const struct move partner = {.lasts = SIDES_LENGTH, .kind = FAULT_CRASH};
    add_move(t, &partner, begin_us, a_keeps ? "controller:A" : "controller:B", s);

    struct move crash = {.lasts = SIDES_DOWN, .kind = FAULT_CRASH, .wipe = true};
    if (rand_below(rand, 2) == 0) {
        crash.at = rand_between(rand, 1, SIDES_GAP);
    }
    add_move(t, &crash, begin_us, a_keeps ? "controller:B" : "controller:A", s);

    /* Then no PG side remembers the pair's epoch either. */
    crash.wipe = false;
    if (rand_below(rand, 2) == 0) {
        PROC_SET_EACH (side, design_sides(t, proc_set_first(design_kind(t, PROC_PG)))) {
            add_move(t, &crash, begin_us, topology_name(t, side), s);
        }
    }
}

bool chaos_wipe_add_to_seed(uint64_t seed, uint32_t kinds, struct scenario *s)
{
    if (seed % CHAOS_HARD_SEED_EVERY != SEED_REST || (kinds & (NEEDED | EXCLUDED)) != NEEDED) {
        return false;
    }

    struct rand_state rand = {seed * 0x9e3779b97f4a7c15 + 3};
    struct topology *t = memory_new(1, sizeof *t);
    scenario_topology(&s->site, NULL, t);

    const uint32_t moves = (uint32_t)MOVES + (has_two_controllers(t) ? SIDES_MOVES : 0);
    s->faults_count = min(s->faults_count, CHAOS_DRAW_SEED_FAULTS_MAX - moves);
    s->faults = memory_more(s->faults, CHAOS_DRAW_SEED_FAULTS_MAX + 1, sizeof s->faults[0]);

    wipe_crashed(t, s);
    add_node_pattern(t, &rand, s);
    if (has_two_controllers(t)) {
        add_sides_pattern(t, &rand, s);
    }

    topology_deinit(t);
    free(t);
    return true;
}
