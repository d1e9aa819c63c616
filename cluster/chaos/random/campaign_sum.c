#include "cluster/chaos/random/campaign_sum.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/percentile.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <string.h>

#define NEVER INT64_MAX

/* The faults of one kind, over all seeds. */
struct kind {
    uint32_t made, noticed;
    int64_t *recovery_ms; /* one for each noticed fault: one whose recovery took time */
    int64_t worst_ms, worst_seed;
};

static long long number(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

static void add_faults(struct kind *k, const char *word, const json_t *verdict)
{
    const json_t *faults = json_object_get(verdict, "faults");
    for (size_t i = 0; i < json_array_size(faults); i++) {
        const json_t *fault = json_array_get(faults, i);
        const char *kind = json_string_value(json_object_get(fault, "fault"));
        const json_t *steady = json_object_get(json_object_get(fault, "timings"), "steady_ms");
        const int64_t ms = json_is_integer(steady) ? json_integer_value(steady) : NEVER;
        if (kind == NULL || strcmp(kind, word) != 0) {
            continue;
        }

        k->made++;
        k->recovery_ms = memory_append(k->recovery_ms, &k->noticed, &ms, ms > 0, sizeof ms);
        if (ms >= k->worst_ms) {
            k->worst_ms = ms;
            k->worst_seed = number(verdict, "seed");
        }
    }
}

/* A percentile of the sorted recovery times; null if there are none, or if it is NEVER. */
static json_t *time_json(const struct kind *k, unsigned percent)
{
    if (k->noticed == 0) {
        return json_null();
    }

    const int64_t ms = percentile_of(k->recovery_ms, k->noticed, percent);
    return ms != NEVER ? json_integer(ms) : json_null();
}

static json_t *kinds_json(const json_t *verdicts)
{
    json_t *o = json_object();
    for (enum fault_kind kind = FAULT_NONE + 1; kind < FAULT_COUNT; kind++) {
        struct kind *k = &(struct kind){0};
        for (size_t i = 0; i < json_array_size(verdicts); i++) {
            add_faults(k, fault_word(kind), json_array_get(verdicts, i));
        }
        percentile_sort(k->recovery_ms, k->noticed);

        if (k->made > 0) {
            json_object_set_new(
                o, fault_word(kind),
                json_pack("{s:i, s:i, s:o, s:o, s:o}", "made", (int)k->made, "felt",
                          (int)k->noticed, "median_ms", time_json(k, 50), "worst_ms",
                          time_json(k, 100), "worst_seed",
                          k->noticed > 0 ? json_integer(k->worst_seed) : json_null()));
        }
        free(k->recovery_ms);
    }
    return o;
}

/* A seed that did not pass, with the first check that decided its verdict. */
static json_t *failure_json(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    const json_t *check = NULL;
    for (size_t i = 0; i < json_array_size(checks) && check == NULL; i++) {
        if (json_is_true(json_object_get(json_array_get(checks, i), "decides"))) {
            check = json_array_get(checks, i);
        }
    }

    return json_pack("{s:O?, s:O?, s:O?, s:O?, s:O?, s:O*}", "seed",
                     json_object_get(verdict, "seed"), "verdict",
                     json_object_get(verdict, "verdict"), "check", json_object_get(check, "id"),
                     "observed", json_object_get(check, "observed"), "run",
                     json_object_get(verdict, "run"), "reason", judge_print_first_reason(verdict));
}

static void time_cell(struct table *table, const json_t *row, const char *key)
{
    if (json_is_null(json_object_get(row, key))) {
        table_cell(table, "%s", number(row, "felt") > 0 ? "never" : "-");
    } else {
        table_cell(table, "%lld ms", number(row, key));
    }
}

static void print(const struct campaign *c, const json_t *sum)
{
    static const enum column columns[] = {COLUMN_HOW,   COLUMN_MADE, COLUMN_FELT, COLUMN_MEDIAN,
                                          COLUMN_WORST, COLUMN_SEED, COLUMN_END};
    const json_t *failures = json_object_get(sum, "failures");

    struct table *table = table_new(columns);
    const char *word = NULL;
    json_t *row = NULL;

    json_object_foreach(json_object_get(sum, "kinds"), word, row)
    {
        table_row(table);
        table_cell(table, "%s", word);
        table_cell(table, "%lld", number(row, "made"));
        table_cell(table, "%lld", number(row, "felt"));
        time_cell(table, row, "median_ms");
        time_cell(table, row, "worst_ms");
        table_number(table, number(row, "felt") > 0, (uint64_t)number(row, "worst_seed"));
    }
    table_end(&table);

    for (size_t i = 0; i < json_array_size(failures); i++) {
        row = json_array_get(failures, i);

        /* The verdict of an earlier release has no reason. */
        const json_t *reason = json_object_get(row, "reason");
        const char *text =
            reason != NULL ? json_text_at(reason, "text") : json_text_at(row, "observed");
        const int at = printf("seed %lld: %s:", number(row, "seed"),
                              json_text_at(reason != NULL ? reason : row, "check"));
        wrap_put(stdout, text, 2, at);
        printf("  %s/seed-%lld/report.html\n", c->folder, number(row, "seed"));
    }

    printf("campaign: %s, %lld of %" PRIu64 " seeds passed, %lld %s",
           json_string_value(json_object_get(sum, "verdict")), number(sum, "passed"), c->n,
           number(sum, "faults"), plural_of((uint64_t)number(sum, "faults"), "fault", "faults"));

    const long long earlier = number(sum, "done") - number(sum, "played");
    if (earlier > 0) {
        printf("; %lld played earlier", earlier);
    }
    putchar('\n');
}

static const char *verdict_text(int code)
{
    switch (code) {
    case OUTCOME_DONE:
        return "pass";
    case OUTCOME_NO:
        return "fail";
    case OUTCOME_TIMEOUT:
        return "unfinished";
    default:
        return "inconclusive";
    }
}

int campaign_sum_print(const struct campaign *c, const json_t *verdicts, bool json)
{
    const size_t done = json_array_size(verdicts);
    json_t *failures = json_array();
    size_t faults = 0;
    int code = done < c->n ? OUTCOME_TIMEOUT : OUTCOME_DONE;

    for (size_t i = 0; i < done; i++) {
        const json_t *verdict = json_array_get(verdicts, i);
        faults += json_array_size(json_object_get(verdict, "faults"));
        if (judge_outcome(verdict) != OUTCOME_DONE) {
            json_array_append_new(failures, failure_json(verdict));
            if (code != OUTCOME_NO) {
                code = judge_outcome(verdict);
            }
        }
    }

    json_t *sum =
        json_pack("{s:i, s:s, s:o, s:I, s:I, s:I, s:I, s:I, s:o, s:o}", "schema", 1, "verdict",
                  verdict_text(code), "folder", json_text_of(c->folder), "first",
                  (json_int_t)c->first, "seeds", (json_int_t)c->n, "done", (json_int_t)done,
                  "passed", (json_int_t)(done - json_array_size(failures)), "faults",
                  (json_int_t)faults, "kinds", kinds_json(verdicts), "failures", failures);
    json_object_set_new(sum, "build", json_string(c->build));
    json_object_set_new(sum, "played", json_integer((json_int_t)c->played));
    json_object_set_new(sum, "other_build", json_integer(0)); /* scripts may still ask */

    if (json) {
        table_json(sum);
    } else {
        print(c, sum);
        json_decref(sum);
    }

    if (done < c->n) {
        fflush(stdout);
        outcome_progress("%zu of %" PRIu64
                         " seeds are done; the same command goes on with the rest",
                         done, c->n);
    }
    return code;
}
