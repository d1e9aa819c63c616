#include "cluster/judge/recording/run_events.h"

#include "cluster/judge/recording/line.h"
#include "cluster/judge/recording/run_tables.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/database/database.h"

struct list {
    struct event *at;
    size_t n, capacity;
    size_t taken;
};

struct run_events {
    const struct topology *topology;
    const struct life_clocks *lives;
    sqlite3_stmt *rows; /* the columns of an event, and then the time by which they are sorted */
    int code;           /* of the last step; SQLITE_ROW: that row is not read yet */
    struct list moment; /* the file's events of one microsecond */
    struct list added;
    bool (*replaced)(const struct event *e);
};

static void append(struct list *list, const struct event *e)
{
    list->at = memory_grow(list->at, list->n, &list->capacity, sizeof *e);
    list->at[list->n++] = *e;
}

/* -- Lives. -- */

/* A row of the query in run_events_lives. */
static struct event numbered_event(const struct topology *t, sqlite3_stmt *s)
{
    const bool starts = sqlite3_column_type(s, 5) != SQLITE_NULL;
    return (struct event){.kind = starts ? EVENT_PROCESS_START : EVENT_NONE,
                          .proc = line_proc(t, run_tables_text(s, 0)),
                          .incarnation = {(uint64_t)sqlite3_column_int64(s, 1)},
                          .seq = (uint64_t)sqlite3_column_int64(s, 2),
                          .at = {sqlite3_column_int64(s, 3)},
                          .wall_us = sqlite3_column_int64(s, 4),
                          .value2 = sqlite3_column_int64(s, 5)};
}

static int64_t moment_of(const struct life_clocks *lives, const struct event *e)
{
    const struct life *life = life_clocks_of(lives, e->proc, e->incarnation);
    return life_clocks_moment(lives, life, e->wall_us - e->at.us, e->at.us);
}

enum err run_events_lives(sqlite3 *db, const struct topology *topology,
                          struct life_clocks_clock clock, int64_t from_us,
                          struct life_clocks *ret_lives, uint32_t *ret_gaps)
{
    sqlite3_stmt *s = NULL;
    TRY(run_tables_prepare(db,
                           "SELECT process, incarnation, seq, at_us, wall_us,"
                           " CASE kind WHEN 'process_start' THEN value2 END"
                           " FROM event ORDER BY process, incarnation, seq",
                           &s));

    struct list firsts = {0}, after_gaps = {0};
    struct event last = {0};
    int code = SQLITE_ROW;
    while ((code = sqlite3_step(s)) == SQLITE_ROW) {
        const struct event e = numbered_event(topology, s);
        const bool goes_on = firsts.n > 0 && proc_id_eq(e.proc, last.proc) &&
                             incarnation_eq(e.incarnation, last.incarnation);
        if (!goes_on || e.kind == EVENT_PROCESS_START) {
            append(&firsts, &e);
        }

        /* Guests have no gaps: several operators share that id. */
        if (goes_on && e.proc.v <= PROCS_MAX && e.seq > last.seq + 1) {
            append(&after_gaps, &e);
        }
        last = e;
    }
    sqlite3_finalize(s);

    life_clocks_find(ret_lives, topology, clock, firsts.at, firsts.n);
    *ret_gaps = 0;
    for (size_t i = 0; i < after_gaps.n; i++) {
        *ret_gaps += moment_of(ret_lives, &after_gaps.at[i]) >= from_us;
    }

    free(firsts.at);
    free(after_gaps.at);
    return database_err(code);
}

/* -- The order of time. -- */

static int by_time(const void *a, const void *b)
{
    const struct event *x = a;
    const struct event *y = b;
    if (x->at.us != y->at.us) {
        return compare(x->at.us, y->at.us);
    }

    bool x_guest = x->proc.v > PROCS_MAX;
    bool y_guest = y->proc.v > PROCS_MAX;
    if (x_guest != y_guest) {
        return x_guest ? -1 : 1; /* an operator's action sorts before its effects */
    }
    if (x->proc.v != y->proc.v) {
        return compare(x->proc.v, y->proc.v);
    }
    if (x->incarnation.v != y->incarnation.v) {
        return compare(x->incarnation.v, y->incarnation.v);
    }
    return compare(x->seq, y->seq);
}

void run_events_sort(struct event *events, size_t n)
{
    if (n > 1) {
        qsort(events, n, sizeof events[0], by_time);
    }
}

static void sort(struct list *list)
{
    list->taken = 0;
    run_events_sort(list->at, list->n);
}

/* The SQL function shift(process, incarnation). */
static void shift_of(sqlite3_context *context, int n, sqlite3_value **args)
{
    const struct run_events *r = sqlite3_user_data(context);
    const char *name = (const char *)sqlite3_value_text(args[0]);
    const struct incarnation incarnation = {(uint64_t)sqlite3_value_int64(args[1])};
    ASSERT(n == 2);

    const struct proc_id proc = line_proc(r->topology, name != NULL ? name : "");
    const struct life *life = life_clocks_of(r->lives, proc, incarnation);
    sqlite3_result_int64(context, life != NULL ? life->shift_us : 0);
}

/* The file's index gives the order, unless a life ran on a clock that was not measured. */
static enum err prepare(struct run_events *r, sqlite3 *db)
{
    bool shifted = false;
    for (const struct life *life = r->lives->at; life < r->lives->at + r->lives->n; life++) {
        shifted = shifted || (life->shift_us != 0 && !life->before);
    }
    if (!shifted) {
        return run_tables_prepare(
            db, "SELECT " EVENT_COLUMN_NAMES ", at_us FROM event" EVENT_OR_OLDER " ORDER BY at_us",
            &r->rows);
    }

    TRY(database_err(
        sqlite3_create_function(db, "shift", 2, SQLITE_UTF8, r, shift_of, NULL, NULL)));
    return run_tables_prepare(db,
                              "SELECT " EVENT_COLUMN_NAMES ", at_us + shift(process, incarnation)"
                              " AS moment FROM event" EVENT_OR_OLDER " ORDER BY moment",
                              &r->rows);
}

enum err run_events_new(sqlite3 *db, const struct topology *topology,
                        const struct life_clocks *lives, struct run_events **ret)
{
    struct run_events *r = memory_new(1, sizeof *r);
    r->topology = topology;
    r->lives = lives;

    const enum err err = prepare(r, db);
    if (err != ERR_OK) {
        run_events_free(&r);
        return err;
    }

    r->code = sqlite3_step(r->rows);
    *ret = r;
    return ERR_OK;
}

void run_events_free(struct run_events **events)
{
    struct run_events *r = *events;
    if (r != NULL) {
        sqlite3_finalize(r->rows);
        free(r->moment.at);
        free(r->added.at);
        free(r);
        *events = NULL;
    }
}

static void read_moment(struct run_events *r)
{
    const int column = sqlite3_column_count(r->rows) - 1;
    const int64_t at_us = sqlite3_column_int64(r->rows, column);
    r->moment.n = 0;

    do {
        struct event e;
        run_tables_event(r->topology, r->rows, &e);
        e.at.us = moment_of(r->lives, &e);
        if (r->replaced == NULL || !r->replaced(&e)) {
            append(&r->moment, &e);
        }
        r->code = sqlite3_step(r->rows);
    } while (r->code == SQLITE_ROW && sqlite3_column_int64(r->rows, column) == at_us);

    sort(&r->moment);
}

/* The list that has the next event; NULL at the end. */
static struct list *next_list(struct run_events *r)
{
    struct list *own = &r->moment;
    struct list *added = &r->added;
    while (own->taken == own->n && r->code == SQLITE_ROW) {
        read_moment(r);
    }

    if (own->taken == own->n) {
        /* The checks run next. One moment of a large site, such as its start, holds 20 MB. */
        free(own->at);
        *own = (struct list){0};
        return added->taken < added->n ? added : NULL;
    }
    if (added->taken < added->n && by_time(&added->at[added->taken], &own->at[own->taken]) < 0) {
        return added;
    }
    return own;
}

const struct event *run_events_peek(struct run_events *r)
{
    const struct list *list = next_list(r);
    return list != NULL ? &list->at[list->taken] : NULL;
}

void run_events_take(struct run_events *r)
{
    struct list *list = next_list(r);
    ASSERT(list != NULL);
    list->taken++;
}

enum err run_events_error(const struct run_events *r)
{
    return database_err(r->code);
}

void run_events_rewind(struct run_events *r, const struct event *more, size_t more_n,
                       bool (*replaces_or_null)(const struct event *e))
{
    for (size_t i = 0; i < more_n; i++) {
        append(&r->added, &more[i]);
    }
    sort(&r->added);
    if (replaces_or_null != NULL) {
        r->replaced = replaces_or_null;
    }

    r->moment.taken = r->moment.n;
    if (run_events_error(r) == ERR_OK) {
        sqlite3_reset(r->rows);
        r->code = sqlite3_step(r->rows);
    }
}
