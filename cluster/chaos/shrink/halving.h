/* halving: the algorithm of every shrinker, a form of delta debugging. It leaves out halves of a
 * list, then quarters, and at last single items, until the failure needs each item that is left.
 *
 * It only says what to leave out next. The caller has the list, and plays the tries:
 *
 *     for (struct halving h = halving_of(n); halving_offers(&h) > 0;) {
 *         if (still_fails_without(halving_cut(&h, 0))) {
 *             halving_remove(halving_accept(&h, 0), items, sizeof items[0], &n);
 *         } else {
 *             halving_refuse(&h, 1);
 *         }
 *     }
 *
 * It has no pointers, so a child process that crashes can leave it to the next one. */
#ifndef CLUSTER_CHAOS_SHRINK_HALVING_H
#define CLUSTER_CHAOS_SHRINK_HALVING_H

#include <stddef.h>
#include <stdint.h>

/* `n` items in a row, from the index `first` on. */
struct halving_cut {
    uint32_t first, n;
};

struct halving {
    uint32_t n;      /* items that are left */
    uint32_t piece;  /* items in a cut */
    uint32_t from;   /* where the next cut begins */
    uint32_t needed; /* single items that were refused since the list last changed */
};

struct halving halving_of(uint32_t n);
/* How many cuts can be tried now, side by side; 0: the list cannot become shorter. */
uint32_t halving_offers(const struct halving *h);
struct halving_cut halving_cut(const struct halving *h, uint32_t nth);
/* The failure needs something of each of the first `n` cuts. */
void halving_refuse(struct halving *h, uint32_t n);
/* The failure does not need the nth cut, and the earlier ones are refused. Returns that cut. */
struct halving_cut halving_accept(struct halving *h, uint32_t nth);
/* Take a cut out of a list of `*n` items. */
void halving_remove(struct halving_cut cut, void *items, size_t item_size, uint32_t *n);
/* About how many more tries it takes, if few items are needed. */
uint32_t halving_tries_left(const struct halving *h);

#endif
