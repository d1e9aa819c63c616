/* cluster_view_events of cluster_view.h: the chosen events of a cluster or a run. */
#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/recorded_run.h"
#include "node/runtime/spine.h"

#include <stdio.h>
#include <stdlib.h>

#define FIRST_SPAN_US INT64_C(1000000) /* of a search that reads a longer period each time */
#define SPAN_GROWTH   4

struct reader {
    const struct view *view;
    const struct cluster_view_query *query;
    tail_event *each;
    void *context;
    /* The run is from before these releases. */
    bool before_second, before_1_0, before_2_0;
};

/* A run file names no release, but each of these has added a key to it. */
static void find_age(struct reader *r)
{
    struct runfile *file = r->view->past->file;
    char value[RUNFILE_META_LEN];
    char *site = runfile_meta_copy(file, RUNFILE_META_SITE); /* it may be there, but empty */
    const bool was_judged = runfile_meta(file, RUNFILE_META_REHEARSED, value)[0] != '\0';

    r->before_2_0 = runfile_meta(file, RUNFILE_META_READS, value)[0] == '\0';
    r->before_1_0 = r->before_2_0 && was_judged && site == NULL;
    r->before_second =
        r->before_1_0 && runfile_meta(file, RUNFILE_META_DELIVERED, value)[0] == '\0';
    free(site);
}

/* The name of a value that the run's release did not log, and for which 0 would be plausible; or
 * NULL. event_text.c knows those for which it is not. */
static const char *unrecorded_key(const struct reader *r, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_RAFT_PROGRESS:
        return r->before_2_0 && e->epoch == 0 ? "match" : NULL;
    case EVENT_WRITE_ANSWERED:
    case EVENT_READ_ANSWERED:
        return r->before_2_0 && e->epoch == 0 ? "index" : NULL;
    case EVENT_RAFT_LOG:
        return r->before_1_0 ? "compacted" : NULL;
    case EVENT_PROCESS_START:
        return r->before_second ? "clock" : NULL;
    case EVENT_LINK_DOWN:
        return r->before_second ? "silent_us" : NULL;
    case EVENT_LOOP_LATE:
        return r->before_second ? "stood_still_us" : NULL;
    default:
        return NULL;
    }
}

static void take_recorded(void *reader, const struct event *e)
{
    const struct reader *r = reader;
    char line[SPINE_LINE_MAX + sizeof ",\"stood_still_us\":null"];
    size_t n = r->query->lines ? spine_format(&r->view->cluster.topology, e, line) : 0;
    if (n > 0 && line[n - 1] == '\n') {
        n--;
    }
    line[n] = '\0';

    const char *key = n > 0 ? unrecorded_key(r, e) : NULL;
    if (key != NULL) {
        snprintf(line + n - 1, sizeof line - (n - 1), ",\"%s\":null}", key);
    }
    r->each(r->context, e, line);
}

static void count(void *n, const struct event *)
{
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
        struct reader r = {.view = s, .query = query, .each = each, .context = context};
        find_age(&r);
        outcome_need(recorded_run_events(s->past, &query->choice, start_of(s, query),
                                         s->cluster_status.at_us, take_recorded, &r));
        return;
    }

    struct tail *tail = tail_new(&s->cluster, 0);
    tail_choose(tail, &query->choice);
    tail_read(tail, each, context);
    tail_free(&tail);
}
