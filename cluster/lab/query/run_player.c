#include "cluster/lab/query/run_player.h"

#include "cluster/judge/status/replay_legs.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define MARKS_MAX     32
#define MARK_US_LEAST INT64_C(2000000) /* between two marks */
#define AHEAD_US      10000000         /* saves a search for changes of owners at each step */

/* The state after the events until a moment. The replay's site equals that of the dashboard. */
struct mark {
    int64_t at_us;
    struct dashboard *dashboard;
    struct replay_legs legs;
};

struct run_player {
    struct run_outline *sketch;
    struct replay *replay;
    struct dashboard *dashboard;
    int64_t at_us;       /* the events until then are taken */
    int64_t foreseen_us; /* the replay knows the changes of owners until then */
    struct mark marks[MARKS_MAX];
    size_t marks_n;
};

static void add_mark(struct run_player *p)
{
    struct mark *mark = &p->marks[p->marks_n++];
    mark->at_us = p->at_us;
    mark->dashboard = dashboard_new(p->dashboard->site.topology);
    dashboard_copy(mark->dashboard, p->dashboard);
    replay_legs_copy(&mark->legs, replay_open_legs(p->replay));
}

struct run_player *run_player_new(struct run_outline *sketch, struct replay *replay,
                                  struct dashboard *dashboard)
{
    struct run_player *p = memory_new(1, sizeof *p);
    p->sketch = sketch;
    p->replay = replay;
    p->dashboard = dashboard;
    p->at_us = p->foreseen_us = INT64_MIN;

    add_mark(p);
    return p;
}

void run_player_free(struct run_player **player)
{
    struct run_player *p = *player;
    for (size_t i = 0; i < p->marks_n; i++) {
        dashboard_free(&p->marks[i].dashboard);
        replay_legs_deinit(&p->marks[i].legs);
    }
    free(p);
    *player = NULL;
}

/* Go to the last mark up to a moment, unless the present state is nearer. */
static void return_to_mark(struct run_player *p, int64_t at_us)
{
    const struct mark *mark = &p->marks[p->marks_n - 1];
    while (mark->at_us > at_us) {
        mark--;
    }

    if (p->at_us > at_us || p->at_us < mark->at_us) {
        dashboard_copy(p->dashboard, mark->dashboard);
        replay_return(p->replay, &mark->dashboard->site, &mark->legs);
        p->at_us = mark->at_us;
    }
}

static void take_batch(void *player, const struct history *batch)
{
    struct run_player *p = player;
    replay_take(p->replay, batch);
    for (size_t i = 0; i < batch->events_n; i++) {
        dashboard_take(p->dashboard, &batch->events[i]);
    }
}

static enum err advance(struct run_player *p, int64_t to_us)
{
    if (to_us > p->at_us) {
        TRY(load_batches(p->sketch, p->at_us + 1, to_us, LOAD_BATCH_EVENTS, take_batch, p));
        p->at_us = to_us;
    }
    return ERR_OK;
}

static int64_t next_mark_us(const struct run_player *p)
{
    const struct history *h = &p->sketch->outline.history;
    const int64_t step_us = max((h->end_us - h->begin_us) / MARKS_MAX, MARK_US_LEAST);
    return h->begin_us + (int64_t)p->marks_n * step_us;
}

enum err run_player_seek(struct run_player *p, int64_t at_us, struct cluster_status *ret_status)
{
    return_to_mark(p, at_us);
    while (p->marks_n < MARKS_MAX && next_mark_us(p) <= at_us) {
        TRY(advance(p, next_mark_us(p)));
        add_mark(p);
    }
    TRY(advance(p, at_us));

    if (p->foreseen_us < at_us + REPLAY_FORESEE_US) {
        p->foreseen_us = at_us + REPLAY_FORESEE_US + AHEAD_US;
        TRY(run_outline_each(p->sketch, &(struct event_choice){.kinds = replay_foreseen_kinds},
                             at_us + 1, p->foreseen_us, replay_foresee, p->replay));
    }

    replay_show(p->replay, at_us, ret_status);
    return ERR_OK;
}
