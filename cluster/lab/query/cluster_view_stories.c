/* cluster_view_stories of cluster_view.h: reads the events of several calls together. */
#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/recorded_run.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#define FIRST_SPAN_US INT64_C(1000000) /* of the periods that are read after the calls */
#define SPAN_GROWTH   4

struct stories {
    struct story **at;
    size_t n;
    struct call_id *calls; /* of all of them */
    size_t calls_n, calls_room;
    int64_t begin_us, over_us; /* the first and the last event of those calls */
    struct event *links;       /* the events with which a leg moves to another call */
    size_t links_n, links_room;
};

static void link_event(void *stories, const struct event *e, const char *)
{
    struct stories *all = stories;
    if (call_id_some(event_call_state_left(e))) {
        all->links = memory_grow(all->links, all->links_n, &all->links_room, sizeof *e);
        all->links[all->links_n++] = *e;
    }
}

static void expect_event(void *stories, const struct event *e)
{
    struct stories *all = stories;
    all->begin_us = min(all->begin_us, e->at.us);
    all->over_us = e->at.us;
    for (size_t i = 0; i < all->n; i++) {
        story_expect(all->at[i], e);
    }
}

static void take_event(void *stories, const struct event *e)
{
    const struct stories *all = stories;
    for (size_t i = 0; i < all->n; i++) {
        story_take(all->at[i], e);
    }
}

static void take_line(void *stories, const struct event *e, const char *)
{
    take_event(stories, e);
}

/* One story at a time gets the links, because each makes its own copy of them. */
static void collect_calls(struct stories *all)
{
    for (size_t i = 0; i < all->n; i++) {
        for (size_t k = 0; k < all->links_n; k++) {
            story_link(all->at[i], &all->links[k]);
        }

        size_t n = 0;
        const struct call_id *calls = story_calls(all->at[i], &n);
        for (size_t k = 0; k < n; k++) {
            all->calls = memory_grow(all->calls, all->calls_n, &all->calls_room, sizeof *calls);
            all->calls[all->calls_n++] = calls[k];
        }
    }
}

static bool are_told(const struct stories *all)
{
    for (size_t i = 0; i < all->n; i++) {
        if (!story_is_told(all->at[i])) {
            return false;
        }
    }
    return true;
}

/* Read until the calls are over, and from there only as far as a story goes on. */
static void take_recorded_stories(const struct view *s, struct stories *all)
{
    static const enum event_kind none[] = {EVENT_NONE};
    const int64_t end_us = s->cluster_status.at_us;

    struct event_choice choice = {.kinds = none, .calls = all->calls, .calls_n = all->calls_n};
    all->begin_us = end_us;
    all->over_us = s->past->begin_us;
    outcome_need(recorded_run_events(s->past, &choice, INT64_MIN, end_us, expect_event, all));

    outcome_need(recorded_run_events(s->past, &(struct event_choice){.kinds = story_prelude_kinds},
                                     INT64_MIN, all->begin_us - 1, take_event, all));

    choice.kinds = story_context_kinds;
    int64_t read_us = all->over_us;
    outcome_need(recorded_run_events(s->past, &choice, all->begin_us, read_us, take_event, all));

    for (int64_t span_us = FIRST_SPAN_US; read_us < end_us && !are_told(all);
         span_us *= SPAN_GROWTH) {
        const int64_t until_us = min(read_us + span_us, end_us);
        outcome_need(recorded_run_events(s->past, &choice, read_us + 1, until_us, take_event, all));
        read_us = until_us;
    }
}

void cluster_view_stories(const struct view *s, const struct call_id *calls, size_t n,
                          struct story **ret_stories)
{
    static const enum event_kind links[] = {EVENT_CALL_STATE, EVENT_NONE};
    struct stories all = {.at = memory_new(n + 1, sizeof(struct story *))};
    for (size_t i = 0; i < n; i++) {
        ret_stories[i] = story_new(&s->cluster.topology, calls[i]);
        if (call_id_some(calls[i])) {
            all.at[all.n++] = ret_stories[i];
        }
    }

    if (all.n > 0) {
        cluster_view_events(s, &(struct cluster_view_query){.choice.kinds = links}, link_event,
                            &all);
        collect_calls(&all);
        if (s->past != NULL) {
            take_recorded_stories(s, &all);
        } else {
            const struct cluster_view_query query = {.choice = {.kinds = story_context_kinds,
                                                                .calls = all.calls,
                                                                .calls_n = all.calls_n}};
            cluster_view_events(s, &query, take_line, &all);
        }
    }

    free(all.links);
    free(all.calls);
    free(all.at);
}
