#include "cluster/chaos/verdict/judge_print.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/judgement/words/ending.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/lab/program/user_output.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NUMBERS_LEN 512
#define NUMBERS_AT  11 /* the column where the values begin, after their label */

/* A path from a verdict, decoded to the bytes that the file system uses. */
static const char *path(const json_t *object, const char *key, char ret[WORKDIR_PATH_MAX])
{
    return json_text_bytes(json_object_get(object, key), ret, WORKDIR_PATH_MAX);
}

static void print_numbers(const json_t *verdict, const char *key)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_t *object = json_object_get(verdict, key);
    char text[NUMBERS_LEN] = "";
    size_t n = 0;

    json_object_foreach(object, name, value)
    {
        if (json_is_integer(value) && n < sizeof text) {
            int more = snprintf(text + n, sizeof text - n, "%s%s=%lld", n > 0 ? " " : "", name,
                                (long long)json_integer_value(value));
            n += (size_t)max(more, 0);
        }
    }

    if (n > 0) {
        wrap_put(stdout, text, NUMBERS_AT, printf("%-*s", NUMBERS_AT, key));
    }
}

static const char *scenario_of(const json_t *verdict)
{
    const char *name = json_text_at(verdict, "scenario");
    return name[0] != '\0' ? name : "verdict";
}

/* Whether this check only repeats the result of another check, and is printed in that one's row. */
static bool is_duplicate(const json_t *check)
{
    return json_object_get(check, "same_as") != NULL;
}

/* The id of a check, and those of the promises that share its result: "TCD-1, S1-LEDGER". */
static void write_names(const json_t *checks, const json_t *check, char ret[NUMBERS_LEN])
{
    int n = snprintf(ret, NUMBERS_LEN, "%s", json_text_at(check, "id"));
    for (size_t i = 0; i < json_array_size(checks) && n < NUMBERS_LEN; i++) {
        const json_t *other = json_array_get(checks, i);
        if (is_duplicate(other) &&
            strcmp(json_text_at(other, "same_as"), json_text_at(check, "id")) == 0) {
            n += snprintf(ret + n, (size_t)(NUMBERS_LEN - n), ", %s", json_text_at(other, "id"));
        }
    }
}

static void add_observed(struct table *table, const json_t *check)
{
    if (json_string_length(json_object_get(check, "cases_text")) > 0) {
        table_cell(table, "%s [%s]", json_text_at(check, "observed"),
                   json_text_at(check, "cases_text"));
    } else {
        table_cell(table, "%s", json_text_at(check, "observed"));
    }
}

static void print_checks(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    static const enum column columns[] = {COLUMN_VERDICT, COLUMN_CHECK, COLUMN_OBSERVED,
                                          COLUMN_END};
    struct table *table = table_new(columns);

    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        char names[NUMBERS_LEN];
        if (is_duplicate(c)) {
            continue;
        }
        write_names(checks, c, names);
        table_row(table);
        table_cell(table, "%s", json_text_at(c, "verdict"));
        table_cell(table, "%s", names);
        add_observed(table, c);
    }
    table_end(&table);

    print_numbers(verdict, "timings");
    print_numbers(verdict, "devices");
    print_numbers(verdict, "agents");
    print_numbers(verdict, "calls");
    print_numbers(verdict, "ledger");

    char run[WORKDIR_PATH_MAX];
    printf("%-*s%s\n", NUMBERS_AT, "run", path(verdict, "run", run));
}

/* -- The ending. -- */

/* A line of a pipe is not wrapped, so that a script finds a whole sentence in it. */
static void put_text(FILE *out, const char *label, const char *text, int margin)
{
    json_t *line = json_string("");
    json_text_add(line, "%s%s%s", label, label[0] != '\0' ? ": " : "", text);
    char *clean = memory_string(json_string_value(line));
    user_output_clean(clean); /* it quotes programs, clients and files */

    wrap_put_within(out, clean, wrap_room(out), margin, fprintf(out, "%*s", margin, ""));
    free(clean);
    json_decref(line);
}

/* Not wrapped: a command with a line break could not be pasted. */
static void put_command(FILE *out, const char *label, const char *words, const char *last_word)
{
    char command[ADVICE_MAX], typed[ADVICE_MAX];
    snprintf(command, sizeof command, "%s", words);
    if (advice_add(command, sizeof command, last_word)) {
        fprintf(out, "%s %s\n", label, advice_typed(command, typed));
    }
}

static void put_evidence(FILE *out, const json_t *verdict, const json_t *reason)
{
    char place[WORKDIR_PATH_MAX], words[2 * WORKDIR_PATH_MAX];
    if (json_text_at(reason, "command")[0] != '\0') {
        snprintf(words, sizeof words, "%s --run", json_text_at(reason, "command"));
        put_command(out, "  evidence:", words, path(verdict, "run", place));
    } else if (json_text_at(reason, "log")[0] != '\0') {
        snprintf(words, sizeof words, "%s/%s", path(verdict, "run", place),
                 json_text_at(reason, "log"));

        /* The log of a process is long, and its error is at the end. */
        const bool of_process = strstr(json_text_at(reason, "log"), RECORDING_LOGS "/") != NULL;
        put_command(out, "  evidence:", of_process ? "tail" : "cat", words);
    } else if (path(verdict, "report", place)[0] != '\0') {
        fprintf(out, "  evidence: %s#%s\n", place, json_text_at(reason, "anchor"));
    }
}

void judge_print_reason(FILE *out, const json_t *verdict, const json_t *reason)
{
    put_text(out, json_text_at(reason, "check"), json_text_at(reason, "text"), 0);
    put_evidence(out, verdict, reason);
    if (json_text_at(reason, "advice")[0] != '\0') {
        put_text(out, "next", json_text_at(reason, "advice"), 2);
    }
}

static void put_lesson(FILE *out, const json_t *lesson)
{
    const json_t *checks = json_object_get(lesson, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        put_text(out, json_text_at(check, "verdict"), json_text_at(check, "title"), 2);
    }
    if (json_text_at(lesson, "note")[0] != '\0') {
        put_text(out, "", json_text_at(lesson, "note"), 0);
    }
}

static void put_rows(FILE *out, const json_t *rows)
{
    int width = 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        width = max(width, (int)strlen(json_text_at(json_array_get(rows, i), "label")));
    }

    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const char *text = json_text_at(row, "text");
        const int indent = (int)strspn(text, " ");
        char *clean = memory_string(text + indent);
        user_output_clean(clean);

        const int now = fprintf(out, "  %-*s", width + 2 + indent, json_text_at(row, "label"));
        wrap_put_within(out, clean, wrap_room(out), now, now);
        free(clean);
    }
}

static void put_raft(FILE *out, const json_t *parts)
{
    for (size_t i = 0; i < json_array_size(parts); i++) {
        const json_t *part = json_array_get(parts, i);
        fprintf(out, "%s\n", json_text_at(part, "title"));
        put_rows(out, json_object_get(part, "rows"));
    }

    if (json_array_size(parts) > 0) {
        fputc('\n', out);
    }
}

static void put_cost(FILE *out, const json_t *verdict)
{
    const json_t *ending = json_object_get(verdict, "ending");
    json_t *lines = json_object_get(ending, "lines");

    /* A run without faults has no lines, and neither has an older release's verdict in a
     * campaign. */
    if (json_object_size(lines) == 0) {
        put_text(out, "", json_text_at(verdict, "summary"), 0);
        return;
    }

    put_text(out, "", json_text_at(ending, "brief"), 0);
    for (void *at = json_object_iter(lines); at != NULL; at = json_object_iter_next(lines, at)) {
        const int now = fprintf(out, "  %-*s", NUMBERS_AT - 2, json_object_iter_key(at));
        wrap_put_within(out, json_string_value(json_object_iter_value(at)), wrap_room(out),
                        NUMBERS_AT, now);
    }
}

static void put_sentences(FILE *out, const json_t *verdict, bool all_checks)
{
    const json_t *ending = json_object_get(verdict, "ending");
    const json_t *reasons = json_object_get(ending, "reasons");
    const json_t *programs = json_object_get(ending, "programs");

    put_text(out, scenario_of(verdict), json_text_at(verdict, "verdict"), 0);
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        judge_print_reason(out, verdict, json_array_get(reasons, i));
    }
    if (json_text_at(ending, "also")[0] != '\0') {
        put_text(out, "", json_text_at(ending, "also"), 0);
    }
    for (size_t i = 0; json_is_string(json_array_get(programs, i)); i++) {
        put_text(out, "", json_string_value(json_array_get(programs, i)), 0);
    }
    fputc('\n', out);

    put_raft(out, json_object_get(ending, "raft"));
    if (json_object_get(ending, "lesson") == NULL) {
        put_cost(out, verdict);
    } else {
        put_lesson(out, json_object_get(ending, "lesson"));
    }
    fputc('\n', out);

    const bool tells_never = all_checks || ending_tells_never(scenario_of(verdict));
    if (tells_never && json_text_at(ending, "never")[0] != '\0') {
        put_text(out, "", json_text_at(ending, "never"), 0);
    }
    put_text(out, "", json_text_at(ending, "checks"), 0);
}

void judge_print_sentences(FILE *out, const json_t *verdict)
{
    put_sentences(out, verdict, false);
}

static void put_files(FILE *out, const json_t *verdict)
{
    char run[WORKDIR_PATH_MAX], logs[WORKDIR_PATH_MAX + sizeof "/" RECORDING_LOGS];
    snprintf(logs, sizeof logs, "%s/" RECORDING_LOGS, path(verdict, "run", run));
    if (access(logs, F_OK) == 0) {
        fprintf(out, "logs   %s\n", logs);
    }

    char report[WORKDIR_PATH_MAX];
    if (path(verdict, "report", report)[0] != '\0') {
        fprintf(out, "report %s\n", report);
    }
}

void judge_print_shrink(FILE *out, const json_t *verdict)
{
    char run[WORKDIR_PATH_MAX];
    const bool is_lesson = json_object_get(json_object_get(verdict, "ending"), "lesson") != NULL;
    if (!is_lesson &&
        strcmp(json_text_at(verdict, "verdict"), check_verdict_text(VERDICT_FAIL)) == 0) {
        put_command(out, "  shrink it:", "rehome shrink", path(verdict, "run", run));
    }
}

static void put_ending(FILE *out, const json_t *verdict, struct judge_print_form form)
{
    char run[WORKDIR_PATH_MAX];
    put_sentences(out, verdict, form.all_checks);
    if (form.all_checks) {
        print_checks(verdict);
    } else {
        put_command(out, "  list them:", "rehome check --all-checks", path(verdict, "run", run));
    }

    if (!form.is_shrunk) {
        judge_print_shrink(out, verdict);
    }
    put_files(out, verdict);
}

void judge_print_ending(FILE *out, const json_t *verdict)
{
    put_ending(out, verdict, (struct judge_print_form){.all_checks = false});
}

void judge_print_line(FILE *out, const json_t *verdict)
{
    char tally[JUDGE_PRINT_TALLY_LEN];
    fprintf(out, "%s: %s, %s\n", scenario_of(verdict), json_text_at(verdict, "verdict"),
            judge_print_tally(verdict, tally));
}

const char *judge_print_tally(const json_t *verdict, char ret[JUDGE_PRINT_TALLY_LEN])
{
    const json_t *ending = json_object_get(verdict, "ending");
    snprintf(ret, JUDGE_PRINT_TALLY_LEN, "%d of %d checks passed",
             (int)json_integer_value(json_object_get(ending, "passed")),
             (int)json_integer_value(json_object_get(ending, "counted")));
    return ret;
}

const json_t *judge_print_first_reason(const json_t *verdict)
{
    return json_array_get(json_object_get(json_object_get(verdict, "ending"), "reasons"), 0);
}

void judge_print(const json_t *verdict, struct judge_print_form form)
{
    put_ending(stdout, verdict, form);
    if (form.last_line) {
        judge_print_line(stdout, verdict);
    }
}
