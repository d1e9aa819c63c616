/* key_index: finds the items of one key (a call, device or agent) in a list without a full scan.
 *
 * The list must not change. The places of a key are in one row, in the order of the list. Keys may
 * share a row: the caller must still compare keys. */
#ifndef CLUSTER_CHECK_KEY_INDEX_H
#define CLUSTER_CHECK_KEY_INDEX_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

struct key_index {
    uint32_t *all;   /* row after row */
    uint32_t *ends;  /* of each row in `all` */
    unsigned rows_2; /* how many rows there are, as a power of two */
};

struct key_index_row {
    const uint32_t *at;
    uint32_t n;
};

/* The key of the item at place `i`; 0: it is in no row. */
typedef uint64_t key_index_key(const void *list, size_t i);

/* Errors ERR_MEMORY; nothing is kept then. Free with key_index_free. */
MUST_CHECK enum err key_index_make(const void *list, size_t n, key_index_key *key,
                                   struct key_index *ret_places);
void key_index_free(struct key_index *places);
/* The row in which all items of this key are; none for key 0. */
struct key_index_row key_index_of(const struct key_index *places, uint64_t key);
/* How many entries of a row come before a position in the list. */
uint32_t key_index_before(struct key_index_row row, size_t place);

#endif
