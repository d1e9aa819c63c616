/* key_index: finds the items of one key (a call, device or agent) in a list without a full scan.
 *
 * The list must not change or move. The positions of a key's items are in one row (a hash bucket),
 * in list order. Keys may share a row; the iterator skips the items of other keys. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_KEY_INDEX_H
#define CLUSTER_JUDGE_CHECK_HISTORY_KEY_INDEX_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

/* The key of an item; 0 leaves the item out of the index. */
typedef uint64_t key_index_key(const void *item);

struct key_index {
    const void *list;
    size_t item_size;
    key_index_key *key;
    uint32_t *all;   /* row after row */
    uint32_t *ends;  /* of each row in `all` */
    unsigned rows_2; /* log2 of the number of rows */
};

/* An iterator over the items of one key. Only key_index.c reads its fields. */
struct key_index_row {
    const struct key_index *index;
    uint64_t key;
    const uint32_t *at;
    uint32_t n;
};

/* Free with key_index_free. */
void key_index_make(const void *list, size_t n, size_t item_size, key_index_key *key,
                    struct key_index *ret_index);
void key_index_free(struct key_index *index);
/* The items of this key; none for key 0. */
struct key_index_row key_index_of(const struct key_index *index, uint64_t key);

/* The items of a row whose position in the list is `first` or later, or before `end`, or both. */
struct key_index_row key_index_from(struct key_index_row row, size_t first);
struct key_index_row key_index_before(struct key_index_row row, size_t end);
struct key_index_row key_index_between(struct key_index_row row, size_t first, size_t end);

/* The first or the last item of a row; NULL if it has none. */
const void *key_index_first(struct key_index_row row);
const void *key_index_last(struct key_index_row row);
/* The same, but the item leaves the row. */
const void *key_index_take_first(struct key_index_row *row);
const void *key_index_take_last(struct key_index_row *row);

/* Loops over a row, with `item` as a `const type *`; `take` is one of the two functions above. The
 * outer loop only declares the iterator and runs once, so `break` works as usual. */
#define KEY_INDEX_EACH(type, item, row, take)                                            \
    for (struct key_index_row item##_rest = (row); item##_rest.n > 0; item##_rest.n = 0) \
        for (const type *item = take(&item##_rest); (item) != NULL; (item) = take(&item##_rest))

#endif
