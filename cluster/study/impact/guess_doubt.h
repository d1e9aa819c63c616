/* guess_doubt: which results of a study depend on a guess of the site's file
 * (node/base/guess.h). The guesses have too many possible answers to simulate, so rules decide:
 *
 *   guess              what depends on it
 *   server             the losses of that server, and whether its `capacity` is enough
 *   place, links       the losses of links and places
 *   ctimanager         the loss of a CTI Manager, and any that leaves a PG without an active side
 *   gateways           any loss that leaves a gateway out or unrouted
 *   agents             the counts of agents, and any loss that stops a number by their phones
 *   traffic, channels  whether the remaining channels are enough
 *   timers, role       only times, and where the configuration can be changed */
#ifndef CLUSTER_STUDY_IMPACT_GUESS_DOUBT_H
#define CLUSTER_STUDY_IMPACT_GUESS_DOUBT_H

#include "cluster/study/impact/loss_cost.h"
#include "node/base/guess.h"

/* All zero: the result is a fact. */
struct guess_doubt {
    bool open;         /* some of what stays down depends on a guess */
    enum guess guess;  /* the one to check first */
    bool phones_known; /* it is open, but phones stay out whatever the answers are */
    bool effect;       /* it is open, and those phones alone do not have the same effect */

    /* Columns of the tables whose figure depends on a guess, although the effect does not. */
    bool routing, phones, agents;
};

/* The servers that carry this mark. */
uint64_t guess_doubt_servers(const struct topology *t, enum guess guess);
/* Whether other answers could change what stays down, and not only times and counts of calls. */
bool guess_doubt_about_design(const struct topology *t);
/* Whether the tables may have a `?`. */
bool guess_doubt_about_results(const struct topology *t);
/* Whether the loss takes the only place that has nodes. */
bool guess_doubt_is_only_centre(const struct topology *t, const struct loss *loss);
/* Whether it takes that place while servers or their places are guessed. The outage may be a fact,
 * but nothing says yet what a second data centre would need. */
bool guess_doubt_about_second_centre(const struct topology *t, const struct loss *loss);
/* Whether the thing that is lost, or what stays down without it, depends on a guess. `of` has the
 * figures of the loss. */
struct guess_doubt guess_doubt_of(const struct topology *t, const struct loss *loss,
                                  const int64_t *of);

#endif
