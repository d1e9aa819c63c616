#include "cluster/control/verdict/junit.h"

#include "cluster/control/host/out_file.h"
#include "cluster/control/terminal/outcome.h"
#include "cluster/page/page.h"

#include <string.h>

enum end { PASSED, FAILURE, ERROR, SKIPPED, ENDS };

static const char *text(const json_t *object, const char *key)
{
    const char *value = json_string_value(json_object_get(object, key));
    return value != NULL ? value : "";
}

static enum end end_of(const json_t *check)
{
    if (strcmp(text(check, "verdict"), "pass") == 0) {
        return PASSED;
    }
    if (strcmp(text(check, "verdict"), "fail") == 0) {
        return FAILURE;
    }
    return json_is_true(json_object_get(check, "decides")) ? ERROR : SKIPPED;
}

static void put_name(FILE *f, const json_t *verdict, bool with_seed)
{
    const char *scenario = text(verdict, "scenario");
    page_text(f, scenario[0] != '\0' ? scenario : "run");
    if (with_seed) {
        fprintf(f, ".seed-%lld", (long long)json_integer_value(json_object_get(verdict, "seed")));
    }
}

/* The reason is written twice: Jenkins shows the attribute, and GitLab the element's text. */
static void put_reason(FILE *f, const char *element, const char *reason)
{
    fprintf(f, "<%s message=\"", element);
    page_text(f, reason);
    fputs("\">", f);
    page_text(f, reason);
    fprintf(f, "</%s>", element);
}

/* CI servers track a test by its name, so the name includes the seed only in a campaign. */
static void put_case(FILE *f, const json_t *verdict, const json_t *check, bool campaign)
{
    static const char *const elements[ENDS] = {"", "failure", "error", "skipped"};
    fputs("    <testcase classname=\"", f);
    put_name(f, verdict, campaign);
    fputs("\" name=\"", f);
    page_text(f, text(check, "id"));
    fputs(": ", f);
    page_text(f, text(check, "title"));
    fputs("\">", f);

    if (end_of(check) != PASSED) {
        put_reason(f, elements[end_of(check)], text(check, "observed"));
    }
    fputs("<system-out>", f);
    page_text(f, text(check, "observed"));
    if (text(check, "cases_text")[0] != '\0') {
        fputs(" [", f);
        page_text(f, text(check, "cases_text"));
        fputs("]", f);
    }
    fputs("</system-out></testcase>\n", f);
}

static void put_unfinished(FILE *f, const char *why)
{
    fputs("  <testsuite name=\"rehome\" tests=\"1\" failures=\"0\" errors=\"1\" skipped=\"0\">\n"
          "    <testcase classname=\"rehome\" name=\"every run reaches its verdict\">",
          f);
    put_reason(f, "error", why);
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
        put_case(f, verdict, json_array_get(checks, i), campaign);
    }

    fputs("    <system-out>", f);
    page_text(f, text(verdict, "summary"));
    fputs("</system-out>\n  </testsuite>\n", f);
}

int junit_write(const char *path_or_null, const struct junit *j)
{
    struct out_file file;
    if (path_or_null == NULL) {
        return OUTCOME_DONE;
    }

    FILE *f = out_file_begin(&file);
    fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"rehome\">\n", f);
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
