#include "cluster/judge/figures/waits.h"

#include "cluster/judge/figures/timings.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"

int64_t waits_age_us(size_t nth)
{
    static const int64_t ms[WAITS_AGES + 1] = {0,   5,   10,  20,  30,  40,   50,   60,   80,   100,
                                               130, 160, 200, 300, 500, 1000, 2000, 5000, 10000};
    return ms[nth] * 1000;
}

void waits_add(struct waits *w, int64_t number, int64_t due_us)
{
    w->at = memory_grow(w->at, w->n, &w->room, sizeof *w->at);
    w->at[w->n++] = (struct waits_operation){
        .number = number, .due_us = due_us, .done_us = INT64_MAX, .stale_us = -1, .age_us = -1};
}

/* The operations ended at some time during the stretch that the event ends. */
void waits_add_group(struct waits *w, const struct event *e)
{
    w->groups = memory_grow(w->groups, w->groups_n, &w->groups_room, sizeof *w->groups);
    w->groups[w->groups_n++] = (struct waits_group){.done_us = e->at.us - EVENT_LOAD_STRETCH_US / 2,
                                                    .longest_us = event_load_waited_longest(e),
                                                    .spread_us = e->epoch,
                                                    .n = event_load_waited_count(e)};
}

static int by_number(const void *number, const void *operation)
{
    return compare(*(const int64_t *)number, ((const struct waits_operation *)operation)->number);
}

struct waits_operation *waits_find(const struct waits *w, int64_t number)
{
    return w->n > 0 ? bsearch(&number, w->at, w->n, sizeof *w->at, by_number) : NULL;
}

static void add_result(struct waits_sum *sum, const struct waits_operation *o)
{
    sum->succeeded += o->done_us != INT64_MAX;
    sum->stale += o->stale_us >= 0;
    sum->stale_max = max(sum->stale_max, o->stale_us);

    for (size_t i = 0; i < WAITS_AGES; i++) {
        if (o->age_us >= waits_age_us(i) && o->age_us < waits_age_us(i + 1)) {
            sum->ages[i].reads++;
            sum->ages[i].fresh += o->stale_us < 0;
        }
    }
}

struct waits_sum waits_sum(const struct waits *w, int64_t from_us, int64_t until_us, int64_t end_us)
{
    struct waits_sum sum = {.p50 = TIMINGS_NONE, .p99 = TIMINGS_NONE, .max = TIMINGS_NONE};
    struct percentile_weighted *waited = memory_new(w->n + w->groups_n + 1, sizeof *waited);
    size_t n = 0;

    for (size_t i = 0; i < w->groups_n; i++) {
        const struct waits_group *g = &w->groups[i];
        const int64_t mean_us = g->longest_us - g->spread_us;
        if (g->done_us >= from_us && (g->done_us - mean_us < until_us || n == 0)) {
            waited[n++] = (struct percentile_weighted){mean_us, g->n};
            sum.operations += g->n;
            sum.max = max(sum.max, g->longest_us);
        }
    }

    for (size_t i = 0; i < w->n && (w->at[i].due_us < until_us || n == 0); i++) {
        const struct waits_operation *o = &w->at[i];
        if (o->done_us < from_us) {
            continue;
        }

        add_result(&sum, o);
        if (!o->is_sample) {
            waited[n] = (struct percentile_weighted){min(o->done_us, end_us) - o->due_us, 1};
            sum.operations++;
            sum.max = max(sum.max, waited[n].value);
            n++;
        }
    }

    if (sum.operations > 0) {
        percentile_sort_weighted(waited, n);
        sum.p50 = percentile_of_weighted(waited, sum.operations, 50);
        sum.p99 = percentile_of_weighted(waited, sum.operations, 99);
    }
    free(waited);
    return sum;
}

void waits_deinit(struct waits *w)
{
    free(w->at);
    free(w->groups);
    *w = (struct waits){.n = 0};
}
