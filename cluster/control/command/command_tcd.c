/* tcd: print the call records from the logger's database or from a recorded run; with --check, the
 * ledger that judges them; with --call, the story of one call. */
#include "cluster/control/cluster/faults.h"
#include "cluster/control/command/command.h"
#include "cluster/control/look/label.h"
#include "cluster/control/look/recorded_run.h"
#include "cluster/control/look/story.h"
#include "cluster/control/place/backend.h"
#include "cluster/control/scenario/judge.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/control/terminal/wrap.h"
#include "cluster/recording/json_text.h"
#include "cluster/recording/judged.h"
#include "cluster/recording/line.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TABLE   "Termination_Call_Detail"
#define BUSY_MS 2000

#define CALL_DIGITS 16
#define DATE_LEN    11 /* the date in a time stamp, with the T */
#define CELL_LEN    128
#define LEDGER_LEN  512

static bool check;
static const char *call, *tail, *before;
static int64_t rows_max = -1; /* SQLite reads a negative LIMIT as none */
static int64_t before_us = INT64_MAX;

#define LAST_ROWS(from, once)                                        \
    "SELECT * FROM (SELECT * FROM " from " WHERE WallUs <= ?1 " once \
    " ORDER BY RecoveryKey DESC LIMIT ?2) ORDER BY RecoveryKey"

static json_t *cell(sqlite3_stmt *q, int i)
{
    switch (sqlite3_column_type(q, i)) {
    case SQLITE_INTEGER:
        return json_integer(sqlite3_column_int64(q, i));
    case SQLITE_FLOAT: {
        double v = sqlite3_column_double(q, i);
        json_int_t whole = (json_int_t)v;
        return (double)whole >= v && (double)whole <= v ? json_integer(whole) : json_real(v);
    }
    case SQLITE_TEXT:
        return json_text_of((const char *)sqlite3_column_text(q, i));
    default:
        return json_null();
    }
}

static int read_rows(sqlite3 *db, const char *path, const char *sql, int64_t until_us, json_t *rows)
{
    sqlite3_stmt *q = NULL;
    int step = SQLITE_DONE;

    if (sqlite3_prepare_v2(db, sql, -1, &q, NULL) != SQLITE_OK ||
        sqlite3_bind_int64(q, 1, min(until_us, before_us)) != SQLITE_OK ||
        sqlite3_bind_int64(q, 2, rows_max) != SQLITE_OK) {
        sqlite3_finalize(q);
        return outcome_error(OUTCOME_DATA, "rehome status", "%s: %s", path, sqlite3_errmsg(db));
    }

    while ((step = sqlite3_step(q)) == SQLITE_ROW) {
        json_t *row = json_object();
        for (int i = 0; i < sqlite3_column_count(q); i++) {
            json_object_set_new(row, sqlite3_column_name(q, i), cell(q, i));
        }
        json_array_append_new(rows, row);
    }
    sqlite3_finalize(q);

    if (step != SQLITE_DONE) {
        return outcome_error(OUTCOME_IO, NULL, "%s: %s", path, sqlite3_errmsg(db));
    }
    return OUTCOME_DONE;
}

/* The index of the controller side whose logger to read: one that is in service, or else the
 * first. procs_n if the topology has no controller. */
static uint32_t logger_of(const struct topology *t, const struct cluster_status *s)
{
    uint32_t first = t->procs_n;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind != PROC_ICM) {
            continue;
        }
        first = min(first, i);
        if (s->procs[i].state == CLUSTER_STATUS_UP &&
            s->procs[i].icm.state != MDS_STATE_ISOLATED_DISABLED) {
            return i;
        }
    }
    return first;
}

/* Read the records from the logger's database of the live cluster. */
static int read_live(const struct view *s, json_t *rows)
{
    const struct cluster *c = &s->cluster;
    const struct topology *t = &c->topology;
    char path[WORKDIR_PATH_MAX];
    sqlite3 *db = NULL;
    uint32_t i = logger_of(t, &s->cluster_status);
    if (i == t->procs_n) {
        return OUTCOME_DONE;
    }

    workdir_proc_path(c, t->procs[i].name, "icm.db", path, sizeof path);
    outcome_need(faults_check_readable(c, proc_set_of((struct proc_id){(uint16_t)(i + 1)})));
    outcome_need(backend_fetch(c, true));

    int code = OUTCOME_DONE;
    if (sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL) != SQLITE_OK ||
        sqlite3_busy_timeout(db, BUSY_MS) != SQLITE_OK) {
        code = outcome_error(OUTCOME_DATA, "rehome status", "%s: %s", path,
                             db != NULL ? sqlite3_errmsg(db) : "cannot be opened");
    } else {
        code = read_rows(db, path, LAST_ROWS(TABLE, ""), INT64_MAX, rows);
    }
    sqlite3_close(db);
    return code;
}

/* Read the records that were copied into the run file, up to the moment of --at. */
static int read_past(const struct view *s, json_t *rows)
{
    const struct recorded_run *p = s->past;
    if (!p->load.history.rows_known) {
        return outcome_error(OUTCOME_DATA, NULL, "%s holds no call records", p->path);
    }
    return read_rows(runfile_db(p->file), p->path, LAST_ROWS("tcd", "GROUP BY RecoveryKey"),
                     s->cluster_status.wall_us, rows);
}

static int make_ledger(const struct view *s, json_t **ret_ledger)
{
    struct ledger ledger;
    if (s->past == NULL) {
        return judge_ledger(&s->cluster, judge_until(&s->cluster), ret_ledger);
    }

    recorded_run_cut(s->past, s->cluster_status.at_us);
    ledger_make(&s->past->load.history, &ledger);
    *ret_ledger = judged_ledger(&s->past->load, &ledger);
    ledger_free(&ledger);
    return OUTCOME_DONE;
}

static const char *word_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return label_filled_or(text, "-");
}

static int64_t number_of(const json_t *row, const char *key)
{
    return json_integer_value(json_object_get(row, key));
}

/* A cell with a string, a number, or a list of them joined by commas; "-" if there is no value. */
static void put_cell(struct table *table, const json_t *value)
{
    char text[CELL_LEN] = "";
    size_t n = json_is_string(value) || json_is_integer(value) ? 1 : json_array_size(value);
    for (size_t i = 0; i < n; i++) {
        const json_t *v = json_is_array(value) ? json_array_get(value, i) : value;
        const char *comma = i > 0 ? "," : "";
        if (json_is_string(v)) {
            text_add(text, sizeof text, "%s%s", comma, json_string_value(v));
        } else {
            text_add(text, sizeof text, "%s%lld", comma, (long long)json_integer_value(v));
        }
    }
    table_cell(table, "%s", n > 0 ? text : "-");
}

static void rows_table(const json_t *rows)
{
    static const enum column columns[] = {COLUMN_RECOVERY_KEY,
                                          COLUMN_ROUTER_CALL_KEY,
                                          COLUMN_PERIPHERAL_CALL_KEY,
                                          COLUMN_DIGITS_DIALED,
                                          COLUMN_AGENT_PERIPHERAL_NUMBER,
                                          COLUMN_CALL_DISPOSITION,
                                          COLUMN_DURATION,
                                          COLUMN_TALK_TIME,
                                          COLUMN_WORK_TIME,
                                          COLUMN_WRAPUP_DATA,
                                          COLUMN_END};
    struct table *table = table_new(columns);

    for (size_t i = 0; i < json_array_size(rows); i++) {
        table_row(table);
        for (size_t k = 0; columns[k] != COLUMN_END; k++) {
            put_cell(table, json_object_get(json_array_get(rows, i), columns_head(columns[k])));
        }
    }
    table_end_or(&table, "no record yet");
}

static void ledger_line(json_t *ledger)
{
    const char *key = NULL;
    json_t *value = NULL;
    char text[LEDGER_LEN] = "ledger:";
    json_object_foreach(ledger, key, value)
    {
        if (json_is_integer(value)) {
            text_add(text, sizeof text, " %s %lld", key, (long long)json_integer_value(value));
        }
    }
    wrap_line(stdout, text);
}

/* List the legs whose records are wrong, with the keys to find them in the records and events. */
static void wrong_table(const json_t *wrong)
{
    struct table *table = TABLE_OF(COLUMN_CLASS, COLUMN_NUMBER, COLUMN_CALL, COLUMN_BEGAN,
                                   COLUMN_ENDED, COLUMN_EXPECTED, COLUMN_RECOVERY_KEY);
    for (size_t i = 0; i < json_array_size(wrong); i++) {
        const json_t *w = json_array_get(wrong, i);
        table_row(table);
        table_cell(table, "%s", word_of(w, "class"));
        table_cell(table, "%s", word_of(w, "number"));
        table_cell(table, "%s", word_of(w, "call"));
        table_cell(table, "%s", word_of(w, "begin"));
        table_cell(table, "%s", word_of(w, "end"));
        put_cell(table, json_object_get(w, "expected"));
        put_cell(table, json_object_get(w, "recovery_keys"));
    }
    table_end(&table);
}

/* The exit code of --check. If the ledger is inconclusive, print why. */
static int ledger_outcome(const json_t *ledger)
{
    const char *why = json_string_value(json_object_get(ledger, "inconclusive"));
    if (why != NULL) {
        outcome_progress("inconclusive: %s", why);
        return OUTCOME_INCONCLUSIVE;
    }

    int64_t wrong = number_of(ledger, "lost") + number_of(ledger, "duplicate") +
                    number_of(ledger, "unexplained");
    return wrong == 0 ? OUTCOME_DONE : OUTCOME_NO;
}

/* -- One call. -- */

static struct call_id call_of(const json_t *row)
{
    return (struct call_id){strtoull(word_of(row, "CallReferenceID"), NULL, 16)};
}

/* NULL: no row has this RecoveryKey. */
static const json_t *row_with_key(const json_t *rows, int64_t recovery_key)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (number_of(row, "RecoveryKey") == recovery_key) {
            return row;
        }
    }
    return NULL;
}

/* The first row with this RouterCallKeyDay and RouterCallKey; NULL if there is none. */
static const json_t *row_with_router_key(const json_t *rows, int64_t day, int64_t key)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (number_of(row, "RouterCallKeyDay") == day && number_of(row, "RouterCallKey") == key) {
            return row;
        }
    }
    return NULL;
}

/* The call that `word` names: "last", RouterCallKeyDay-RouterCallKey, a RecoveryKey, or a
 * CallReferenceID. None if no row has such a key. */
static struct call_id find_call(const char *word, const json_t *rows)
{
    if (strcmp(word, "last") == 0) {
        return call_of(json_array_get(rows, json_array_size(rows) - 1));
    }

    const size_t digits = strspn(word, "0123456789");
    const size_t more = word[digits] == '-' ? strspn(word + digits + 1, "0123456789") : 0;
    if (digits > 0 && more > 0 && word[digits + 1 + more] == '\0') {
        return call_of(row_with_router_key(rows, strtoll(word, NULL, 10),
                                           strtoll(word + digits + 1, NULL, 10)));
    }

    /* A controller with two sides makes RecoveryKeys of 16 digits, which look like a
     * CallReferenceID. The rows are therefore searched first. */
    const bool decimal = digits > 0 && word[digits] == '\0';
    const json_t *row = decimal ? row_with_key(rows, strtoll(word, NULL, 10)) : NULL;
    if (row != NULL) {
        return call_of(row);
    }

    if (strlen(word) == CALL_DIGITS && strspn(word, "0123456789abcdefABCDEF") == CALL_DIGITS) {
        return (struct call_id){strtoull(word, NULL, 16)};
    }

    if (!decimal) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd --call last",
                           "'%s' is not a call: name it by RouterCallKeyDay-RouterCallKey, by the "
                           "16 digits of CallReferenceID, or by the RecoveryKey of a row",
                           word));
    }
    return (struct call_id){0};
}

/* "2 s (ring 1, talk 1), key 20786-200, partial, FailCause timeout" */
static void row_text(const json_t *row, char *ret, size_t size)
{
    static const struct {
        const char *column, *word;
    } parts[] = {{"LocalQTime", "queue"}, {"RingTime", "ring"}, {"DelayTime", "delay"},
                 {"TalkTime", "talk"},    {"HoldTime", "hold"}, {"WorkTime", "wrap-up"}};
    const char *separator = " (";

    snprintf(ret, size, "%" PRId64 " s", number_of(row, "Duration"));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (number_of(row, parts[i].column) > 0) {
            text_add(ret, size, "%s%s %" PRId64, separator, parts[i].word,
                     number_of(row, parts[i].column));
            separator = ", ";
        }
    }
    text_add(ret, size, "%s, disposition %" PRId64, separator[0] == ',' ? ")" : "",
             number_of(row, "CallDisposition"));

    if (number_of(row, "RouterCallKey") > 0) {
        text_add(ret, size, ", key %" PRId64 "-%" PRId64, number_of(row, "RouterCallKeyDay"),
                 number_of(row, "RouterCallKey"));
    }
    if (strcmp(word_of(row, "WrapupData"), "-") != 0) {
        text_add(ret, size, ", wrap-up data %s", word_of(row, "WrapupData"));
    }
    if (strcmp(word_of(row, "Partial"), "Y") == 0) {
        text_add(ret, size, ", partial, FailCause %s", word_of(row, "FailCause"));
    }
}

struct story_output {
    const struct topology *topology;
    struct story *story;
    json_t *lines; /* NULL: print them */
    struct call_id call;
    bool begun;
};

static void print_sentence(void *context, const struct event *e, const char *text)
{
    struct story_output *t = context;
    char stamp[TICK_STAMP_LEN] = "-";
    const char *clock = stamp;
    const char *proc = "-";
    const char *date = NULL;
    const char *kind = NULL;
    if (e != NULL) {
        date = tick_stamp(e->wall_us, stamp);
        clock = stamp + DATE_LEN;
        proc = topology_name(t->topology, e->proc);
        kind = event_word(e->kind);
    }

    if (t->lines != NULL) {
        json_array_append_new(t->lines, json_pack("{s:s?, s:s, s:s?, s:o}", "at", date, "process",
                                                  proc, "kind", kind, "text", json_text_of(text)));
        return;
    }

    if (!t->begun) {
        printf("call %016" PRIx64 ", %.10s UTC\n", t->call.v, stamp);
        t->begun = true;
    }
    int at = printf("%-12.12s  %-8s  ", clock, proc);
    wrap_put_within(stdout, text, wrap_room(stdout), at, at);
}

/* Remove the rows of other calls, and add the remaining rows to the story. */
static void keep_rows(json_t *rows, struct story *story)
{
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        if (!story_has(story, call_of(row))) {
            json_array_remove(rows, i);
        }
    }

    for (size_t i = 0; i < json_array_size(rows); i++) {
        char text[STORY_TEXT_LEN];
        row_text(json_array_get(rows, i), text, sizeof text);
        story_row(story, number_of(json_array_get(rows, i), "RecoveryKey"), text);
    }
}

static int print_call(const struct view *s, json_t *rows, bool json)
{
    const struct call_id id = find_call(call, rows);
    char number[CALL_DIGITS + 1];
    struct story_output t = {
        .topology = &s->cluster.topology, .story = look_story(s, id), .call = id};
    if (call_id_some(id)) {
        keep_rows(rows, t.story);
    }

    snprintf(number, sizeof number, "%016" PRIx64, id.v);
    if (!story_known(t.story)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd",
                           "there is no call '%s', neither in the records nor in the events",
                           call));
    }

    t.lines = json ? json_array() : NULL;
    story_sentences(t.story, print_sentence, &t);
    if (json) {
        table_json(look_add_moment(s, json_pack("{s:i, s:s, s:o, s:O}", "schema", 1, "call", number,
                                                "story", t.lines, "rows", rows)));
    }
    story_free(&t.story);
    return OUTCOME_DONE;
}

static int print_ledger(struct view *s, json_t *rows, bool json)
{
    json_t *ledger = NULL;
    outcome_need(make_ledger(s, &ledger));

    if (json) {
        json_t *root = look_add_moment(s, json_pack("{s:i, s:O}", "schema", 1, "rows", rows));
        json_object_set(root, "ledger", ledger);
        table_json(root);
    } else {
        ledger_line(ledger);
        wrong_table(json_object_get(ledger, "wrong"));
    }

    int code = ledger_outcome(ledger);
    json_decref(ledger);
    return code;
}

static void check_options(const struct options *o)
{
    (void)o;
    if (check && call != NULL) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "--check is about all calls, --call about one"));
    }

    if (tail != NULL) {
        rows_max = options_number("--tail", tail, 1, INT32_MAX);
    }
    if (before != NULL &&
        (line_wall(before, &before_us) != ERR_OK || before[strlen(before) - 1] != 'Z')) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd --before 2026-11-23T20:15:00Z",
                           "--before '%s' is not a time in UTC", before));
    }
}

const struct options_spec command_tcd_spec = {
    .examples = "rehome tcd\nrehome tcd --check\nrehome tcd --call 20786-200",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "The call records.",
    .rows = {{"check", 0, NULL, "judge them against what the fleet saw", &check, NULL},
             {"call", 0, "KEY",
              "the story of one call: RouterCallKeyDay-RouterCallKey, CallReferenceID, a "
              "RecoveryKey, or last",
              NULL, &call},
             {"tail", 0, "N", "only the last N rows; the ledger still covers all", NULL, &tail},
             {"before", 0, "STAMP", "only rows until then: 2026-11-23T20:15:00Z", NULL, &before},
             OPTIONS_RUN},
    .check = check_options};

int command_tcd(const struct options *o, struct view *s)
{
    json_t *rows = json_array();
    int code = OUTCOME_DONE;

    /* A running cluster's recording holds no rows, but --call can do with its events alone. */
    if (s->past == NULL) {
        outcome_need(read_live(s, rows));
    } else if (call == NULL || s->past->load.history.rows_known) {
        outcome_need(read_past(s, rows));
    }

    if (call != NULL) {
        code = print_call(s, rows, o->json);
    } else if (check) {
        code = print_ledger(s, rows, o->json);
    } else if (o->json) {
        table_json(look_add_moment(s, json_pack("{s:i, s:O}", "schema", 1, "rows", rows)));
    } else {
        rows_table(rows);
    }

    json_decref(rows);
    return code;
}
