#include "cluster/judge/store/run_programs.h"

#include "cluster/judge/text/page_time.h"

#include <stdio.h>

#define TIME_MAX (INT64_C(1) << 52) /* over a century; keeps the arithmetic of charts in range */

static const char *text_of(const json_t *value)
{
    return json_is_string(value) ? json_string_value(value) : "";
}

static int64_t time_of(const json_t *value)
{
    const int64_t us = json_integer_value(value);
    return us >= 0 && us <= TIME_MAX ? us : 0;
}

bool run_programs_at(const json_t *stored, const char *list, size_t nth, struct program *ret)
{
    const json_t *o = json_array_get(json_object_get(stored, list), nth);
    const json_t *code = json_object_get(o, "exit");

    *ret = (struct program){.command = text_of(json_object_get(o, "command")),
                            .began_us = time_of(json_object_get(o, "began_us")),
                            .ended_us = time_of(json_object_get(o, "ended_us")),
                            .exit = json_is_integer(code) ? (int)json_integer_value(code) : -1,
                            .stopped = json_is_true(json_object_get(o, "stopped")),
                            .lines_n = (uint64_t)json_integer_value(json_object_get(o, "lines_n")),
                            .lines = json_object_get(o, "lines")};
    return o != NULL;
}

struct program_line run_programs_line(const struct program *p, size_t nth)
{
    const json_t *line = json_array_get(p->lines, nth);
    return (struct program_line){time_of(json_array_get(line, 0)),
                                 text_of(json_array_get(line, 1))};
}

const char *run_programs_last_line(const struct program *p)
{
    return run_programs_line(p, json_array_size(p->lines) - 1).text;
}

bool run_programs_check(const json_t *stored, size_t nth, struct check_result *ret)
{
    struct program p;
    char took[PAGE_TIME_LEN];
    if (!run_programs_at(stored, "judges", nth, &p)) {
        return false;
    }

    *ret = (struct check_result){.must = true};
    snprintf(ret->id, sizeof ret->id, RUN_PROGRAMS_CHECK "%u", (unsigned)nth + 1);
    snprintf(ret->title, sizeof ret->title, "%s", p.command);

    const char *last = run_programs_last_line(&p);
    const char *colon = last[0] != '\0' ? ": " : "";
    if (p.stopped) {
        check_report(ret, VERDICT_FAIL, "stopped after %s%s%s",
                     page_time(p.ended_us - p.began_us, took), colon, last);
    } else {
        check_report(ret, check_pass_if(ret, p.exit == 0), "exit %d%s%s", p.exit, colon, last);
    }

    return true;
}

json_t *run_programs_json(const json_t *stored)
{
    json_t *list = json_array();
    struct program p;
    for (size_t i = 0; run_programs_at(stored, "with", i, &p); i++) {
        json_array_append_new(
            list, json_pack("{s:s, s:o, s:I, s:I, s:s}", "command", p.command, "exit",
                            p.stopped ? json_null() : json_integer(p.exit), "ran_ms",
                            (json_int_t)(p.ended_us - p.began_us) / 1000, "lines",
                            (json_int_t)p.lines_n, "last_line", run_programs_last_line(&p)));
    }
    return list;
}
