#include "cluster/chaos/scenario/scenario_show.h"

#include "cluster/chaos/scenario/scenario_checks.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/store/promises.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/members.h"
#include "node/base/memory.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX     (PROMISES_MAX + 64) /* checks of one scenario */
#define SHOWN_WIDTH   16
#define SETTING_WIDTH 18
#define ACTION_LEN    1024

static json_t *backends_json(const struct scenario *s)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < s->backends_count; i++) {
        json_array_append_new(list, json_string(s->backends[i]));
    }
    return list;
}

int scenario_show_list(const struct scenario_all *all, const struct topology *site_or_null,
                       bool json)
{
    static const enum column columns[] = {COLUMN_NUMBER,   COLUMN_NAME,  COLUMN_TITLE,
                                          COLUMN_TRIGGERS, COLUMN_NEEDS, COLUMN_END};
    if (json) {
        json_t *list = json_array();
        for (uint32_t i = 0; i < all->n; i++) {
            const struct scenario *s = all->at[i];
            const char *lack = site_or_null != NULL ? scenario_needs_lack(s, site_or_null) : NULL;
            json_array_append_new(list,
                                  json_pack("{s:s, s:i, s:s, s:o, s:s*}", "name", s->name, "number",
                                            (int)s->number, "title", s->title, "backends",
                                            backends_json(s), "does_not_apply", lack));
        }
        table_json(json_pack("{s:i, s:o}", "schema", 1, "scenarios", list));
        return scenario_refused(all);
    }

    struct table *table = table_new(columns);
    for (uint32_t i = 0; i < all->n; i++) {
        const struct scenario *s = all->at[i];
        char triggers[128] = "";
        for (uint32_t k = 0; k < s->triggers_count; k++) {
            size_t used = strlen(triggers);
            snprintf(triggers + used, sizeof triggers - used, "%s%s", k > 0 ? ", " : "",
                     s->triggers[k].name);
        }

        table_row(table);
        table_cell(table, "%u", s->number);
        table_cell(table, "%s", s->name);
        table_cell(table, "%s", s->title);
        table_cell(table, "%s", triggers);
        table_cell(table, "%s", scenario_needs_netns(s) ? "netns" : "-");
    }
    table_end(&table);
    return scenario_refused(all);
}

/* An empty text is left out. */
static void add_text(json_t *object, const char *key, const char *text)
{
    if (text[0] != '\0') {
        json_object_set_new(object, key, json_text_of(text));
    }
}

static void add_raft(json_t *settings, const struct scenario *s)
{
    struct topology *t = memory_new(1, sizeof *t);
    if (scenario_is_exercise(s) && scenario_own_topology(s, t)) {
        const struct members members = members_first(t);
        json_object_update_new(settings,
                               json_pack("{s:i, s:i, s:b, s:b}", "servers",
                                         (int)members_count(members.voters | members.standbys),
                                         "raft.voters", (int)members_count(members.voters),
                                         "raft.pre_vote", !t->raft.no_pre_vote,
                                         "raft.fast_failover", !t->raft.no_fast_failover));
        add_text(settings, "raft.reads", t->raft.reads == TOPOLOGY_READS_INDEX ? "index" : "entry");
    }

    topology_deinit(t);
    free(t);
}

/* The fields that shape a run, with the defaults of those that the file leaves out. */
static json_t *settings_json(const struct scenario *s)
{
    json_t *settings = json_object();
    add_text(settings, "topology", s->topology);
    add_raft(settings, s);
    add_text(settings, "target", s->target);
    add_text(settings, "seed", scenario_seed(s));

    json_object_update_new(
        settings, json_pack("{s:i, s:i, s:i, s:s, s:b, s:b}", "lookups", (int)scenario_lookups(s),
                            "writes", (int)scenario_writes(s), "reads", (int)s->reads, "read",
                            s->read == SCENARIO_READ_LOCAL ? "local" : "linearizable", "exact",
                            s->exact, "lose_quorum", s->lose_quorum));
    if (s->clients > 0) {
        json_object_set_new(settings, "clients", json_integer(s->clients));
    }

    add_text(settings, "link_latency", s->link_latency.text);
    add_text(settings, "link_jitter", s->link_jitter.text);
    add_text(settings, "raft_latency", s->raft_latency.text);
    if (s->raft_batch != 0) {
        json_object_set_new(settings, "raft_batch", json_integer(s->raft_batch));
    }
    if (s->snapshot_every != 0) {
        json_object_set_new(settings, "snapshot_every", json_integer(s->snapshot_every));
    }
    return settings;
}

static json_t *steps_json(const struct scenario_step *steps, uint32_t n)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < n; i++) {
        const struct scenario_step *step = &steps[i];
        json_t *one = json_pack("{s:s, s:s, s:s}", "text", scenario_steps_text(step), "within",
                                step->within.text, "step", scenario_steps_word(step));
        if (step->step == SCENARIO_ASK) {
            json_object_update_new(
                one, json_pack("{s:s, s:s}", "choices", step->choices, "answer", step->answer));
        }
        add_text(one, "under", step->under);
        add_text(one, "target", step->target);
        add_text(one, "sides", step->sides);
        json_array_append_new(list, one);
    }
    return list;
}

static json_t *row_json(const char *test, const char *action, const char *expected,
                        const char *result)
{
    return json_pack("{s:o, s:o, s:o, s:o}", "test", json_text_of(test), "action",
                     json_text_of(action), "expected", json_text_of(expected), "result",
                     json_text_of(result));
}

/* Join the texts of the `when` steps, which say what is done to the cluster. */
static void write_action(const struct scenario *s, char *ret, size_t size)
{
    size_t n = 0;
    ret[0] = '\0';
    for (uint32_t i = 0; i < s->when_count && n < size; i++) {
        n += (size_t)snprintf(ret + n, size - n, "%s%s", i > 0 ? "; " : "", s->when[i].text);
    }
}

static const char *judge_meaning(const struct promise *p)
{
    const struct promise_judge *judge = promise_judge(p->judge);
    return judge != NULL ? judge->meaning : p->text; /* NULL: the promise names an invariant */
}

/* The rows of the test plan: the file's `table`, or without one, a row for each promise. */
static json_t *table_rows(const struct scenario *s)
{
    char action[ACTION_LEN];
    json_t *rows = json_array();
    write_action(s, action, sizeof action);

    for (uint32_t i = 0; i < s->table_count; i++) {
        const struct scenario_row *row = &s->table[i];
        json_array_append_new(rows, row_json(row->test, row->action, row->expected, row->result));
    }
    for (uint32_t i = 0; s->table_count == 0 && i < s->promises_count; i++) {
        const struct promise *p = &s->promises[i];
        json_array_append_new(rows, row_json(judge_meaning(p), action, p->text, p->id));
    }
    return rows;
}

static int show_json(const struct scenario *s)
{
    json_t *triggers = json_array();
    for (uint32_t i = 0; i < s->triggers_count; i++) {
        json_array_append_new(triggers, json_pack("{s:s, s:s}", "name", s->triggers[i].name, "text",
                                                  s->triggers[i].text));
    }

    table_json(json_pack(
        "{s:i, s:s, s:i, s:s, s:o, s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "schema", 1,
        "name", s->name, "number", (int)s->number, "title", s->title, "backends", backends_json(s),
        "triggers", triggers, "topology", s->topology, "table", table_rows(s), "given",
        steps_json(s->given, s->given_count), "when", steps_json(s->when, s->when_count), "then",
        steps_json(s->then, s->then_count), "finally", steps_json(s->finally, s->finally_count),
        "promises", promises_json(s->promises, s->promises_count), "settings", settings_json(s)));
    return OUTCOME_DONE;
}

/* Print text that starts at column `at` and wraps to that column. */
__attribute__((format(printf, 2, 3))) static void beside(int at, const char *format, ...)
{
    char text[2 * SCENARIO_TEXT_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    wrap_put_within(stdout, text, wrap_room(stdout), at, at);
}

static void show_steps(const char *phase, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        int column = printf("%-8s ", i == 0 ? phase : "");
        if (steps[i].under[0] != '\0') {
            column += printf("under %s: ", steps[i].under);
        }

        /* A step without words of its own is shown by its fields. */
        char line[SCENARIO_STEPS_LINE_LEN];
        const char *text = scenario_steps_text(&steps[i]);
        const bool is_bare = strcmp(text, scenario_steps_word(&steps[i])) == 0;
        if (is_bare) {
            text = scenario_steps_line(&steps[i], line);
        }

        if (scenario_time_is_set(&steps[i].within) &&
            !(is_bare && steps[i].step == SCENARIO_LOOK_ON)) {
            beside(column, "%s (within %s)", text, steps[i].within.text);
        } else {
            beside(column, "%s", text);
        }
    }
}

static void show_settings(const struct scenario *s)
{
    json_t *settings = settings_json(s);
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(settings, key, value)
    {
        char *dumped = json_dumps(value, JSON_ENCODE_ANY);
        memory_need(dumped != NULL);
        beside(printf("%-*s ", SETTING_WIDTH, key), "%s",
               json_is_string(value) ? json_string_value(value) : dumped);
        free(dumped);
    }
    json_decref(settings);
}

static void show_faults(const struct scenario *s)
{
    for (const struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        beside(printf("%-8s ", e == s->faults ? "faults" : ""), "%s %s at %s for %s",
               fault_word(e->fault), scenario_entries_whom(e), e->at.text, e->lasts.text);
    }
}

static void show_check(const char *id, const char *text, const char *more)
{
    beside(printf("%-*s ", SHOWN_WIDTH, id), "%s%s", text, more);
}

static void show_promise(const struct promise *p)
{
    char more[4 * PROMISE_WORD_LEN] = "";
    const struct promise_condition *when = promise_condition(p->when);
    const char *const parts[][2] = {{"when ", when != NULL ? when->meaning : ""},
                                    {"at most ", p->at_most},
                                    {"at least ", p->at_least}};

    for (size_t i = 0, n = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i][1][0] != '\0') {
            n += (size_t)snprintf(more + n, sizeof more - n, "%s%s%s", n > 0 ? ", " : " (",
                                  parts[i][0], parts[i][1]);
        }
    }

    size_t n = strlen(more);
    snprintf(more + n, sizeof more - n, "%s", n > 0 ? ")" : "");
    show_check(p->id, p->text, more);
}

/* Print each check that the table names and that is not one of the promises, once. */
static void show_others(const struct scenario *s)
{
    char id[CHECK_ID_LEN], shown[SHOWN_MAX][CHECK_ID_LEN];
    size_t n = 0;
    for (uint32_t i = 0; i < s->promises_count; i++) {
        memcpy(shown[n++], s->promises[i].id, CHECK_ID_LEN);
    }

    for (uint32_t i = 0; i < s->table_count; i++) {
        for (const char *at = s->table[i].result; scenario_checks_next(&at, id);) {
            const char *text = scenario_checks_find(s, id, NULL);
            bool again = n == SHOWN_MAX || text == NULL;
            for (size_t k = 0; k < n; k++) {
                again = again || strcmp(shown[k], id) == 0;
            }
            if (!again) {
                memcpy(shown[n++], id, CHECK_ID_LEN);
                show_check(id, text, scenario_checks_judges(s, id) ? "" : " (not judged here)");
            }
        }
    }
}

static void show_table(const struct scenario *s)
{
    static const enum column columns[] = {COLUMN_TEST, COLUMN_ACTION, COLUMN_EXPECTED,
                                          COLUMN_RESULT, COLUMN_END};
    struct table *table = table_new(columns);
    for (uint32_t i = 0; i < s->table_count; i++) {
        table_row(table);
        table_cell(table, "%s", s->table[i].test);
        table_cell(table, "%s", s->table[i].action);
        table_cell(table, "%s", s->table[i].expected);
        table_cell(table, "%s", s->table[i].result);
    }
    table_end(&table);
    putchar('\n');
}

int scenario_show(const struct scenario *s, bool json)
{
    if (json) {
        return show_json(s);
    }

    printf("%u  %s\n", s->number, s->name);
    beside(0, "%s", s->title);
    putchar('\n');

    for (uint32_t i = 0; i < s->triggers_count; i++) {
        beside(printf("--trigger %-12s ", s->triggers[i].name), "%s%s", s->triggers[i].text,
               i == 0 ? " (default)" : "");
    }
    putchar('\n');

    show_settings(s);
    putchar('\n');

    show_steps("given", s->given, s->given_count);
    show_steps("when", s->when, s->when_count);
    show_steps("then", s->then, s->then_count);
    show_steps("finally", s->finally, s->finally_count);
    show_faults(s);
    putchar('\n');

    if (s->table_count > 0) {
        show_table(s);
    }
    for (uint32_t i = 0; i < s->promises_count; i++) {
        show_promise(&s->promises[i]);
    }
    show_others(s);
    return OUTCOME_DONE;
}
