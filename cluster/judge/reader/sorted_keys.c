#include "cluster/judge/reader/sorted_keys.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

void sorted_keys_add(struct sorted_keys *list, int64_t number)
{
    list->at = memory_grow(list->at, list->n, &list->capacity, sizeof number);
    list->at[list->n++] = number;
}

static int by_number(const void *a, const void *b)
{
    return compare(*(const int64_t *)a, *(const int64_t *)b);
}

void sorted_keys_sort(struct sorted_keys *list)
{
    if (list->n > 1) {
        qsort(list->at, list->n, sizeof list->at[0], by_number);
    }
}

void sorted_keys_drop_repeats(struct sorted_keys *sorted)
{
    size_t kept = 0;
    for (size_t i = 0; i < sorted->n; i++) {
        if (kept == 0 || sorted->at[i] != sorted->at[kept - 1]) {
            sorted->at[kept++] = sorted->at[i];
        }
    }
    sorted->n = kept;
}

size_t sorted_keys_until(const struct sorted_keys *sorted, int64_t number)
{
    size_t low = 0;
    size_t high = sorted->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (sorted->at[middle] <= number) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

bool sorted_keys_have(const struct sorted_keys *sorted, int64_t number)
{
    const size_t n = sorted_keys_until(sorted, number);
    return n > 0 && sorted->at[n - 1] == number;
}
