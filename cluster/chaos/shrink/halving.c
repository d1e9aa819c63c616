#include "cluster/chaos/shrink/halving.h"

#include "node/base/err.h"
#include "node/base/minmax.h"

#include <string.h>

#define TRIES_PER_SIZE 3 /* if two items are needed, about four pieces are left of each size */

static uint32_t half_of(uint32_t n)
{
    return max((n + 1) / 2, 1u);
}

struct halving halving_of(uint32_t n)
{
    return (struct halving){.n = n, .piece = half_of(n)};
}

uint32_t halving_offers(const struct halving *h)
{
    const uint32_t pieces = (h->n - h->from + h->piece - 1) / h->piece;
    return min(pieces, h->n - h->needed);
}

struct halving_cut halving_cut(const struct halving *h, uint32_t nth)
{
    ASSERT(nth < halving_offers(h));
    const uint32_t first = h->from + nth * h->piece;
    return (struct halving_cut){first, min(h->piece, h->n - first)};
}

/* At the end of the list, begin again with smaller pieces. */
static void go_on_from(struct halving *h, uint32_t from)
{
    h->from = from;
    if (from >= h->n) {
        h->from = 0;
        h->piece = half_of(min(h->piece, h->n));
    }
}

void halving_refuse(struct halving *h, uint32_t n)
{
    ASSERT(n <= halving_offers(h));
    if (h->piece == 1) {
        h->needed += n;
    }
    go_on_from(h, h->from + n * h->piece);
}

struct halving_cut halving_accept(struct halving *h, uint32_t nth)
{
    const struct halving_cut cut = halving_cut(h, nth);
    h->n -= cut.n;
    h->needed = 0;

    /* A piece that covers all that is left would only try the empty list. */
    go_on_from(h, h->piece >= h->n ? h->n : cut.first);
    return cut;
}

void halving_remove(struct halving_cut cut, void *items, size_t item_size, uint32_t *n)
{
    char *gap = (char *)items + cut.first * item_size;
    *n -= cut.n;
    memmove(gap, gap + cut.n * item_size, (*n - cut.first) * item_size);
}

uint32_t halving_tries_left(const struct halving *h)
{
    uint32_t tries = halving_offers(h);
    for (uint32_t piece = h->piece; piece > 1; piece = half_of(piece)) {
        tries += TRIES_PER_SIZE;
    }
    return tries;
}
