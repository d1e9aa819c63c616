#include "cluster/judge/reader/run_tables.h"

#include "cluster/judge/store/line.h"
#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/database/database.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <stdio.h>
#include <strings.h>

const char *run_tables_text(sqlite3_stmt *s, int column)
{
    const unsigned char *text = sqlite3_column_text(s, column);
    return text != NULL ? (const char *)text : "";
}

enum err run_tables_prepare(sqlite3 *db, const char *sql, sqlite3_stmt **ret)
{
    const int code = sqlite3_prepare_v2(db, sql, -1, ret, NULL);
    return code == SQLITE_ERROR ? ERR_CORRUPT : database_err(code);
}

static bool can_prepare(sqlite3 *db, const char *sql)
{
    sqlite3_stmt *s = NULL;
    const bool can = run_tables_prepare(db, sql, &s) == ERR_OK;
    sqlite3_finalize(s);
    return can;
}

/* Prepare the query that `sql` and `clause` make together. */
static enum err prepare_with(sqlite3 *db, const char *sql, const char *clause, sqlite3_stmt **ret)
{
    char *whole = sqlite3_mprintf("%s%s", sql, clause);
    memory_need(whole != NULL);

    const enum err err = run_tables_prepare(db, whole, ret);
    sqlite3_free(whole);
    return err;
}

/* Step to the nth row of a query: the next one, or that with the nth of the ids. */
static int step_to(sqlite3_stmt *s, const struct sorted_keys *ids_or_null, size_t nth)
{
    if (ids_or_null == NULL) {
        return sqlite3_step(s);
    }
    if (nth == ids_or_null->n) {
        return SQLITE_DONE;
    }

    sqlite3_reset(s);
    sqlite3_bind_int64(s, 1, ids_or_null->at[nth]);
    const int code = sqlite3_step(s);
    return code == SQLITE_DONE ? SQLITE_CORRUPT : code;
}

/* Both queries have the id as their last column. */
static int64_t id_of(sqlite3_stmt *s)
{
    return sqlite3_column_int64(s, sqlite3_column_count(s) - 1);
}

void run_tables_event(const struct topology *t, sqlite3_stmt *s, struct event *e)
{
    memset(e, 0, sizeof *e);
    int n = 0;
    e->at.us = sqlite3_column_int64(s, n);
    e->wall_us = sqlite3_column_int64(s, ++n);
#define NUMBER(column, member, type, always) e->member = (type)sqlite3_column_int64(s, ++n);

#define WORD(column, member, noun) LINE_READ_##noun(t, run_tables_text(s, ++n), e->member);
    EVENT_COMMON_COLUMNS(NUMBER, WORD)
    if (event_is_fault(e)) {
        EVENT_FAULT_COLUMNS(NUMBER, WORD)
    }
    event_complete(e);
}

/* -- Legs. -- */

static void read_leg(const struct topology *t, sqlite3_stmt *s, struct history_leg *leg)
{
    memset(leg, 0, sizeof *leg);
    leg->device = line_device(t, run_tables_text(s, 0));
    snprintf(leg->number, sizeof leg->number, "%s", run_tables_text(s, 1));
    leg->agent.v = (uint32_t)sqlite3_column_int64(s, 2);
    leg->call.v = strtoull(run_tables_text(s, 3), NULL, 16);
    leg->incoming = strcmp(run_tables_text(s, 4), "in") == 0;
    snprintf(leg->from, sizeof leg->from, "%s", run_tables_text(s, 5));
    snprintf(leg->to, sizeof leg->to, "%s", run_tables_text(s, 6));
    leg->begin_us = sqlite3_column_int64(s, 7);
    leg->answer_us = sqlite3_column_int64(s, 8);
    leg->end_us = sqlite3_column_int64(s, 9);
    leg->held_us = sqlite3_column_int64(s, 10);
    leg->reason = line_reason(run_tables_text(s, 11));
    leg->preserved = sqlite3_column_int(s, 12) != 0;
    leg->transferred = sqlite3_column_int(s, 13) != 0;
    leg->open = sqlite3_column_int(s, 14) != 0;
    snprintf(leg->wrapup, sizeof leg->wrapup, "%s", run_tables_text(s, 15));
    leg->received = (uint64_t)sqlite3_column_int64(s, 16);
    leg->gap_us = sqlite3_column_int64(s, 17);
    leg->moved_from.v = strtoull(run_tables_text(s, 18), NULL, 16);
    leg->life.v = (uint64_t)sqlite3_column_int64(s, 19);
    leg->seq = (uint64_t)sqlite3_column_int64(s, 20);
    leg->wall_us = sqlite3_column_int64(s, 21);
}

/* Convert the times of a leg to the run's clock, as for the events of the fleet that logged it. */
static void date_leg(const struct topology *t, const struct life_clocks *lives,
                     struct history_leg *leg)
{
    struct device_info info = {.fleet = {0}};
    (void)topology_device(t, leg->device, &info);
    const struct life *life = life_clocks_of(lives, info.fleet, leg->life);
    if (leg->wall_us == 0) {
        return; /* an old call log or a simulation: no wall clock to convert by */
    }

    int64_t offset_us = leg->wall_us - leg->begin_us;
    int64_t begin_us = life_clocks_moment(lives, life, offset_us, leg->begin_us);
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

enum err run_tables_legs(sqlite3 *db, const struct topology *t, const struct life_clocks *lives,
                         const struct sorted_keys *ids_or_null, run_tables_take_leg *take,
                         void *context)
{
    const char *sql = LEG_COLUMNS "0, 0, 0, id FROM leg";
    if (can_prepare(db, "SELECT * FROM leg_line")) { /* old files lack it */
        sql = LEG_COLUMNS "incarnation, seq, wall_us, id FROM leg LEFT JOIN leg_line ON leg = id";
    }

    sqlite3_stmt *s = NULL;
    TRY(prepare_with(db, sql, ids_or_null != NULL ? " WHERE id = ?" : " ORDER BY id", &s));

    int code = SQLITE_ROW;
    for (size_t nth = 0; (code = step_to(s, ids_or_null, nth)) == SQLITE_ROW; nth++) {
        struct history_leg leg;
        read_leg(t, s, &leg);
        date_leg(t, lives, &leg);
        take(context, id_of(s), &leg);
    }
    sqlite3_finalize(s);
    return database_err(code);
}

enum err run_tables_leg_calls(sqlite3 *db, run_tables_take_call *take, void *context)
{
    sqlite3_stmt *s = NULL;
    TRY(run_tables_prepare(db, "SELECT call, moved_from, id FROM leg", &s));

    int code = SQLITE_ROW;
    while ((code = sqlite3_step(s)) == SQLITE_ROW) {
        for (int column = 0; column < 2; column++) {
            const struct call_id call = {strtoull(run_tables_text(s, column), NULL, 16)};
            if (call_id_some(call)) {
                take(context, id_of(s), call);
            }
        }
    }
    sqlite3_finalize(s);
    return database_err(code);
}

/* -- Call records. Columns are found by name, because a database may lack some. -- */

#define ROW_COLUMNS(X)       \
    X(AgentPeripheralNumber) \
    X(ANI)                   \
    X(CallDisposition)       \
    X(CallReferenceID)       \
    X(DateTime)              \
    X(DigitsDialed)          \
    X(Duration)              \
    X(FailCause)             \
    X(ICRCallKey)            \
    X(InstrumentPortNumber)  \
    X(Leg)                   \
    X(LegNumber)             \
    X(Logger)                \
    X(Partial)               \
    X(PeripheralCallType)    \
    X(PeripheralID)          \
    X(RecoveryKey)           \
    X(RouterCallKey)         \
    X(RouterCallKeyDay)      \
    X(RowChecksum)           \
    X(Segment)               \
    X(TalkTime)              \
    X(SkewUs)                \
    X(WallUs)                \
    X(WorkTime)              \
    X(WrapupData)

/* The number of each column; -1: there is none. */
struct columns {
#define MEMBER(name) int name;
    ROW_COLUMNS(MEMBER)
};

static int column(sqlite3_stmt *s, const char *name)
{
    for (int i = 0; i < sqlite3_column_count(s); i++) {
        if (strcasecmp(sqlite3_column_name(s, i), name) == 0) {
            return i;
        }
    }
    return -1;
}

static int64_t number(sqlite3_stmt *s, int i)
{
    return i >= 0 ? sqlite3_column_int64(s, i) : 0;
}

static const char *text(sqlite3_stmt *s, int i)
{
    return i >= 0 ? run_tables_text(s, i) : "";
}

static bool is_true(const char *word)
{
    return word[0] == 'Y' || word[0] == 'y' || word[0] == '1' || word[0] == 't';
}

static int64_t date_time_us(sqlite3_stmt *s, const struct columns *c)
{
    int64_t wall_us = 0;
    if (c->DateTime >= 0 && sqlite3_column_type(s, c->DateTime) == SQLITE_INTEGER) {
        return sqlite3_column_int64(s, c->DateTime);
    }

    err_ignore(line_wall(text(s, c->DateTime), &wall_us), "time 0 matches no leg");
    return wall_us;
}

/* WallUs is more precise than DateTime, but users read the latter. */
static void read_time(sqlite3_stmt *s, const struct columns *c, struct history_row *row)
{
    const int64_t dated_us = date_time_us(s, c);
    const int64_t wall_us = number(s, c->WallUs) > 0 ? number(s, c->WallUs) : dated_us;
    if (c->DateTime >= 0 && ckd_sub(&row->misdated_us, dated_us, wall_us)) {
        row->misdated_us = INT64_MAX;
    }

    row->skew_us = number(s, c->SkewUs);
    if (ckd_sub(&row->at_us, wall_us, row->skew_us)) {
        row->at_us = 0; /* matches no leg */
    }
}

/* Recompute the checksum of the stored row, over all columns before RowChecksum. */
static void sum_row(sqlite3_stmt *s, const struct columns *c, char *hash, size_t cap)
{
    int columns = c->RowChecksum;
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

static void read_row(sqlite3_stmt *s, const struct columns *c, struct history_row *row)
{
    memset(row, 0, sizeof *row);
    row->recovery_key = number(s, c->RecoveryKey);
    int64_t leg = number(s, c->LegNumber >= 0 ? c->LegNumber : c->Leg);
    row->segment = (uint32_t)number(s, c->Segment);
    row->key = tcd_key(number(s, c->ICRCallKey), leg, row->segment);

    read_time(s, c, row);

    row->pair = (uint32_t)number(s, c->PeripheralID);
    row->day = (uint32_t)number(s, c->RouterCallKeyDay);
    row->router_key = (uint32_t)number(s, c->RouterCallKey);
    row->call.v = strtoull(text(s, c->CallReferenceID), NULL, 16);
    row->agent.v = (uint32_t)number(s, c->AgentPeripheralNumber);
    snprintf(row->instrument, sizeof row->instrument, "%s", text(s, c->InstrumentPortNumber));
    snprintf(row->digits, sizeof row->digits, "%s", text(s, c->DigitsDialed));
    snprintf(row->ani, sizeof row->ani, "%s", text(s, c->ANI));
    row->has_ani = c->ANI >= 0;
    snprintf(row->wrapup, sizeof row->wrapup, "%s", text(s, c->WrapupData));
    sum_row(s, c, row->hash, sizeof row->hash);
    row->disposition = (uint32_t)number(s, c->CallDisposition);
    row->call_type = (uint32_t)number(s, c->PeripheralCallType);
    row->duration_s = (uint32_t)number(s, c->Duration);
    row->talk_s = (uint32_t)number(s, c->TalkTime);
    row->work_s = (uint32_t)number(s, c->WorkTime);
    row->partial = is_true(text(s, c->Partial));
    snprintf(row->fail_cause, sizeof row->fail_cause, "%s", text(s, c->FailCause));
}

bool run_tables_has_rows(sqlite3 *db)
{
    return can_prepare(db, "SELECT * FROM tcd");
}

enum err run_tables_rows(sqlite3 *db, const struct topology *t, const char *clause,
                         const struct sorted_keys *ids_or_null, run_tables_take_row *take,
                         void *context)
{
    sqlite3_stmt *s = NULL;
    TRY(prepare_with(db, "SELECT *, rowid FROM tcd",
                     ids_or_null != NULL ? " WHERE rowid = ?" : clause, &s));

#define FIND(name) .name = column(s, #name),
    const struct columns columns = {ROW_COLUMNS(FIND)};

    int code = SQLITE_ROW;
    for (size_t nth = 0; (code = step_to(s, ids_or_null, nth)) == SQLITE_ROW; nth++) {
        struct history_row row;
        read_row(s, &columns, &row);
        row.logger = topology_proc_named(t, text(s, columns.Logger));
        take(context, id_of(s), &row);
    }
    sqlite3_finalize(s);
    return database_err(code);
}
