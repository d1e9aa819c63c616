#include "tests/unit/cluster/chaos/random/cut_run.h"

#include "cluster/judge/pieces/carried_events.h"
#include "cluster/judge/pieces/trimmed_findings.h"
#include "cluster/judge/store/save.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#define WALL_US  INT64_C(1700000000000000)
#define BEGAN_US 1

static void need(enum err err)
{
    ASSERT(err == ERR_OK);
}

/* Append the events of from_us..until_us - 1 as the processes logged them. */
static struct event *add_logged(const struct history *h, int64_t from_us, int64_t until_us,
                                struct event *events, size_t *n)
{
    const size_t end = history_from(h, until_us);
    events = memory_more(events, *n + end + 1, sizeof events[0]);

    for (size_t i = history_from(h, from_us); i < end; i++) {
        const struct event *e = &h->events[i];
        if (!event_is_fault(e) || !event_fault_is_outside(e)) {
            events[*n] = *e;
            events[(*n)++].wall_us = e->at.us + WALL_US;
        }
    }
    return events;
}

/* What a cluster's files would hold after the cut of `t`, up to a moment. */
static struct runfile *part_of(const struct history *h, const struct trimmed *t, int64_t until_us)
{
    static const struct run_clocks clocks = {.here.offset_us = WALL_US};
    const struct runfile_scenario drained = {.delivered_us = h->delivered_us};
    struct history part = {
        .topology = h->topology, .rows = h->rows, .rows_n = h->rows_n, .exact = h->exact};
    struct event *events = add_logged(h, t->cut_us, until_us + 1, NULL, &part.events_n);
    struct runfile *r = NULL;
    part.events = events;

    need(runfile_open(":memory:", h->topology, &r));
    sqlite3_exec(runfile_db(r), "BEGIN", NULL, NULL, NULL);
    need(trimmed_keep(r, t));
    need(save_part(r, &part, WALL_US));
    for (const struct history_leg *leg = h->legs; leg < h->legs + h->legs_n; leg++) {
        if (leg->end_us >= t->cut_us) {
            need(runfile_leg(r, leg));
        }
    }
    sqlite3_exec(runfile_db(r), "COMMIT", NULL, NULL, NULL);
    free(events);

    if (!h->exact) {
        need(run_clock_keep(r, &clocks));
    }
    need(runfile_rehearsal_keep(r, &drained));
    need(load_begin_at(r, BEGAN_US));
    need(load_end_at(r, until_us));
    return r;
}

struct runfile *cut_run_file(const struct history *h)
{
    struct trimmed *none = trimmed_new();
    struct runfile *r = part_of(h, none, h->end_us);
    trimmed_free(&none);
    return r;
}

int64_t cut_run_last_us(const struct history *h)
{
    return h->end_us - 2 * trimmed_findings_margin_us(h->topology);
}

/* Trim as a cluster would at `now_us`. Returns whether the records could be judged. */
static bool trim_at(const struct history *h, struct trimmed *t, int64_t cut_us, int64_t now_us)
{
    const int64_t margin_us = trimmed_findings_margin_us(h->topology);
    struct runfile *r = part_of(h, t, now_us);
    bool sure = false;

    t->carried = add_logged(h, t->cut_us, cut_us, t->carried, &t->carried_n);
    t->carried_n = carried_events_choose(t->carried, t->carried_n);
    t->trims++;
    t->cut_us = cut_us;
    t->cut_wall_us = cut_us + WALL_US;
    t->judged_us = cut_us + margin_us;

    need(load_part_until(r, t->judged_us));
    need(trimmed_findings_add(r, h->topology, t, &sure));
    runfile_free(&r);
    return sure;
}

static struct trimmed *untrimmed(void)
{
    struct trimmed *t = trimmed_new();
    t->began_us = BEGAN_US;
    return t;
}

static int64_t earliest_us(const struct history *h, int64_t cut_us)
{
    return cut_us + 2 * trimmed_findings_margin_us(h->topology);
}

/* Frees `t`. */
static void judge_rest(const struct history *h, struct trimmed *t, struct judged *ret)
{
    struct runfile *r = part_of(h, t, h->end_us);
    need(judged_make(r, h->topology, NULL, ret));
    runfile_free(&r);
    trimmed_free(&t);
}

size_t cut_run_trimmed(const struct history *h, const int64_t *cuts_us, size_t cuts_n,
                       struct judged *ret)
{
    struct trimmed *t = untrimmed();
    size_t carried_most = 0;
    for (size_t i = 0; i < cuts_n; i++) {
        (void)trim_at(h, t, cuts_us[i], earliest_us(h, cuts_us[i]));
        carried_most = max(carried_most, t->carried_n);
    }

    judge_rest(h, t, ret);
    return carried_most;
}

void cut_run_waiting(const struct history *h, int64_t cut_us, struct judged *ret)
{
    struct trimmed *t = untrimmed();
    if (!trim_at(h, t, cut_us, earliest_us(h, cut_us))) {
        trimmed_free(&t);
        t = untrimmed();
        (void)trim_at(h, t, cut_us, h->end_us);
    }

    judge_rest(h, t, ret);
}
