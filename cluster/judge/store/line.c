#include "cluster/judge/store/line.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define TIME_US_MAX (INT64_C(1) << 53) /* 285 years; the limit for wall-clock times too */

static const char *word(const json_t *o, const char *key)
{
    const char *text = json_string_value(json_object_get(o, key));
    return text != NULL ? text : "";
}

static int64_t number(const json_t *o, const char *key)
{
    return json_integer_value(json_object_get(o, key));
}

/* Whether the value is in the range of a real clock. */
static bool is_time(int64_t us)
{
    return us >= 0 && us <= TIME_US_MAX;
}

/* Whether `text` begins with the pattern `form`, in which 0 matches a digit and T matches a T or a
 * space. */
static bool has_form(const char *text, const char *form)
{
    for (; *form != '\0'; form++, text++) {
        bool fits = *text == *form;
        if (*form == '0') {
            fits = *text >= '0' && *text <= '9';
        } else if (*form == 'T') {
            fits = *text == 'T' || *text == ' ';
        }

        if (!fits) {
            return false;
        }
    }
    return true;
}

enum err line_wall(const char *text, int64_t *ret_wall_us)
{
    static const char form[] = "0000-00-00T00:00:00";
    struct tm tm = {0};
    if (!has_form(text, form) || sscanf(text, "%4d-%2d-%2d%*c%2d:%2d:%2d", &tm.tm_year, &tm.tm_mon,
                                        &tm.tm_mday, &tm.tm_hour, &tm.tm_min, &tm.tm_sec) != 6) {
        return ERR_INVALID;
    }

    tm.tm_year -= 1900;
    tm.tm_mon -= 1;
    struct tm real = tm;
    /* timegm normalizes a date such as 31 February, so a changed field means invalid input. */
    int64_t seconds = timegm(&real);
    if (tm.tm_year < 0 || real.tm_mon != tm.tm_mon || real.tm_mday != tm.tm_mday ||
        real.tm_hour != tm.tm_hour || real.tm_min != tm.tm_min || real.tm_sec != tm.tm_sec) {
        return ERR_INVALID;
    }

    int64_t us = 0;
    int64_t unit = 100000;
    const char *rest = text + sizeof form - 1;
    if (*rest == '.') {
        for (const char *c = rest + 1; *c >= '0' && *c <= '9'; c++, unit /= 10) {
            us += (*c - '0') * unit;
        }
    }

    *ret_wall_us = seconds * 1000000 + us;
    return ERR_OK;
}

struct device_id line_device(const struct topology *topology, const char *name)
{
    if (name[0] == '\0') {
        return (struct device_id){0};
    }
    return topology_device_named(topology, name);
}

struct proc_id line_proc(const struct topology *topology, const char *name)
{
    struct proc_id proc = topology_proc_named(topology, name);
    if (!proc_id_some(proc) && strcmp(name, "guest") == 0) {
        proc.v = PROCS_MAX + 1;
    }
    return proc;
}

enum reason line_reason(const char *text)
{
    for (unsigned i = 0; i < REASON_COUNT; i++) {
        if (strcmp(reason_text((enum reason)i), text) == 0) {
            return (enum reason)i;
        }
    }
    return REASON_NONE;
}

static enum err event_of(const struct topology *topology, const json_t *o, struct event *e)
{
    if (!json_is_integer(json_object_get(o, "at_us"))) {
        return ERR_INVALID;
    }

    e->at.us = number(o, "at_us");
#define NUMBER(column, member, type, always) e->member = (type)number(o, #column);

#define WORD(column, member, noun) LINE_READ_##noun(topology, word(o, #column), e->member);
    EVENT_COLUMNS(NUMBER, WORD)

    if (e->kind == EVENT_NONE || !proc_id_some(e->proc)) {
        return ERR_UNKNOWN;
    }
    /* An event of an earlier life may name what has since left the topology. */
    if ((word(o, "device")[0] != '\0' && !device_id_some(e->device)) ||
        (word(o, "peer")[0] != '\0' && !proc_id_some(e->peer))) {
        return ERR_UNKNOWN;
    }
    if (!is_time(e->at.us)) {
        return ERR_INVALID;
    }
    return line_wall(word(o, "at"), &e->wall_us);
}

enum err line_event(const struct topology *topology, const char *text, size_t n,
                    struct event *ret_event)
{
    struct event e = {0};
    json_t *o = json_loadb(text, n, 0, NULL);
    if (!json_is_object(o)) {
        json_decref(o);
        return ERR_TRUNCATED;
    }

    enum err err = event_of(topology, o, &e);
    json_decref(o);
    if (err == ERR_OK) {
        *ret_event = e;
    }
    return err;
}

static enum err leg_of(const struct topology *topology, const json_t *o, struct history_leg *leg)
{
    const json_t *media = json_object_get(o, "media");
    leg->device = line_device(topology, word(o, "device"));
    if (!device_id_some(leg->device)) {
        return ERR_UNKNOWN;
    }
    if (!json_is_integer(json_object_get(o, "begin_us"))) {
        return ERR_INVALID;
    }

    leg->agent.v = (uint32_t)number(o, "agent");
    leg->call.v = strtoull(word(o, "call"), NULL, 16);
    leg->moved_from.v = strtoull(word(o, "moved_from"), NULL, 16);
    leg->incoming = strcmp(word(o, "direction"), "in") == 0;
    leg->preserved = json_is_true(json_object_get(o, "preserved"));
    leg->transferred = json_is_true(json_object_get(o, "transferred"));
    leg->open = json_is_true(json_object_get(o, "open"));
    snprintf(leg->number, sizeof leg->number, "%s", word(o, "number"));
    snprintf(leg->from, sizeof leg->from, "%s", word(o, "from"));
    snprintf(leg->to, sizeof leg->to, "%s", word(o, "to"));
    snprintf(leg->wrapup, sizeof leg->wrapup, "%s", word(o, "wrapup"));

    leg->life.v = (uint64_t)number(o, "incarnation");
    leg->seq = (uint64_t)number(o, "seq");
    err_ignore(line_wall(word(o, "begin"), &leg->wall_us),
               "wall_us stays 0, and the times of the leg are not shifted");
    leg->begin_us = number(o, "begin_us");
    leg->answer_us = number(o, "answer_us");
    leg->end_us = number(o, "end_us");
    leg->held_us = number(o, "held_us");
    leg->reason = line_reason(word(o, "reason"));

    leg->received = (uint64_t)number(media, "received");
    int64_t gap_ms = number(media, "gap_ms");
    if (!is_time(leg->begin_us) || !is_time(leg->answer_us) || !is_time(leg->end_us) ||
        !is_time(leg->held_us) || !is_time(gap_ms) || gap_ms > TIME_US_MAX / 1000) {
        return ERR_INVALID;
    }

    leg->gap_us = gap_ms * 1000;
    return ERR_OK;
}

enum err line_leg(const struct topology *topology, const char *text, size_t n,
                  struct history_leg *ret_leg)
{
    struct history_leg leg = {0};
    json_t *o = json_loadb(text, n, 0, NULL);
    if (!json_is_object(o)) {
        json_decref(o);
        return ERR_TRUNCATED;
    }

    enum err err = leg_of(topology, o, &leg);
    json_decref(o);
    if (err == ERR_OK) {
        *ret_leg = leg;
    }
    return err;
}
