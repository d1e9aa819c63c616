#include "cluster/judge/check/history/key_index.h"

#include "node/base/memory.h"

#include <stdlib.h>

#define ROWS_2_MIN 6
#define PER_ROW    4 /* items; a key usually has several anyway */

static uint32_t row_of(const struct key_index *p, uint64_t key)
{
    /* Fibonacci hashing. */
    return (uint32_t)((key * UINT64_C(0x9e3779b97f4a7c15)) >> (64 - p->rows_2));
}

void key_index_make(const void *list, size_t n, key_index_key *key, struct key_index *ret_index)
{
    struct key_index *p = ret_index;
    ASSERT(n < UINT32_MAX);

    *p = (struct key_index){.rows_2 = ROWS_2_MIN};
    while ((UINT64_C(1) << p->rows_2) < n / PER_ROW) {
        p->rows_2++;
    }

    size_t rows = (size_t)1 << p->rows_2;
    p->ends = memory_new(rows + 1, sizeof p->ends[0]);

    /* A counting sort: count the items of each row, then sum the counts up. The list is read only
     * once, because it is larger than the cache. */
    uint32_t *places = memory_bytes((n + 1) * sizeof *places); /* 1 + the row; 0: no key */
    for (size_t i = 0; i < n; i++) {
        const uint64_t k = key(list, i);
        places[i] = k != 0 ? (uint32_t)row_of(p, k) + 1 : 0;
        p->ends[places[i]] += k != 0;
    }
    for (size_t r = 1; r <= rows; r++) {
        p->ends[r] += p->ends[r - 1];
    }

    p->all = memory_new((size_t)p->ends[rows] + 1, sizeof p->all[0]);

    /* ends[r] starts at the beginning of row r, and reaches its end as the row is filled. */
    for (size_t i = 0; i < n; i++) {
        if (places[i] != 0) {
            p->all[p->ends[places[i] - 1]++] = (uint32_t)i;
        }
    }
    free(places);
}

void key_index_free(struct key_index *index)
{
    free(index->all);
    free(index->ends);
    *index = (struct key_index){0};
}

struct key_index_row key_index_of(const struct key_index *index, uint64_t key)
{
    if (key == 0 || index->all == NULL) {
        return (struct key_index_row){0};
    }

    uint32_t row = row_of(index, key);
    uint32_t begin = row > 0 ? index->ends[row - 1] : 0;
    return (struct key_index_row){index->all + begin, index->ends[row] - begin};
}

uint32_t key_index_before(struct key_index_row row, size_t place)
{
    uint32_t low = 0;
    uint32_t high = row.n;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (row.at[middle] < place) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}
