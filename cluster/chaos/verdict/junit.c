#include "cluster/chaos/verdict/junit.h"

#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/program/user_output.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/web/page/page.h"

#include <stdlib.h>
#include <string.h>

#define HEAD      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"rehome\">\n"
#define SEEDS_MAX 10 /* failed seeds of a range that are listed */

enum end { PASSED, FAILURE, ERROR, SKIPPED, ENDS };

static enum end end_of(const json_t *check)
{
    if (strcmp(json_text_at(check, "verdict"), "pass") == 0) {
        return PASSED;
    }
    if (strcmp(json_text_at(check, "verdict"), "fail") == 0) {
        return FAILURE;
    }
    return json_is_true(json_object_get(check, "decides")) ? ERROR : SKIPPED;
}

static void put_name(FILE *f, const json_t *verdict, bool with_seed)
{
    const char *scenario = json_text_at(verdict, "scenario");
    page_text(f, scenario[0] != '\0' ? scenario : "run");
    if (with_seed) {
        fprintf(f, ".seed-%lld", (long long)json_integer_value(json_object_get(verdict, "seed")));
    }
}

/* The ending as the terminal shows it, or only one of its reasons. It does not name the report,
 * because a campaign removes the runs that pass. */
static void put_ending(FILE *f, const json_t *verdict, const json_t *reason_or_null)
{
    char *lines = NULL, *rest = NULL;
    size_t length = 0;
    FILE *out = memory_text(&lines, &length);
    if (reason_or_null != NULL) {
        judge_print_reason(out, verdict, reason_or_null);
    } else {
        judge_print_sentences(out, verdict);
    }
    memory_text_end(out);

    for (char *line = strtok_r(lines, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        user_output_clean(line); /* a path may have bytes that XML cannot hold */
        page_text(f, line);
        fputc('\n', f);
    }
    free(lines);
}

static const json_t *reason_of(const json_t *verdict, size_t index)
{
    const json_t *reasons = json_object_get(json_object_get(verdict, "ending"), "reasons");
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        const json_t *reason = json_array_get(reasons, i);
        if (json_integer_value(json_object_get(reason, "index")) == (json_int_t)index) {
            return reason;
        }
    }
    return NULL;
}

/* Jenkins shows the attribute, and GitLab only the element's text, so neither is empty. */
static void put_reason(FILE *f, const char *element, const char *message, const json_t *verdict,
                       const json_t *reason_or_null)
{
    fprintf(f, "<%s message=\"", element);
    page_text(f, message);
    fputs("\">", f);

    if (reason_or_null != NULL) {
        put_ending(f, verdict, reason_or_null);
    } else {
        page_text(f, message);
    }
    fprintf(f, "</%s>", element);
}

/* CI servers track a test by its name, so the name includes the seed only in a campaign. */
static void put_case(FILE *f, const json_t *verdict, size_t index, bool campaign)
{
    static const char *const elements[ENDS] = {"", "failure", "error", "skipped"};
    const json_t *check = json_array_get(json_object_get(verdict, "checks"), index);

    fputs("    <testcase classname=\"", f);
    put_name(f, verdict, campaign);
    fputs("\" name=\"", f);
    page_text(f, json_text_at(check, "id"));
    fputs(": ", f);
    page_text(f, json_text_at(check, "title"));
    fputs("\">", f);

    if (end_of(check) != PASSED) {
        put_reason(f, elements[end_of(check)], json_text_at(check, "observed"), verdict,
                   reason_of(verdict, index));
    }
    fputs("<system-out>", f);
    page_text(f, json_text_at(check, "observed"));
    if (json_text_at(check, "cases_text")[0] != '\0') {
        fputs(" [", f);
        page_text(f, json_text_at(check, "cases_text"));
        fputs("]", f);
    }
    fputs("</system-out></testcase>\n", f);
}

static void put_unfinished(FILE *f, const char *why)
{
    fputs("  <testsuite name=\"rehome\" tests=\"1\" failures=\"0\" errors=\"1\" skipped=\"0\">\n"
          "    <testcase classname=\"rehome\" name=\"every run reaches its verdict\">",
          f);
    put_reason(f, "error", why, NULL, NULL);
    fputs("</testcase>\n  </testsuite>\n", f);
}

static void put_suite(FILE *f, const json_t *verdict, bool campaign)
{
    const json_t *checks = json_object_get(verdict, "checks");
    size_t ends[ENDS] = {0};
    for (size_t i = 0; i < json_array_size(checks); i++) {
        ends[end_of(json_array_get(checks, i))]++;
    }

    fputs("  <testsuite name=\"", f);
    put_name(f, verdict, true);
    fprintf(f, "\" tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\" time=\"%.3f\">\n",
            json_array_size(checks), ends[FAILURE], ends[ERROR], ends[SKIPPED],
            json_number_value(json_object_get(verdict, "duration_ms")) / 1000);

    for (size_t i = 0; i < json_array_size(checks); i++) {
        put_case(f, verdict, i, campaign);
    }

    fputs("    <system-out>", f);
    put_ending(f, verdict, NULL);
    fputs("</system-out>\n  </testsuite>\n", f);
}

int junit_write(const char *path_or_null, const struct junit *j)
{
    struct out_file file;
    if (path_or_null == NULL) {
        return OUTCOME_DONE;
    }

    FILE *f = out_file_begin(&file);
    fputs(HEAD, f);
    if (json_is_object(j->verdicts)) {
        put_suite(f, j->verdicts, j->campaign);
    }
    for (size_t i = 0; i < json_array_size(j->verdicts); i++) {
        put_suite(f, json_array_get(j->verdicts, i), j->campaign);
    }
    if (j->unfinished != NULL) {
        put_unfinished(f, j->unfinished);
    }
    fputs("</testsuites>\n", f);

    return out_file_end(&file, path_or_null);
}

/* -- A range of `rehome sim`. -- */

static long long number_at(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

static void put_clean(FILE *f, const json_t *object, const char *key)
{
    char *text = strdup(json_text_at(object, key));
    memory_need(text != NULL);
    user_output_clean(text);
    page_text(f, text);
    free(text);
}

static void put_failed_seeds(FILE *f, const json_t *range)
{
    const json_t *failures = json_object_get(range, "failures");
    const json_t *voids = json_object_get(range, "void");
    fprintf(f, "<failure message=\"%zu of %lld seeds failed\">", json_array_size(failures),
            number_at(range, "done"));

    for (size_t i = 0; i < json_array_size(failures) && i < SEEDS_MAX; i++) {
        const json_t *failure = json_array_get(failures, i);
        fprintf(f, "seed %lld: ", number_at(failure, "seed"));
        put_clean(f, failure, "check");
        fputs(": ", f);
        put_clean(f, failure, "observed");
        fputs("\n  again:  ", f);
        put_clean(f, failure, "rerun");
        fputc('\n', f);
    }
    for (size_t i = 0; i < json_array_size(voids); i++) {
        fputs("void: too few ", f);
        put_clean(f, json_array_get(voids, i), "what");
        fputc('\n', f);
    }
    fputs("</failure>", f);
}

static void begin_case(FILE *f, const char *suite, const char *name)
{
    fputs("    <testcase classname=\"", f);
    page_text(f, suite);
    fprintf(f, "\" name=\"%s\">", name);
}

int junit_write_range(const char *path_or_null, const char *name, const json_t *range, int code)
{
    const long long done = number_at(range, "done");
    const long long left = number_at(range, "seeds") - done;
    struct out_file file;
    if (path_or_null == NULL) {
        return OUTCOME_DONE;
    }

    FILE *f = out_file_begin(&file);
    fputs(HEAD "  <testsuite name=\"", f);
    page_text(f, name);
    fprintf(f, "\" tests=\"%d\" failures=\"%d\" errors=\"%d\" skipped=\"%d\" time=\"%.3f\">\n",
            left > 0 ? 2 : 1, code == OUTCOME_NO, code == OUTCOME_INCONCLUSIVE, left > 0,
            json_number_value(json_object_get(range, "wall_s")));

    begin_case(f, name, "no seed fails");
    if (code == OUTCOME_NO) {
        put_failed_seeds(f, range);
    } else if (code == OUTCOME_INCONCLUSIVE) {
        put_reason(f, "error", "The seeds could not be judged. The output says why.", NULL, NULL);
    }
    fprintf(f, "<system-out>Seeds played: %lld, from %lld on.</system-out></testcase>\n", done,
            number_at(range, "first"));

    if (left > 0) {
        begin_case(f, name, "every seed is played");
        put_reason(f, "skipped", "The time of --stop-after is over.", NULL, NULL);
        fputs("</testcase>\n", f);
    }
    fputs("  </testsuite>\n</testsuites>\n", f);
    return out_file_end(&file, path_or_null);
}
