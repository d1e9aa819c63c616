#include "cluster/judge/pieces/load.h"

#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/pieces/carried_events.h"
#include "cluster/judge/pieces/run_outline.h"
#include "cluster/judge/reader/sorted_keys.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* -- The limits of a run. -- */

static enum err limit_set(struct runfile *runfile, const char *key, int64_t at_us)
{
    char text[RUNFILE_META_LEN];
    snprintf(text, sizeof text, "%" PRId64, at_us);
    return runfile_meta_set(runfile, key, text);
}

void load_limits(struct runfile *runfile, int64_t *ret_from_us, int64_t *ret_until_us)
{
    *ret_from_us = runfile_meta_number(runfile, RUNFILE_META_FROM, 0);
    *ret_until_us = runfile_meta_number(runfile, RUNFILE_META_UNTIL, INT64_MAX);
}

enum err load_begin_at(struct runfile *runfile, int64_t from_us)
{
    return limit_set(runfile, RUNFILE_META_FROM, from_us);
}

enum err load_end_at(struct runfile *runfile, int64_t until_us)
{
    return limit_set(runfile, RUNFILE_META_UNTIL, until_us);
}

enum err load_part_until(struct runfile *runfile, int64_t until_us)
{
    return limit_set(runfile, RUNFILE_META_PART, until_us);
}

/* -- The end of a history. -- */

/* Keep only the rows of from_us..until_us in `rows_n`; move the others behind them. */
static void keep_rows(struct load *l, int64_t from_us, int64_t until_us)
{
    struct history *h = &l->history;
    size_t kept = 0;
    size_t n = 0;
    struct history_row *others = memory_new(h->rows_n + 1, sizeof others[0]);

    for (size_t i = 0; i < h->rows_n; i++) {
        if (l->rows[i].at_us >= from_us && l->rows[i].at_us <= until_us) {
            l->rows[kept++] = l->rows[i];
        } else {
            others[n++] = l->rows[i];
        }
    }

    for (size_t i = 0; i < n; i++) {
        l->rows[kept + i] = others[i];
    }
    free(others);
    h->rows_all_n = max(h->rows_all_n, h->rows_n);
    h->rows_n = kept;
}

/* Make a leg from its CALL_BEGIN event, for a leg that is not in the call log yet: it is still up,
 * or its line is not flushed. */
static void open_leg(const struct topology *t, const struct event *begin, struct history_leg *ret)
{
    struct device_info info = {0};
    bool known = topology_device(t, begin->device, &info);
    *ret = (struct history_leg){.device = begin->device,
                                .call = begin->call,
                                .begin_us = begin->at.us,
                                .end_us = begin->at.us,
                                .incoming = event_call_begin_how(begin) != CALL_DIALLED,
                                .open = true};
    snprintf(ret->number, sizeof ret->number, "%s", known ? info.number : "");
}

/* Add the legs that began, according to the events, but were not in the call log when the run
 * ended. No leg of a SIP device ever gets there; an open one would hide its records from the
 * ledger. */
static void add_open_legs(struct load *l, const struct topology *t)
{
    struct history *h = &l->history;
    struct history_leg *open = NULL;
    size_t open_n = 0, capacity = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_CALL_BEGIN && e->device.v > 0 && e->device.v <= h->devices_n &&
            !sip_history_is(h, e->device) &&
            history_leg(h, e->device, e->call, HISTORY_FOREVER) == NULL) {
            open = memory_grow(open, open_n, &capacity, sizeof *open);
            open_leg(t, e, &open[open_n++]);
        }
    }

    /* The index points into the legs, so they may move only when it is gone. */
    history_free(h);
    l->legs = memory_more(l->legs, h->legs_n + open_n + 1, sizeof l->legs[0]);
    l->leg_ids = memory_more(l->leg_ids, h->legs_n + open_n + 1, sizeof l->leg_ids[0]);
    h->legs = l->legs;
    for (size_t i = 0; i < open_n; i++) {
        l->leg_ids[h->legs_n] = INT64_MAX;
        l->legs[h->legs_n++] = open[i];
    }

    free(open);
    history_prepare(h);
}

bool load_cut_leg(struct history_leg *leg, int64_t at_us)
{
    if (leg->end_us > at_us) {
        leg->open = true;
        leg->gap_us = 0; /* the media gap is known only when the leg ends */
    }
    return leg->begin_us <= at_us;
}

void load_cut(struct load *l, int64_t at_us)
{
    struct history *h = &l->history;
    history_free(h);
    h->events_n = history_from(h, at_us + 1);

    size_t legs_n = 0;
    for (size_t i = 0; i < h->legs_n; i++) {
        if (load_cut_leg(&l->legs[i], at_us)) {
            l->leg_ids[legs_n] = l->leg_ids[i];
            l->legs[legs_n++] = l->legs[i];
        }
    }
    h->legs_n = legs_n;

    h->asked_us = at_us;
    if (h->delivered_us > at_us) {
        h->delivered_us = 0;
    }

    keep_rows(l, INT64_MIN, at_us);
    history_prepare(h);
}

/* -- A piece. -- */

/* Free the memory of the piece before: of the events before the cut, keep only the carried ones. */
static void carry_events(struct load *l, int64_t cut_us)
{
    struct history *h = &l->history;
    const size_t before = history_from(h, cut_us);
    const size_t carried = carried_events_choose(l->events, before);

    memmove(l->events + carried, l->events + before, (h->events_n - before) * sizeof l->events[0]);
    h->events_n -= before - carried;
}

/* `loaded_us`: the events until then are there already. */
static enum err read_events(struct run_outline *s, struct load *l, int64_t loaded_us,
                            int64_t end_us)
{
    struct history *h = &l->history;
    size_t capacity = h->events_n + run_outline_events_most(s, loaded_us, end_us);
    l->events = memory_more(l->events, capacity, sizeof l->events[0]);

    const struct event *e = NULL;
    while ((e = run_events_peek(s->events)) != NULL && e->at.us <= end_us) {
        if (run_outline_has(s, e)) {
            l->events = memory_grow(l->events, h->events_n, &capacity, sizeof *e);
            l->events[h->events_n++] = *e;
        }
        run_events_take(s->events);
    }

    h->events = l->events;
    return run_events_error(s->events);
}

static void take_leg(void *load, int64_t id, struct history_leg *leg)
{
    struct load *l = load;
    l->leg_ids[l->history.legs_n] = id;
    l->legs[l->history.legs_n++] = *leg;
}

/* Read the legs that were up in from_us..end_us. */
static enum err read_legs(const struct run_outline *s, struct load *l, int64_t from_us,
                          int64_t end_us)
{
    struct history *h = &l->history;
    struct sorted_keys ids = {0};
    for (size_t i = 0; i < s->legs_n; i++) {
        if (s->legs[i].end_us >= from_us && s->legs[i].begin_us <= end_us) {
            sorted_keys_add(&ids, s->legs[i].id);
        }
    }

    l->legs = memory_more(l->legs, ids.n + 1, sizeof l->legs[0]);
    l->leg_ids = memory_more(l->leg_ids, ids.n + 1, sizeof l->leg_ids[0]);
    h->legs = l->legs;
    h->legs_n = 0;

    const enum err err = run_tables_legs(s->db, h->topology, &s->survey.lives, &ids, take_leg, l);
    free(ids.at);
    return err;
}

/* The rows of from_us..end_us, and those that an event of the history names: a logger that was away
 * stores old rows, and a PG side that was away writes them again. */
static void choose_rows(const struct run_outline *s, const struct history *h, int64_t from_us,
                        int64_t end_us, struct sorted_keys *ret_ids, struct sorted_keys *ret_times)
{
    struct sorted_keys calls = {0}, stored = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_TCD_STORED) {
            sorted_keys_add(&stored, event_tcd_stored_recovery_key(e));
        }
        if (e->kind == EVENT_TCD_STORED || e->kind == EVENT_TCD_WRITTEN ||
            e->kind == EVENT_LEG_TRACKED) {
            sorted_keys_add(&calls, tcd_key_call(e->value));
        }
    }
    sorted_keys_sort(&calls);
    sorted_keys_sort(&stored);

    for (size_t i = 0; i < s->rows_n; i++) {
        const struct run_outline_row *row = &s->rows[i];
        if ((row->span.end_us >= from_us && row->span.end_us <= end_us) ||
            sorted_keys_have(&calls, row->call_key) ||
            sorted_keys_have(&stored, row->recovery_key)) {
            sorted_keys_add(ret_ids, row->span.id);
            sorted_keys_add(ret_times, row->span.end_us);
        }
    }

    free(calls.at);
    free(stored.at);
}

static void take_row(void *load, int64_t, struct history_row *row)
{
    struct load *l = load;
    l->rows[l->history.rows_n++] = *row;
}

static enum err read_rows(const struct run_outline *s, struct load *l, int64_t from_us,
                          int64_t end_us)
{
    struct history *h = &l->history;
    struct sorted_keys ids = {0}, times = {0};
    choose_rows(s, h, from_us, end_us, &ids, &times);

    l->rows = memory_more(l->rows, ids.n + 1, sizeof l->rows[0]);
    h->rows = l->rows;
    h->rows_n = 0;
    h->rows_all_n = 0;

    enum err err = ERR_OK;
    if (ids.n > 0) {
        err = run_tables_rows(s->db, h->topology, "", &ids, take_row, l);
    }
    for (size_t i = 0; i < min(h->rows_n, times.n); i++) {
        l->rows[i].at_us = times.at[i];
    }

    history_row_mark_copies(l->rows, h->rows_n);
    keep_rows(l, from_us, INT64_MAX);
    free(ids.at);
    free(times.at);
    return err;
}

enum err load_piece(struct run_outline *s, const struct history_part *part, int64_t end_us,
                    struct load *l)
{
    struct history *h = &l->history;
    const bool first = h->topology == NULL;
    const int64_t loaded_us = first ? INT64_MIN : h->end_us;
    const int64_t from_us = part->cut_us != 0 ? part->cut_us : s->from_us;

    history_free(h);
    if (!first && part->cut_us != h->part.cut_us) {
        carry_events(l, part->cut_us);
    }

    const size_t kept_n = h->events_n;
    *h = s->blank;
    h->events_n = kept_n;
    h->part = *part;

    TRY(read_events(s, l, loaded_us, end_us));
    TRY(read_legs(s, l, first ? INT64_MIN : from_us, end_us));
    TRY(read_rows(s, l, from_us, end_us));

    if (end_us == INT64_MAX) {
        history_prepare(h);
    } else {
        load_cut(l, end_us);
    }
    if (s->until_us < INT64_MAX) {
        add_open_legs(l, h->topology);
    }
    return ERR_OK;
}

enum err load_run(struct runfile *runfile, const struct topology *topology, struct load *ret_load)
{
    struct run_outline *s = NULL;
    *ret_load = (struct load){0};
    TRY(run_outline_new(runfile, topology, &s));

    const enum err err = load_piece(s, &s->blank.part, s->until_us, ret_load);
    run_outline_hand_over(s, ret_load);
    run_outline_free(&s);
    if (err != ERR_OK) {
        load_free(ret_load);
    }
    return err;
}

/* -- Some events and their legs, from a sketch. -- */

struct batch {
    const struct run_outline *sketch;
    struct load load;
    size_t events_room, legs_room, ids_room;
    /* Only for load_batches. */
    size_t most;
    load_take *take;
    void *context;
    enum err err;
};

static void append_event(void *batch, const struct event *e)
{
    struct batch *b = batch;
    struct load *l = &b->load;
    l->events = memory_grow(l->events, l->history.events_n, &b->events_room, sizeof *e);
    l->events[l->history.events_n++] = *e;
}

static void append_leg(void *batch, int64_t id, struct history_leg *leg)
{
    struct batch *b = batch;
    struct load *l = &b->load;
    if (leg->begin_us >= b->sketch->from_us && load_cut_leg(leg, b->sketch->until_us)) {
        l->legs = memory_grow(l->legs, l->history.legs_n, &b->legs_room, sizeof *leg);
        l->leg_ids = memory_grow(l->leg_ids, l->history.legs_n, &b->ids_room, sizeof id);
        take_leg(l, id, leg);
    }
}

/* Make a history of the batch's events, and of the legs with these ids or else all. */
static enum err complete(struct batch *b, const struct sorted_keys *ids_or_null)
{
    const struct run_outline *s = b->sketch;
    struct load *l = &b->load;
    struct history *h = &l->history;
    const size_t events_n = h->events_n;
    *h = s->blank;
    h->events = l->events;
    h->events_n = events_n;

    b->legs_room = b->ids_room = 0; /* add_open_legs has resized both */
    TRY(run_tables_legs(s->db, h->topology, &s->survey.lives, ids_or_null, append_leg, b));
    h->legs = l->legs;

    history_prepare(h);
    if (s->until_us < INT64_MAX) {
        add_open_legs(l, h->topology);
    }
    return ERR_OK;
}

enum err load_chosen(struct run_outline *s, const struct event_choice *choice,
                     struct load *ret_load)
{
    struct batch b = {.sketch = s, .load.events = memory_new(1, sizeof(struct event))};
    enum err err = run_outline_each(s, choice, INT64_MIN, INT64_MAX, append_event, &b);
    if (err == ERR_OK) {
        err = complete(&b, NULL);
    }
    if (err != ERR_OK) {
        load_free(&b.load);
        return err;
    }

    b.load.history.begin_us = s->outline.history.begin_us;
    b.load.history.end_us = s->outline.history.end_us;
    *ret_load = b.load;
    return ERR_OK;
}

static void hand_over(struct batch *b)
{
    struct history *h = &b->load.history;
    struct sorted_keys ids = {0};
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &b->load.events[i];
        if (e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_STATE) {
            run_outline_legs_of(b->sketch, e->call, &ids);
        }
    }
    sorted_keys_sort(&ids);
    sorted_keys_drop_repeats(&ids);

    if (b->err == ERR_OK) {
        b->err = complete(b, &ids);
    }
    if (b->err == ERR_OK) {
        b->take(b->context, h);
    }

    history_free(h);
    h->events_n = 0;
    free(ids.at);
}

static void fill_batch(void *batch, const struct event *e)
{
    struct batch *b = batch;
    if (b->load.history.events_n == b->most) {
        hand_over(b);
    }
    append_event(b, e);
}

enum err load_batches(struct run_outline *s, int64_t from_us, int64_t until_us, size_t most,
                      load_take *take, void *context)
{
    TRY(run_outline_read_calls(s));

    struct batch b = {.sketch = s, .most = most, .take = take, .context = context};
    const enum err err =
        run_outline_each(s, &(struct event_choice){0}, from_us, until_us, fill_batch, &b);
    if (err == ERR_OK && b.load.history.events_n > 0) {
        hand_over(&b);
    }

    load_free(&b.load);
    return err != ERR_OK ? err : b.err;
}

void load_free(struct load *load)
{
    history_free(&load->history);
    free(load->events);
    free(load->legs);
    free(load->leg_ids);
    free(load->rows);
    trimmed_free(&load->trimmed);
    *load = (struct load){0};
}
