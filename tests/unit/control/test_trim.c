/* A trim must not change a verdict. Simulated runs are judged whole, and again in parts as a
 * cluster with a small budget would judge them: a cut every few seconds, whatever is going on.
 *
 * REHOME_TRIM_SEEDS=A..B plays other seeds. */
#include "cluster/control/chaos/chaos_draw.h"
#include "cluster/control/host/workdir.h"
#include "cluster/control/runner/scenario_sim.h"
#include "cluster/control/scenario/scenario_entries.h"
#include "cluster/control/scenario/scenario_file.h"
#include "cluster/recording/carried.h"
#include "cluster/recording/jepsen.h"
#include "cluster/recording/recording.h"
#include "cluster/recording/trimmed_findings.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/config/topology_file.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define S          INT64_C(1000000)
#define FAULTS_US  (130 * S)
#define EVERY_US   (9 * S + 123457)
#define PHONES     40
#define CALLS      "2"
#define BEGAN_US   1
#define FOLDER_LEN 64

enum flavour { PLAIN, CTI, SIP, ISLANDS };

struct played {
    char folder[FOLDER_LEN];
    struct topology topology;
    struct judged whole;
    struct judged trimmed; /* the last part, with the findings of the others */
    size_t carried_most;
};

/* A drawn site, made small, whose faults are spread over a longer time. */
static struct scenario *draw(uint64_t seed, enum flavour flavour, uint32_t kinds)
{
    struct scenario *s = chaos_draw_with_site(seed, "lab", kinds);
    s->site.phones = min(s->site.phones, (uint32_t)PHONES);
    s->site.agents = min(s->site.agents, s->site.phones / 2);
    s->site.islands = flavour == ISLANDS;
    snprintf(s->site.agent_calls_per_second, NAME_LEN, CALLS);
    snprintf(s->site.phone_calls_per_second, NAME_LEN, CALLS);
    if (flavour == CTI) {
        chaos_draw_cti(seed, s);
    } else if (flavour == SIP) {
        chaos_draw_sip(seed, s);
    }

    const int64_t times = FAULTS_US / scenario_entries_us(s->when[0].within);
    scenario_entries_time(FAULTS_US, s->when[0].within);
    for (struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        scenario_entries_exact_time(scenario_entries_us(e->at) * times, e->at);
        scenario_entries_exact_time(scenario_entries_us(e->lasts) * times, e->lasts);
    }
    return s;
}

static bool is_inferred(const struct event *e)
{
    return event_is_fault(e) && event_fault_is_outside(e);
}

/* What a cluster's files would give from the cut of `t` until a moment. */
static struct runfile *part_of(const struct played *p, const struct trimmed *t, int64_t until_us)
{
    const struct history *h = &p->whole.run.history;
    char sql[256 + FOLDER_LEN];
    struct runfile *r = NULL;
    assert_int_equal(runfile_open(":memory:", &p->topology, &r), ERR_OK);
    assert_int_equal(trimmed_keep(r, t), ERR_OK);

    for (size_t i = history_from(h, t->cut_us); i < history_from(h, until_us + 1); i++) {
        assert_true(is_inferred(&h->events[i]) || runfile_event(r, &h->events[i]) == ERR_OK);
    }
    for (const struct history_leg *leg = h->legs; leg < h->legs + h->legs_n; leg++) {
        assert_true(leg->end_us < t->cut_us || runfile_leg(r, leg) == ERR_OK);
    }

    snprintf(sql, sizeof sql,
             "ATTACH '%s/" RUNFILE_NAME "' AS whole; CREATE TABLE tcd AS SELECT * FROM whole.tcd;"
             "INSERT OR IGNORE INTO meta SELECT * FROM whole.meta; DETACH whole",
             p->folder);
    assert_int_equal(sqlite3_exec(runfile_db(r), sql, NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(load_begin_at(r, BEGAN_US), ERR_OK);
    return r;
}

static void trim_at(struct played *p, struct trimmed *t, int64_t cut_us)
{
    const struct history *h = &p->whole.run.history;
    const int64_t margin_us = trimmed_findings_margin_us(&p->topology);
    struct runfile *r = part_of(p, t, cut_us + 2 * margin_us);
    bool sure = false;

    t->carried = memory_more(t->carried, t->carried_n + h->events_n, sizeof *t->carried);
    for (size_t i = history_from(h, t->cut_us); i < history_from(h, cut_us); i++) {
        if (!is_inferred(&h->events[i])) {
            t->carried[t->carried_n++] = h->events[i];
        }
    }
    t->carried_n = carried_choose(t->carried, t->carried_n);
    p->carried_most = max(p->carried_most, t->carried_n);

    t->trims++;
    t->cut_us = cut_us;
    t->cut_wall_us = cut_us + wall_offset(&p->whole.run.wall, cut_us);
    t->judged_us = cut_us + margin_us;
    assert_int_equal(load_end_at(r, cut_us + 2 * margin_us), ERR_OK);
    assert_int_equal(load_part_until(r, t->judged_us), ERR_OK);
    assert_int_equal(trimmed_findings_add(r, &p->topology, t, &sure), ERR_OK);
    runfile_free(&r);
}

/* Frees `s`. */
static struct played *play_scenario(struct scenario *s, uint64_t seed)
{
    static struct sim_outcome outcome;
    char path[2 * FOLDER_LEN];
    struct played *p = memory_new(1, sizeof *p);
    snprintf(p->folder, sizeof p->folder, "/tmp/test_trim.XXXXXX");
    assert_non_null(mkdtemp(p->folder));

    const struct scenario_sim_options options = {
        .scenario = s, .trigger = s->triggers, .seed = seed, .folder = p->folder, .quiet = true};
    assert_int_equal(scenario_sim_run(&options, &outcome, NULL), OUTCOME_DONE);
    scenario_file_free(&s);

    snprintf(path, sizeof path, "%s/topology.yaml", p->folder);
    assert_int_equal(topology_file_load(path, stderr, &p->topology), ERR_OK);
    assert_int_equal(recording_open(p->folder, &p->topology, NULL, &p->whole), ERR_OK);

    const struct history *h = &p->whole.run.history;
    const int64_t last_us = h->end_us - 2 * trimmed_findings_margin_us(&p->topology);
    struct trimmed *t = trimmed_new();
    t->began_us = BEGAN_US;
    for (int64_t cut_us = h->begin_us + EVERY_US; cut_us < last_us; cut_us += EVERY_US) {
        trim_at(p, t, cut_us);
    }
    assert_true(t->trims > 2);

    struct runfile *r = part_of(p, t, h->end_us);
    assert_int_equal(judged_make(r, &p->topology, NULL, &p->trimmed), ERR_OK);
    runfile_free(&r);
    trimmed_free(&t);
    workdir_remove(p->folder);
    return p;
}

static struct played *play(uint64_t seed, enum flavour flavour, uint32_t kinds)
{
    return play_scenario(draw(seed, flavour, kinds), seed);
}

static void played_free(struct played *p)
{
    judged_free(&p->whole);
    judged_free(&p->trimmed);
    topology_deinit(&p->topology);
    free(p);
}

static const struct check_result *result_of(const struct judged *j, const char *id)
{
    for (size_t i = 0; i < j->results_n; i++) {
        if (strcmp(j->results[i].id, id) == 0) {
            return &j->results[i];
        }
    }
    return NULL;
}

/* The failures and lost events that only the trimmed run has. */
static unsigned count_invented(const struct played *p, uint64_t seed)
{
    unsigned n = 0;
    for (size_t i = 0; i < p->trimmed.results_n; i++) {
        const struct check_result *r = &p->trimmed.results[i];
        const struct check_result *whole = result_of(&p->whole, r->id);
        if (whole == NULL || (r->verdict == VERDICT_FAIL && whole->verdict != VERDICT_FAIL)) {
            print_message("seed %llu: %s: %s\n", (unsigned long long)seed, r->id, r->observed);
            n++;
        }
    }
    return n;
}

static void expect_nothing_invented(enum flavour flavour)
{
    unsigned long long first = 1, last = 2;
    const char *seeds = getenv("REHOME_TRIM_SEEDS");
    assert_true(seeds == NULL || sscanf(seeds, "%llu..%llu", &first, &last) == 2);

    unsigned invented = 0;
    for (uint64_t seed = first; seed <= last; seed++) {
        struct played *p = play(seed, flavour, CHAOS_DRAW_SEED_KINDS);
        invented += count_invented(p, seed);
        assert_int_equal(result_of(&p->trimmed, "REG-1")->verdict,
                         result_of(&p->whole, "REG-1")->verdict);
        played_free(p);
    }
    assert_int_equal(invented, 0);
}

TEST(test_trim__cuts_among_faults_make_no_check_fail)
{
    expect_nothing_invented(PLAIN);
}

TEST(test_trim__nor_with_cti_clients)
{
    expect_nothing_invented(CTI);
}

TEST(test_trim__nor_with_sip_phones)
{
    expect_nothing_invented(SIP);
}

TEST(test_trim__nor_with_islands)
{
    expect_nothing_invented(ISLANDS);
}

TEST(test_trim__nor_with_a_recovery)
{
    struct scenario *s = NULL;
    assert_int_equal(scenario_file_load("tests/command/recover/long.yaml", stderr, &s), ERR_OK);
    struct played *p = play_scenario(s, 1);

    assert_int_equal(p->whole.verdict, VERDICT_PASS);
    assert_int_equal(count_invented(p, 1), 0);
    assert_int_equal(result_of(&p->trimmed, "REG-3")->verdict, VERDICT_PASS);
    played_free(p);
}

TEST(test_trim__the_carried_events_are_few_and_the_ledger_resumes)
{
    struct played *p = play(1, PLAIN, 0);

    assert_in_range(p->carried_most, PHONES, p->whole.run.history.events_n / 5);
    assert_int_equal(result_of(&p->trimmed, "TCD-1")->verdict, VERDICT_PASS);
    assert_in_range(p->trimmed.ledger.calls, 1, p->whole.ledger.calls - 1);
    played_free(p);
}

TEST(test_trim__every_get_of_an_exported_history_follows_its_put)
{
    static const char got[] = ":type :ok, :f :get, ";
    struct played *p = play(1, PLAIN, 0);
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    jepsen_write(f, &p->trimmed.run.history);
    assert_int_equal(fclose(f), 0);

    unsigned gets = 0;
    for (const char *get = strstr(text, got); get != NULL; get = strstr(get + 1, got)) {
        const char *key_and_value = get + strlen(got);
        char put[256];
        snprintf(put, sizeof put, ":f :put, %.*s", (int)strcspn(key_and_value, "\n"),
                 key_and_value);

        const char *found = strstr(text, put);
        assert_true(found != NULL && found < get);
        gets++;
    }
    assert_true(gets > PHONES);

    free(text);
    played_free(p);
}

#ifdef REHOME_PLANTS
#define PLANT_SEEDS_MAX 12

/* Wherever the judge finds the bug in the whole run, it must in the trimmed one. */
static void expect_remembered(enum plant plant, uint32_t kinds)
{
    const char *judge = plant_judge(plant);
    bool caught = false;

    plant_set(plant);
    for (uint64_t seed = 1; seed <= PLANT_SEEDS_MAX && !caught; seed++) {
        struct played *p = play(seed, PLAIN, kinds);
        caught = result_of(&p->whole, judge)->verdict == VERDICT_FAIL;
        if (caught) {
            assert_int_equal(result_of(&p->trimmed, judge)->verdict, VERDICT_FAIL);
            assert_int_equal(p->trimmed.verdict, VERDICT_FAIL);
        }
        played_free(p);
    }
    plant_set(PLANT_NONE);
    assert_true(caught);
}
#endif

TEST(test_trim__planted_bugs_are_still_found)
{
#ifdef REHOME_PLANTS
    expect_remembered(PLANT_ACK_EARLY, 0);
    expect_remembered(PLANT_ROW_LOST, 0);
    expect_remembered(PLANT_STAY_PUT, CHAOS_DRAW_KIND(FAULT_CRASH));
    expect_remembered(PLANT_MUTE, CHAOS_DRAW_KIND(FAULT_CRASH));
#else
    skip();
#endif
}
