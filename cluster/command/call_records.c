#include "cluster/command/call_records.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>

#define TABLE   "Termination_Call_Detail"
#define BUSY_MS 2000
/* Each story that is being read sees every event of that time, and has a table of all devices. */
#define STORIES_AT_ONCE 300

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

static int read_rows(sqlite3 *db, const char *path, const char *sql,
                     struct call_records_range range, json_t *rows, json_t *columns)
{
    sqlite3_stmt *q = NULL;
    int step = SQLITE_DONE;

    if (sqlite3_prepare_v2(db, sql, -1, &q, NULL) != SQLITE_OK ||
        sqlite3_bind_int64(q, 1, range.until_wall_us) != SQLITE_OK ||
        sqlite3_bind_int64(q, 2, range.last) != SQLITE_OK) {
        sqlite3_finalize(q);
        return outcome_error(OUTCOME_DATA, "rehome status", "%s: %s", path, sqlite3_errmsg(db));
    }

    for (int i = 0; columns != NULL && i < sqlite3_column_count(q); i++) {
        json_array_append_new(columns, json_text_of(sqlite3_column_name(q, i)));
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

int call_records_of_logger(const char *path, struct call_records_range range, json_t *rows,
                           json_t *columns)
{
    sqlite3 *db = NULL;
    int code = OUTCOME_DONE;
    if (sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL) != SQLITE_OK ||
        sqlite3_busy_timeout(db, BUSY_MS) != SQLITE_OK) {
        code = outcome_error(OUTCOME_DATA, "rehome status", "%s: %s", path,
                             db != NULL ? sqlite3_errmsg(db) : "cannot be opened");
    } else {
        code = read_rows(db, path, LAST_ROWS(TABLE, ""), range, rows, columns);
    }

    sqlite3_close(db);
    return code;
}

int call_records_of_run(const struct view *s, struct call_records_range range, json_t *rows,
                        json_t *columns)
{
    const struct recorded_run *p = s->past;
    if (!p->outline->history.rows_known) {
        return outcome_error(OUTCOME_DATA, NULL, "%s holds no call records", p->path);
    }

    /* The end has every record, also one that a wrong clock has dated later. */
    if (s->cluster_status.at_us < p->end_us) {
        range.until_wall_us = min(range.until_wall_us, s->cluster_status.wall_us);
    }
    return read_rows(runfile_db(p->file), p->path, LAST_ROWS("tcd", "GROUP BY RecoveryKey"), range,
                     rows, columns);
}

int call_records_ledger(const struct view *s, json_t **ret_ledger)
{
    if (s->past == NULL) {
        return judge_ledger(&s->cluster, judge_until(&s->cluster), ret_ledger);
    }

    return recorded_run_ledger(s->past, s->cluster_status.at_us, ret_ledger);
}

const char *call_records_word(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return label_filled_or(text, "-");
}

int64_t call_records_number(const json_t *row, const char *key)
{
    return json_integer_value(json_object_get(row, key));
}

struct call_id call_records_call(const json_t *row)
{
    return (struct call_id){strtoull(call_records_word(row, "CallReferenceID"), NULL, 16)};
}

/* -- One call. -- */

/* "2 s (ring 1, talk 1), call 20786-200, partial, FailCause timeout" */
static void row_text(const json_t *row, char *ret, size_t size)
{
    static const struct {
        const char *column, *word;
    } parts[] = {{"LocalQTime", "queue"}, {"RingTime", "ring"}, {"DelayTime", "delay"},
                 {"TalkTime", "talk"},    {"HoldTime", "hold"}, {"WorkTime", "wrap-up"}};
    const char *separator = " (";

    snprintf(ret, size, "%" PRId64 " s", call_records_number(row, "Duration"));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (call_records_number(row, parts[i].column) > 0) {
            text_add(ret, size, "%s%s %" PRId64, separator, parts[i].word,
                     call_records_number(row, parts[i].column));
            separator = ", ";
        }
    }
    text_add(ret, size, "%s, disposition %" PRId64, separator[0] == ',' ? ")" : "",
             call_records_number(row, "CallDisposition"));

    if (call_records_number(row, "RouterCallKey") > 0) {
        text_add(ret, size, ", call %" PRId64 "-%" PRId64,
                 call_records_number(row, "RouterCallKeyDay"),
                 call_records_number(row, "RouterCallKey"));
    }
    if (strcmp(call_records_word(row, "WrapupData"), "-") != 0) {
        text_add(ret, size, ", wrap-up data %s", call_records_word(row, "WrapupData"));
    }
    if (strcmp(call_records_word(row, "Partial"), "Y") == 0) {
        text_add(ret, size, ", partial, FailCause %s", call_records_word(row, "FailCause"));
    }
}

static void add_row(struct story *story, const json_t *row)
{
    char text[STORY_TEXT_LEN];
    row_text(row, text, sizeof text);
    story_row(story, call_records_number(row, "RecoveryKey"), text);
}

/* Remove the rows of other calls, and add the remaining rows to the story. */
static void keep_rows(json_t *rows, struct story *story)
{
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        if (!story_has(story, call_records_call(row))) {
            json_array_remove(rows, i);
        }
    }

    for (size_t i = 0; i < json_array_size(rows); i++) {
        add_row(story, json_array_get(rows, i));
    }
}

struct story *call_records_story(const struct view *s, struct call_id call, json_t *rows)
{
    struct story *story = NULL;
    cluster_view_stories(s, &call, 1, &story);
    if (call_id_some(call)) {
        keep_rows(rows, story);
    }
    return story;
}

struct sentences {
    const struct topology *topology;
    json_t *all;
};

static json_t *pair_of(const char *from, const char *to)
{
    return json_pack("[o, o]", json_text_of(from), json_text_of(to));
}

/* Where a ladder diagram draws the event: from one device or process to another, or the same. */
static json_t *lanes_of(const struct topology *t, const struct event *e)
{
    struct device_info info;
    const char *source = topology_name(t, e->proc);
    const char *peer = topology_name(t, e->peer);
    const char *device = topology_device(t, e->device, &info) ? label_device(&info) : source;

    switch ((int)e->kind) {
    case EVENT_CALL_BEGIN:
        return event_is_ring(e) ? pair_of(peer, device) : pair_of(device, peer);
    case EVENT_DEVICE_LOST:
    case EVENT_REGISTERED:
        return pair_of(device, peer);
    case EVENT_KEY_TAKEN:
    case EVENT_REGISTER_ACKED:
    case EVENT_SIP_RECEIVED:
        return pair_of(device, source);
    case EVENT_SIP_SENT:
        return pair_of(source, device);
    case EVENT_PROVIDER_DOWN:
        return pair_of(source, peer);
    case EVENT_FAULT:
    case EVENT_HEAL:
    case EVENT_NODE_DOWN:
        return fault_has_parts(event_fault(e)) ? json_array() : pair_of(peer, peer);
    case EVENT_CALL_STATE:
    case EVENT_CALL_PRESERVED:
    case EVENT_CALL_END:
    case EVENT_MEDIA_END:
    case EVENT_KEY_REFUSED:
    case EVENT_WRAPUP_ENTERED:
        return pair_of(device, device);
    default:
        return pair_of(source, source);
    }
}

static void add_sentence(void *context, const struct event *e, const char *text)
{
    const struct sentences *s = context;
    char stamp[STAMP_LEN];
    json_t *one =
        json_pack("{s:n, s:s, s:n, s:o}", "at", "process", "-", "kind", "text", json_text_of(text));

    if (e != NULL) {
        json_object_update_new(one, json_pack("{s:s, s:s, s:s}", "at",
                                              stamp_text(e->wall_us, STAMP_MS, stamp), "process",
                                              topology_name(s->topology, e->proc), "kind",
                                              event_word(e->kind)));
        json_object_set_new(one, "lanes", lanes_of(s->topology, e));
    }

    struct device_info device;
    if (e != NULL && (e->kind == EVENT_SIP_RECEIVED || e->kind == EVENT_SIP_SENT) &&
        topology_device(s->topology, e->device, &device)) {
        json_object_set_new(one, "sip_device", json_text_of(label_device(&device)));
    }
    json_array_append_new(s->all, one);
}

json_t *call_records_story_json(const struct topology *t, struct story *story)
{
    struct sentences sentences = {t, json_array()};
    story_sentences(story, add_sentence, &sentences);
    return sentences.all;
}

/* `row_calls` has the call of each of the rows. */
static void tell_stories(const struct view *s, const struct call_id *calls, size_t n,
                         const json_t *rows, const struct call_id *row_calls, json_t *told)
{
    struct story *stories[STORIES_AT_ONCE];
    cluster_view_stories(s, calls, n, stories);

    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < json_array_size(rows) && call_id_some(calls[i]); k++) {
            if (story_has(stories[i], row_calls[k])) {
                add_row(stories[i], json_array_get(rows, k));
            }
        }
        json_array_append_new(told, call_records_story_json(&s->cluster.topology, stories[i]));
        story_free(&stories[i]);
    }
}

json_t *call_records_stories_json(const struct view *s, json_t *rows)
{
    json_t *all = json_object();
    struct call_id *row_calls = memory_new(json_array_size(rows) + 1, sizeof *row_calls);
    struct call_id *calls = memory_new(json_array_size(rows) + 1, sizeof *calls);
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const char *call = call_records_word(row, "CallReferenceID");
        row_calls[i] = call_records_call(row);
        if (json_object_get(all, call) == NULL) {
            json_object_set_new(all, call, json_null());
            calls[n++] = row_calls[i];
        }
    }

    json_t *told = json_array();
    for (size_t i = 0; i < n; i += STORIES_AT_ONCE) {
        tell_stories(s, calls + i, min(n - i, (size_t)STORIES_AT_ONCE), rows, row_calls, told);
    }

    /* An object keeps its keys in the order in which they were set. */
    void *place = json_object_iter(all);
    for (size_t i = 0; i < n; i++, place = json_object_iter_next(all, place)) {
        json_object_iter_set(all, place, json_array_get(told, i));
    }

    json_decref(told);
    free(calls);
    free(row_calls);
    return all;
}
