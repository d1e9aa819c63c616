/* staleness: whether a read has missed a write that was acknowledged before the read began.
 *
 * A write is later than what a read has found if its entry comes after the index that the read has
 * seen. Contents cannot tell, because deletions are all alike. */
#ifndef CLUSTER_JUDGE_FIGURES_STALENESS_H
#define CLUSTER_JUDGE_FIGURES_STALENESS_H

#include "cluster/judge/figures/request.h"

#include <stddef.h>

#define STALENESS_KEYS_MAX   256  /* a read of a further key is never stale */
#define STALENESS_WRITES_MAX 8192 /* of a key; beyond that, the older ones are thinned out */

/* The acknowledged writes of a key. Their answers and their indexes both ascend. */
struct staleness_key {
    struct request *writes;
    size_t n, room;
};

/* Begins as all zero. */
struct staleness {
    struct staleness_key keys[STALENESS_KEYS_MAX];
    size_t keys_n;
};

/* Of the writes that were acknowledged before a read began. NULL: there is none. They are valid
 * until the next write is added. */
struct staleness_found {
    const struct request *newest;
    const struct request *missed; /* the first that the read has not seen */
};

/* Call it when a write is acknowledged. */
void staleness_add(struct staleness *s, const struct request *write);
/* Sets the read's `stale_us`. */
struct staleness_found staleness_judge(const struct staleness *s, struct request *read);
void staleness_deinit(struct staleness *s);

#endif
