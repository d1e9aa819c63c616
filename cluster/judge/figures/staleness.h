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

/* -- The same question for a view, which is copied and so owns no memory. -- */

#define STALENESS_NEWEST_MAX 32 /* keys; the one that was written longest ago is forgotten */

/* The newest acknowledged write of a key. A read that has seen it has seen all earlier ones. */
struct staleness_write {
    char key[NUMBER_LEN];
    char value[NUMBER_LEN]; /* "": a deletion, or a write of the workload */
    uint32_t index;         /* 0: the key has no write */
};

/* Begins as all zero. */
struct staleness_newest {
    struct staleness_write of[STALENESS_NEWEST_MAX];
};

void staleness_newest_take(struct staleness_newest *s, const struct event *e);
/* Call it when a read of the key begins. */
struct staleness_write staleness_newest_of(const struct staleness_newest *s, const char *key);
/* Whether the read has succeeded without seeing the write with that index. */
bool staleness_misses(const struct request *read, uint32_t write_index);

#endif
