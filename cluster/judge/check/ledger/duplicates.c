#include "cluster/judge/check/ledger/duplicates.h"

#include "cluster/judge/check/history/tolerance.h"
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

/* How often a node took the call back from the row's phone. */
static uint32_t returns_of(const struct history *h, const struct history_row *row)
{
    const struct device_id phone = topology_number(h->topology, row->instrument);
    uint32_t n = 0;

    EVENTS_EACH (e, history_call_events(h, row->call)) {
        n += e->kind == EVENT_CALL_RETURNED && device_id_eq(e->device, phone);
    }
    return n;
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

    uint32_t alike = 1;
    for (size_t i = 1; i < n; i++) {
        const bool same_time = order[i]->at_us - order[i - 1]->at_us < TOLERANCE_SAME_TIME_US;
        if (!same_time || by_content(order[i - 1], order[i]) != 0) {
            alike = 1;
            continue;
        }

        /* A call may ring a phone several times, and a side hear of them all at a heal. */
        alike++;
        repeats[order[i] - h->rows] = alike > returns_of(h, order[i]);
    }

    free(order);
    return repeats;
}
