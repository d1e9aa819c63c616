/* Checks the scenarios that `rehome sim` draws from seeds. */
#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/terminal/memory_text.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct sim_outcome outcome;

static void play(const struct scenario *s)
{
    const struct scenario_sim_options options = {.scenario = s,
                                                 .trigger = &s->triggers[0],
                                                 .seed = strtoull(s->seed, NULL, 10),
                                                 .quiet = true};
    assert_int_equal(scenario_sim_run(&options, &outcome, NULL), OUTCOME_DONE);
}

static void expect_pass(const struct scenario *s)
{
    play(s);
    for (size_t i = 0; i < outcome.results_n; i++) {
        if (outcome.results[i].verdict == VERDICT_FAIL) {
            fail_msg("%s: %s: %s", s->name, outcome.results[i].id, outcome.results[i].observed);
        }
    }
}

/* Print a scenario as a file and parse it again. */
static struct scenario *printed_and_read(const struct scenario *s)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    scenario_file_print(f, s);
    memory_text_end(f);

    struct scenario *read = NULL;
    assert_int_equal(scenario_file_parse("printed.yaml", text, stderr, &read), ERR_OK);
    free(text);
    return read;
}

TEST(test_sim_seeds__nothing_fails_without_faults)
{
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", 0);
        assert_int_equal(s->faults_count, 0);
        expect_pass(s);
        scenario_file_free(&s);

        assert_true(outcome.legs > 0);
        assert_true(outcome.rows > 0);
    }
}

TEST(test_sim_seeds__a_seed_and_its_printed_file_give_the_same_digest)
{
    struct scenario *first = chaos_draw_with_site(7, "lab", CHAOS_DRAW_SEED_KINDS);
    struct scenario *second = chaos_draw_with_site(7, "lab", CHAOS_DRAW_SEED_KINDS);
    struct scenario *read = printed_and_read(second);

    play(first);
    const uint64_t digest = outcome.digest;
    play(read);
    assert_true(outcome.digest == digest);

    scenario_file_free(&first);
    scenario_file_free(&second);
    scenario_file_free(&read);
}

/* How many scenarios or faults had a feature. */
struct seen {
    uint32_t srnd, seven_nodes, two_pairs, two_controllers, snapshots;
    uint32_t leader, second_pair, fleet, group, partial_cut, all_links, three_at_once, lasting;
};

static void note_fault(const struct scenario *s, uint32_t i, struct seen *seen)
{
    const struct scenario_entry *e = &s->faults[i];
    seen->leader += strcmp(e->target, "leader") == 0;
    seen->second_pair += strcmp(e->target, "pgd") == 0;
    seen->fleet += strcmp(e->target, "fleet") == 0;
    seen->group += strchr(e->sides, ',') != NULL;
    seen->partial_cut += strcmp(e->sides, "leader / follower") == 0;
    seen->all_links += e->fault == FAULT_SLOW && e->target[0] != '\0';
    seen->lasting += strcmp(s->site.profile, "lab") == 0 && e->lasts.us > 20000000;

    uint32_t active = 0;
    for (const struct scenario_entry *before = s->faults; before < e; before++) {
        active += before->at.us + before->lasts.us > e->at.us;
    }
    seen->three_at_once += active >= 2;

    assert_true(e->at.us + e->lasts.us <= s->when[0].within.us);
}

TEST(test_sim_seeds__seeds_draw_valid_files_with_all_sorts_of_sites_and_faults)
{
    struct seen seen = {0};
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct scenario *drawn = chaos_draw_with_site(seed, NULL, CHAOS_DRAW_SEED_KINDS);
        chaos_draw_lasting(seed, drawn);
        chaos_draw_members(seed, drawn);
        struct scenario *s = printed_and_read(drawn);
        seen.srnd += strcmp(s->site.profile, "srnd") == 0;
        seen.seven_nodes += s->site.nodes == 7;
        seen.two_pairs += s->site.pg_pairs == 2;
        seen.two_controllers += s->site.controllers == 2;
        seen.snapshots += s->site.snapshot_every != 0;
        for (uint32_t i = 0; i < s->faults_count; i++) {
            note_fault(s, i, &seen);
        }
        scenario_file_free(&drawn);
        scenario_file_free(&s);
    }

    assert_true(seen.srnd > 0 && seen.seven_nodes > 0 && seen.two_pairs > 0);
    assert_true(seen.two_controllers > 0 && seen.snapshots > 0);
    assert_true(seen.leader > 0 && seen.second_pair > 0 && seen.fleet > 0);
    assert_true(seen.group > 0 && seen.partial_cut > 0 && seen.all_links > 0);
    assert_true(seen.three_at_once > 0 && seen.lasting > 0);
}

TEST(test_sim_seeds__every_kind_of_fault_happens)
{
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        /* Only the first fault matters here, on a small site. */
        struct scenario *s = chaos_draw_with_site(100 + (uint64_t)k, "lab", CHAOS_DRAW_KIND(k));
        s->faults_count = 1;
        s->site.phones = 10;
        s->site.agents = 4;
        s->faults[0].at = scenario_time_hundredths(0);
        s->when[0].within = scenario_time_hundredths(0);
        s->finally[0].within = scenario_time_hundredths(0);

        play(s);
        scenario_file_free(&s);
        if (outcome.fired[k] != 1) {
            fail_msg("%s did not happen", fault_word(k));
        }
    }
}
