#include "cluster/chaos/search/trial_quest.h"

#include "cluster/chaos/runner/scenario_lesson.h"

const struct trial_quest_goal trial_quest_goals[TRIAL_QUEST_GOALS] = {
    {"split-vote", "the votes of a term are split, so that no candidate can win it",
     TRIAL_WATCH_SPLIT_VOTE},
    {"two-leaders", "two servers lead at one moment, in different terms", TRIAL_WATCH_TWO_LEADERS},
    {"overwritten-entry", "a leader overwrites an entry in the log of a follower",
     TRIAL_WATCH_OVERWRITTEN},
    {"overwritten-on-majority", "an entry that a majority has stored is overwritten (Figure 8)",
     TRIAL_WATCH_OVERWRITTEN_ON_MAJORITY},
    {"shorter-log-wins", "a candidate wins, and a server with a longer log has voted for it",
     TRIAL_WATCH_SHORTER_LOG_WINS},
    {"snapshot-installed", "a follower is so far behind that it installs the leader's snapshot",
     TRIAL_WATCH_SNAPSHOT_INSTALLED},
    {"stale-read", "a read misses a write that was acknowledged before it began",
     TRIAL_WATCH_STALE_READ},
    {"unanswered-write-survives",
     "a write takes effect, although its server died before it could answer",
     TRIAL_WATCH_UNANSWERED_SURVIVES},
};

const struct trial_quest_harm *trial_quest_harm(enum sim_bug bug)
{
    static const struct trial_quest_harm harms[] = {
        [SIM_BUG_HARM_TWO_LEADERS] = {"two servers win the same term", "RAFT-1",
                                      TRIAL_WATCH_TERM_WON_TWICE},
        [SIM_BUG_HARM_LOST_WRITE] = {"an acknowledged write is lost", "RAFT-3",
                                     TRIAL_WATCH_LOST_WRITE},
        [SIM_BUG_HARM_DOUBLED_WRITE] = {"a write is applied twice", "REG-3",
                                        TRIAL_WATCH_DOUBLED_WRITE},
        [SIM_BUG_HARM_STALE_READ] = {"a linearizable read misses an acknowledged write", "REG-3",
                                     TRIAL_WATCH_STALE_LINEARIZABLE_READ}};
    return &harms[sim_bug_row(bug)->harm];
}

const struct trial_watch_seen *trial_quest_seen(const struct trial_quest *q,
                                                const struct trial_watch *watch)
{
    const enum trial_watch_sight sights[] = {
        q->bug != SIM_BUG_NONE ? trial_quest_harm(q->bug)->sight : TRIAL_WATCH_NONE,
        q->goal != NULL ? q->goal->sight : TRIAL_WATCH_NONE};

    const struct trial_watch_seen *later = NULL;
    for (size_t i = 0; i < sizeof sights / sizeof sights[0]; i++) {
        const struct trial_watch_seen *seen = &watch->seen[sights[i]];
        if (sights[i] == TRIAL_WATCH_NONE) {
            continue;
        }
        if (seen->n == 0) {
            return NULL;
        }
        if (later == NULL || seen->first_us > later->first_us) {
            later = seen;
        }
    }
    return later;
}

bool trial_quest_is_met(const struct trial_quest *q, const struct trial_watch *watch,
                        const struct sim_world *world)
{
    const bool has_sights = q->bug != SIM_BUG_NONE || q->goal != NULL;
    if (has_sights && trial_quest_seen(q, watch) == NULL) {
        return false;
    }
    return q->evidence == NULL || scenario_lesson_shows(world, q->evidence);
}
