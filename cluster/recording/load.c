#include "cluster/recording/load.h"

#include "cluster/recording/line.h"
#include "cluster/recording/outside.h"
#include "cluster/recording/row_times.h"

#include "node/base/checksum.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/database/database.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define META_FROM  "from_us"
#define META_UNTIL "until_us"
#define META_PART  "part_until_us"

static const char *text_of(sqlite3_stmt *s, int column)
{
    const unsigned char *text = sqlite3_column_text(s, column);
    return text != NULL ? (const char *)text : "";
}

/* The error of a failed prepare. A missing table (SQLITE_ERROR) means that this is no run file. */
static enum err prepare_error(sqlite3 *db)
{
    int code = sqlite3_errcode(db);
    enum err err = code == SQLITE_ERROR ? ERR_CORRUPT : database_err(code);
    if (err != ERR_OK) {
        return err;
    }
    return ERR_IO;
}

static int64_t count(sqlite3 *db, const char *sql)
{
    sqlite3_stmt *s = NULL;
    int64_t n = -1;
    if (sqlite3_prepare_v2(db, sql, -1, &s, NULL) == SQLITE_OK && sqlite3_step(s) == SQLITE_ROW) {
        n = sqlite3_column_int64(s, 0);
    }
    sqlite3_finalize(s);
    return n;
}

void load_event(const struct topology *t, sqlite3_stmt *s, struct event *e)
{
    memset(e, 0, sizeof *e);
    int n = 0;
    e->at.us = sqlite3_column_int64(s, n);
    e->wall_us = sqlite3_column_int64(s, ++n);
#define NUMBER(column, member, type, always) e->member = (type)sqlite3_column_int64(s, ++n);
#define WORD(column, member, noun)           LINE_READ_##noun(t, text_of(s, ++n), e->member);
    EVENT_COLUMNS(NUMBER, WORD)
    event_complete(e);
}

static enum err read_events(sqlite3 *db, const struct topology *t, struct load *l)
{
    int64_t n = count(db, "SELECT count(*) FROM event");
    sqlite3_stmt *s = NULL;
    if (n < 0 || sqlite3_prepare_v2(db,
                                    "SELECT " EVENT_COLUMN_NAMES
                                    " FROM event ORDER BY process, incarnation, seq",
                                    -1, &s, NULL) != SQLITE_OK) {
        return prepare_error(db);
    }

    l->events = memory_new((size_t)n + 1, sizeof l->events[0]);

    size_t k = 0;
    int rc = SQLITE_ROW;
    while (k < (size_t)n && (rc = sqlite3_step(s)) == SQLITE_ROW) {
        load_event(t, s, &l->events[k++]);
    }
    sqlite3_finalize(s);

    l->history.events = l->events;
    l->history.events_n = k;
    return database_err(rc);
}

static bool same_life(const struct event *a, const struct event *b)
{
    return proc_id_eq(a->proc, b->proc) && incarnation_eq(a->incarnation, b->incarnation);
}

/* Count the gaps in the sequence numbers of each incarnation since `from_us`. Guests are skipped:
 * several operators share that id. */
static uint32_t find_gaps(const struct load *l, int64_t from_us)
{
    uint32_t gaps = 0;
    for (size_t i = 1; i < l->history.events_n; i++) {
        const struct event *a = &l->events[i - 1];
        const struct event *b = &l->events[i];
        bool hole = same_life(a, b) && b->proc.v <= PROCS_MAX && b->seq > a->seq + 1;
        gaps += hole && b->at.us >= from_us;
    }
    return gaps;
}

/* Map the run's clock to the wall clock, from the events of one fleet; from all events if no fleet
 * logged any. */
static void find_wall(struct load *l)
{
    const struct history *h = &l->history;
    struct proc_id source = {0};
    for (size_t i = 0; i < h->events_n; i++) {
        const struct topology_proc *p = topology_proc_of(h->topology, l->events[i].proc);
        if (p != NULL && p->kind == PROC_FLEET && l->events[i].at.us > LIVES_BEFORE) {
            source = l->events[i].proc;
            break;
        }
    }

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &l->events[i];
        if (e->at.us > LIVES_BEFORE && (!proc_id_some(source) || proc_id_eq(e->proc, source))) {
            (void)wall_note(&l->wall, e->at.us, e->wall_us);
        }
    }
}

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

static void read_leg(const struct topology *t, sqlite3_stmt *s, struct history_leg *leg)
{
    memset(leg, 0, sizeof *leg);
    leg->device = line_device(t, text_of(s, 0));
    snprintf(leg->number, sizeof leg->number, "%s", text_of(s, 1));
    leg->agent.v = (uint32_t)sqlite3_column_int64(s, 2);
    leg->call.v = strtoull(text_of(s, 3), NULL, 16);
    leg->incoming = strcmp(text_of(s, 4), "in") == 0;
    snprintf(leg->from, sizeof leg->from, "%s", text_of(s, 5));
    snprintf(leg->to, sizeof leg->to, "%s", text_of(s, 6));
    leg->begin_us = sqlite3_column_int64(s, 7);
    leg->answer_us = sqlite3_column_int64(s, 8);
    leg->end_us = sqlite3_column_int64(s, 9);
    leg->held_us = sqlite3_column_int64(s, 10);
    leg->reason = line_reason(text_of(s, 11));
    leg->preserved = sqlite3_column_int(s, 12) != 0;
    leg->transferred = sqlite3_column_int(s, 13) != 0;
    leg->open = sqlite3_column_int(s, 14) != 0;
    snprintf(leg->wrapup, sizeof leg->wrapup, "%s", text_of(s, 15));
    leg->received = (uint64_t)sqlite3_column_int64(s, 16);
    leg->gap_us = sqlite3_column_int64(s, 17);
    leg->moved_from.v = strtoull(text_of(s, 18), NULL, 16);
    leg->life.v = (uint64_t)sqlite3_column_int64(s, 19);
    leg->seq = (uint64_t)sqlite3_column_int64(s, 20);
    leg->wall_us = sqlite3_column_int64(s, 21);
}

/* Convert the times of a leg to the run's clock, as for the events of the fleet that logged it. */
static void date_leg(const struct load *l, struct history_leg *leg)
{
    struct device_info info = {.fleet = {0}};
    (void)topology_device(l->history.topology, leg->device, &info);
    const struct life *life = lives_of(&l->lives, info.fleet, leg->life);
    if (leg->wall_us == 0) {
        return; /* an old call log or a simulation: no wall clock to convert by */
    }

    int64_t offset_us = leg->wall_us - leg->begin_us;
    int64_t begin_us = lives_moment(&l->lives, life, offset_us, leg->begin_us);
    int64_t shift_us = begin_us - leg->begin_us;
    leg->begin_us = begin_us;
    leg->end_us += shift_us;
    if (leg->answer_us != 0) {
        leg->answer_us += shift_us;
    }
}

#define LEG_COLUMNS                                                                        \
    "SELECT device, number, agent, call, direction, from_number, to_number, begin_us,"     \
    " answer_us, end_us, held_us, reason, preserved, transferred, open, wrapup, received," \
    " gap_us, moved_from, "

static enum err read_legs(sqlite3 *db, const struct topology *t, struct load *l)
{
    int64_t n = count(db, "SELECT count(*) FROM leg");
    bool has_leg_line = count(db, "SELECT count(*) FROM leg_line") >= 0; /* old files lack it */
    const char *sql = LEG_COLUMNS "0, 0, 0 FROM leg ORDER BY id";
    if (has_leg_line) {
        sql = LEG_COLUMNS
            "incarnation, seq, wall_us FROM leg LEFT JOIN leg_line ON leg = id ORDER BY id";
    }

    sqlite3_stmt *s = NULL;
    if (n < 0 || sqlite3_prepare_v2(db, sql, -1, &s, NULL) != SQLITE_OK) {

        return prepare_error(db);
    }

    l->legs = memory_new((size_t)n + 1, sizeof l->legs[0]);

    size_t k = 0;
    int rc = SQLITE_ROW;
    while (k < (size_t)n && (rc = sqlite3_step(s)) == SQLITE_ROW) {
        read_leg(t, s, &l->legs[k]);
        date_leg(l, &l->legs[k++]);
    }
    sqlite3_finalize(s);

    l->history.legs = l->legs;
    l->history.legs_n = k;
    return database_err(rc);
}

/* Count the lines missing from the call logs. Each incarnation of a fleet numbers its lines
 * consecutively. */
static uint32_t find_lines_gone(const struct load *l, int64_t from_us)
{
    const struct history *h = &l->history;
    uint64_t last[PROCS_MAX + 1] = {0};
    uint64_t life[PROCS_MAX + 1] = {0};
    uint64_t gone = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        struct device_info info;
        if (leg->seq == 0 || !topology_device(h->topology, leg->device, &info)) {
            continue;
        }

        uint16_t fleet = info.fleet.v;
        uint64_t before = life[fleet] == leg->life.v ? last[fleet] : 0;
        const bool follows_cut = h->part.cut_us != 0 && life[fleet] == 0;
        if (leg->seq > before + 1 && leg->end_us >= from_us && !follows_cut) {
            gone += leg->seq - before - 1;
        }
        life[fleet] = leg->life.v;
        last[fleet] = leg->seq;
    }
    return (uint32_t)min(gone, (uint64_t)UINT32_MAX);
}

/* -- Call records. Columns are read by name, because a database may lack some. -- */

static int column(sqlite3_stmt *s, const char *name)
{
    for (int i = 0; i < sqlite3_column_count(s); i++) {
        if (strcasecmp(sqlite3_column_name(s, i), name) == 0) {
            return i;
        }
    }
    return -1;
}

static int64_t number(sqlite3_stmt *s, const char *name)
{
    int i = column(s, name);
    if (i < 0) {
        return 0;
    }
    return sqlite3_column_int64(s, i);
}

static const char *text(sqlite3_stmt *s, const char *name)
{
    int i = column(s, name);
    if (i < 0) {
        return "";
    }
    return text_of(s, i);
}

static bool is_true(const char *word)
{
    return word[0] == 'Y' || word[0] == 'y' || word[0] == '1' || word[0] == 't';
}

static int64_t row_time(sqlite3_stmt *s)
{
    int exact = column(s, "WallUs"); /* more precise than DateTime */
    if (exact >= 0 && sqlite3_column_int64(s, exact) > 0) {
        return sqlite3_column_int64(s, exact);
    }

    int i = column(s, "DateTime");
    int64_t wall_us = 0;
    if (i >= 0 && sqlite3_column_type(s, i) == SQLITE_INTEGER) {
        return sqlite3_column_int64(s, i);
    }

    err_ignore(line_wall(text(s, "DateTime"), &wall_us), "time 0 matches no leg");
    return wall_us;
}

/* Recompute the checksum of the stored row, over all columns before RowChecksum. */
static void sum_row(sqlite3_stmt *s, char *hash, size_t cap)
{
    int columns = column(s, "RowChecksum");
    uint64_t sum = CHECKSUM_BEGIN;
    for (int i = 0; i < columns; i++) {
        int type = sqlite3_column_type(s, i);
        if (type == SQLITE_INTEGER) {
            sum = checksum_number(sum, sqlite3_column_int64(s, i));
        } else if (type == SQLITE_FLOAT) {
            sum = checksum_number(sum, (int64_t)sqlite3_column_double(s, i));
        } else {
            sum =
                checksum_bytes(sum, sqlite3_column_blob(s, i), (size_t)sqlite3_column_bytes(s, i));
        }
    }

    if (columns > 0) {
        snprintf(hash, cap, "%016" PRIx64, sum);
    }
}

static void read_row(sqlite3_stmt *s, struct history_row *row)
{
    memset(row, 0, sizeof *row);
    row->recovery_key = number(s, "RecoveryKey");
    int64_t leg = number(s, column(s, "LegNumber") >= 0 ? "LegNumber" : "Leg");
    row->segment = (uint32_t)number(s, "Segment");
    row->key = tcd_key(number(s, "ICRCallKey"), leg, row->segment);
    row->at_us = row_time(s); /* wall clock; date_rows converts it */
    row->pair = (uint32_t)number(s, "PeripheralID");
    row->day = (uint32_t)number(s, "RouterCallKeyDay");
    row->router_key = (uint32_t)number(s, "RouterCallKey");
    row->call.v = strtoull(text(s, "CallReferenceID"), NULL, 16);
    row->agent.v = (uint32_t)number(s, "AgentPeripheralNumber");
    snprintf(row->instrument, sizeof row->instrument, "%s", text(s, "InstrumentPortNumber"));
    snprintf(row->digits, sizeof row->digits, "%s", text(s, "DigitsDialed"));
    snprintf(row->wrapup, sizeof row->wrapup, "%s", text(s, "WrapupData"));
    sum_row(s, row->hash, sizeof row->hash);
    row->disposition = (uint32_t)number(s, "CallDisposition");
    row->call_type = (uint32_t)number(s, "PeripheralCallType");
    row->duration_s = (uint32_t)number(s, "Duration");
    row->talk_s = (uint32_t)number(s, "TalkTime");
    row->work_s = (uint32_t)number(s, "WorkTime");
    row->partial = is_true(text(s, "Partial"));
    snprintf(row->fail_cause, sizeof row->fail_cause, "%s", text(s, "FailCause"));
}

/* Count the controller sides that ran; each has a logger with its own call records. */
static int64_t loggers(const struct load *l)
{
    bool seen[PROCS_MAX + 1] = {false};
    int64_t n = 0;
    for (size_t i = 0; i < l->history.events_n; i++) {
        const struct event *e = &l->events[i];
        const struct topology_proc *p = topology_proc_of(l->history.topology, e->proc);
        if (p != NULL && p->kind == PROC_ICM && e->at.us > LIVES_BEFORE && !seen[e->proc.v]) {
            seen[e->proc.v] = true;
            n++;
        }
    }
    return n;
}

/* `copied` is the number of loggers whose records were copied. The records are judged only if none
 * is missing. */
static enum err read_rows(sqlite3 *db, struct load *l, int64_t copied)
{
    char recent[TRIMMED_SQL_LEN], sql[TRIMMED_SQL_LEN + 32];
    snprintf(sql, sizeof sql, "SELECT count(*) FROM tcd%s", trimmed_records(l->trimmed, recent));
    int64_t n = count(db, sql);
    sqlite3_stmt *s = NULL;
    l->rows = memory_new((size_t)max(n, INT64_C(1)), sizeof l->rows[0]);

    l->history.rows = l->rows;
    l->history.rows_known = n >= 0 && copied >= loggers(l);
    if (n < 0) {
        return ERR_OK; /* no database was copied; the ledger reports that */
    }

    snprintf(sql, sizeof sql, "SELECT * FROM tcd%s", recent);
    if (sqlite3_prepare_v2(db, sql, -1, &s, NULL) != SQLITE_OK) {
        return prepare_error(db);
    }

    int rc = SQLITE_ROW;
    while (l->history.rows_n < (size_t)n && (rc = sqlite3_step(s)) == SQLITE_ROW) {
        struct history_row *row = &l->rows[l->history.rows_n++];
        read_row(s, row);
        row->logger = topology_proc_named(l->history.topology, text(s, "Logger"));
    }
    sqlite3_finalize(s);

    TRY(database_err(rc));
    row_times_convert(l);
    history_row_mark_copies(l->rows, l->history.rows_n);
    return ERR_OK;
}

/* Keep only the rows of from_us..until_us in `rows_n`; move the others behind them. */
static void keep_rows(struct load *l, int64_t from_us, int64_t until_us)
{
    struct history *h = &l->history;
    size_t kept = 0;
    size_t n = 0;
    struct history_row *others = memory_new(h->rows_n + 1, sizeof others[0]);

    for (size_t i = 0; i < h->rows_n; i++) {
        if (l->rows[i].at_us >= from_us && l->rows[i].at_us <= until_us) {
            l->rows[kept++] = l->rows[i];
        } else {
            others[n++] = l->rows[i];
        }
    }

    memcpy(l->rows + kept, others, n * sizeof others[0]);
    free(others);
    h->rows_all_n = max(h->rows_all_n, h->rows_n);
    h->rows_n = kept;
}

/* Rebuild the history from the first `events_n` events and `legs_n` legs. */
static void prepare_again(struct load *l, size_t events_n, size_t legs_n)
{
    struct history *h = &l->history;
    history_free(h);
    struct history again = {.topology = h->topology,
                            .events = l->events,
                            .events_n = events_n,
                            .legs = l->legs,
                            .legs_n = legs_n,
                            .rows = l->rows,
                            .rows_n = h->rows_n,
                            .rows_all_n = h->rows_all_n,
                            .rows_known = h->rows_known,
                            .exact = h->exact,
                            .gaps = h->gaps,
                            .lines_gone = h->lines_gone,
                            .rehearsed_us = h->rehearsed_us,
                            .asked_us = h->asked_us,
                            .delivered_us = h->delivered_us,
                            .part = h->part,
                            .findings = h->findings,
                            .findings_n = h->findings_n};
    memcpy(again.clock_error_us, h->clock_error_us, sizeof again.clock_error_us);
    memcpy(again.margins, h->margins, sizeof again.margins);

    *h = again;
    history_prepare(h);
}

/* Make a leg from its CALL_BEGIN event, for a leg that is not in the call log yet: it is still up,
 * or its line is not flushed. */
static void open_leg(const struct topology *t, const struct event *begin, struct history_leg *ret)
{
    struct device_info info = {0};
    bool known = topology_device(t, begin->device, &info);
    *ret = (struct history_leg){.device = begin->device,
                                .call = begin->call,
                                .begin_us = begin->at.us,
                                .end_us = begin->at.us,
                                .incoming = event_call_begin_how(begin) != CALL_DIALLED,
                                .open = true};
    snprintf(ret->number, sizeof ret->number, "%s", known ? info.number : "");
}

/* Add the legs that began, according to the events, but were not in the call log when the run
 * ended. */
static void add_open_legs(struct load *l, const struct topology *t)
{
    struct history *h = &l->history;
    size_t n = h->legs_n;
    size_t begins = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        begins += h->events[i].kind == EVENT_CALL_BEGIN;
    }

    struct history_leg *legs = memory_more(l->legs, n + begins + 1, sizeof legs[0]);
    l->legs = legs;
    h->legs = legs;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_CALL_BEGIN && e->device.v > 0 && e->device.v <= h->devices_n &&
            history_leg(h, e->device, e->call, HISTORY_FOREVER) == NULL) {
            open_leg(t, e, &legs[n++]);
        }
    }

    prepare_again(l, h->events_n, n);
}

static enum err limit_set(struct runfile *runfile, const char *key, int64_t at_us)
{
    char text[RUNFILE_META_LEN];
    snprintf(text, sizeof text, "%" PRId64, at_us);
    return runfile_meta_set(runfile, key, text);
}

static int64_t limit_of(struct runfile *runfile, const char *key, int64_t none)
{
    char text[RUNFILE_META_LEN];
    const char *at_us = runfile_meta(runfile, key, text);
    if (at_us[0] == '\0') {
        return none;
    }
    return strtoll(at_us, NULL, 10);
}

void load_limits(struct runfile *runfile, int64_t *ret_from_us, int64_t *ret_until_us)
{
    *ret_from_us = limit_of(runfile, META_FROM, 0);
    *ret_until_us = limit_of(runfile, META_UNTIL, INT64_MAX);
}

enum err load_begin_at(struct runfile *runfile, int64_t from_us)
{
    return limit_set(runfile, META_FROM, from_us);
}

enum err load_end_at(struct runfile *runfile, int64_t until_us)
{
    return limit_set(runfile, META_UNTIL, until_us);
}

enum err load_part_until(struct runfile *runfile, int64_t until_us)
{
    return limit_set(runfile, META_PART, until_us);
}

/* Drop the events, legs and rows before `from_us`. The events must be sorted by time. */
static void drop_before(struct load *l, int64_t from_us)
{
    struct history *h = &l->history;
    size_t before = 0;
    while (before < h->events_n && l->events[before].at.us < from_us) {
        before++;
    }
    h->events_n -= before;
    memmove(l->events, l->events + before, h->events_n * sizeof l->events[0]);

    size_t legs_n = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        if (l->legs[i].begin_us >= from_us) {
            l->legs[legs_n++] = l->legs[i];
        }
    }
    h->legs_n = legs_n;

    keep_rows(l, l->trimmed != NULL ? h->part.cut_us : from_us, INT64_MAX);
}

/* Add fault events for failures that rehome did not inject, so that the judges treat them as
 * faults. */
static void add_outside(struct load *l)
{
    struct history *h = &l->history;
    struct event *more = NULL;
    size_t n = 0;
    outside_find(h->topology, l->events, h->events_n, l->clocks.away, h->part.cut_us, &more, &n);

    struct event *all = memory_more(l->events, h->events_n + n + 1, sizeof all[0]);
    memcpy(all + h->events_n, more, n * sizeof all[0]);
    free(more);
    l->events = all;
    h->events = all;
    h->events_n += n;
    qsort(all, h->events_n, sizeof all[0], by_time);
}

static enum err read_run(struct runfile *runfile, const struct topology *topology, struct load *l)
{
    sqlite3 *db = runfile_db(runfile);
    const int64_t from_us = limit_of(runfile, META_FROM, INT64_MIN);

    TRY(trimmed_of_run(runfile, from_us, &l->trimmed));
    trimmed_describe(l->trimmed, &l->history);
    l->history.part.until_us = limit_of(runfile, META_PART, 0);

    TRY(read_events(db, topology, l));
    lives_find(&l->lives, topology, l->clocks.here, l->events, l->history.events_n);
    l->history.gaps = find_gaps(l, from_us);

    qsort(l->events, l->history.events_n, sizeof l->events[0], by_time);
    if (l->clocks.n > 0 && outside_date_power_cuts(l->events, l->history.events_n)) {
        qsort(l->events, l->history.events_n, sizeof l->events[0], by_time);
    }
    find_wall(l);

    TRY(read_legs(db, topology, l));
    TRY(read_rows(db, l, limit_of(runfile, RUNFILE_META_LOGGERS, INT64_MAX)));
    l->history.exact = limit_of(runfile, RUNFILE_META_EXACT, 0) != 0;
    l->history.rehearsed_us = limit_of(runfile, RUNFILE_META_REHEARSED, 0);
    l->history.delivered_us = limit_of(runfile, RUNFILE_META_DELIVERED, 0);
    l->history.lines_gone = find_lines_gone(l, from_us);

    drop_before(l, max(from_us, LIVES_BEFORE + 1));
    add_outside(l);
    history_prepare(&l->history);

    const int64_t until_us = limit_of(runfile, META_UNTIL, INT64_MAX);
    if (until_us < INT64_MAX) {
        load_cut(l, until_us);
        add_open_legs(l, topology);
    }
    return ERR_OK;
}

enum err load_run(struct runfile *runfile, const struct topology *topology, struct load *ret_load)
{
    struct load *l = ret_load;
    *l = (struct load){.history = {.topology = topology}};

    run_clock_read(runfile, &l->clocks);
    for (uint32_t i = 0; i < topology->procs_n; i++) {
        l->history.clock_error_us[i + 1] = run_clock_error(&l->clocks, topology->procs[i].name);
    }
    memcpy(l->history.margins, l->clocks.margins, sizeof l->history.margins);
    l->limited = l->clocks.here.offset_us != 0;

    enum err err = read_run(runfile, topology, l);
    if (err != ERR_OK) {
        load_free(l);
    }
    return err;
}

void load_cut(struct load *l, int64_t at_us)
{
    struct history *h = &l->history;
    size_t legs_n = 0;
    while (h->events_n > 0 && l->events[h->events_n - 1].at.us > at_us) {
        h->events_n--;
    }

    for (size_t i = 0; i < h->legs_n; i++) {
        if (l->legs[i].begin_us <= at_us) {
            struct history_leg *leg = &l->legs[legs_n++];
            *leg = l->legs[i];
            if (leg->end_us > at_us) {
                leg->open = true;
                leg->gap_us = 0; /* the media gap is known only when the leg ends */
            }
        }
    }

    h->asked_us = at_us;
    if (h->delivered_us > at_us) {
        h->delivered_us = 0;
    }

    keep_rows(l, INT64_MIN, at_us);
    prepare_again(l, h->events_n, legs_n);
}

void load_free(struct load *load)
{
    history_free(&load->history);
    lives_free(&load->lives);
    free(load->events);
    free(load->legs);
    free(load->rows);
    trimmed_free(&load->trimmed);
    *load = (struct load){0};
}
