/* cluster_view_events of cluster_view.h: the chosen events of a cluster or a run. */
#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/recorded_run.h"
#include "node/runtime/spine.h"

#define FIRST_SPAN_US INT64_C(1000000) /* of a search that reads a longer period each time */
#define SPAN_GROWTH   4

struct reader {
    const struct view *view;
    const struct cluster_view_query *query;
    tail_event *each;
    void *context;
};

static void take_recorded(void *reader, const struct event *e)
{
    const struct reader *r = reader;
    char line[SPINE_LINE_MAX];
    size_t n = r->query->lines ? spine_format(&r->view->cluster.topology, e, line) : 0;
    if (n > 0 && line[n - 1] == '\n') {
        n--;
    }
    line[n] = '\0';
    r->each(r->context, e, line);
}

static void count(void *n, const struct event *e)
{
    (void)e;
    (*(uint64_t *)n)++;
}

/* A moment after which the run has the last events of the query. With a condition, looking for
 * one could take longer than reading all that meet it. */
static int64_t start_of(const struct view *s, const struct cluster_view_query *query)
{
    if (query->last == 0 || !event_choice_is_all(&query->choice)) {
        return INT64_MIN;
    }

    uint64_t n = 0;
    int64_t until_us = s->cluster_status.at_us;
    for (int64_t span_us = FIRST_SPAN_US; until_us >= s->past->begin_us; span_us *= SPAN_GROWTH) {
        outcome_need(recorded_run_events(s->past, &query->choice, until_us - span_us + 1, until_us,
                                         count, &n));
        until_us -= span_us;
        if (n >= query->last) {
            return until_us + 1;
        }
    }
    return INT64_MIN;
}

void cluster_view_events(const struct view *s, const struct cluster_view_query *query,
                         tail_event *each, void *context)
{
    if (s->past != NULL) {
        struct reader r = {s, query, each, context};
        outcome_need(recorded_run_events(s->past, &query->choice, start_of(s, query),
                                         s->cluster_status.at_us, take_recorded, &r));
        return;
    }

    struct tail *tail = tail_new(&s->cluster, 0);
    tail_choose(tail, &query->choice);
    tail_read(tail, each, context);
    tail_free(&tail);
}
