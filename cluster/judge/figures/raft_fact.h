/* raft_fact: the sentences for the causes and outcomes that a node of Raft has logged. The answer
 * of an exercise, `raft trace` and the page all print these. Each continues its node's name.
 *
 * A lesson waits for a part of a sentence, such as "S1 commits" or "for a vote". So a new sentence
 * must not contain the words of another event. */
#ifndef CLUSTER_JUDGE_FIGURES_RAFT_FACT_H
#define CLUSTER_JUDGE_FIGURES_RAFT_FACT_H

#include "node/base/members.h"
#include "node/base/raft_cause.h"

#define RAFT_FACT_LEN        (3 * MEMBERS_NAMES_LEN)
#define RAFT_FACT_CHANGE_LEN (NAME_LEN + 32)

/* false: the event is not of an election's start or end, a handover, a change of the members, a
 * snapshot, a repair or a catch-up. */
bool raft_fact_words(const struct topology *t, const struct event *e, char ret[RAFT_FACT_LEN]);
/* A node that led `led_term` has become a follower in `term`. */
void raft_fact_step_down(int64_t led_term, int64_t term, char ret[RAFT_FACT_LEN]);

/* These are parts of those sentences. */

/* "by its timer"; NULL if that is no cause of an election. */
const char *raft_fact_why_stands(enum raft_cause cause);
/* "stands again"; NULL if no election is lost in that way. */
const char *raft_fact_why_loses(enum raft_cause cause);
/* "makes S5 a standby", for a raft_change. */
const char *raft_fact_change(const struct topology *t, const struct event *e,
                             char ret[RAFT_FACT_CHANGE_LEN]);

#endif
