#include "cluster/judge/check/history/intervals.h"

#include "node/base/memory.h"

#include <stdlib.h>

void intervals_make(uint32_t n, struct intervals *ret_lasting)
{
    struct intervals *l = ret_lasting;
    *l = (struct intervals){.places = 1};
    while (l->places < n) {
        l->places *= 2;
    }

    l->latest = memory_new(2 * (size_t)l->places, sizeof l->latest[0]);
    for (uint32_t i = 0; i < 2 * l->places; i++) {
        l->latest[i] = INT64_MIN;
    }
}

void intervals_free(struct intervals *lasting)
{
    free(lasting->latest);
    *lasting = (struct intervals){0};
}

void intervals_set(struct intervals *lasting, uint32_t place, int64_t until)
{
    ASSERT(place < lasting->places);
    for (uint32_t i = lasting->places + place; i > 0 && lasting->latest[i] < until; i /= 2) {
        lasting->latest[i] = until;
    }
}

uint32_t intervals_next(const struct intervals *lasting, uint32_t place, int64_t at)
{
    const int64_t *latest = lasting->latest;
    if (place >= lasting->places) {
        return UINT32_MAX;
    }

    /* Move right and up to the first subtree with an interval that lasts until `at`. */
    uint32_t i = lasting->places + place;
    while (latest[i] < at) {
        while (i % 2 != 0) { /* a right child has no sibling to its right */
            i /= 2;
        }
        if (i == 0) {
            return UINT32_MAX;
        }
        i++;
    }

    /* Descend to the leftmost such interval. */
    while (i < lasting->places) {
        i = latest[2 * i] >= at ? 2 * i : 2 * i + 1;
    }
    return i - lasting->places;
}
