#include "cluster/lab/host/machine/clock_drift.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"
#include "node/runtime/os/whole_file.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define UNKNOWN_US  (INT64_MAX / 4)
#define JUMP_MIN_US INT64_C(1000000) /* a shorter jump only widens the margin */

/* -- The line. -- */

static int64_t here_us(const struct clock_drift_point *p)
{
    return p->there_us + p->shift_us;
}

static int64_t shift_between(const struct clock_drift_point *a, const struct clock_drift_point *b,
                             int64_t there_us)
{
    if (there_us >= b->there_us) {
        return b->shift_us;
    }

    const double share = (double)(there_us - a->there_us) / (double)(b->there_us - a->there_us);
    return a->shift_us + (int64_t)(share * (double)(b->shift_us - a->shift_us));
}

int64_t clock_drift_shift_us(const struct clock_drift *d, int64_t boot_us, int64_t there_us,
                             int64_t otherwise_us)
{
    const struct clock_drift_point *later = NULL;
    for (uint32_t i = d->n; i > 0; i--) {
        const struct clock_drift_point *p = &d->points[i - 1];
        if (p->boot_us != boot_us) {
            continue;
        }
        if (p->there_us <= there_us) {
            return later != NULL ? shift_between(p, later, there_us) : p->shift_us;
        }
        later = p;
    }
    return later != NULL ? later->shift_us : otherwise_us;
}

static void drop_straightest(struct clock_drift *d)
{
    struct clock_drift_point *best = d->points;
    int64_t least_us = INT64_MAX;
    for (struct clock_drift_point *p = d->points + 1;
         p < d->points + d->n - CLOCK_DRIFT_POINTS_KEPT; p++) {
        if (p[-1].boot_us != p[1].boot_us) {
            continue;
        }

        const int64_t bend_us = llabs(p->shift_us - shift_between(p - 1, p + 1, p->there_us));
        if (bend_us < least_us) {
            least_us = bend_us;
            best = p;
        }
    }

    d->n--;
    memmove(best, best + 1, (size_t)(d->points + d->n - best) * sizeof *best);
}

static void append(struct clock_drift *d, struct clock_drift_point p)
{
    if (d->n == CLOCK_DRIFT_POINTS_MAX) {
        drop_straightest(d);
    }
    d->points[d->n++] = p;
}

/* -- Measurements. -- */

/* How far the shift of a measurement may be off at a later time. */
static int64_t error_at(const struct clock_drift_measurement *m, int64_t there_us)
{
    return m->error_us + margin_drift_us(there_us - m->at.there_us);
}

/* Draw the line on to `there_us`, where it has the shift of `m`. Half way between two points, a
 * clock can have strayed from the line for half of the time. */
static void extend(struct clock_drift *d, const struct clock_drift_measurement *m, int64_t there_us)
{
    const struct clock_drift_point from = d->points[d->n - 1];
    const struct clock_drift_point to = {m->at.boot_us, there_us,
                                         max(m->at.shift_us, here_us(&from) - there_us)};
    const int64_t ends_us = max(error_at(&d->last, from.there_us), error_at(m, there_us));

    margin_raise(&d->margin, here_us(&from), here_us(&to),
                 ends_us + margin_drift_us(there_us - from.there_us) / 2);
    append(d, to);
    d->last = *m;
}

static void begin_boot(struct clock_drift *d, const struct clock_drift_measurement *m,
                       int64_t ahead_us)
{
    /* The boot before may have lasted until now. */
    const int64_t now_us = here_us(&m->at);
    if (d->n > 0 && here_us(&d->points[d->n - 1]) < now_us) {
        margin_raise(&d->margin, here_us(&d->points[d->n - 1]), now_us,
                     error_at(&d->last, now_us - d->last.at.shift_us));
    }

    append(d, m->at);
    d->last = *m;
    extend(d, m, m->at.there_us + ahead_us);
}

/* Narrow `m` by what the last measurement still says, and give it the shift nearest to the last.
 * false: they contradict each other, because one clock stopped for a while; `m` is unchanged. */
static bool reconcile(const struct clock_drift_measurement *last, struct clock_drift_measurement *m)
{
    const int64_t aged_us = error_at(last, m->at.there_us);
    const int64_t low_us = max(m->at.shift_us - m->error_us, last->at.shift_us - aged_us);
    const int64_t high_us = min(m->at.shift_us + m->error_us, last->at.shift_us + aged_us);
    if (low_us > high_us) {
        return false;
    }

    m->at.shift_us = min(max(last->at.shift_us, low_us), high_us);
    m->error_us = max(m->at.shift_us - low_us, high_us - m->at.shift_us);
    return true;
}

static void settle(struct clock_drift *d, struct clock_drift_measurement m, int64_t ahead_us)
{
    if (d->n == 0 || m.at.boot_us != d->last.at.boot_us) {
        begin_boot(d, &m, ahead_us);
        return;
    }

    const struct clock_drift_measurement before = d->last;
    const int64_t settled_us = d->points[d->n - 1].there_us;
    if (m.at.there_us + ahead_us <= settled_us) {
        return; /* another command has measured since */
    }

    const bool jumped = !reconcile(&before, &m);
    if (m.at.there_us > settled_us + ahead_us) {
        extend(d, &m, m.at.there_us); /* the wide margin of a long gap ends here */
    }
    extend(d, &m, m.at.there_us + ahead_us);

    if (jumped) {
        const int64_t jump_us = llabs(m.at.shift_us - before.at.shift_us);
        margin_raise(&d->margin, here_us(&before.at), here_us(&d->points[d->n - 1]),
                     jump_us + m.error_us + error_at(&before, m.at.there_us + ahead_us));
    }
}

/* Within one boot, the shift changes only by drift, unless one of the two clocks stood still. */
static void note_jump(struct clock_drift *d, const struct clock_drift_measurement *m)
{
    const struct clock_drift_measurement *before = &d->answered;
    if (m->boot_id == 0 || m->boot_id != before->boot_id) {
        return;
    }

    const int64_t lost_us = m->at.shift_us - before->at.shift_us;
    const int64_t passed_us = m->at.there_us - before->at.there_us;
    const int64_t error_us = before->error_us + m->error_us + margin_drift_us(llabs(passed_us));
    if (llabs(lost_us) < error_us + JUMP_MIN_US) {
        return;
    }

    struct run_clock_jump *jump = &d->jump;
    if (jump->lost_us == 0) {
        jump->from_us = here_us(&before->at);
    }
    if (llabs(lost_us) > llabs(jump->lost_us)) {
        jump->lost_us = lost_us;
    }

    /* Times are right again from the last point on, once the machine's clock has reached it. */
    const struct clock_drift_point *last = &d->points[d->n - 1];
    jump->until_us = last->there_us + max(last->shift_us, m->at.shift_us);
    jump->went_back = jump->went_back || passed_us < 0;
}

void clock_drift_add(struct clock_drift *d, struct clock_drift_measurement m, int64_t ahead_us)
{
    settle(d, m, ahead_us);
    note_jump(d, &m);
    d->answered = m;
}

void clock_drift_hold(struct clock_drift *d, int64_t now_us, int64_t wall_us, int64_t ahead_us)
{
    ASSERT(d->n > 0);

    struct clock_drift_measurement m = {
        .at = d->last.at, .error_us = UNKNOWN_US, .wall_us = wall_us};
    m.at.there_us = now_us - m.at.shift_us;
    settle(d, m, ahead_us);
}

int64_t clock_drift_age_us(const struct clock_drift *d, int64_t now_us, int64_t wall_us)
{
    return max(now_us - here_us(&d->last.at), wall_us - d->last.wall_us);
}

/* -- The file. -- */

static struct clock_drift_point point_of(const json_t *list)
{
    return (struct clock_drift_point){json_integer_value(json_array_get(list, 0)),
                                      json_integer_value(json_array_get(list, 1)),
                                      json_integer_value(json_array_get(list, 2))};
}

static json_t *point_json(const struct clock_drift_point *p)
{
    return json_pack("[I, I, I]", (json_int_t)p->boot_us, (json_int_t)p->there_us,
                     (json_int_t)p->shift_us);
}

static struct clock_drift_measurement measurement_of(const json_t *o)
{
    return (struct clock_drift_measurement){point_of(json_object_get(o, "last")),
                                            json_integer_value(json_object_get(o, "error_us")),
                                            json_integer_value(json_object_get(o, "wall_us")),
                                            json_integer_value(json_object_get(o, "boot_id"))};
}

static json_t *measurement_json(const struct clock_drift_measurement *m)
{
    return json_pack("{s:o, s:I, s:I, s:I}", "last", point_json(&m->at), "error_us",
                     (json_int_t)m->error_us, "wall_us", (json_int_t)m->wall_us, "boot_id",
                     (json_int_t)m->boot_id);
}

void clock_drift_read(const char *path, struct clock_drift *ret)
{
    json_t *o = json_load_file(path, 0, NULL);
    const json_t *points = json_object_get(o, "points");

    memset(ret, 0, sizeof *ret);
    ret->last = measurement_of(o);
    ret->answered = measurement_of(json_object_get(o, "answered"));
    ret->jump = run_clock_jump_parse(json_text_at(o, "jump"));
    run_clock_margin_parse(json_text_at(o, "margin"), &ret->margin);

    for (; ret->n < json_array_size(points) && ret->n < CLOCK_DRIFT_POINTS_MAX; ret->n++) {
        ret->points[ret->n] = point_of(json_array_get(points, ret->n));
    }
    json_decref(o);
}

enum err clock_drift_write(const char *path, const struct clock_drift *d)
{
    char jump[RUNFILE_META_LEN], margin[RUNFILE_META_LEN];
    json_t *points = json_array();
    for (uint32_t i = 0; i < d->n; i++) {
        json_array_append_new(points, point_json(&d->points[i]));
    }

    json_t *o = measurement_json(&d->last);
    json_object_set_new(o, "answered", measurement_json(&d->answered));
    json_object_set_new(o, "jump", json_string(run_clock_jump_text(&d->jump, jump)));
    json_object_set_new(o, "margin", json_string(run_clock_margin_text(&d->margin, margin)));
    json_object_set_new(o, "points", points);

    char *text = json_dumps(o, JSON_COMPACT);
    json_decref(o);
    memory_need(text != NULL);

    const enum err err = whole_file_write(path, text, strlen(text), 0600);
    free(text);
    return err;
}
