/* percentile: the one definition of p50, p99 and their like, by nearest rank. */
#ifndef NODE_BASE_PERCENTILE_H
#define NODE_BASE_PERCENTILE_H

#include "node/base/err.h"
#include "node/base/minmax.h"

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

static inline int percentile_compare(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a;
    const int64_t y = *(const int64_t *)b;
    return compare(x, y);
}

static inline void percentile_sort(int64_t *values, size_t n)
{
    if (n > 1) {
        qsort(values, n, sizeof values[0], percentile_compare);
    }
}

/* The place of a percentile among `n` sorted values, from 0. */
static inline size_t percentile_rank(size_t n, unsigned percent)
{
    ASSERT(n > 0 && percent >= 1 && percent <= 100);
    return (n * percent - 1) / 100;
}

/* The smallest of the sorted values that `percent` of all do not exceed. */
static inline int64_t percentile_of(const int64_t *sorted, size_t n, unsigned percent)
{
    return sorted[percentile_rank(n, percent)];
}

/* A value that counts `weight` times. */
struct percentile_weighted {
    int64_t value; /* first, for percentile_compare */
    uint64_t weight;
};

static inline void percentile_sort_weighted(struct percentile_weighted *values, size_t n)
{
    if (n > 1) {
        qsort(values, n, sizeof values[0], percentile_compare);
    }
}

/* As percentile_of. `total` is the sum of the weights. */
static inline int64_t percentile_of_weighted(const struct percentile_weighted *sorted,
                                             uint64_t total, unsigned percent)
{
    for (uint64_t rank = percentile_rank(total, percent); rank >= sorted->weight; sorted++) {
        rank -= sorted->weight;
    }
    return sorted->value;
}

#endif
