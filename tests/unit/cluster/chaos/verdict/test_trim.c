/* A trim must not change a verdict. Simulated runs are judged whole, and again in parts as a
 * cluster with a small budget would judge them: a cut every few seconds, whatever is going on.
 *
 * REHOME_TRIM_SEEDS=A..B plays other seeds. */
#include "tests/unit/cluster/chaos/random/cut_run.h"
#include "tests/unit/cluster/chaos/random/drawn_run.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/judge/export/jepsen.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "node/base/memory.h"
#include "node/base/plant.h"
#include "node/config/topology_file.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EVERY_US   INT64_C(9123457)
#define FOLDER_LEN 64

struct played {
    char folder[FOLDER_LEN];
    struct topology topology;
    struct judged whole;
    struct judged trimmed; /* the last part, with the findings of the others */
    size_t carried_most;
};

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
    struct sorted_keys cuts = {0};
    for (int64_t at_us = h->begin_us + EVERY_US; at_us < cut_run_last_us(h); at_us += EVERY_US) {
        sorted_keys_add(&cuts, at_us);
    }
    assert_true(cuts.n > 2);

    p->carried_most = cut_run_trimmed(h, cuts.at, cuts.n, &p->trimmed);
    free(cuts.at);
    workdir_remove(p->folder);
    return p;
}

static struct played *play(uint64_t seed, enum flavour flavour, uint32_t kinds)
{
    return play_scenario(drawn_run_long(seed, flavour, kinds), seed);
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

    const struct check_result *whole = result_of(&p->whole, "REG-3");
    const struct check_result *trimmed = result_of(&p->trimmed, "REG-3");
    assert_int_equal(trimmed->verdict, whole->verdict);
    assert_true(whole->cases.judged > 0 && trimmed->cases.judged >= whole->cases.judged);
    played_free(p);
}

TEST(test_trim__the_carried_events_are_few_and_the_ledger_resumes)
{
    struct played *p = play(1, PLAIN, 0);

    assert_in_range(p->carried_most, DRAWN_RUN_PHONES, p->whole.run.history.events_n / 5);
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
    assert_true(gets > DRAWN_RUN_PHONES);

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
