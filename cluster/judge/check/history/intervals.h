/* intervals: finds, among intervals sorted by start, those still open at a given time. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_INTERVALS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_INTERVALS_H

#include "node/base/err.h"

#include <stdint.h>

struct intervals {
    int64_t *latest; /* a tree: each node holds the later end of its two children; root at 1 */
    uint32_t places; /* a power of two */
};

/* Make room for `n` intervals, none of them open. Free with intervals_free. */
void intervals_make(uint32_t n, struct intervals *ret_lasting);
void intervals_free(struct intervals *lasting);
/* Set the end of the interval at `place`. */
void intervals_set(struct intervals *lasting, uint32_t place, int64_t until);
/* The first place from `place` on whose interval ends at `at` or later; UINT32_MAX: none. */
uint32_t intervals_next(const struct intervals *lasting, uint32_t place, int64_t at);

#endif
