#include "tests/unit/support/good_report.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/recording_judge.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HTML_MAX (1 << 20)

char good_report_dir[GOOD_PATH];
json_t *good_report_json;

enum verdict good_report_judge(const struct runfile_scenario *scenario)
{
    char *dir = good_report_dir;
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    good_run_finish();
    good_files_folder(dir);
    good_files_database(dir);
    good_files_write(dir, 0, INT64_MAX);

    assert_int_equal(recording_collect(dir, dir, &good_topology, scenario), ERR_OK);
    /* A running cluster is collected repeatedly; the second call must add nothing. */
    assert_int_equal(recording_collect(dir, dir, &good_topology, scenario), ERR_OK);
    assert_int_equal(recording_judge(dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
                     ERR_OK);
    return verdict;
}

void good_report_end(void)
{
    json_decref(good_report_json);
    history_free(&good);
    good_files_remove(good_report_dir);
}

char *good_report_html(void)
{
    char path[GOOD_PATH + 32];
    snprintf(path, sizeof path, "%s/report.html", good_report_dir);
    FILE *f = fopen(path, "r");
    assert_non_null(f);

    char *text = calloc(1, HTML_MAX);
    assert_non_null(text);
    assert_true(fread(text, 1, HTML_MAX - 1, f) > 0);
    fclose(f);
    return text;
}

int64_t good_report_number(const char *group, const char *key)
{
    const json_t *value = json_object_get(json_object_get(good_report_json, group), key);
    assert_true(json_is_integer(value));
    return json_integer_value(value);
}

const char *good_report_check(const char *id)
{
    const json_t *checks = json_object_get(good_report_json, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        if (strcmp(json_text_at(check, "id"), id) == 0) {
            return json_text_at(check, "verdict");
        }
    }
    return "";
}
