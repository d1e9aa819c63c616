/* chaos_hard: adds to a drawn scenario the faults that chance alone seldom makes.
 *
 * They come as patterns of a few faults each, which are dealt like cards: one deck for the nodes,
 * and one for the PG and controller sides. A run has rounds of about two minutes in `lab`:
 *
 *     0            1/2                      3/4               1
 *     | patterns    | patterns, usual faults | one long fault  | calm
 *
 * The checks excuse much while faults overlap, so a round begins gently. The long fault is alone,
 * so that LIVE-2 judges the time in which it lasts, and LIVE-1 or LIVE-2 the recovery from it.
 *
 * Before the first round come three single faults, with calm around each: of the phones' node, the
 * active PG side and a controller side. Only there can the checks enforce every bound. Unless the
 * user has named the kinds, members then leave and return during other faults, and one is
 * replaced.
 *
 * The random numbers are a stream of their own. */
#ifndef CLUSTER_CHAOS_RANDOM_CHAOS_HARD_H
#define CLUSTER_CHAOS_RANDOM_CHAOS_HARD_H

#include "cluster/chaos/random/chaos_draw.h"

#define CHAOS_HARD_SEED_EVERY     5  /* the seeds of `rehome sim` that this divides are hard */
#define CHAOS_HARD_FICKLE_PERCENT 10 /* also in every seed of `rehome sim` */
#define CHAOS_HARD_NAMES_LEN      1024

/* Turn the result of chaos_draw into a hard run. */
void chaos_hard_add(const struct chaos_options *options, uint64_t seed, struct scenario *s);
/* The same for chaos_draw_with_site, in a single short round and without single faults. */
void chaos_hard_add_to_seed(uint64_t seed, uint32_t kinds, struct scenario *s);
/* Whether the faults of such a run fit into a scenario. */
bool chaos_hard_fits(const struct chaos_options *options);
/* The patterns that these kinds or this site do not allow, with commas between them. */
void chaos_hard_left_out(const struct chaos_options *options, char ret[CHAOS_HARD_NAMES_LEN]);

#endif
