/* key_index: finds the items of one key (a call, device or agent) in a list without a full scan.
 *
 * The list must not change. The positions of a key's items are in one row (a hash bucket), in list
 * order. Keys may share a row, so the caller must still compare keys. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_KEY_INDEX_H
#define CLUSTER_JUDGE_CHECK_HISTORY_KEY_INDEX_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

struct key_index {
    uint32_t *all;   /* row after row */
    uint32_t *ends;  /* of each row in `all` */
    unsigned rows_2; /* log2 of the number of rows */
};

struct key_index_row {
    const uint32_t *at;
    uint32_t n;
};

/* The key of item `i`; 0 leaves the item out of the index. */
typedef uint64_t key_index_key(const void *list, size_t i);

/* Free with key_index_free. */
void key_index_make(const void *list, size_t n, key_index_key *key, struct key_index *ret_index);
void key_index_free(struct key_index *index);
/* The row that holds all items of this key; empty for key 0. */
struct key_index_row key_index_of(const struct key_index *index, uint64_t key);
/* How many entries of a row come before a position in the list. */
uint32_t key_index_before(struct key_index_row row, size_t place);

#endif
