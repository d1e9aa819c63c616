#include "cluster/judge/judgement/judged.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/bounds.h"
#include "cluster/judge/judgement/clients_json.h"
#include "cluster/judge/judgement/exercised_json.h"
#include "cluster/judge/judgement/raft_json.h"
#include "cluster/judge/judgement/raft_steps.h"
#include "cluster/judge/judgement/step_checks.h"
#include "cluster/judge/judgement/time_jumps.h"
#include "cluster/judge/judgement/words/ending.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/pieces/pieces.h"
#include "cluster/judge/store/cases_json.h"
#include "cluster/judge/store/line.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/event_columns.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WRONG_MAX 50 /* the JSON lists at most this many wrong legs */

static json_t *milliseconds(int64_t us)
{
    if (us == TIMINGS_NONE) {
        return json_null();
    }
    return json_integer(us / 1000);
}

/* The seed of a topology's traffic has 64 bits, and an integer of jansson only 63. */
static json_t *seed_json(uint64_t seed)
{
    if (seed > INT64_MAX) {
        return json_sprintf("%llu", (unsigned long long)seed);
    }
    return json_integer((json_int_t)seed);
}

static json_t *timings_json(const struct timings *t)
{
    json_t *o = json_object();
#define SET(field, key) json_object_set_new(o, key, milliseconds(t->field));
    TIMINGS_MAP(SET)
    return o;
}

struct leg_reader {
    const struct run_outline *whole;
    struct run_figures *figures;
};

static void take_leg(void *leg_reader, int64_t, struct history_leg *leg)
{
    const struct leg_reader *r = leg_reader;
    if (leg->begin_us >= r->whole->from_us && load_cut_leg(leg, r->whole->until_us)) {
        run_figures_take_leg(r->figures, leg);
    }
}

/* The number of the read that REG-3 has refused in the last piece; 0 if there is none. */
static int64_t illegal_read(const struct pieces *p)
{
    int64_t request = 0;
    for (size_t i = 0; i < p->results_n; i++) {
        request = max(request, p->results[i].example.request);
    }
    return request;
}

static void count_earlier(const struct history *piece, uint64_t by_class[LEDGER_CLASSES])
{
    for (size_t i = 0; i < piece->ledger->entries_n; i++) {
        const struct ledger_entry *e = &piece->ledger->entries[i];
        by_class[e->found] += ledger_list_is_earlier(piece, e);
    }
}

static struct ledger without(struct ledger ledger, const uint64_t by_class[LEDGER_CLASSES])
{
    for (enum ledger_class c = 0; c < LEDGER_CLASSES; c++) {
        ledger.by_class[c] -= by_class[c];
        ledger.calls -= c != LEDGER_LEFT_OUT ? by_class[c] : 0;
    }
    return ledger;
}

/* Judge all pieces, and keep of each what the figures and the report need. */
static enum err take_pieces(struct judged *j, struct pieces *p)
{
    const struct run_outline *s = p->whole;
    uint64_t earlier[LEDGER_CLASSES] = {0};
    run_figures_init(&j->figures, &s->outline.history);

    while (pieces_remain(p)) {
        TRY(pieces_judge(p));
        j->figures.client.illegal = illegal_read(p);
        run_figures_take(&j->figures, &p->piece.history);
        ledger_list_add(&j->wrong, &p->piece, p->piece.history.ledger, true);
        ledger_list_add(&j->explained, &p->piece, p->piece.history.ledger, false);
        count_earlier(&p->piece.history, earlier);
    }

    struct leg_reader reader = {s, &j->figures};
    TRY(run_tables_legs(s->db, s->blank.topology, &s->survey.lives, NULL, take_leg, &reader));
    run_figures_finish(&j->figures);
    j->outage = unhealed_outage_find(&p->piece.history);
    j->ledger = without(p->sum, earlier);
    j->pieces_n = p->n;
    return ERR_OK;
}

static enum err judge(struct judged *j, struct runfile *runfile, const struct topology *topology,
                      judged_older *older, int64_t piece_events)
{
    struct promise promises[PROMISES_MAX];
    size_t n = 0;
    if (!runfile_promises(runfile, promises, &n) && older != NULL) {
        n = older(j->scenario, promises);
    }

    /* A promise may compare any two moments of its scenario. */
    const int64_t whole_from_us =
        n > 0 ? runfile_meta_number(runfile, RUNFILE_META_REHEARSED, 0) : HISTORY_FOREVER;
    struct pieces *p = NULL;
    TRY(pieces_new(runfile, topology, piece_events, whole_from_us, &p));

    const enum err err = take_pieces(j, p);
    if (err == ERR_OK) {
        memcpy(j->results, p->results, sizeof j->results);
        j->results_n =
            check_conclude(&p->piece.history, promises, n, j->results, p->results_n, &j->verdict);
        pieces_hand_over(p, &j->run);
    } else {
        judged_free(j);
    }
    pieces_free(&p);
    return err;
}

/* Add the stored results of the user's judges. */
static void add_judges(struct judged *j)
{
    struct check_result result;
    for (size_t i = 0; run_programs_check(j->programs, i, &result); i++) {
        if (j->results_n < CHECK_RESULTS_MAX) {
            j->results[j->results_n++] = result;
        }
    }
}

static void take_timings(struct judged *j, const json_t *steps)
{
    j->chaos = json_is_integer(json_object_get(steps, "left_out"));
    j->left_out = (size_t)json_integer_value(json_object_get(steps, "left_out"));
    if (j->chaos) {
        j->timings = effects_worst(&j->figures.effects);
    } else {
        j->timings = effects_from_first(&j->figures.effects);
    }

    j->timings.client_back = clients_longest(&j->figures.clients);
}

enum err judged_make(struct runfile *runfile, const struct topology *topology, judged_older *older,
                     struct judged *ret_judged)
{
    return judged_make_by(runfile, topology, older, PIECE_PLAN_USUAL, ret_judged);
}

enum err judged_make_by(struct runfile *runfile, const struct topology *topology,
                        judged_older *older, int64_t piece_events, struct judged *ret_judged)
{
    struct judged *j = ret_judged;
    char value[RUNFILE_META_LEN];
    memset(j, 0, sizeof *j);

    snprintf(j->scenario, sizeof j->scenario, "%.63s", runfile_meta(runfile, "scenario", value));
    snprintf(j->title, sizeof j->title, "%.127s", runfile_meta(runfile, "title", value));
    const char *site = runfile_meta(runfile, RUNFILE_META_SITE, value);
    snprintf(j->site, sizeof j->site, "%.*s", NAME_LEN - 1,
             site[0] != '\0' ? site : topology->name);
    snprintf(j->build, sizeof j->build, "%.16s", runfile_meta(runfile, RUNFILE_META_BUILD, value));
    j->seed = strtoull(runfile_meta(runfile, "seed", value), NULL, 10);

    TRY(judge(j, runfile, topology, older, piece_events));

    json_t *steps = runfile_steps(runfile);
    take_timings(j, steps);
    raft_steps_take(&j->figures, steps);

    j->errors = runfile_errors(runfile);
    j->programs = runfile_programs(runfile);
    time_jumps_judge(topology, &j->run.clocks, j->results, &j->results_n);
    add_judges(j);
    bounds_judge(j, &j->run.history, json_object_get(steps, "at_most"), j->results, &j->results_n);
    j->verdict = step_checks_add(&j->run.history, steps, j->results, &j->results_n);
    j->steps = steps;
    return ERR_OK;
}

const char *judged_build(const struct judged *judged)
{
    return judged->build[0] != '\0' ? judged->build : NULL;
}

void judged_free(struct judged *judged)
{
    run_figures_free(&judged->figures);
    ledger_list_free(&judged->wrong);
    ledger_list_free(&judged->explained);
    json_decref(judged->steps);
    judged->steps = NULL;
    json_decref(judged->programs);
    judged->programs = NULL;
    json_decref(judged->errors);
    judged->errors = NULL;
    load_free(&judged->run);
}

static void set_time(json_t *o, const char *key, const struct load *run, int64_t us)
{
    char stamp[STAMP_LEN];
    json_object_set_new(o, key,
                        json_string(stamp_text(us + wall_offset(&run->wall, us), STAMP_US, stamp)));
}

/* One leg, or one record without a leg, that the ledger cannot account for. */
static json_t *wrong_json(const struct load *run, const struct ledger_list_entry *e)
{
    char call[24];
    snprintf(call, sizeof call, "%016llx", (unsigned long long)e->call.v);

    json_t *o = json_pack("{s:s, s:o, s:s}", "class", ledger_class_text(e->found), "number",
                          json_text_of(e->number), "call", call);

    if (e->has_leg) {
        set_time(o, "begin", run, e->leg.begin_us);
        set_time(o, "end", run, e->leg.end_us);
    }

    json_t *expected = json_array();
    json_t *rows = json_array();

    for (unsigned c = 0; c < LEDGER_LEFT_OUT; c++) {
        if ((e->allowed & 1u << c) != 0) {
            json_array_append_new(expected, json_string(ledger_class_text((enum ledger_class)c)));
        }
    }
    for (uint32_t i = 0; i < e->rows_n; i++) {
        json_array_append_new(rows, json_integer((json_int_t)e->rows[i].recovery_key));
    }
    json_object_set_new(o, "expected", expected);
    json_object_set_new(o, "recovery_keys", rows);
    return o;
}

const struct check_result *judged_records_flaw(const struct judged *j)
{
    const struct check_result *blind = NULL;
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (strncmp(r->id, "TCD-", strlen("TCD-")) == 0 && r->verdict == VERDICT_FAIL) {
            return r;
        }
        if (strcmp(r->id, "TCD-1") == 0 && r->verdict == VERDICT_INCONCLUSIVE && r->blind) {
            blind = r;
        }
    }
    return blind;
}

/* TCD-1 has its cases in the ledger. */
int64_t judged_failed_us(const struct judged *j, const struct check_result *r)
{
    if (r->verdict != VERDICT_FAIL) {
        return HISTORY_FOREVER;
    }
    if (strcmp(r->id, "TCD-1") == 0 && j->wrong.n > 0 && j->wrong.at[0].has_leg) {
        return j->wrong.at[0].leg.end_us;
    }
    return check_failed_us(r);
}

/* What TCD-1 observed in the trimmed pieces, if it gave this verdict; else NULL. */
static const char *before_trim(const struct load *run, enum verdict verdict)
{
    for (size_t i = 0; run->trimmed != NULL && i < run->trimmed->findings_n; i++) {
        const struct check_result *r = &run->trimmed->findings[i];
        if (strcmp(r->id, "TCD-1") == 0 && r->verdict == verdict) {
            return r->observed;
        }
    }
    return NULL;
}

static json_t *ledger_json(const struct load *run, const struct ledger *l,
                           const struct ledger_list *list)
{
    json_t *o = json_pack("{s:I}", "calls", (json_int_t)l->calls);
    for (unsigned c = 0; c < LEDGER_LEFT_OUT; c++) {
        json_object_set_new(o, ledger_class_text((enum ledger_class)c),
                            json_integer((json_int_t)l->by_class[c]));
    }

    json_object_set_new(o, "waiting", json_integer((json_int_t)l->waiting));

    json_t *wrong = json_array();
    for (size_t i = 0; i < list->n && i < WRONG_MAX; i++) {
        json_array_append_new(wrong, wrong_json(run, &list->at[i]));
    }

    const char *doubt = l->why_not;
    if (l->conclusive && list->n == 0) {
        doubt = before_trim(run, VERDICT_INCONCLUSIVE);
    }

    json_object_set_new(o, "wrong", wrong);
    json_object_set_new(o, "inconclusive", json_text_of(doubt));
    if (before_trim(run, VERDICT_FAIL) != NULL) {
        json_object_set_new(o, "failed_earlier", json_text_of(before_trim(run, VERDICT_FAIL)));
    }
    return o;
}

enum err judged_ledger(struct runfile *runfile, const struct topology *topology, int64_t at_us,
                       int64_t piece_events, json_t **ret_ledger)
{
    struct pieces *p = NULL;
    TRY(pieces_new(runfile, topology, piece_events, HISTORY_FOREVER, &p));

    struct ledger_list wrong = {0};
    enum err err = ERR_OK;
    while (pieces_remain(p) && (err = pieces_count(p, at_us)) == ERR_OK) {
        ledger_list_add(&wrong, &p->piece, p->piece.history.ledger, true);
    }
    if (err == ERR_OK) {
        *ret_ledger = ledger_json(&p->whole->outline, &p->sum, &wrong);
    }

    ledger_list_free(&wrong);
    pieces_free(&p);
    return err;
}

static json_t *checks_json(const struct judged *j)
{
    json_t *list = json_array();
    for (size_t i = 0; i < j->results_n; i++) {
        const struct check_result *r = &j->results[i];
        json_t *o = json_pack("{s:s, s:s, s:o, s:o}", "id", r->id, "verdict",
                              check_verdict_text(r->verdict), "observed", json_text_of(r->observed),
                              "title", json_text_of(r->title));
        char text[CASES_TEXT_LEN];
        json_object_set_new(o, "cases", cases_json_of(&r->cases));
        json_object_set_new(o, "cases_text", json_text_of(cases_text(&r->cases, text)));
        if (r->same_as[0] != '\0') {
            json_object_set_new(o, "same_as", json_string(r->same_as));
        }
        if (r->decides) {
            json_object_set_new(o, "decides", json_true());
        }
        json_array_append_new(list, o);
    }
    return list;
}

static json_t *fault_json(const struct judged *j, const struct effect *e)
{
    const struct site_fault *f = &e->fault;
    const int64_t first_us = j->figures.effects.at[0].fault.from_us;
    const int64_t lasted_us = f->until_us != SITE_NEVER ? f->until_us - f->from_us : TIMINGS_NONE;
    char target[FAULT_WORDS_TARGET_LEN];

    json_t *o =
        json_pack("{s:s, s:o, s:s, s:o, s:o, s:o, s:I, s:i, s:i}", "fault", fault_word(f->kind),
                  "how", json_text_of(f->detail), "target",
                  fault_words_target(j->run.history.topology, f->parts, target), "at_ms",
                  milliseconds(f->from_us - first_us), "for_ms", milliseconds(lasted_us), "timings",
                  timings_json(&e->timings), "moved", (json_int_t)e->timings.moved, "agents_out",
                  (int)e->logged_out, "records_cut", (int)e->records_cut);

    /* The network and the amounts have the keys of the fault's events. */
#define NUMBER(column, member, ...)                               \
    if (f->member != 0) {                                         \
        json_object_set_new(o, #column, json_integer(f->member)); \
    }
#define WORD(column, member, ...)                                                \
    if (f->member != FAULT_NET_NONE) {                                           \
        json_object_set_new(o, #column, json_string(fault_net_word(f->member))); \
    }
    EVENT_FAULT_COLUMNS(NUMBER, WORD)
    return o;
}

static json_t *faults_json(const struct judged *j)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < j->figures.effects.ordered_n; i++) {
        json_array_append_new(list, fault_json(j, &j->figures.effects.at[i]));
    }
    return list;
}

static json_t *if_known(int64_t value)
{
    return value >= 0 ? json_integer(value) : json_null();
}

static void add_reads(json_t *o, const struct waits_sum *r)
{
    json_object_set_new(o, "read_p50_us", if_known(r->p50));
    json_object_set_new(o, "read_p99_us", if_known(r->p99));
    json_object_set_new(o, "read_max_us", if_known(r->max));

    json_t *percent = json_null();
    json_t *stalest = json_null();
    json_t *ages = json_array();
    if (r->succeeded > 0) {
        percent = json_real(100.0 * (double)r->stale / (double)r->succeeded);
        stalest = json_integer(r->stale_max);
    }
    for (size_t i = 0; i < WAITS_AGES && r->succeeded > 0; i++) {
        json_array_append_new(
            ages, json_pack("{s:I, s:I, s:I, s:I}", "from_us", (json_int_t)waits_age_us(i),
                            "until_us", (json_int_t)waits_age_us(i + 1), "reads",
                            (json_int_t)r->ages[i].reads, "fresh", (json_int_t)r->ages[i].fresh));
    }

    json_object_set_new(o, "stale_reads_percent", percent);
    json_object_set_new(o, "stale_max_us", stalest);
    json_object_set_new(o, "reads_by_age", ages);
}

static json_t *if_measured(double value)
{
    return value >= 0 ? json_real((double)(int64_t)(value * 100) / 100) : json_null();
}

static void add_load(json_t *o, const struct run_figures *f)
{
    const int64_t us = catch_up_us(&f->catch_up);
    json_object_set_new(o, "lag_p50", if_known(f->median_lag));
    json_object_set_new(o, "catch_up_us", if_known(us));
    json_object_set_new(o, "catch_up_ms", if_known(us >= 0 ? us / 1000 : us));

    json_object_set_new(o, "writes_per_s", if_measured(throughput_per_s(&f->write_rate)));
    json_object_set_new(o, "reads_per_s", if_measured(throughput_per_s(&f->read_rate)));
    json_object_set_new(o, "commands_per_entry", if_measured(throughput_per_entry(&f->write_rate)));
    json_object_set_new(o, "sampled",
                        json_boolean(f->client.write_rate.is_load || f->client.read_rate.is_load));
    json_object_set_new(o, "generator_bound",
                        json_boolean(throughput_is_generator_bound(&f->write_rate) ||
                                     throughput_is_generator_bound(&f->read_rate)));
}

static json_t *replication_json(const struct judged *j)
{
    const struct topology *t = j->run.history.topology;
    const struct replication_sum *r = &j->figures.replicated;
    json_t *lag = json_array();
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        json_array_append_new(lag, json_pack("{s:s, s:o}", "name", topology_name(t, id), "lag_max",
                                             if_known(r->lag[id.v])));
    }

    json_t *o = json_pack("{s:I, s:o, s:o, s:o, s:o, s:o, s:o}", "commits", (json_int_t)r->commits,
                          "commit_mean_us", if_known(r->commit_mean), "commit_p50_us",
                          if_known(r->commit_p50), "commit_p99_us", if_known(r->commit_p99),
                          "commit_max_us", if_known(r->commit_max), "lag_max", if_known(r->lag_max),
                          "nodes", lag);

    const uint64_t *count = j->figures.since_fault.count;
    json_object_set_new(o, "elections", json_integer((json_int_t)count[EXERCISED_ELECTIONS]));
    json_object_set_new(o, "terms", json_integer((json_int_t)count[EXERCISED_TERMS]));

    const struct waits_sum *w = &j->figures.written;
    json_object_set_new(o, "write_p50_us", if_known(w->p50));
    json_object_set_new(o, "write_p99_us", if_known(w->p99));
    json_object_set_new(o, "write_max_us", if_known(w->max));
    add_reads(o, &j->figures.read);
    add_load(o, &j->figures);
    return o;
}

/* Say how the run differs from its file. */
static void add_deviations(json_t *o, const struct judged *j, const json_t *steps)
{
    const bool ended_early = json_is_true(json_object_get(steps, "unjudged"));
    const bool unplayed = json_object_get(steps, "skipped") != NULL ||
                          (ended_early && j->figures.effects.ordered_n == 0);

    json_object_set_new(o, "unplayed", json_boolean(unplayed));
    json_object_set_new(o, "put_off", json_text_of(json_text_at(steps, "put_off")));
}

static json_t *devices_json(const struct judged *j)
{
    const struct timings *t = &j->timings;
    const struct effects_outages *out = &j->figures.effects.by[EFFECTS_ANY].devices;
    return json_pack("{s:I, s:I, s:I, s:i, s:i}", "moved", (json_int_t)t->moved, "kept_in_call",
                     (json_int_t)t->kept_in_call, "lost", (json_int_t)t->lost, "out_of_service",
                     (int)out->hit, "still_out", (int)out->stranded);
}

static json_t *agents_json(const struct effects *all)
{
    const struct effects_account *any = &all->by[EFFECTS_ANY];
    return json_pack("{s:i, s:o, s:o, s:i, s:i, s:i}", "logged_out", (int)any->logouts.hit,
                     "longest_out_ms", milliseconds(any->logouts.longest_us), "together_out_ms",
                     milliseconds(any->logouts.total_us), "out_of_service", (int)any->agents.hit,
                     "still_out", (int)any->agents.stranded, "logged_out_going_home",
                     (int)all->by[EFFECTS_HOMING].agents.hit);
}

static json_t *stalls_json(const struct stalls_sum *stalls)
{
    return json_pack("{s:i, s:o, s:o}", "count", (int)stalls->n, "longest_ms",
                     milliseconds(stalls->longest_us), "total_ms", milliseconds(stalls->total_us));
}

static json_t *calls_json(const struct run_figures *f)
{
    return json_pack("{s:I, s:I, s:I, s:o}", "preserved", (json_int_t)f->preserved,
                     "dropped_in_setup", (json_int_t)f->dropped_in_setup, "callers_disconnected",
                     (json_int_t)f->disconnected, "media_gap_max_ms",
                     milliseconds(f->media_gap_us));
}

json_t *judged_tradeoff(const struct tradeoff *tradeoff)
{
    json_t *o = json_object();
    for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
        json_object_set_new(o, tradeoff_key(f), json_integer((json_int_t)tradeoff->count[f]));
    }
    return o;
}

static json_t *partition_json(const struct judged *j)
{
    json_t *o = judged_tradeoff(&j->figures.tradeoff);
    const enum partition policy = j->run.history.topology->policies.partition;
    json_object_set_new(o, "policy", json_string(partition_text(policy)));
    return o;
}

/* The verdict covers from..until; the run has its detail since `detail_from`. */
static json_t *span_json(const struct judged *j)
{
    const struct load *run = &j->run;
    const struct history *h = &run->history;
    json_t *o = json_pack("{s:b}", "trimmed", run->trimmed != NULL);

    set_time(o, "from", run, run->trimmed != NULL ? run->trimmed->began_us : h->begin_us);
    set_time(o, "detail_from", run, h->begin_us);
    set_time(o, "figures_from", run, j->figures.begin_us);
    set_time(o, "until", run, h->end_us);
    return o;
}

/* Only the figures and the timings of a run in memory. The caller frees the figures, and then the
 * result. */
static struct judged *measure(const struct history *h, const json_t *steps)
{
    struct judged *j = memory_new(1, sizeof *j);
    j->run.history.topology = h->topology;

    run_figures_init(&j->figures, h);
    run_figures_take(&j->figures, h);
    run_figures_finish(&j->figures);
    take_timings(j, steps);
    return j;
}

void judged_bounds(const struct history *h, const json_t *steps,
                   struct check_result results[CHECK_RESULTS_MAX], size_t *n)
{
    struct judged *j = measure(h, steps);
    bounds_judge(j, h, json_object_get(steps, "at_most"), results, n);
    run_figures_free(&j->figures);
    free(j);
}

void judged_figures(const struct history *h, const json_t *steps, json_t *object)
{
    struct judged *j = measure(h, steps);
    json_object_set_new(object, "timings", timings_json(&j->timings));
    json_object_set_new(object, "replication", replication_json(j));
    json_object_set_new(object, "exercised", exercised_json(&j->figures.exercised));
    add_deviations(object, j, steps);

    run_figures_free(&j->figures);
    free(j);
}

json_t *judged_json(const struct judged *j, const char *run, const char *report)
{
    char summary[SUMMARY_LEN];
    json_t *o = json_pack("{s:i, s:o, s:o, s:o, s:s, s:o, s:o, s:o}", "schema", 1, "scenario",
                          json_text_of(j->scenario), "seed", seed_json(j->seed), "site",
                          json_text_of(j->site), "verdict", check_verdict_text(j->verdict), "run",
                          json_text_of(run), "report", json_text_of(report), "summary",
                          json_text_of(summary_of(j, summary)));
    ASSERT(o != NULL);

    json_object_set_new(o, "ending", ending_json(j));
    json_object_set_new(o, "checks", checks_json(j));
    json_object_set_new(o, "span", span_json(j));
    json_object_set_new(o, "clock_margin_us", json_integer(j->figures.clock_margin_us));
    json_object_set_new(o, "timings", timings_json(&j->timings));
    json_object_set_new(o, "replication", replication_json(j));
    json_object_set_new(o, "raft", raft_json(&j->figures, j->steps));
    json_object_set_new(o, "devices", devices_json(j));
    json_object_set_new(o, "agents", agents_json(&j->figures.effects));
    json_object_set_new(o, "calls", calls_json(&j->figures));
    json_object_set_new(o, "exercised", exercised_json(&j->figures.exercised));
    json_object_set_new(o, "stalls", stalls_json(&j->figures.stalls));
    json_object_set_new(o, "partition", partition_json(j));
    json_object_set_new(o, "ledger", ledger_json(&j->run, &j->ledger, &j->wrong));
    json_object_set_new(o, "faults", faults_json(j));
    json_object_set_new(o, "clients", clients_json_of(j));
    json_object_set_new(o, "programs", run_programs_json(j->programs));
    json_object_set_new(o, "faults_left_out", json_integer((json_int_t)j->left_out));
    add_deviations(o, j, j->steps);
    return o;
}
