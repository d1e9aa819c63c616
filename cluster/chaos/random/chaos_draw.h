/* chaos_draw: a scenario of random faults, from a seed, for `rehome chaos` and `rehome sim`.
 *
 * The kinds are dealt like cards, so each comes once before any comes again. A PG side, a
 * controller side and a minority of the nodes may have a fault at the same time. A fault lasts from
 * a sixth to twice the time in which phones notice a silent node, so some are over before any
 * process reacts.
 *
 * A harsh draw is for virtual time. Its faults come at any microsecond and overlap without limit.
 * Half of them aim at any process by name, and cut off any group; doses take any value. */
#ifndef CLUSTER_CHAOS_RANDOM_CHAOS_DRAW_H
#define CLUSTER_CHAOS_RANDOM_CHAOS_DRAW_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/base/topology.h"

#define CHAOS_DRAW_KIND(kind) (1u << (kind))

/* Of a seed of `rehome sim`: the most faults, and their kinds unless others are asked for. */
#define CHAOS_DRAW_SEED_FAULTS_MAX 24
#define CHAOS_DRAW_SEED_KINDS      (CHAOS_DRAW_KIND(FAULT_CLOCK + 1) - CHAOS_DRAW_KIND(FAULT_CRASH))

struct chaos_options {
    const struct topology *topology;
    const char *site; /* its file, or the name of a delivered one */
    uint32_t kinds;   /* of chaos_draw_kinds */
    int64_t duration_us;
    uint32_t faults; /* up to SCENARIO_ENTRIES_MAX; fewer if they do not all fit */
    bool lose_quorum;
    bool any_kind; /* the user named no kinds */
};

/* The kinds of fault for which this site has a target. */
uint32_t chaos_draw_kinds(const struct topology *t, bool lose_quorum);
/* How long calls go on after a heal, so that the checks can judge those of a recovered site. */
int64_t chaos_draw_calm_us(const struct topology_timers *timers);
/* The same options and seed give the same scenario, which is freed by scenario_file_free. */
struct scenario *chaos_draw(const struct chaos_options *options, uint64_t seed);
/* As chaos_draw, but the seed also draws the site, its traffic, the number of faults and a few of
 * `kinds` (0: no faults), and the draw is harsh. `profile` is "lab" or "srnd"; NULL: drawn. */
struct scenario *chaos_draw_with_site(uint64_t seed, const char *profile, uint32_t kinds);
/* Add a fault to a drawn scenario that has room for it, after those that begin no later. */
void chaos_draw_insert(struct scenario *s, const struct scenario_entry *e);
/* In one of four such scenarios, let the last faults stay until LIVE-2 has judged them. */
void chaos_draw_lasting(uint64_t seed, struct scenario *s);
/* During the faults of such a scenario, let a leader hand over, and remove or replace a member. Its
 * other faults stay as they are. It must have a fault, and no `wipe`. */
void chaos_draw_members(uint64_t seed, struct scenario *s);
/* Let the calls of such a scenario go on after its last heal, as those of chaos_draw do. */
void chaos_draw_calm_end(struct scenario *s);
/* Turn some phones of such a scenario into SIP phones. Its faults stay as they are. */
void chaos_draw_sip(uint64_t seed, struct scenario *s);
/* The same for a CTI Server, with our own clients. */
void chaos_draw_cti(uint64_t seed, struct scenario *s);

#endif
