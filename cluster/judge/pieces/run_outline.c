#include "cluster/judge/pieces/run_outline.h"

#include "cluster/judge/pieces/external_faults.h"
#include "cluster/judge/pieces/old_writes.h"
#include "cluster/judge/pieces/row_times.h"
#include "cluster/judge/pieces/trimmed_findings.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/database/database.h"

#define MARK_EVENTS 64 /* between two marks */

/* With the edges of the lives, these give the same inferred faults, outages and claims as
 * all events do. */
static const enum event_kind sketched[] = {
    EVENT_FAULT,         EVENT_HEAL,          EVENT_PROCESS_START, EVENT_PROCESS_STOP,
    EVENT_SERVICE_START, EVENT_SERVICE_CRASH, EVENT_SERVICE_STOP,  EVENT_LEASE_GOT,
    EVENT_LOOP_LATE,     EVENT_LINK_UP,       EVENT_LINK_DOWN,     EVENT_CLAIMED,
    EVENT_CLAIM_ENDED,   EVENT_NONE};
static const enum event_kind of_writes[] = {EVENT_WRITE_DUE, EVENT_WRITE_ANSWERED, EVENT_NONE};

struct run_outline_call {
    struct call_id call;
    int64_t leg_id;
};

/* What is needed only while the outline is made. */
struct outliner {
    struct run_outline *s;
    bool sketches;
    struct row_times *row_times;
    struct proc_id wall_source; /* the fleet that logged first */
    uint64_t ran;               /* the processes that logged in this boot */
    struct event last;          /* the last event so far, unless the outline has it */
    uint64_t events_n;
    size_t outline_room, legs_room, rows_room;
    uint64_t line[PROCS_MAX + 1], life[PROCS_MAX + 1]; /* of the last leg of each fleet */
    uint64_t lines_gone;
};

/* -- Events. -- */

static enum err choose_all(struct run_outline *s)
{
    return run_events_choose(s->events, &(struct event_choice){0}, INT64_MIN, INT64_MAX);
}

static enum err has_power_cut(struct run_outline *s, bool *ret)
{
    static const enum event_kind faults[] = {EVENT_FAULT, EVENT_NONE};
    TRY(run_events_choose(s->events, &(struct event_choice){.kinds = faults}, INT64_MIN,
                          INT64_MAX));

    const struct event *e = NULL;
    while ((e = run_events_peek(s->events)) != NULL && !external_faults_is_power_cut(e)) {
        run_events_take(s->events);
    }
    *ret = e != NULL;
    return run_events_error(s->events);
}

/* Any event may be the last sign of life after a power cut, so such a run is read whole. */
static enum err date_power_cuts(struct run_outline *s)
{
    bool some = false;
    TRY(has_power_cut(s, &some));
    if (!some) {
        return ERR_OK;
    }

    struct external_faults_cuts cuts = {0};
    TRY(choose_all(s));
    for (const struct event *e; (e = run_events_peek(s->events)) != NULL;) {
        if (e->at.us > LIFE_CLOCKS_BEFORE) {
            external_faults_cuts_take(&cuts, e);
        }
        run_events_take(s->events);
    }

    run_events_add(s->events, cuts.at, cuts.n, external_faults_is_power_cut);
    free(cuts.at);
    return run_events_error(s->events);
}

/* Map the run's clock to the wall clock, from the events of one fleet; from all events if no fleet
 * logged any. */
static void note_wall(struct outliner *v, const struct event *e)
{
    struct wall *wall = &v->s->outline.wall;
    if (!proc_id_some(v->wall_source) && history_kind(&v->s->blank, e->proc) == PROC_FLEET) {
        v->wall_source = e->proc;
        wall->n = 0;
    }
    if (!proc_id_some(v->wall_source) || proc_id_eq(e->proc, v->wall_source)) {
        (void)wall_note(wall, e->at.us, e->wall_us);
    }
}

/* The events of a sketch do not show when the wall clock stepped. */
static enum err find_wall_steps(struct outliner *v)
{
    struct run_outline *s = v->s;
    const struct event_choice choice = {.proc = v->wall_source};
    TRY(run_events_choose(s->events, &choice, INT64_MIN, INT64_MAX));

    s->outline.wall.n = 0;
    for (const struct event *e; (e = run_events_peek(s->events)) != NULL;) {
        if (e->at.us > LIFE_CLOCKS_BEFORE) {
            note_wall(v, e);
        }
        run_events_take(s->events);
    }
    return run_events_error(s->events);
}

static bool is_of_outline(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
    case EVENT_PROCESS_START:
    case EVENT_PROCESS_STOP:
    case EVENT_SERVICE_START:
    case EVENT_SERVICE_CRASH:
    case EVENT_SERVICE_STOP:
    case EVENT_LEASE_GOT:
    case EVENT_LOOP_LATE:
    case EVENT_RAFT_MEMBERS:
    case EVENT_RAFT_SERVING:
    case EVENT_RAFT_TAMPERED:
    case EVENT_RAFT_TIMEOUT:
    case EVENT_PG_ACTIVE:
    case EVENT_MDS_STATE:
    case EVENT_RECOVERED:
        return true;
    case EVENT_DEVICE_LOST:
        return e->reason == REASON_ORDERED;
    default:
        return false;
    }
}

static void add_to_outline(struct outliner *v, const struct event *e)
{
    struct load *l = &v->s->outline;
    l->events = memory_grow(l->events, l->history.events_n, &v->outline_room, sizeof *e);
    l->events[l->history.events_n++] = *e;
}

/* Take an event within the limits of the run. */
static void note_event(struct outliner *v, const struct event *e)
{
    struct run_outline *s = v->s;
    v->last = *e;
    if (v->sketches || v->events_n == 0 || is_of_outline(e) ||
        history_is_trimmed(&s->blank, e->at.us)) {
        add_to_outline(v, e);
        v->last.kind = EVENT_NONE;
    }

    if (v->events_n++ % MARK_EVENTS == 0) {
        sorted_keys_add(&s->marks, e->at.us);
    }
}

/* Add fault events for failures that rehome did not inject, so that the judges treat them as
 * faults. */
static void add_outside(struct outliner *v, struct external_faults **outside)
{
    struct run_outline *s = v->s;
    struct event *found = NULL;
    size_t n = 0;
    external_faults_finish(outside, s->outline.clocks.away, &found, &n);

    for (size_t i = 0; i < n; i++) {
        if (found[i].at.us <= s->until_us) {
            add_to_outline(v, &found[i]);
        }
    }
    run_events_add(s->events, found, n, NULL);
    free(found);
}

static enum err outline_events(struct outliner *v)
{
    struct run_outline *s = v->s;
    TRY(v->sketches ? run_events_choose_edges(s->events, sketched) : choose_all(s));

    struct external_faults *outside = external_faults_new(s->blank.topology, s->blank.part.cut_us);
    if (s->blank.exact && raft_only(s->blank.topology)) {
        external_faults_trust_ends(outside);
    }

    for (const struct event *e; (e = run_events_peek(s->events)) != NULL;) {
        row_times_take(v->row_times, e);
        if (e->at.us > LIFE_CLOCKS_BEFORE) {
            note_wall(v, e);
            v->ran |= proc_set_of(e->proc);
        }
        if (e->at.us >= s->from_us) {
            external_faults_take(outside, e);
        }
        const bool counts = v->sketches ? run_outline_has(s, e) : e->at.us >= s->from_us;
        if (counts && e->at.us <= s->until_us) {
            note_event(v, e);
        }
        run_events_take(s->events);
    }

    if (v->last.kind != EVENT_NONE) {
        add_to_outline(v, &v->last);
    }
    add_outside(v, &outside);
    return run_events_error(s->events);
}

static enum err add_old_writes(struct run_outline *s)
{
    const struct run_survey_kind *due = &s->survey.kinds[EVENT_WRITE_DUE];
    if (!due->frequent && due->rows.n == 0) {
        return ERR_OK;
    }

    struct old_writes writes = {0};
    TRY(run_events_choose(s->events, &(struct event_choice){.kinds = of_writes}, s->from_us,
                          INT64_MAX));
    for (const struct event *e; (e = run_events_peek(s->events)) != NULL;) {
        if (e->at.us >= s->from_us) {
            old_writes_take(&writes, e);
        }
        run_events_take(s->events);
    }

    run_events_add(s->events, writes.at, writes.done_n, NULL);
    free(writes.at);
    return run_events_error(s->events);
}

/* -- Legs and call records. -- */

/* Count the lines missing from the call logs. Each incarnation of a fleet numbers its lines
 * consecutively. */
static void note_line(struct outliner *v, const struct history_leg *leg)
{
    const struct history *h = &v->s->blank;
    struct device_info info;
    if (leg->seq == 0 || !topology_device(h->topology, leg->device, &info)) {
        return;
    }

    const uint16_t fleet = info.fleet.v;
    const uint64_t before = v->life[fleet] == leg->life.v ? v->line[fleet] : 0;
    const bool follows_cut = h->part.cut_us != 0 && v->life[fleet] == 0;
    if (leg->seq > before + 1 && leg->end_us >= v->s->from_us && !follows_cut) {
        v->lines_gone += leg->seq - before - 1;
    }
    v->life[fleet] = leg->life.v;
    v->line[fleet] = leg->seq;
}

static void take_leg(void *outliner, int64_t id, struct history_leg *leg)
{
    struct outliner *v = outliner;
    struct run_outline *s = v->s;
    note_line(v, leg);

    if (leg->begin_us >= s->from_us) {
        s->legs = memory_grow(s->legs, s->legs_n, &v->legs_room, sizeof s->legs[0]);
        s->legs[s->legs_n++] =
            (struct run_outline_span){id, leg->begin_us, leg->open ? HISTORY_FOREVER : leg->end_us};
    }
}

/* Call records are never trimmed, so most may be of earlier lives of the cluster. */
static void take_row(void *outliner, int64_t id, struct history_row *row)
{
    struct outliner *v = outliner;
    struct run_outline *s = v->s;
    const int64_t at_us = row_times_moment(v->row_times, row);
    if (at_us < s->from_us && !row_times_is_named(v->row_times, row)) {
        return;
    }

    const int64_t lasted_us = ((int64_t)row->duration_s + row->work_s) * 1000000;
    s->rows = memory_grow(s->rows, s->rows_n, &v->rows_room, sizeof s->rows[0]);
    s->rows[s->rows_n++] = (struct run_outline_row){.span = {id, at_us - lasted_us, at_us},
                                                    .call_key = tcd_key_call(row->key),
                                                    .recovery_key = row->recovery_key};
}

static enum err outline_rows(struct outliner *v)
{
    struct run_outline *s = v->s;
    const struct topology *t = s->blank.topology;
    char recent[TRIMMED_SQL_LEN];
    if (!run_tables_has_rows(s->db)) {
        return ERR_OK; /* the ledger reports that */
    }

    row_times_sort(v->row_times);
    return run_tables_rows(s->db, t, trimmed_records(s->outline.trimmed, recent), NULL, take_row,
                           v);
}

/* -- The whole. -- */

static enum err read_meta(struct run_outline *s, struct runfile *r)
{
    struct history *h = &s->blank;
    struct load *l = &s->outline;
    const int64_t from_us = runfile_meta_number(r, RUNFILE_META_FROM, INT64_MIN);
    s->from_us = max(from_us, LIFE_CLOCKS_BEFORE + 1);
    s->until_us = runfile_meta_number(r, RUNFILE_META_UNTIL, INT64_MAX);

    run_clock_read(r, &l->clocks);
    for (uint32_t i = 0; i < h->topology->procs_n; i++) {
        h->clock_error_us[i + 1] = run_clock_error(&l->clocks, h->topology->procs[i].name);
    }
    memcpy(h->margins, l->clocks.margins, sizeof h->margins);

    TRY(trimmed_of_run(r, from_us, &l->trimmed));
    trimmed_describe(l->trimmed, h);
    h->part.until_us = runfile_meta_number(r, RUNFILE_META_PART, 0);
    if (h->part.until_us != 0) {
        h->part.next_cut_us = h->part.until_us - trimmed_findings_margin_us(h->topology);
    }

    h->exact = runfile_meta_number(r, RUNFILE_META_EXACT, 0) != 0;
    h->rehearsed_us = runfile_meta_number(r, RUNFILE_META_REHEARSED, 0);
    h->delivered_us = runfile_meta_number(r, RUNFILE_META_DELIVERED, 0);
    if (h->delivered_us > s->until_us) {
        h->delivered_us = 0;
    }
    if (s->until_us < INT64_MAX) {
        h->asked_us = s->until_us;
    }
    return ERR_OK;
}

static void prepare_outline(struct run_outline *s)
{
    struct load *l = &s->outline;
    const size_t n = l->history.events_n;
    l->events = memory_more(l->events, n + 1, sizeof l->events[0]);
    run_events_sort(l->events, n);

    l->history = s->blank;
    l->history.events = l->events;
    l->history.events_n = n;
    history_prepare(&l->history);
}

/* The records are judged only if those of every logger that ran were copied. */
static bool has_all_rows(const struct outliner *v, struct runfile *r)
{
    const uint64_t loggers = v->ran & design_kind(v->s->blank.topology, PROC_ICM);
    return run_tables_has_rows(v->s->db) &&
           runfile_meta_number(r, RUNFILE_META_LOGGERS, INT64_MAX) >= members_count(loggers);
}

static enum err outline_calls(struct outliner *v)
{
    struct run_outline *s = v->s;
    TRY(run_tables_legs(s->db, s->blank.topology, &s->survey.lives, NULL, take_leg, v));
    s->blank.lines_gone = (uint32_t)min(v->lines_gone, (uint64_t)UINT32_MAX);
    return outline_rows(v);
}

static enum err outline_all(struct outliner *v, struct runfile *r)
{
    struct run_outline *s = v->s;
    const struct topology *t = s->blank.topology;
    TRY(read_meta(s, r));
    TRY(run_survey_make(s->db, t, s->outline.clocks.here, s->from_us, s->until_us, &s->survey));
    s->blank.gaps = s->survey.gaps;
    s->events = run_events_new(s->db, t, &s->survey);

    if (s->outline.clocks.n > 0) {
        TRY(date_power_cuts(s));
    }
    TRY(outline_events(v));
    if (v->sketches && s->survey.stepped[v->wall_source.v]) {
        TRY(find_wall_steps(v));
    }
    TRY(add_old_writes(s));

    s->blank.rows_known = has_all_rows(v, r);
    if (v->sketches) {
        run_events_stop(s->events);
    } else {
        TRY(outline_calls(v));
        TRY(choose_all(s));
    }

    prepare_outline(s);
    return ERR_OK;
}

static enum err make(struct runfile *runfile, const struct topology *topology, bool sketches,
                     struct run_outline **ret)
{
    sqlite3 *db = runfile_db(runfile);
    TRY(database_err(sqlite3_exec(db, "SAVEPOINT outline", NULL, NULL, NULL)));

    struct run_outline *s = memory_new(1, sizeof *s);
    s->db = db;
    s->blank.topology = topology;

    struct outliner v = {.s = s, .sketches = sketches, .row_times = row_times_new(s)};
    const enum err err = outline_all(&v, runfile);
    row_times_free(&v.row_times);
    if (err != ERR_OK) {
        run_outline_free(&s);
    }

    *ret = s;
    return err;
}

enum err run_outline_new(struct runfile *runfile, const struct topology *topology,
                         struct run_outline **ret)
{
    return make(runfile, topology, false, ret);
}

enum err run_outline_sketch(struct runfile *runfile, const struct topology *topology,
                            struct run_outline **ret)
{
    return make(runfile, topology, true, ret);
}

void run_outline_free(struct run_outline **whole)
{
    struct run_outline *s = *whole;
    if (s == NULL) {
        return;
    }

    run_events_free(&s->events);
    sqlite3_exec(s->db, "RELEASE outline", NULL, NULL, NULL);
    run_survey_deinit(&s->survey);
    load_free(&s->outline);
    free(s->legs);
    free(s->rows);
    free(s->marks.at);
    free(s->calls);
    free(s);
    *whole = NULL;
}

void run_outline_hand_over(struct run_outline *s, struct load *piece)
{
    piece->wall = s->outline.wall;
    piece->clocks = s->outline.clocks;
    piece->trimmed = s->outline.trimmed;
    s->outline.trimmed = NULL;
}

/* An inferred fault is dated back from its effect, perhaps to before the start of the run. */
bool run_outline_has(const struct run_outline *s, const struct event *e)
{
    return e->at.us >= s->from_us || (event_is_fault(e) && event_fault_is_outside(e));
}

enum err run_outline_each(struct run_outline *s, const struct event_choice *choice, int64_t from_us,
                          int64_t until_us, run_outline_take *take, void *context)
{
    until_us = min(until_us, s->until_us);
    TRY(run_events_choose(s->events, choice, from_us, until_us));

    const struct event *e = NULL;
    while ((e = run_events_peek(s->events)) != NULL && e->at.us <= until_us) {
        if (e->at.us >= from_us && run_outline_has(s, e) && event_choice_has(choice, e)) {
            take(context, e);
        }
        run_events_take(s->events);
    }

    const enum err err = run_events_error(s->events);
    run_events_stop(s->events);
    return err;
}

static void note_call(void *outline, int64_t id, struct call_id call)
{
    struct run_outline *s = outline;
    s->calls = memory_grow(s->calls, s->calls_n, &s->calls_room, sizeof *s->calls);
    s->calls[s->calls_n++] = (struct run_outline_call){call, id};
}

static int by_call(const void *a, const void *b)
{
    const struct run_outline_call *x = a;
    const struct run_outline_call *y = b;
    return compare(x->call.v, y->call.v);
}

enum err run_outline_read_calls(struct run_outline *s)
{
    if (s->calls == NULL) {
        s->calls = memory_new(1, sizeof *s->calls);
        TRY(run_tables_leg_calls(s->db, note_call, s));
        qsort(s->calls, s->calls_n, sizeof *s->calls, by_call);
    }
    return ERR_OK;
}

void run_outline_legs_of(const struct run_outline *s, struct call_id call, struct sorted_keys *ids)
{
    const struct run_outline_call wanted = {.call = call};
    const struct run_outline_call *leg =
        bsearch(&wanted, s->calls, s->calls_n, sizeof wanted, by_call);
    if (leg == NULL) {
        return;
    }

    while (leg > s->calls && call_id_eq(leg[-1].call, call)) {
        leg--;
    }
    for (; leg < s->calls + s->calls_n && call_id_eq(leg->call, call); leg++) {
        sorted_keys_add(ids, leg->leg_id);
    }
}

size_t run_outline_events_most(const struct run_outline *s, int64_t from_us, int64_t until_us)
{
    return (sorted_keys_until(&s->marks, until_us) - sorted_keys_until(&s->marks, from_us) + 2) *
           MARK_EVENTS;
}

int64_t run_outline_step(const struct run_outline *s, int64_t at_us, int64_t events)
{
    const struct history *h = &s->outline.history;
    const int64_t mark = (int64_t)sorted_keys_until(&s->marks, at_us) + events / MARK_EVENTS;
    if (mark >= (int64_t)s->marks.n) {
        return h->end_us;
    }
    return mark > 0 ? max(s->marks.at[mark], h->begin_us) : h->begin_us;
}
