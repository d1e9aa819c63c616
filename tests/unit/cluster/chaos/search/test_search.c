/* tests/sim/search has the mistakes that the search must find. */
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/search/search.h"
#include "cluster/terminal/memory_text.h"

#include "tests/unit/unit.h"

#include <string.h>

#define SEEDS 30

static struct trial trial;

static struct scenario *load_printed(const struct trial *t)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    trial_print(out, t);
    memory_text_end(out);

    struct scenario *s = NULL;
    assert_int_equal(scenario_file_parse("trial.yaml", text, stderr, &s), ERR_OK);
    free(text);
    return s;
}

/* Valid until the next run. */
static const struct sim_outcome *play(const struct scenario *s)
{
    static struct sim_outcome outcome;
    const struct scenario_sim_options options = {.scenario = s,
                                                 .trigger = &s->triggers[0],
                                                 .seed = strtoull(scenario_seed(s), NULL, 10),
                                                 .quiet = true};
    assert_int_equal(scenario_sim_run(&options, &outcome, NULL), OUTCOME_DONE);
    return &outcome;
}

TEST(test_search__the_file_of_a_trial_has_the_same_history)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial_result drawn;
        trial_play_seed(seed, &trial, &drawn);
        assert_string_equal(drawn.failure.observed, "");

        /* The file also records each message, which must change nothing else. */
        struct scenario *s = load_printed(&trial);
        const struct sim_outcome *traced = play(s);
        assert_int_equal(traced->verdict, VERDICT_PASS);
        assert_true(traced->counts[EVENT_RAFT_SENT] > 0);
        assert_int_equal(traced->counts[EVENT_RAFT_SERVING], drawn.counts.elections);
        assert_int_equal(traced->virtual_us, drawn.counts.virtual_us);

        s->raft_trace = false;
        assert_int_equal(play(s)->digest, drawn.counts.digest);
        scenario_file_free(&s);
    }
}

TEST(test_search__the_steps_of_a_trial_play_the_same_without_the_draw)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial_result drawn, again;
        trial_play_seed(seed, &trial, &drawn);
        trial_play(&trial, 0, trial.steps_n, &again);
        assert_int_equal(again.counts.digest, drawn.counts.digest);
    }
}

TEST(test_search__trials_have_every_kind_of_step_and_what_it_causes)
{
    static const enum scenario_step_kind kinds[] = {
        SCENARIO_BREAK, SCENARIO_CUT,    SCENARIO_HEAL,    SCENARIO_TIME_OUT, SCENARIO_LEAD,
        SCENARIO_WRITE, SCENARIO_READ,   SCENARIO_DROP,    SCENARIO_DELAY,    SCENARIO_DUPLICATE,
        SCENARIO_ADD,   SCENARIO_REMOVE, SCENARIO_PROMOTE, SCENARIO_SNAPSHOT};
    static const enum fault_kind faults[] = {FAULT_CRASH,  FAULT_POWER,     FAULT_STOP,
                                             FAULT_HANG,   FAULT_DISK_SLOW, FAULT_PARTITION,
                                             FAULT_ONE_WAY};
    uint32_t steps[SCENARIO_STEPS] = {0};
    uint32_t wipes = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial_result result;
        trial_play_seed(seed, &trial, &result);
        for (uint32_t i = 0; i < trial.steps_n; i++) {
            steps[trial.steps[i].step]++;
            wipes += trial.steps[i].wipe;
        }
    }

    struct search s = {.first = 1, .n = SEEDS, .jobs = 1};
    assert_true(search_run(&s));
    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        assert_true(steps[kinds[k]] > 0);
    }
    for (size_t k = 0; k < sizeof faults / sizeof faults[0]; k++) {
        assert_true(s.counts.fired[faults[k]] > 0);
    }

    assert_true(wipes > 0);
    assert_true(s.counts.elections >= 10 * SEEDS);
    assert_true(s.counts.snapshots >= SEEDS);
    assert_true(s.counts.changes >= SEEDS);
    assert_true(s.counts.truncations >= SEEDS / 5);
}

TEST(test_search__the_result_does_not_depend_on_the_jobs)
{
    struct search one = {.first = 101, .n = 17, .jobs = 1};
    struct search three = {.first = 101, .n = 17, .jobs = 3};
    assert_true(search_run(&one));
    assert_true(search_run(&three));

    assert_int_equal(three.done, 17);
    assert_memory_equal(&one.counts, &three.counts, sizeof one.counts);
}

static bool fail_alike(const char *check, const char *observed, const char *other_check,
                       const char *other_observed)
{
    struct trial_failure a = {.check = ""};
    struct trial_failure b = {.check = ""};
    snprintf(a.check, sizeof a.check, "%s", check);
    snprintf(a.observed, sizeof a.observed, "%s", observed);
    snprintf(b.check, sizeof b.check, "%s", other_check);
    snprintf(b.observed, sizeof b.observed, "%s", other_observed);
    return trial_play_fails_alike(&a, &b);
}

TEST(test_search__failures_are_alike_if_they_break_the_same_rule)
{
    const char *falls = "S1 at 88 ms: the commit index falls: from 9 to 7";
    assert_true(fail_alike("STATE-SIM", falls, "STATE-SIM",
                           "S3 at 140 ms: the commit index falls: from 3 to 2"));
    assert_false(fail_alike("STATE-SIM", falls, "STATE-SIM", "S1 at 88 ms: a vote is not logged"));
    assert_true(fail_alike("RAFT-1", "two leaders in term 2", "RAFT-1", "two leaders in term 9"));
    assert_false(fail_alike("RAFT-1", "", "RAFT-2", ""));
    assert_false(fail_alike("crash", "ended by signal 11", "crash", "ended by signal 6"));
    assert_false(fail_alike("", "", "", ""));
}
