#include "node/process/leg_log.h"

#include "node/base/minmax.h"

#include <string.h>

void leg_log_init(struct leg_log *l, struct leg_log_wait *waits)
{
    ASSERT(waits != NULL);
    *l = (struct leg_log){.waits = waits};
}

static void write_and_release(struct leg_log *l, struct leg_log_wait *w)
{
    ASSERT(w->used);
    w->used = false;
    l->written++;
    if (l->write != NULL) {
        l->write(l->context, &w->entry);
    }

    while (l->high > 0 && !l->waits[l->high - 1].used) {
        l->high--;
    }
}

static bool complete(const struct leg_log_wait *w)
{
    return w->entry.media_open == 0 && !w->wrapup;
}

static struct leg_log_wait *take_slot(struct leg_log *l)
{
    struct leg_log_wait *oldest = &l->waits[0];
    for (uint32_t i = 0; i < l->high; i++) {
        if (!l->waits[i].used) {
            return &l->waits[i];
        }
        if (l->waits[i].until.us < oldest->until.us) {
            oldest = &l->waits[i];
        }
    }

    if (l->high < LEG_LOG_MAX) {
        l->waits[l->high].used = false;
        return &l->waits[l->high++];
    }

    write_and_release(l, oldest);
    l->high = max(l->high, (uint32_t)(oldest - l->waits) + 1);
    return oldest;
}

void leg_log_add(struct leg_log *l, const struct leg_entry *entry, struct instant until,
                 bool wrapup)
{
    struct leg_log_wait *w = take_slot(l);
    ASSERT(!w->used);
    *w = (struct leg_log_wait){.entry = *entry, .until = until, .used = true, .wrapup = wrapup};
    if (complete(w)) {
        write_and_release(l, w);
    }
}

/* A transferred call can return to a phone whose earlier leg still waits. What arrives then belongs
 * to the leg that ended last. */
static struct leg_log_wait *find(struct leg_log *l, struct device_id device, struct call_id call)
{
    struct leg_log_wait *last = NULL;
    for (uint32_t i = 0; i < l->high; i++) {
        struct leg_log_wait *w = &l->waits[i];
        if (!w->used || !device_id_eq(w->entry.device, device) ||
            !call_id_eq(w->entry.call, call)) {
            continue;
        }

        if (last == NULL || w->entry.end.us > last->entry.end.us) {
            last = w;
        }
    }
    return last;
}

void leg_log_media(struct leg_log *l, const struct media_report *report)
{
    struct leg_log_wait *w = find(l, report->device, report->call);
    if (w == NULL) {
        return;
    }

    if (report->gap.us > w->entry.gap_us) {
        w->entry.gap_us = report->gap.us;
    }
    if (report->silent || report->resumed) {
        return;
    }

    w->entry.received += report->received;
    if (w->entry.media_open > 0) {
        w->entry.media_open--;
    }
    if (complete(w)) {
        write_and_release(l, w);
    }
}

void leg_log_wrapup(struct leg_log *l, struct device_id device, struct call_id call,
                    const char *text)
{
    struct leg_log_wait *w = find(l, device, call);
    if (w == NULL) {
        return;
    }

    ASSERT(strlen(text) < sizeof w->entry.wrapup);
    strcpy(w->entry.wrapup, text);
    w->wrapup = false;
    if (complete(w)) {
        write_and_release(l, w);
    }
}

uint32_t leg_log_waiting(const struct leg_log *l)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < l->high; i++) {
        n += l->waits[i].used;
    }
    return n;
}

void leg_log_flush(struct leg_log *l, struct instant now)
{
    for (uint32_t i = 0; i < l->high; i++) {
        if (l->waits[i].used && instant_reached(now, l->waits[i].until)) {
            write_and_release(l, &l->waits[i]);
        }
    }
}
