/* trial_quest: what `--bug` and `--find` seek in a trial: the harm of a bug, a goal, or both. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_QUEST_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_QUEST_H

#include "cluster/chaos/search/trial_watch.h"

#define TRIAL_QUEST_GOALS 8

struct trial_quest_goal {
    const char *word, *sentence;
    enum trial_watch_sight sight;
};

struct trial_quest_harm {
    const char *sentence;
    const char *check; /* that must fail */
    enum trial_watch_sight sight;
};

struct trial_quest {
    enum sim_bug bug;
    const struct trial_quest_goal *goal; /* may be NULL */
    const char *evidence;                /* of a goal without a name, as in a lesson; may be NULL */
};

extern const struct trial_quest_goal trial_quest_goals[TRIAL_QUEST_GOALS];

/* `bug` is not NONE. */
const struct trial_quest_harm *trial_quest_harm(enum sim_bug bug);
/* The later of the quest's sights, if the watch has all of them; else NULL. Only the whole run can
 * show evidence, so a quest for that alone has no sight. */
const struct trial_watch_seen *trial_quest_seen(const struct trial_quest *q,
                                                const struct trial_watch *watch);
/* Whether the run, which has ended, has all that the quest seeks. */
bool trial_quest_is_met(const struct trial_quest *q, const struct trial_watch *watch,
                        const struct sim_world *world);

#endif
