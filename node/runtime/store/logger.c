#include "node/runtime/store/logger.h"

#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"
#include "node/runtime/os/loop.h"
#include "proto/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TABLES 3

/* The columns that identify a row, in the order of record_identity(). */
#define TCD_IDENTITY    "PeripheralID, ICRCallKey, Leg, Segment"
#define LOGOUT_IDENTITY "PeripheralID, SkillTargetID, WallUs"
#define STATE_IDENTITY  "PeripheralID, SkillTargetID, WallUs, EventName, AgentState, ReasonCode"

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS Termination_Call_Detail ("
    " RecoveryKey REAL NOT NULL PRIMARY KEY, DateTime TEXT NOT NULL, PeripheralID INTEGER NOT NULL,"
    " RouterCallKeyDay INTEGER, RouterCallKey INTEGER, RouterCallKeySequenceNumber INTEGER,"
    " PeripheralCallType INTEGER, PeripheralCallKey INTEGER, CallDisposition INTEGER NOT NULL,"
    " CallDispositionFlag INTEGER, DigitsDialed TEXT, ANI TEXT, AgentSkillTargetID INTEGER,"
    " SkillGroupSkillTargetID INTEGER, ServiceSkillTargetID INTEGER, RouteID INTEGER,"
    " NetworkTargetID INTEGER, NetworkTime INTEGER, Duration INTEGER, RingTime INTEGER,"
    " DelayTime INTEGER, TimeToAband INTEGER, HoldTime INTEGER, TalkTime INTEGER, WorkTime INTEGER,"
    " LocalQTime INTEGER, NewTransaction TEXT, AnsweredWithinServiceLevel TEXT, BadCallTag TEXT,"
    " ICRCallKey INTEGER, ICRCallKeyParent INTEGER, ICRCallKeyChild INTEGER, MRDomainID INTEGER,"
    " Variable1 TEXT, Variable2 TEXT, Variable3 TEXT, Variable4 TEXT, Variable5 TEXT,"
    " Variable6 TEXT, Variable7 TEXT, Variable8 TEXT, Variable9 TEXT, Variable10 TEXT,"
    " WrapupData TEXT, CallTypeID INTEGER, CallGUID TEXT, CallReferenceID TEXT,"
    " AgentPeripheralNumber TEXT, InstrumentPortNumber TEXT, TimeZone INTEGER, DbDateTime TEXT,"
    " Leg INTEGER, Segment INTEGER, Partial TEXT, FailCause TEXT, WallUs INTEGER,"
    " DurationMs INTEGER, TalkMs INTEGER, RowChecksum INTEGER,"
    " UNIQUE (" TCD_IDENTITY "));"
    "CREATE TABLE IF NOT EXISTS Agent_Logout ("
    " RecoveryKey REAL NOT NULL PRIMARY KEY, LogoutDateTime TEXT NOT NULL, LoginDuration INTEGER,"
    " NetworkTargetID INTEGER, ReasonCode INTEGER, SkillTargetID INTEGER NOT NULL,"
    " MRDomainID INTEGER, TimeZone INTEGER, PeripheralID INTEGER NOT NULL,"
    " SkillGroupSkillTargetID INTEGER, WallUs INTEGER, RowChecksum INTEGER,"
    " UNIQUE (" LOGOUT_IDENTITY "));"
    "CREATE TABLE IF NOT EXISTS Agent_State_Trace ("
    " RecoveryKey REAL NOT NULL PRIMARY KEY, DateTime TEXT NOT NULL,"
    " SkillTargetID INTEGER NOT NULL, MRDomainID INTEGER, SkillGroupSkillTargetID INTEGER,"
    " EventName INTEGER, AgentState INTEGER, ReasonCode INTEGER, Direction INTEGER,"
    " ICRCallKey INTEGER, PeripheralCallKey INTEGER, RouterCallKeyDay INTEGER,"
    " RouterCallKey INTEGER, RouterCallKeySequenceNumber INTEGER, TimeZone INTEGER,"
    " PeripheralID INTEGER NOT NULL, WallUs INTEGER, RowChecksum INTEGER,"
    " UNIQUE (" STATE_IDENTITY "));"
    "CREATE TABLE IF NOT EXISTS Cursor (Sender TEXT PRIMARY KEY, Outbox INTEGER) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS Counter (Name TEXT PRIMARY KEY, Value INTEGER) WITHOUT ROWID;"
    "INSERT OR IGNORE INTO Counter VALUES ('RecoveryKey', 0);"
    /* Verbatim records of a duplexed controller, from which the other side's logger catches up. */
    "CREATE TABLE IF NOT EXISTS Recovery (RecoveryKey INTEGER PRIMARY KEY, Item BLOB NOT NULL,"
    " Checksum INTEGER NOT NULL);";

struct logger {
    sqlite3 *db;
    sqlite3 *reader; /* for `after`, which must not wait for a slow commit on `db` */
    const struct topology *topology;
    sqlite3_stmt *tcd, *logout, *state, *cursor, *counter, *keep, *after;
    sqlite3_stmt *find[TABLES];   /* by identity */
    sqlite3_stmt *remove[TABLES]; /* by RecoveryKey */
    int64_t recovery_key;         /* the last one assigned here */
    int64_t recovery_key_durable; /* the last one committed */
    int64_t next_key;             /* the RecoveryKey of the record being stored */
    struct world_rows rows;       /* counts of committed rows */
    struct world_rows rows_new;   /* counts of rows added by this transaction */
    struct msg message;           /* buffer for a record that is read back */
    struct event *outcomes;       /* events to trace when this transaction commits */
    size_t outcomes_n, outcomes_cap;
};

/* -- Binding a row's columns one by one, while computing its checksum. -- */

struct row {
    sqlite3_stmt *statement;
    int column;
    uint64_t sum;
};

int64_t logger_checksum(sqlite3_stmt *row, int columns)
{
    uint64_t sum = CHECKSUM_BEGIN;
    for (int i = 0; i < columns; i++) {
        int type = sqlite3_column_type(row, i);
        if (type == SQLITE_INTEGER) {
            sum = checksum_number(sum, sqlite3_column_int64(row, i));
        } else if (type == SQLITE_FLOAT) {
            sum = checksum_number(sum, (int64_t)sqlite3_column_double(row, i));
        } else {
            sum = checksum_bytes(sum, sqlite3_column_blob(row, i),
                                 (size_t)sqlite3_column_bytes(row, i));
        }
    }
    return (int64_t)sum;
}

static struct row row_begin(sqlite3_stmt *statement, int64_t recovery_key)
{
    struct row r = {.statement = statement, .sum = checksum_number(CHECKSUM_BEGIN, recovery_key)};
    sqlite3_bind_double(statement, ++r.column, (double)recovery_key);
    return r;
}

static void put_null(struct row *r)
{
    r->sum = checksum_bytes(r->sum, "", 0);
    sqlite3_bind_null(r->statement, ++r->column);
}

static void put_nulls(struct row *r, unsigned n)
{
    for (unsigned i = 0; i < n; i++) {
        put_null(r);
    }
}

static void put_int(struct row *r, int64_t v)
{
    r->sum = checksum_number(r->sum, v);
    sqlite3_bind_int64(r->statement, ++r->column, v);
}

/* In a message, zero means absent: store it as NULL. */
static void put_optional(struct row *r, int64_t v)
{
    if (v != 0) {
        put_int(r, v);
    } else {
        put_null(r);
    }
}

static void put_text(struct row *r, const char *text)
{
    if (text[0] == '\0') {
        put_null(r);
        return;
    }

    r->sum = checksum_bytes(r->sum, text, strlen(text));
    sqlite3_bind_text(r->statement, ++r->column, text, -1, SQLITE_TRANSIENT);
}

static void put_time(struct row *r, int64_t wall_us)
{
    char text[STAMP_LEN];
    put_text(r, stamp_text(wall_us, STAMP_SQL, text));
}

static int64_t row_end(struct row *r)
{
    int64_t sum = (int64_t)r->sum;
    sqlite3_bind_int64(r->statement, ++r->column, sum);
    ASSERT(r->column == sqlite3_bind_parameter_count(r->statement));
    return sum;
}

/* The whole seconds of the next part of a call, which begins at *at_ms. Rounding the boundaries,
 * not the lengths, makes the parts add up to the rounded total. */
static int64_t part_s(int64_t *at_ms, uint32_t part_ms)
{
    int64_t begin = *at_ms / 1000;
    *at_ms += part_ms;
    return *at_ms / 1000 - begin;
}

/* -- Rows. -- */

static void tcd_times(struct row *r, const struct msg_record_tcd *t)
{
    int64_t at = 0;
    int64_t queue = part_s(&at, t->queue_ms);
    int64_t ring = part_s(&at, t->ring_ms);
    int64_t delay = part_s(&at, t->delay_ms);
    int64_t talk = part_s(&at, t->talk_ms);
    int64_t hold = part_s(&at, t->hold_ms);
    int64_t work = part_s(&at, t->work_ms);

    put_null(r); /* NetworkTime */
    put_int(r, at == t->duration_ms ? at / 1000 : t->duration_ms / 1000);
    put_int(r, ring);
    put_int(r, delay);
    put_int(r, t->abandon_ms / 1000);
    put_int(r, hold);
    put_int(r, talk);
    put_int(r, work);
    put_int(r, queue);
}

static void tcd_call_and_agent(struct row *r, const struct logger *l,
                               const struct msg_record_tcd *t)
{
    char text[24] = "";
    struct device_info device = {.number = ""};
    put_text(r, t->wrapup);
    put_null(r); /* CallTypeID */
    put_null(r); /* CallGUID */

    snprintf(text, sizeof text, "%016" PRIx64, t->call.v);
    put_text(r, t->call.v != 0 ? text : "");
    snprintf(text, sizeof text, "%u", t->agent.v);
    put_text(r, t->agent.v != 0 ? text : "");

    if (device_id_some(t->device) && !topology_device(l->topology, t->device, &device)) {
        device.number[0] = '\0';
    }
    put_text(r, t->pinned ? t->instrument : device.number);

    put_int(r, 0); /* TimeZone: UTC */
    put_time(r, loop_wall_us());
}

static bool tcd_row(struct logger *l, const struct msg_record_tcd *t, int64_t *ret_checksum)
{
    struct row r = row_begin(l->tcd, l->next_key);
    put_time(&r, t->wall_us);
    put_int(&r, t->peripheral);
    put_optional(&r, t->key != 0 ? t->day : 0);
    put_optional(&r, t->key);
    put_optional(&r, t->key_seq);
    put_optional(&r, t->call_type);
    put_optional(&r, t->peripheral_call_key);
    put_int(&r, t->disposition);
    put_int(&r, 0); /* CallDispositionFlag: always 0 in the old releases */
    put_text(&r, t->digits);
    put_text(&r, t->ani);
    put_optional(&r, t->agent.v);
    put_optional(&r, t->skill);
    put_nulls(&r, 3); /* ServiceSkillTargetID, RouteID, NetworkTargetID */
    tcd_times(&r, t);

    put_text(&r, t->partial ? "Y" : "N"); /* NewTransaction: more rows may come */
    put_null(&r);                         /* AnsweredWithinServiceLevel */
    put_text(&r, "N");                    /* BadCallTag */
    put_int(&r, (int64_t)t->icr_call_key);
    put_optional(&r, (int64_t)t->icr_call_key_parent);
    put_optional(&r, (int64_t)t->icr_call_key_child);
    put_int(&r, 1);    /* MRDomainID: voice */
    put_nulls(&r, 10); /* Variable1 to Variable10 */
    tcd_call_and_agent(&r, l, t);

    put_int(&r, t->leg);
    put_int(&r, t->segment);
    put_text(&r, t->partial ? "Y" : "N");
    put_text(&r, t->fail_cause != REASON_NONE ? reason_text((enum reason)t->fail_cause) : "");
    put_int(&r, t->wall_us);
    put_int(&r, t->duration_ms);
    put_int(&r, t->talk_ms);

    *ret_checksum = row_end(&r);
    return store_step(l->tcd);
}

static bool logout_row(struct logger *l, const struct msg_record_logout *o)
{
    struct row r = row_begin(l->logout, l->next_key);
    put_time(&r, o->wall_us);
    put_int(&r, o->login_ms / 1000);
    put_null(&r);                         /* NetworkTargetID */
    put_int(&r, (int32_t)o->reason_code); /* signed: -1 and -2 are valid codes */
    put_int(&r, o->agent.v);
    put_int(&r, 1); /* MRDomainID: voice */
    put_int(&r, 0); /* TimeZone: UTC */
    put_int(&r, o->peripheral);
    put_optional(&r, o->skill);
    put_int(&r, o->wall_us);

    row_end(&r);
    return store_step(l->logout);
}

static bool state_row(struct logger *l, const struct msg_record_state *s)
{
    struct row r = row_begin(l->state, l->next_key);
    put_time(&r, s->wall_us);
    put_int(&r, s->agent.v);
    put_int(&r, 1); /* MRDomainID: voice */
    put_optional(&r, s->skill);
    put_int(&r, s->event);
    put_int(&r, s->state);
    put_int(&r, (int32_t)s->reason_code);
    put_null(&r); /* Direction */
    put_optional(&r, (int64_t)s->icr_call_key);
    put_optional(&r, s->peripheral_call_key);
    put_nulls(&r, 3); /* the RouterCallKey columns: for non-voice tasks only */
    put_int(&r, 0);   /* TimeZone: UTC */
    put_int(&r, s->peripheral);
    put_int(&r, s->wall_us);

    row_end(&r);
    return store_step(l->state);
}

/* -- The backend. -- */

static void logger_close(void *self)
{
    struct logger *l = self;
    sqlite3_finalize(l->tcd);
    sqlite3_finalize(l->logout);
    sqlite3_finalize(l->state);
    sqlite3_finalize(l->cursor);
    sqlite3_finalize(l->counter);
    sqlite3_finalize(l->keep);
    sqlite3_finalize(l->after);
    sqlite3_close(l->reader);
    for (unsigned i = 0; i < TABLES; i++) {
        sqlite3_finalize(l->find[i]);
        sqlite3_finalize(l->remove[i]);
    }
    free(l->outcomes);
    free(l);
}

/* INSERT OR IGNORE into all columns of a table. */
static sqlite3_stmt *insert_all(sqlite3 *db, const char *table, unsigned columns)
{
    char sql[512];
    int n = snprintf(sql, sizeof sql, "INSERT OR IGNORE INTO %s VALUES (?", table);
    for (unsigned i = 1; i < columns; i++) {
        n += snprintf(sql + n, sizeof sql - (size_t)n, ",?");
    }
    snprintf(sql + n, sizeof sql - (size_t)n, ")");
    return store_prepare(db, sql);
}

static bool read_counter(sqlite3 *db, int64_t *ret_value)
{
    sqlite3_stmt *get = store_prepare(db, "SELECT Value FROM Counter WHERE Name = 'RecoveryKey'");
    bool got = get != NULL && sqlite3_step(get) == SQLITE_ROW;
    *ret_value = got ? sqlite3_column_int64(get, 0) : 0;
    sqlite3_finalize(get);
    return got;
}

/* The highest RecoveryKey that each controller side has assigned; its lowest bit is the side. */
static bool last_keys(sqlite3 *db, int64_t ret_last[2])
{
    sqlite3_stmt *get =
        store_prepare(db, "SELECT max(RecoveryKey) FROM Recovery WHERE RecoveryKey & 1 = ?");
    bool got = get != NULL;
    for (int side = 0; got && side < 2; side++) {
        sqlite3_bind_int(get, 1, side);
        got = sqlite3_step(get) == SQLITE_ROW;
        ret_last[side] = got ? sqlite3_column_int64(get, 0) : 0;
        sqlite3_reset(get);
    }

    sqlite3_finalize(get);
    return got;
}

static bool count_rows(sqlite3 *db, struct world_rows *ret_rows)
{
    sqlite3_stmt *get = store_prepare(db, "SELECT (SELECT count(*) FROM Termination_Call_Detail),"
                                          " (SELECT count(*) FROM Agent_Logout),"
                                          " (SELECT count(*) FROM Agent_State_Trace)");
    bool got = get != NULL && sqlite3_step(get) == SQLITE_ROW;
    if (got) {
        *ret_rows = (struct world_rows){.tcd = (uint64_t)sqlite3_column_int64(get, 0),
                                        .logout = (uint64_t)sqlite3_column_int64(get, 1),
                                        .state = (uint64_t)sqlite3_column_int64(get, 2)};
    }
    sqlite3_finalize(get);
    return got;
}

static bool prepare_lookups(struct logger *l)
{
    static const char *const tables[TABLES][2] = {
        {"Termination_Call_Detail", "(" TCD_IDENTITY ") = (?, ?, ?, ?)"},
        {"Agent_Logout", "(" LOGOUT_IDENTITY ") = (?, ?, ?)"},
        {"Agent_State_Trace", "(" STATE_IDENTITY ") = (?, ?, ?, ?, ?, ?)"}};
    bool good = true;
    for (unsigned i = 0; i < TABLES && good; i++) {
        char sql[256];
        snprintf(sql, sizeof sql, "SELECT RecoveryKey FROM %s WHERE %s", tables[i][0],
                 tables[i][1]);
        l->find[i] = store_prepare(l->db, sql);
        snprintf(sql, sizeof sql, "DELETE FROM %s WHERE RecoveryKey = ?", tables[i][0]);
        l->remove[i] = store_prepare(l->db, sql);
        good = l->find[i] != NULL && l->remove[i] != NULL;
    }
    return good;
}

static void *logger_open(sqlite3 *db, const struct topology *topology)
{
    struct logger *l = memory_new(1, sizeof *l);
    l->db = db;
    l->topology = topology;

    l->tcd = insert_all(db, "Termination_Call_Detail", 59);
    l->logout = insert_all(db, "Agent_Logout", 12);
    l->state = insert_all(db, "Agent_State_Trace", 18);
    l->cursor = store_prepare(db, "INSERT INTO Cursor VALUES (?, ?) ON CONFLICT (Sender) DO UPDATE"
                                  " SET Outbox = max(Outbox, excluded.Outbox)");
    l->counter = store_prepare(db, "UPDATE Counter SET Value = ? WHERE Name = 'RecoveryKey'");
    l->keep = store_prepare(db, "INSERT OR IGNORE INTO Recovery VALUES (?, ?, ?)");
    if (sqlite3_open_v2(sqlite3_db_filename(db, "main"), &l->reader, SQLITE_OPEN_READONLY, NULL) ==
        SQLITE_OK) {
        l->after = store_prepare(l->reader,
                                 "SELECT Item, Checksum FROM Recovery WHERE RecoveryKey > ?1 AND"
                                 " RecoveryKey > iif(RecoveryKey & 1, ?3, ?2)"
                                 " ORDER BY RecoveryKey LIMIT 1");
    }

    if (!prepare_lookups(l) || l->tcd == NULL || l->logout == NULL || l->state == NULL ||
        l->cursor == NULL || l->counter == NULL || l->keep == NULL || l->after == NULL ||
        !read_counter(db, &l->recovery_key_durable) || !count_rows(db, &l->rows) ||
        !last_keys(db, l->rows.last)) {
        logger_close(l);
        return NULL;
    }

    l->recovery_key = l->recovery_key_durable;
    return l;
}

static bool move_cursor(struct logger *l, const char *sender, uint64_t outbox)
{
    sqlite3_bind_text(l->cursor, 1, sender, -1, SQLITE_STATIC);
    sqlite3_bind_int64(l->cursor, 2, (sqlite3_int64)outbox);
    return store_step(l->cursor);
}

/* The RecoveryKey of the row that has the identity of `msg`, or 0. */
static bool find_existing(sqlite3_stmt *find, const struct msg *msg, int64_t *ret_key)
{
    const struct record_identity identity = record_identity(msg);
    for (int i = 0; i < sqlite3_bind_parameter_count(find); i++) {
        sqlite3_bind_int64(find, i + 1, identity.columns[i]);
    }

    const int rc = sqlite3_step(find);
    *ret_key = rc == SQLITE_ROW ? sqlite3_column_int64(find, 0) : 0;
    sqlite3_reset(find);
    return rc == SQLITE_ROW || rc == SQLITE_DONE;
}

static void note_outcome(struct logger *l, const struct msg_record_tcd *t, bool stored,
                         int64_t checksum)
{
    if (l->outcomes_n == l->outcomes_cap) {
        l->outcomes_cap = 2 * l->outcomes_cap + 64;
        l->outcomes = memory_more(l->outcomes, l->outcomes_cap, sizeof l->outcomes[0]);
    }

    struct event *e = &l->outcomes[l->outcomes_n++];
    *e = record_event(t, stored ? l->next_key : 0);
    if (stored) {
        snprintf(e->text, sizeof e->text, "%016" PRIx64, (uint64_t)checksum);
    }
}

/* The table for `msg`, as an index into `find` and `remove`, and its counter of new rows. */
static unsigned table_of(struct logger *l, const struct msg *msg, uint64_t **ret_rows)
{
    if (msg->kind == MSG_RECORD_TCD) {
        *ret_rows = &l->rows_new.tcd;
        return 0;
    }
    if (msg->kind == MSG_RECORD_LOGOUT) {
        *ret_rows = &l->rows_new.logout;
        return 1;
    }
    *ret_rows = &l->rows_new.state;
    return 2;
}

/* ret_checksum is set only for a call record. */
static bool insert_row(struct logger *l, const struct msg *msg, int64_t *ret_checksum)
{
    if (msg->kind == MSG_RECORD_TCD) {
        return tcd_row(l, &msg->record_tcd, ret_checksum);
    }
    if (msg->kind == MSG_RECORD_LOGOUT) {
        return logout_row(l, &msg->record_logout);
    }
    return state_row(l, &msg->record_state);
}

static bool logger_record(void *self, const char *sender, const struct msg *msg,
                          const uint8_t *item, size_t len)
{
    struct logger *l = self;
    const bool ordered = record_recovery_key(msg) != 0;
    uint64_t *rows = NULL;
    const unsigned table = table_of(l, msg, &rows);

    int64_t held = 0;
    bool done = find_existing(l->find[table], msg, &held);
    const enum record_action fate = record_action(msg, held);
    l->next_key = ordered ? record_recovery_key(msg) : l->recovery_key + 1;
    if (fate == RECORD_REPLACES) {
        sqlite3_bind_int64(l->remove[table], 1, held);
        done = store_step(l->remove[table]);
        --*rows;
    }

    int64_t checksum = 0;
    bool stored = false;
    if (done && fate != RECORD_DUPLICATE) {
        done = insert_row(l, msg, &checksum);
        stored = done && sqlite3_changes(l->db) == 1;
    }

    if (stored) {
        ++*rows;
        if (ordered) {
            sqlite3_bind_int64(l->keep, 1, l->next_key);
            store_bind_item(l->keep, 2, item, len);
            done = store_step(l->keep);
        } else {
            l->recovery_key++;
        }
    }

    if (msg->kind == MSG_RECORD_TCD) {
        note_outcome(l, &msg->record_tcd, stored, checksum);
    }
    return done && move_cursor(l, sender, record_outbox(msg));
}

static bool logger_trim(void *, uint64_t)
{
    return true;
}

static bool logger_end(void *self)
{
    struct logger *l = self;
    sqlite3_bind_int64(l->counter, 1, l->recovery_key);
    return l->recovery_key == l->recovery_key_durable || store_step(l->counter);
}

static void logger_settled(void *self, bool committed,
                           void (*trace)(void *context, const struct event *e), void *context)
{
    struct logger *l = self;
    if (committed) {
        l->recovery_key_durable = l->recovery_key;
        l->rows.tcd += l->rows_new.tcd;
        l->rows.logout += l->rows_new.logout;
        l->rows.state += l->rows_new.state;
        for (size_t i = 0; i < l->outcomes_n; i++) {
            trace(context, &l->outcomes[i]);
        }
    }

    l->recovery_key = l->recovery_key_durable;
    l->rows_new = (struct world_rows){0};
    l->outcomes_n = 0;
}

static void logger_rows(const void *self, struct world_rows *ret_rows)
{
    const struct logger *l = self;
    *ret_rows = l->rows;
}

static void copy_message(void *context, const struct msg *msg)
{
    struct msg *ret = context;
    *ret = *msg;
}

static bool logger_row_after(void *self, int64_t after, const int64_t held[2], struct msg *ret_msg)
{
    struct logger *l = self;
    sqlite3_bind_int64(l->after, 1, after);
    sqlite3_bind_int64(l->after, 2, held[0]);
    sqlite3_bind_int64(l->after, 3, held[1]);

    ret_msg->kind = MSG_NONE;
    enum err err = store_each(l->after, &l->message, copy_message, ret_msg);
    return err == ERR_OK && ret_msg->kind != MSG_NONE;
}

static enum err logger_restore(void *, void (*)(void *context, const struct msg *msg), void *)
{
    return ERR_OK; /* what the router needs is in the State table */
}

/* Runs after a rescue. The counter may have been in the unreadable part of the file: raise it above
 * every surviving row, so that no RecoveryKey is reused. */
static const char rescued[] =
    "UPDATE Counter SET Value = max(Value,"
    " (SELECT ifnull(max(RecoveryKey), 0) FROM Termination_Call_Detail),"
    " (SELECT ifnull(max(RecoveryKey), 0) FROM Agent_Logout),"
    " (SELECT ifnull(max(RecoveryKey), 0) FROM Agent_State_Trace)) WHERE Name = 'RecoveryKey'";

const struct store_backend logger_backend = {
    .file = LOGGER_FILE,
    .schema = schema,
    .rescued = rescued,
    .open = logger_open,
    .close = logger_close,
    .record = logger_record,
    .trim = logger_trim,
    .end = logger_end,
    .settled = logger_settled,
    .restore = logger_restore,
    .rows = logger_rows,
    .row_after = logger_row_after,
};
