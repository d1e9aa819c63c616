#include "cluster/web/live/playback.h"

#include "cluster/judge/reader/run_tables.h"
#include "node/base/event_columns.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/database/database.h"

#include <stdlib.h>
#include <string.h>

#define LATE_US INT64_C(5000000) /* a row is written at most this long after its time */

#define ROWS(how, order)                                               \
    "SELECT " EVENT_COLUMN_NAMES ", id FROM event " how EVENT_OR_OLDER \
    " WHERE id > ?1 AND id <= ?2 AND at_us > ?3 AND at_us <= ?4 ORDER BY " order

/* Selects the rows with ids[0] < id <= ids[1] and times[0] < at_us <= times[1]. */
struct query {
    const char *sql;
    int64_t ids[2], times[2];
    playback_each *each;
    void *context;
};

static enum err run(const struct playback *t, const struct query *q)
{
    sqlite3_stmt *s = NULL;
    struct event e;
    const int64_t bounds[] = {q->ids[0], q->ids[1], q->times[0], q->times[1]};

    int rc = sqlite3_prepare_v2(runfile_db(t->config.file), q->sql, -1, &s, NULL);
    for (int i = 0; i < 4 && rc == SQLITE_OK; i++) {
        rc = sqlite3_bind_int64(s, i + 1, bounds[i]);
    }

    for (bool more = rc == SQLITE_OK; more && (rc = sqlite3_step(s)) == SQLITE_ROW;) {
        run_tables_event(t->config.topology, s, &e);
        more = q->each(q->context, sqlite3_column_int64(s, sqlite3_column_count(s) - 1), &e);
    }

    sqlite3_finalize(s);
    if (rc != SQLITE_ROW) {
        return database_err(rc);
    }
    return ERR_OK;
}

int64_t playback_query(struct runfile *file, const char *sql, int64_t value)
{
    sqlite3_stmt *s = NULL;
    int64_t answer = 0;
    if (sqlite3_prepare_v2(runfile_db(file), sql, -1, &s, NULL) == SQLITE_OK) {
        sqlite3_bind_int64(s, 1, value);
        if (sqlite3_step(s) == SQLITE_ROW) {
            answer = sqlite3_column_int64(s, 0);
        }
    }
    sqlite3_finalize(s);
    return answer;
}

static void copy(const struct playback *t, struct playback_cursor *to,
                 const struct playback_cursor *from)
{
    struct dashboard *dashboard = to->dashboard;
    if (dashboard == NULL) {
        dashboard = dashboard_new(t->config.topology);
    }

    dashboard_copy(dashboard, from->dashboard);
    *to = (struct playback_cursor){dashboard, from->at_us, from->id, from->late_id};
}

static void save_checkpoint(struct playback *t)
{
    /* When the table is full, keep every second checkpoint and double their distance. */
    if (t->checkpoints_n == t->checkpoints_max) {
        t->checkpoints_n /= 2;
        t->every *= 2;
        for (size_t i = 1; i < t->checkpoints_n; i++) {
            copy(t, &t->checkpoints[i], &t->checkpoints[2 * i]);
        }
    }

    copy(t, &t->checkpoints[t->checkpoints_n++], &t->head);
}

void playback_init(struct playback *t, const struct playback_config *config)
{
    *t = (struct playback){
        .config = *config,
        .head = {dashboard_new(config->topology), config->from_us - 1, config->after_id, 0},
        .end_us = config->from_us,
        .timeline = timeline_new(),
        .checkpoints_max = 2 + config->memory / dashboard_size(config->topology),
        .every = PLAYBACK_SLICE};

    t->checkpoints = memory_new(t->checkpoints_max, sizeof *t->checkpoints);
    save_checkpoint(t);
}

void playback_deinit(struct playback *t)
{
    for (size_t i = 0; i < t->checkpoints_max; i++) {
        dashboard_free(&t->checkpoints[i].dashboard);
    }
    free(t->checkpoints);
    dashboard_free(&t->head.dashboard);
    dashboard_free(&t->view.dashboard);
    timeline_free(&t->timeline);
}

int64_t playback_begin_us(const struct playback *t)
{
    return max(t->config.from_us, t->config.shown_us);
}

struct move {
    struct playback_cursor *cursor;
    struct playback *playback;
    /* Stop at the next new timestamp once the dashboard has this many events. */
    uint64_t events_max;
    bool stopped;
    /* Also stop there once this time in the dashboard is after `after_us`; NULL: no such stop. */
    const int64_t *stop_us;
    int64_t after_us;
};

/* Note a late row in every checkpoint and view that has already passed its time. */
static void note_late(struct playback *t, int64_t id, int64_t at_us)
{
    for (struct playback_cursor *c = &t->checkpoints[t->checkpoints_n - 1]; c->at_us >= at_us;
         c--) {
        c->late_id = max(c->late_id, id);
    }

    if (t->view.at_us >= at_us) {
        t->view.late_id = max(t->view.late_id, id);
    }
}

static bool take(void *context, int64_t id, const struct event *e)
{
    struct move *m = context;
    struct playback_cursor *c = m->cursor;
    const bool found = m->stop_us != NULL && *m->stop_us > m->after_us;
    m->stopped = e->at.us > c->at_us && (found || c->dashboard->site.total.events >= m->events_max);
    if (m->stopped) {
        return false;
    }

    c->at_us = max(c->at_us, e->at.us);
    dashboard_take(c->dashboard, e);
    if (c == &m->playback->head) {
        timeline_note(m->playback->timeline, &c->dashboard->site, e);
        note_late(m->playback, id, e->at.us);
    }
    return true;
}

/* Move the cursor to `to_us`, over the rows up to `id`. First apply the late rows up to `late_id`:
 * those written after the cursor had passed their time. */
static enum err advance(struct move m, int64_t late_id, int64_t id, int64_t to_us)
{
    const struct playback *t = m.playback;
    struct playback_cursor *c = m.cursor;
    const struct query late = {ROWS("NOT INDEXED", "at_us, id"),
                               {c->id, late_id},
                               {t->config.from_us - 1, c->at_us},
                               take,
                               &m};
    const struct query next = {ROWS("INDEXED BY event_at", "at_us, id"),
                               {t->config.after_id, id},
                               {c->at_us, to_us},
                               take,
                               &m};

    enum err err = ERR_OK;
    if (c->at_us >= t->config.from_us) {
        err = run(t, &late);
    }
    c->id = id;
    TRY(err);

    TRY(run(t, &next));
    if (!m.stopped) {
        c->at_us = to_us;
    }
    return ERR_OK;
}

enum err playback_read(struct playback *t, int64_t end_us)
{
    const int64_t last = playback_query(t->config.file, "SELECT max(id) FROM event", 0);
    const int64_t id = max(last, t->head.id);
    const uint64_t *events = &t->head.dashboard->site.total.events;

    t->end_us = end_us;
    const enum err err = advance(
        (struct move){.cursor = &t->head, .playback = t, .events_max = *events + PLAYBACK_SLICE},
        id, id, end_us);

    if (*events >= t->checkpoints[t->checkpoints_n - 1].dashboard->site.total.events + t->every) {
        save_checkpoint(t);
    }
    return err;
}

enum err playback_skim(struct playback *t)
{
    /* A start ends the fault that was inferred for the end of the life before. */
    static const char sql[] =
        "SELECT " EVENT_COLUMN_NAMES ", id FROM event NOT INDEXED" EVENT_OR_OLDER
        " WHERE (kind = 'fault' OR kind = 'heal' OR kind = 'process_start')"
        " AND id > ?1 AND id <= ?2 AND at_us > ?3 AND at_us <= ?4 ORDER BY at_us, id";
    if (t->head.at_us >= t->end_us) {
        return ERR_OK;
    }

    struct move move = {.cursor = &t->head, .playback = t, .events_max = UINT64_MAX};
    TRY(run(t,
            &(struct query){
                sql, {t->config.after_id, t->head.id}, {t->head.at_us, t->end_us}, take, &move}));
    t->head.at_us = t->end_us;
    return ERR_OK;
}

enum err playback_seek(struct playback *t, int64_t at_us, const struct playback_cursor **ret_cursor)
{
    at_us = max(at_us, t->config.from_us);
    if (at_us >= t->head.at_us) {
        *ret_cursor = &t->head;
        return ERR_OK;
    }
    *ret_cursor = &t->view;

    /* Start at the last checkpoint up to that time, unless the view is nearer. */
    size_t k = 0;
    while (k + 1 < t->checkpoints_n && t->checkpoints[k + 1].at_us <= at_us) {
        k++;
    }
    if (t->view.dashboard == NULL || t->view.at_us > at_us ||
        t->view.at_us <= t->checkpoints[k].at_us) {
        copy(t, &t->view, &t->checkpoints[k]);
    }

    return advance((struct move){.cursor = &t->view, .playback = t, .events_max = UINT64_MAX},
                   t->view.late_id, t->head.id, at_us);
}

/* Move the view over the checkpoints that show no stop since `after_us`, within `events_max`. A
 * checkpoint that lacks a late row cannot show that. */
static void skip_checkpoints(struct playback *t, int64_t after_us, enum dashboard_stop stop,
                             uint64_t events_max)
{
    const struct playback_cursor *last = &t->view;
    for (size_t k = 0; k < t->checkpoints_n; k++) {
        const struct playback_cursor *c = &t->checkpoints[k];
        if (c->at_us > last->at_us && c->dashboard->stop_us[stop] <= after_us &&
            c->late_id <= c->id && c->dashboard->site.total.events < events_max) {
            last = c;
        }
    }

    if (last != &t->view) {
        copy(t, &t->view, last);
    }
}

enum err playback_next(struct playback *t, int64_t after_us, enum dashboard_stop stop,
                       int64_t *ret_at_us)
{
    const struct playback_cursor *cursor = NULL;
    *ret_at_us = 0;
    if (t->head.dashboard->stop_us[stop] <= after_us) {
        return ERR_OK;
    }

    TRY(playback_seek(t, after_us, &cursor));
    if (cursor == &t->head) {
        return ERR_OK;
    }

    const uint64_t events_max = t->view.dashboard->site.total.events + PLAYBACK_SEARCH;
    skip_checkpoints(t, after_us, stop, events_max);

    const int64_t *stop_us = &t->view.dashboard->stop_us[stop];
    const struct move move = {.cursor = &t->view,
                              .playback = t,
                              .events_max = events_max,
                              .stop_us = stop_us,
                              .after_us = after_us};
    TRY(advance(move, t->view.late_id, t->head.id, t->head.at_us));

    *ret_at_us = *stop_us > after_us ? *stop_us : t->view.at_us;
    return ERR_OK;
}

enum err playback_rewind(struct playback *t, int64_t at_us)
{
    const struct playback_cursor *cursor = NULL;
    TRY(playback_seek(t, at_us, &cursor));
    if (cursor == &t->head) {
        return ERR_OK;
    }

    copy(t, &t->head, cursor);
    t->head.id = playback_query(t->config.file, "SELECT max(id) FROM event", 0);
    t->end_us = at_us;
    while (t->checkpoints_n > 1 && t->checkpoints[t->checkpoints_n - 1].at_us > at_us) {
        t->checkpoints_n--;
    }

    timeline_rewind(t->timeline, &t->head.dashboard->site, at_us);
    return ERR_OK;
}

void playback_forget(struct playback *t, int64_t before_us)
{
    size_t first = 0;
    while (first < t->checkpoints_n && t->checkpoints[first].at_us < before_us) {
        first++;
    }
    if (first == 0 || first == t->checkpoints_n ||
        t->checkpoints[first].at_us > t->head.at_us - LATE_US) {
        return;
    }

    t->checkpoints_n -= first;
    for (size_t i = 0; i < t->checkpoints_n; i++) {
        copy(t, &t->checkpoints[i], &t->checkpoints[first + i]);
    }

    t->config.from_us = t->checkpoints[0].at_us + 1;
    dashboard_free(&t->view.dashboard);
    timeline_forget(t->timeline, t->config.from_us);
}

enum err playback_between(const struct playback *t, int64_t from_us, int64_t until_us,
                          playback_each *each, void *context)
{
    return run(t, &(struct query){ROWS("INDEXED BY event_at", "at_us, id"),
                                  {t->config.after_id, INT64_MAX},
                                  {max(from_us, t->config.from_us - 1), until_us},
                                  each,
                                  context});
}

enum err playback_events(const struct playback *t, int64_t after_id, playback_each *each,
                         void *context)
{
    after_id = max(after_id, t->config.after_id);
    return run(t, &(struct query){ROWS("NOT INDEXED", "id"),
                                  {after_id, INT64_MAX},
                                  {t->config.from_us - 1, INT64_MAX},
                                  each,
                                  context});
}
