#include "cluster/control/verdict/judge_print.h"

#include "cluster/control/host/user_output.h"
#include "cluster/control/host/workdir.h"
#include "cluster/control/terminal/outcome.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/wrap.h"
#include "cluster/recording/json_text.h"
#include "cluster/recording/judged.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define NUMBERS_LEN   512
#define CLIENTS_SHOWN 10
#define NUMBERS_AT    11 /* the column where the values begin, after their label */

static const char *text_at(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "-";
}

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
    const char *name = text_at(verdict, "scenario");
    return name[0] != '\0' ? name : "verdict";
}

static bool is_pass(const json_t *check)
{
    return strcmp(text_at(check, "verdict"), "pass") == 0;
}

/* Whether this check only repeats the result of another check, and is printed in that one's row. */
static bool is_duplicate(const json_t *check)
{
    return json_object_get(check, "same_as") != NULL;
}

/* Whether a check is left out of the tally: it repeats another check, or does not apply. */
static bool is_uncounted(const json_t *check)
{
    return is_duplicate(check) ||
           strcmp(text_at(check, "verdict"), check_verdict_text(VERDICT_DOES_NOT_APPLY)) == 0;
}

/* The id of a check, and those of the promises that share its result: "TCD-1, S1-LEDGER". */
static void write_names(const json_t *checks, const json_t *check, char ret[NUMBERS_LEN])
{
    int n = snprintf(ret, NUMBERS_LEN, "%s", text_at(check, "id"));
    for (size_t i = 0; i < json_array_size(checks) && n < NUMBERS_LEN; i++) {
        const json_t *other = json_array_get(checks, i);
        if (is_duplicate(other) && strcmp(text_at(other, "same_as"), text_at(check, "id")) == 0) {
            n += snprintf(ret + n, (size_t)(NUMBERS_LEN - n), ", %s", text_at(other, "id"));
        }
    }
}

/* "subscriber-fails: pass, 38 of 38 checks passed" */
static const char *tally(const json_t *verdict, char ret[NUMBERS_LEN])
{
    const json_t *checks = json_object_get(verdict, "checks");
    size_t passed = 0, all = 0;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        passed += is_pass(c) && !is_uncounted(c);
        all += !is_uncounted(c);
    }

    snprintf(ret, NUMBERS_LEN, "%s: %s, %zu of %zu checks passed", scenario_of(verdict),
             text_at(verdict, "verdict"), passed, all);
    return ret;
}

void judge_print_line(const json_t *verdict_or_null)
{
    char line[NUMBERS_LEN];
    if (verdict_or_null != NULL) {
        outcome_progress("%s", tally(verdict_or_null, line));
    }
}

static void print_check(FILE *out, const json_t *check)
{
    const int at = fprintf(out, "  %-12s  %-8s  ", text_at(check, "verdict"), text_at(check, "id"));
    wrap_put_within(out, text_at(check, "observed"), wrap_room(out), at, at);
}

static long long number_at(const json_t *object, const char *key)
{
    return (long long)json_integer_value(json_object_get(object, key));
}

/* The absence that never ended, or else the longest. */
static const json_t *worst_absence(const json_t *absences)
{
    const json_t *worst = json_array_get(absences, 0);
    for (size_t i = 1; i < json_array_size(absences); i++) {
        const json_t *a = json_array_get(absences, i);
        if (json_is_null(json_object_get(a, "back_ms")) ||
            number_at(a, "back_ms") > number_at(worst, "back_ms")) {
            worst = a;
        }
    }
    return worst;
}

static void add_absence(char text[NUMBERS_LEN], const json_t *absences)
{
    const json_t *a = worst_absence(absences);
    text_add(text, NUMBERS_LEN, "lost %s", text_at(a, "from"));
    if (json_array_size(absences) > 1) {
        text_add(text, NUMBERS_LEN, " (the worst of %zu losses)", json_array_size(absences));
    }
    if (json_is_integer(json_object_get(a, "noticed_ms"))) {
        text_add(text, NUMBERS_LEN, ", noticed after %lld ms", number_at(a, "noticed_ms"));
    }

    if (json_is_integer(json_object_get(a, "back_ms"))) {
        text_add(text, NUMBERS_LEN, ", back at %s after %lld ms, took %s snapshot",
                 text_at(a, "to"), number_at(a, "back_ms"),
                 number_at(a, "snapshots") > 0 ? "a" : "no");
    } else {
        text_add(text, NUMBERS_LEN, ", never came back");
    }
    text_add(text, NUMBERS_LEN, ", missed %lld call and %lld agent events",
             number_at(a, "missed_call_events"), number_at(a, "missed_agent_events"));
}

/* One line for each CTI client. */
static void print_clients(const json_t *verdict)
{
    const json_t *clients = json_object_get(verdict, "clients");
    for (size_t i = 0; i < json_array_size(clients) && i < CLIENTS_SHOWN; i++) {
        const json_t *c = json_array_get(clients, i);
        const json_t *absences = json_object_get(c, "absences");
        char text[NUMBERS_LEN] = "";

        const char *name = text_at(c, "client");
        text_add(text, sizeof text, "%s: ", name[0] != '\0' ? name : "(no ClientID)");
        if (json_array_size(absences) > 0) {
            add_absence(text, absences);
        } else if (number_at(c, "sessions") > 0) {
            const uint64_t sessions = (uint64_t)number_at(c, "sessions");
            text_add(text, sizeof text, "had %llu %s, and lost no side",
                     (unsigned long long)sessions, plural_of(sessions, "session", "sessions"));
        } else {
            text_add(text, sizeof text, "was always refused");
        }

        user_output_clean(text); /* the client chose its name */
        wrap_put(stdout, text, NUMBERS_AT, printf("%-*s", NUMBERS_AT, "client"));
    }

    if (json_array_size(clients) > CLIENTS_SHOWN) {
        printf("%-*sand %zu more\n", NUMBERS_AT, "client",
               json_array_size(clients) - CLIENTS_SHOWN);
    }
}

/* One line for each program of --with. */
static void print_programs(const json_t *verdict)
{
    const json_t *programs = json_object_get(verdict, "programs");
    for (size_t i = 0; i < json_array_size(programs); i++) {
        const json_t *p = json_array_get(programs, i);
        const json_t *code = json_object_get(p, "exit");
        const uint64_t lines = (uint64_t)json_integer_value(json_object_get(p, "lines"));
        char text[2 * NUMBERS_LEN] = "ran to the end";

        if (json_is_integer(code)) {
            snprintf(text, sizeof text, "exited with %d after %.1f s",
                     (int)json_integer_value(code),
                     json_number_value(json_object_get(p, "ran_ms")) / 1000);
        }
        text_add(text, sizeof text, ", %llu %s", (unsigned long long)lines,
                 plural_of(lines, "line", "lines"));
        if (lines > 0) {
            text_add(text, sizeof text, ", last: %s", text_at(p, "last_line"));
        }
        wrap_put(stdout, text, NUMBERS_AT, printf("with %-*zu", NUMBERS_AT - 5, i + 1));
    }
}

/* Whether the run had a fault. Timings count from a fault, so without one they are all null. */
static bool was_broken(const json_t *verdict)
{
    const char *key = NULL;
    json_t *value = NULL;
    json_object_foreach(json_object_get(verdict, "timings"), key, value)
    {
        if (!json_is_null(value)) {
            return true;
        }
    }
    return false;
}

/* Most checks judge what follows a fault. In a run without a fault they are all inconclusive, and
 * are summed up in one line. */
void judge_print_short(const json_t *verdict_or_null)
{
    const json_t *checks = json_object_get(verdict_or_null, "checks");
    bool broken = was_broken(verdict_or_null);
    size_t idle = 0;

    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        if (is_uncounted(c)) {
            continue;
        }

        const bool had_cases = json_string_length(json_object_get(c, "cases_text")) > 0;
        if (!broken && !had_cases && strcmp(text_at(c, "verdict"), "inconclusive") == 0) {
            idle++;
        } else if (!is_pass(c)) {
            print_check(stderr, c);
        }
    }

    if (idle > 0) {
        outcome_progress("nothing was broken: %zu %s nothing to judge", idle,
                         plural_of(idle, "check had", "checks had"));
    }
    judge_print_line(verdict_or_null);
    if (verdict_or_null != NULL) {
        char report[WORKDIR_PATH_MAX];
        /* Not outcome_progress, which would wrap the path. */
        fprintf(stderr, "report %s\n", path(verdict_or_null, "report", report));
    }
}

/* Print the ids of the checks that decided the verdict. */
static void print_decided(const json_t *checks)
{
    char text[NUMBERS_LEN] = "";
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        if (json_is_true(json_object_get(c, "decides")) && !is_duplicate(c) && n < sizeof text) {
            int more =
                snprintf(text + n, sizeof text - n, "%s%s", n > 0 ? ", " : "", text_at(c, "id"));
            n += (size_t)max(more, 0);
        }
    }
    if (n > 0) {
        wrap_put(stdout, text, NUMBERS_AT, printf("%-*s", NUMBERS_AT, "decided by"));
    }
}

static void add_observed(struct table *table, const json_t *check)
{
    if (json_string_length(json_object_get(check, "cases_text")) > 0) {
        table_cell(table, "%s [%s]", text_at(check, "observed"), text_at(check, "cases_text"));
    } else {
        table_cell(table, "%s", text_at(check, "observed"));
    }
}

void judge_print(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    static const enum column columns[] = {COLUMN_VERDICT, COLUMN_CHECK, COLUMN_OBSERVED,
                                          COLUMN_END};
    struct table *table = table_new(columns);

    printf("%s: %s\n", scenario_of(verdict), text_at(verdict, "verdict"));
    wrap_put(stdout, text_at(verdict, "summary"), 0, 0);
    print_decided(checks);

    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        char names[NUMBERS_LEN];
        if (is_duplicate(c)) {
            continue;
        }
        write_names(checks, c, names);
        table_row(table);
        table_cell(table, "%s", text_at(c, "verdict"));
        table_cell(table, "%s", names);
        add_observed(table, c);
    }
    table_end(&table);

    print_numbers(verdict, "timings");
    print_numbers(verdict, "devices");
    print_numbers(verdict, "agents");
    print_numbers(verdict, "calls");
    print_numbers(verdict, "ledger");
    print_clients(verdict);
    print_programs(verdict);

    char run[WORKDIR_PATH_MAX], report[WORKDIR_PATH_MAX];
    printf("run        %s\nreport     %s\n", path(verdict, "run", run),
           path(verdict, "report", report));
}

void judge_print_brief(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    char report[WORKDIR_PATH_MAX], line[NUMBERS_LEN];
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        if (!is_uncounted(c) && !is_pass(c)) {
            print_check(stdout, c);
        }
    }
    print_decided(checks);
    print_clients(verdict);
    print_programs(verdict);

    printf("\nreport %s\n\n", path(verdict, "report", report));
    wrap_put(stdout, text_at(verdict, "summary"), 0, 0);
    puts(tally(verdict, line));
}
