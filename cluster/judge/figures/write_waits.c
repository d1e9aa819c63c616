#include "cluster/judge/figures/write_waits.h"

#include "cluster/judge/figures/timings.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/percentile.h"

static void take_due(struct write_waits *w, const struct event *e)
{
    const int64_t late_us = min(max(event_write_due_late(e), INT64_C(0)), e->at.us);

    w->at = memory_grow(w->at, w->n, &w->room, sizeof *w->at);
    w->at[w->n++] =
        (struct write_wait){.request = event_write_due_request(e), .due_us = e->at.us - late_us};
}

static int compare_request(const void *request, const void *wait)
{
    return compare(*(const int64_t *)request, ((const struct write_wait *)wait)->request);
}

static void take_acknowledgement(struct write_waits *w, const struct event *e)
{
    const int64_t request = event_request(e);
    for (; w->done < w->n && w->at[w->done].request <= request; w->done++) {
        w->at[w->done].done_us = e->at.us;
    }

    /* A write that a later one has overtaken was not lost after all. */
    struct write_wait *own = bsearch(&request, w->at, w->n, sizeof *w->at, compare_request);
    if (own != NULL) {
        own->done_us = e->at.us;
    }
}

void write_waits_take(struct write_waits *w, const struct event *e)
{
    if (e->kind == EVENT_WRITE_DUE && e->at.us >= w->from_us) {
        take_due(w, e);
    } else if (e->kind == EVENT_WRITE_ANSWERED && e->reason == REASON_NONE && w->n > 0) {
        take_acknowledgement(w, e);
    }
}

struct write_waits_sum write_waits_sum(const struct write_waits *w, int64_t end_us)
{
    if (w->n == 0) {
        return (struct write_waits_sum){0, TIMINGS_NONE, TIMINGS_NONE, TIMINGS_NONE};
    }

    int64_t *waits = memory_new(w->n, sizeof *waits);
    for (size_t i = 0; i < w->n; i++) {
        waits[i] = (i < w->done ? w->at[i].done_us : end_us) - w->at[i].due_us;
    }
    percentile_sort(waits, w->n);

    const struct write_waits_sum sum = {.writes = w->n,
                                        .p50 = percentile_of(waits, w->n, 50),
                                        .p99 = percentile_of(waits, w->n, 99),
                                        .max = waits[w->n - 1]};
    free(waits);
    return sum;
}

void write_waits_deinit(struct write_waits *w)
{
    free(w->at);
    *w = (struct write_waits){0};
}
