#include "cluster/check/ledger/duplicates.h"

#include "cluster/check/history/tolerance.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

/* By all that duplicates share, except their time. */
static int by_content(const struct history_row *x, const struct history_row *y)
{
    const int64_t fields[][2] = {{x->pair, y->pair},
                                 {x->key >> 16, y->key >> 16},
                                 {(int64_t)x->call.v, (int64_t)y->call.v},
                                 {x->segment, y->segment},
                                 {x->partial, y->partial},
                                 {x->disposition, y->disposition},
                                 {x->duration_s, y->duration_s}};

    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        if (fields[i][0] != fields[i][1]) {
            return compare(fields[i][0], fields[i][1]);
        }
    }
    return strcmp(x->instrument, y->instrument);
}

static int by_content_and_time(const void *a, const void *b)
{
    const struct history_row *x = *(const struct history_row *const *)a;
    const struct history_row *y = *(const struct history_row *const *)b;
    const int order = by_content(x, y);
    if (order != 0) {
        return order;
    }
    return x->at_us != y->at_us ? compare(x->at_us, y->at_us) : compare(x->key, y->key);
}

bool *duplicates_find(const struct history *h)
{
    bool *repeats = memory_new(h->rows_n + 1, sizeof repeats[0]);
    const struct history_row **order = memory_new(h->rows_n + 1, sizeof *order);
    size_t n = 0;

    for (size_t i = 0; i < h->rows_n; i++) {
        if (!h->rows[i].copy) {
            order[n++] = &h->rows[i];
        }
    }
    qsort(order, n, sizeof *order, by_content_and_time);

    for (size_t i = 1; i < n; i++) {
        repeats[order[i] - h->rows] =
            by_content(order[i - 1], order[i]) == 0 &&
            order[i]->at_us - order[i - 1]->at_us < TOLERANCE_SAME_TIME_US;
    }

    free(order);
    return repeats;
}
