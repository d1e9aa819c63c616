#include "cluster/judge/reader/run_events.h"

#include "cluster/judge/reader/run_tables.h"
#include "cluster/judge/store/line.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/database/database.h"

/* A lookup through the index costs about as much as a scan of this many rows. */
#define INDEX_COST 4

struct list {
    struct event *at;
    size_t n, capacity;
    size_t taken;
};

struct run_events {
    sqlite3 *db;
    const struct topology *topology;
    const struct run_survey *survey;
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

static int64_t moment_of(const struct life_clocks *lives, const struct event *e)
{
    const struct life *life = life_clocks_of(lives, e->proc, e->incarnation);
    return life_clocks_moment(lives, life, e->wall_us - e->at.us, e->at.us);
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
    const struct life *life = life_clocks_of(&r->survey->lives, proc, incarnation);
    sqlite3_result_int64(context, life != NULL ? life->shift_us : 0);
}

/* -- The query. -- */

static void add_ids(sqlite3_str *sql, const struct sorted_keys *ids, const char **separator)
{
    for (size_t i = 0; i < ids->n; i++) {
        sqlite3_str_appendf(sql, "%s%lld", *separator, (long long)ids->at[i]);
        *separator = ",";
    }
}

/* The survey knows the rows of the rare kinds, so only a frequent kind needs a search. Returns
 * whether there is one. */
static bool add_kinds(sqlite3_str *sql, const struct run_survey *survey,
                      const enum event_kind *kinds, const struct sorted_keys *more_ids)
{
    const char *separator = "";
    sqlite3_str_appendall(sql, "(id IN (");
    add_ids(sql, more_ids, &separator);
    for (const enum event_kind *k = kinds; *k != EVENT_NONE; k++) {
        add_ids(sql, &survey->kinds[*k].rows, &separator);
    }
    sqlite3_str_appendall(sql, ")");

    bool searches = false;
    for (const enum event_kind *k = kinds; *k != EVENT_NONE; k++) {
        if (survey->kinds[*k].frequent) {
            sqlite3_str_appendf(sql, " OR kind = %Q", event_word(*k));
            searches = true;
        }
    }
    sqlite3_str_appendall(sql, ")");
    return searches;
}

/* Returns whether the rows must be searched for. */
static bool add_choice(sqlite3_str *sql, const struct run_events *r, const struct event_choice *c)
{
    bool searches = true;
    if (c->kinds != NULL) {
        searches = add_kinds(sql, r->survey, c->kinds, &(struct sorted_keys){0});
    } else {
        sqlite3_str_appendall(sql, "1");
    }

    if (proc_id_some(c->proc)) {
        sqlite3_str_appendf(sql, " AND process = %Q", topology_name(r->topology, c->proc));
    }
    if (device_id_some(c->device)) {
        /* Older files may give a phone's serial number with fewer digits. */
        const char *name = topology_device_name(r->topology, c->device);
        sqlite3_str_appendf(sql, " AND (device = %Q OR length(device) < length(%Q)", name, name);
        sqlite3_str_appendall(sql, " AND device GLOB 'SEP*')");
    }

    for (size_t i = 0; i < c->calls_n; i++) {
        char text[CALL_ID_DIGITS + 1];
        sqlite3_str_appendf(sql, "%s%Q%s", i == 0 ? " OR call IN (" : ",",
                            call_id_text(c->calls[i], text), i + 1 == c->calls_n ? ")" : "");
    }
    return searches || c->calls_n > 0;
}

/* Whether the index of the times finds the rows of a period sooner than a scan of all rows. */
static bool is_short(const struct run_survey *survey, int64_t from_us, int64_t until_us)
{
    const double period_us =
        (double)min(until_us, survey->last_us) - (double)max(from_us, survey->first_us);
    return period_us * INDEX_COST < (double)survey->last_us - (double)survey->first_us;
}

/* The index has the times on each life's own clock, so it is searched once for each shift. */
static void add_shifted_period(sqlite3_str *sql, const struct life_clocks *lives, int64_t from_us,
                               int64_t until_us)
{
    sqlite3_str_appendall(sql, " AND id IN (SELECT id FROM (SELECT DISTINCT column1 AS shift_us"
                               " FROM (VALUES (0)");
    for (size_t i = 0; i < lives->n; i++) {
        sqlite3_str_appendf(sql, ",(%lld)", (long long)lives->at[i].shift_us);
    }
    sqlite3_str_appendf(sql,
                        ")) CROSS JOIN event WHERE at_us BETWEEN %lld - shift_us"
                        " AND %lld - shift_us)",
                        (long long)from_us, (long long)until_us);
}

/* Start the query for the rows of from_us..until_us that meet `condition`, which is freed. The
 * index gives the order, unless a life ran on a clock that was not measured. */
static enum err start(struct run_events *r, sqlite3_str *condition, bool by_index, int64_t from_us,
                      int64_t until_us)
{
    const bool shifted = r->survey->shifted;
    if (shifted && by_index && is_short(r->survey, from_us, until_us)) {
        add_shifted_period(condition, &r->survey->lives, from_us, until_us);
    }

    char *where = sqlite3_str_finish(condition);
    memory_need(where != NULL);
    char *sql = sqlite3_mprintf(
        "SELECT " EVENT_COLUMN_NAMES ", %s AS moment FROM event %s" EVENT_OR_OLDER
        " WHERE (%s) AND moment BETWEEN %lld AND %lld ORDER BY moment, id",
        shifted ? "at_us + shift(process, incarnation)" : "at_us",
        by_index && !shifted ? "" : "NOT INDEXED", where, (long long)from_us, (long long)until_us);
    memory_need(sql != NULL);
    sqlite3_free(where);

    run_events_stop(r);
    enum err err = ERR_OK;
    if (shifted) {
        err = database_err(
            sqlite3_create_function(r->db, "shift", 2, SQLITE_UTF8, r, shift_of, NULL, NULL));
    }
    if (err == ERR_OK) {
        err = run_tables_prepare(r->db, sql, &r->rows);
    }
    sqlite3_free(sql);
    TRY(err);

    r->moment.taken = r->moment.n;
    r->added.taken = 0;
    r->code = sqlite3_step(r->rows);
    return run_events_error(r);
}

enum err run_events_choose(struct run_events *r, const struct event_choice *choice, int64_t from_us,
                           int64_t until_us)
{
    sqlite3_str *condition = sqlite3_str_new(r->db);
    sqlite3_str_appendall(condition, "(");
    const bool searches = add_choice(condition, r, choice);
    sqlite3_str_appendall(condition, ")");

    const bool by_index =
        event_choice_is_all(choice) || (searches && is_short(r->survey, from_us, until_us));
    return start(r, condition, by_index, from_us, until_us);
}

enum err run_events_choose_edges(struct run_events *r, const enum event_kind *kinds)
{
    sqlite3_str *condition = sqlite3_str_new(r->db);
    (void)add_kinds(condition, r->survey, kinds, &r->survey->edges);
    return start(r, condition, false, INT64_MIN, INT64_MAX);
}

void run_events_stop(struct run_events *r)
{
    sqlite3_finalize(r->rows);
    r->rows = NULL;
    r->code = SQLITE_DONE;
}

/* -- Reading. -- */

struct run_events *run_events_new(sqlite3 *db, const struct topology *topology,
                                  const struct run_survey *survey)
{
    struct run_events *r = memory_new(1, sizeof *r);
    *r = (struct run_events){.db = db, .topology = topology, .survey = survey, .code = SQLITE_DONE};
    return r;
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
        e.at.us = moment_of(&r->survey->lives, &e);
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

void run_events_add(struct run_events *r, const struct event *more, size_t more_n,
                    bool (*replaces_or_null)(const struct event *e))
{
    for (size_t i = 0; i < more_n; i++) {
        append(&r->added, &more[i]);
    }
    sort(&r->added);
    if (replaces_or_null != NULL) {
        r->replaced = replaces_or_null;
    }
}
