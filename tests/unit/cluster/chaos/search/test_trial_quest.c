/* The aimed trials must reach every named goal. tests/command/quest.bats has the bugs, and looks at
 * the exercises that come out. */
#include "cluster/chaos/search/trial_play.h"
#include "cluster/sim/sim_pages.h"

#include "tests/unit/unit.h"

#include <string.h>

#define SEEDS_MAX 1000

static struct trial trial;

static const struct trial_quest_goal *goal_named(const char *word)
{
    size_t i = 0;
    while (i + 1 < TRIAL_QUEST_GOALS && strcmp(trial_quest_goals[i].word, word) != 0) {
        i++;
    }

    assert_string_equal(trial_quest_goals[i].word, word);
    return &trial_quest_goals[i];
}

/* Some trial gets there, and so do its steps without the draw, but a plain election does not. */
static void reach(const char *word)
{
    const struct trial_quest quest = {.goal = goal_named(word)};
    struct trial_result drawn = {.find.is_met = false};
    sim_pages_recycle();
    for (uint64_t seed = 1; seed <= SEEDS_MAX && !drawn.find.is_met; seed++) {
        trial_play_quest_seed(&quest, seed, &trial, &drawn);
        assert_string_equal(drawn.failure.observed, "");
    }
    assert_true(drawn.find.is_met);

    struct trial_result again;
    trial_play_quest(&quest, &trial, 0, trial.steps_n, &again);
    assert_true(again.find.is_met);
    assert_int_equal(again.find.at_us, drawn.find.at_us);

    trial.settings = trial_plain_settings;
    trial.steps[0] = (struct trial_step){
        .at_us = TRIAL_FIRST_US, .step = SCENARIO_TIME_OUT, .target = UINT64_C(1) << 1};
    trial.steps_n = 1;
    trial_play_quest(&quest, &trial, 0, trial.steps_n, &again);
    assert_false(again.find.is_met);
}

TEST(test_trial_quest__a_vote_is_split)
{
    reach("split-vote");
}

TEST(test_trial_quest__two_servers_lead_at_once)
{
    reach("two-leaders");
}

TEST(test_trial_quest__an_entry_is_overwritten)
{
    reach("overwritten-entry");
}

TEST(test_trial_quest__an_entry_on_a_majority_is_overwritten)
{
    reach("overwritten-on-majority");
}

TEST(test_trial_quest__a_shorter_log_wins)
{
    reach("shorter-log-wins");
}

TEST(test_trial_quest__a_snapshot_is_installed)
{
    reach("snapshot-installed");
}

TEST(test_trial_quest__a_read_is_stale)
{
    reach("stale-read");
}

TEST(test_trial_quest__an_unanswered_write_survives)
{
    reach("unanswered-write-survives");
}
