#include "cluster/judge/figures/stalls.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

size_t stalls_after(const struct stalls *all, int64_t at_us)
{
    size_t low = 0;
    size_t high = all->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (all->at[middle].until_us <= at_us) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void stalls_add(struct stalls *all, int64_t from_us, int64_t until_us)
{
    all->at = memory_grow(all->at, all->n, &all->room, sizeof *all->at);

    const size_t first = stalls_after(all, from_us - 1);
    size_t end = first;
    for (; end < all->n && all->at[end].from_us <= until_us; end++) {
        from_us = min(from_us, all->at[end].from_us);
        until_us = max(until_us, all->at[end].until_us);
    }

    memmove(all->at + first + 1, all->at + end, (all->n - end) * sizeof *all->at);
    all->at[first] = (struct stalls_one){from_us, until_us};
    all->n = all->n + 1 - (end - first);
}

void stalls_deinit(struct stalls *all)
{
    free(all->at);
    *all = (struct stalls){0};
}

struct stalls_sum stalls_within(const struct stalls *all, int64_t from_us, int64_t until_us)
{
    struct stalls_sum sum = {0};
    for (size_t i = stalls_after(all, from_us); i < all->n; i++) {
        const int64_t us = min(all->at[i].until_us, until_us) - max(all->at[i].from_us, from_us);
        if (us <= 0) {
            break;
        }

        sum.n++;
        sum.longest_us = max(sum.longest_us, us);
        sum.total_us += us;
    }
    return sum;
}
