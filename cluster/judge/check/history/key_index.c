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

static const void *item_at(const struct key_index *index, size_t place)
{
    return (const char *)index->list + place * index->item_size;
}

void key_index_make(const void *list, size_t n, size_t item_size, key_index_key *key,
                    struct key_index *ret_index)
{
    struct key_index *p = ret_index;
    ASSERT(n < UINT32_MAX);

    *p = (struct key_index){.list = list, .item_size = item_size, .key = key, .rows_2 = ROWS_2_MIN};
    while ((UINT64_C(1) << p->rows_2) < n / PER_ROW) {
        p->rows_2++;
    }

    size_t rows = (size_t)1 << p->rows_2;
    p->ends = memory_new(rows + 1, sizeof p->ends[0]);

    /* A counting sort: count the items of each row, then sum the counts up. The list is read only
     * once, because it is larger than the cache. */
    uint32_t *places = memory_bytes((n + 1) * sizeof *places); /* 1 + the row; 0: no key */
    for (size_t i = 0; i < n; i++) {
        const uint64_t k = key(item_at(p, i));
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
    return (struct key_index_row){index, key, index->all + begin, index->ends[row] - begin};
}

/* How many entries of the row, of any key, come before a position in the list. */
static uint32_t count_before(struct key_index_row row, size_t place)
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

struct key_index_row key_index_before(struct key_index_row row, size_t end)
{
    row.n = count_before(row, end);
    return row;
}

struct key_index_row key_index_from(struct key_index_row row, size_t first)
{
    const uint32_t skipped = count_before(row, first);
    if (skipped > 0) {
        row.at += skipped;
        row.n -= skipped;
    }
    return row;
}

struct key_index_row key_index_between(struct key_index_row row, size_t first, size_t end)
{
    return key_index_before(key_index_from(row, first), end);
}

const void *key_index_take_first(struct key_index_row *row)
{
    while (row->n > 0) {
        const void *item = item_at(row->index, row->at[0]);
        row->at++;
        row->n--;
        if (row->index->key(item) == row->key) {
            return item;
        }
    }
    return NULL;
}

const void *key_index_take_last(struct key_index_row *row)
{
    while (row->n > 0) {
        row->n--;
        const void *item = item_at(row->index, row->at[row->n]);
        if (row->index->key(item) == row->key) {
            return item;
        }
    }
    return NULL;
}

const void *key_index_first(struct key_index_row row)
{
    return key_index_take_first(&row);
}

const void *key_index_last(struct key_index_row row)
{
    return key_index_take_last(&row);
}
