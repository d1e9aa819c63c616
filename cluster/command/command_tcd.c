/* tcd: print the call records from the logger's database or from a recorded run; with --check, the
 * ledger that judges them; with --call, the story of one call. */
#include "cluster/command/call_records.h"
#include "cluster/command/command.h"
#include "cluster/judge/store/line.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/lab/query/story.h"
#include "cluster/terminal/spreadsheet.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/wrap.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CALL_DIGITS 16
#define DATE_LEN    11 /* the date in a time stamp, with the T */
#define CELL_LEN    128
#define LEDGER_LEN  512

static bool check, csv;
static const char *call, *tail, *before;
static struct call_records_range range = {INT64_MAX, -1};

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
static int read_live(const struct view *s, json_t *rows, json_t *columns)
{
    const struct cluster *c = &s->cluster;
    const struct topology *t = &c->topology;
    char path[WORKDIR_PATH_MAX];
    uint32_t i = logger_of(t, &s->cluster_status);
    if (i == t->procs_n) {
        return OUTCOME_DONE;
    }

    workdir_proc_path(c, t->procs[i].name, "icm.db", path, sizeof path);
    outcome_need(faults_check_readable(c, proc_set_of((struct proc_id){(uint16_t)(i + 1)})));
    outcome_need(backend_fetch(c, true));

    return call_records_of_logger(path, range, rows, columns);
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

static void rows_csv(const json_t *rows, const json_t *columns)
{
    spreadsheet_head(stdout, columns);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        spreadsheet_row(stdout, columns, json_array_get(rows, i));
    }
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

    const char *earlier = json_string_value(json_object_get(ledger, "failed_earlier"));
    if (earlier != NULL) {
        snprintf(text, sizeof text, "It failed %s", earlier);
        wrap_line(stdout, text);
    }
}

/* List the legs whose records are wrong, with the keys to find them in the records and events. */
static void wrong_table(const json_t *wrong)
{
    struct table *table = TABLE_OF(COLUMN_CLASS, COLUMN_NUMBER, COLUMN_CALL, COLUMN_BEGAN,
                                   COLUMN_ENDED, COLUMN_EXPECTED, COLUMN_RECOVERY_KEY);
    for (size_t i = 0; i < json_array_size(wrong); i++) {
        const json_t *w = json_array_get(wrong, i);
        table_row(table);
        table_cell(table, "%s", call_records_word(w, "class"));
        table_cell(table, "%s", call_records_word(w, "number"));
        table_cell(table, "%s", call_records_word(w, "call"));
        table_cell(table, "%s", call_records_word(w, "begin"));
        table_cell(table, "%s", call_records_word(w, "end"));
        put_cell(table, json_object_get(w, "expected"));
        put_cell(table, json_object_get(w, "recovery_keys"));
    }
    table_end(&table);
}

/* The exit code of --check. If the ledger is inconclusive, print why. */
static int ledger_outcome(const json_t *ledger)
{
    if (json_object_get(ledger, "failed_earlier") != NULL) {
        return OUTCOME_NO;
    }

    const char *why = json_string_value(json_object_get(ledger, "inconclusive"));
    if (why != NULL) {
        outcome_progress("inconclusive: %s", why);
        return OUTCOME_INCONCLUSIVE;
    }

    int64_t wrong = call_records_number(ledger, "lost") + call_records_number(ledger, "duplicate") +
                    call_records_number(ledger, "unexplained");
    return wrong == 0 ? OUTCOME_DONE : OUTCOME_NO;
}

/* -- One call. -- */

/* NULL: no row has this RecoveryKey. */
static const json_t *row_with_key(const json_t *rows, int64_t recovery_key)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (call_records_number(row, "RecoveryKey") == recovery_key) {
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
        if (call_records_number(row, "RouterCallKeyDay") == day &&
            call_records_number(row, "RouterCallKey") == key) {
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
        return call_records_call(json_array_get(rows, json_array_size(rows) - 1));
    }

    const size_t digits = strspn(word, "0123456789");
    const size_t more = word[digits] == '-' ? strspn(word + digits + 1, "0123456789") : 0;
    if (digits > 0 && more > 0 && word[digits + 1 + more] == '\0') {
        return call_records_call(row_with_router_key(rows, strtoll(word, NULL, 10),
                                                     strtoll(word + digits + 1, NULL, 10)));
    }

    /* A controller with two sides makes RecoveryKeys of 16 digits, which look like a
     * CallReferenceID. The rows are therefore searched first. */
    const bool decimal = digits > 0 && word[digits] == '\0';
    const json_t *row = decimal ? row_with_key(rows, strtoll(word, NULL, 10)) : NULL;
    if (row != NULL) {
        return call_records_call(row);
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

static void print_story(struct call_id id, const json_t *sentences)
{
    for (size_t i = 0; i < json_array_size(sentences); i++) {
        const json_t *one = json_array_get(sentences, i);
        const char *stamp = call_records_word(one, "at");
        if (i == 0) {
            printf("call %016" PRIx64 ", %.10s UTC\n", id.v, stamp);
        }

        const char *clock = strlen(stamp) > DATE_LEN ? stamp + DATE_LEN : stamp;
        const int at = printf("%-12.12s  %-8s  ", clock, call_records_word(one, "process"));
        wrap_put_within(stdout, call_records_word(one, "text"), wrap_room(stdout), at, at);
    }
}

static int print_call(const struct view *s, json_t *rows, bool json)
{
    const struct call_id id = find_call(call, rows);
    struct story *story = call_records_story(s, id, rows);
    if (!story_known(story)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd",
                           "there is no call '%s', neither in the records nor in the events",
                           call));
    }

    json_t *sentences = call_records_story_json(&s->cluster.topology, story);
    if (json) {
        char number[CALL_DIGITS + 1];
        snprintf(number, sizeof number, "%016" PRIx64, id.v);
        table_json(cluster_view_add_moment(s, json_pack("{s:i, s:s, s:O, s:O}", "schema", 1, "call",
                                                        number, "story", sentences, "rows", rows)));
    } else {
        print_story(id, sentences);
    }

    json_decref(sentences);
    story_free(&story);
    return OUTCOME_DONE;
}

static int print_ledger(struct view *s, json_t *rows, bool json)
{
    json_t *ledger = NULL;
    outcome_need(call_records_ledger(s, &ledger));

    if (json) {
        json_t *root =
            cluster_view_add_moment(s, json_pack("{s:i, s:O}", "schema", 1, "rows", rows));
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
    if (csv && (check || call != NULL || o->json)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd --csv",
                           "--csv lists the rows, so it excludes --check, --call and --json"));
    }
    if (check && call != NULL) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "--check is about all calls, --call about one"));
    }

    if (tail != NULL) {
        range.last = options_number("--tail", tail, 1, INT32_MAX);
    }
    if (check && !o->json) {
        range.last = 1; /* the ledger is printed without the rows, which may be millions */
    }
    if (before != NULL &&
        (line_wall(before, &range.until_wall_us) != ERR_OK || before[strlen(before) - 1] != 'Z')) {
        exit(outcome_error(OUTCOME_USAGE, "rehome tcd --before 2026-11-23T20:15:00Z",
                           "--before '%s' is not a time in UTC", before));
    }
}

const struct options_spec command_tcd_spec = {
    .examples = "rehome tcd\nrehome tcd --check\nrehome tcd --call last",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "The call records.",
    .rows = {{"check", 0, NULL, "judge them against what the fleet saw", &check, NULL},
             {"call", 0, "CALL",
              "the story of one call: RouterCallKeyDay-RouterCallKey, CallReferenceID, a "
              "RecoveryKey, or last",
              NULL, &call},
             {"tail", 0, "N", "only the last N rows; the ledger still covers all", NULL, &tail},
             {"before", 0, "STAMP", "only rows until then: 2026-11-23T20:15:00Z", NULL, &before},
             {"csv", 0, NULL, "all stored columns, as CSV that is safe in a spreadsheet", &csv,
              NULL},
             OPTIONS_RUN},
    .check = check_options};

int command_tcd(const struct options *o, struct view *s)
{
    json_t *rows = json_array();
    json_t *columns = json_array();
    int code = OUTCOME_DONE;

    /* A running cluster's recording holds no rows, but --call can do with its events alone. */
    if (s->past == NULL) {
        outcome_need(read_live(s, rows, columns));
    } else if (call == NULL || s->past->outline->history.rows_known) {
        outcome_need(call_records_of_run(s, range, rows, columns));
    }

    if (call != NULL) {
        code = print_call(s, rows, o->json);
    } else if (check) {
        code = print_ledger(s, rows, o->json);
    } else if (o->json) {
        table_json(cluster_view_add_moment(s, json_pack("{s:i, s:O}", "schema", 1, "rows", rows)));
    } else if (csv) {
        rows_csv(rows, columns);
    } else {
        rows_table(rows);
    }

    json_decref(columns);
    json_decref(rows);
    return code;
}
