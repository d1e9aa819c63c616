/* raft_story: a run as a textbook on Raft would tell it: the elections, the writes and reads of its
 * steps or its user, and what became of each log. */
#ifndef CLUSTER_JUDGE_FIGURES_RAFT_STORY_H
#define CLUSTER_JUDGE_FIGURES_RAFT_STORY_H

#include "cluster/judge/figures/raft_logs.h"
#include "cluster/judge/figures/request.h"

/* Further ones are only counted. */
#define RAFT_STORY_ELECTIONS_MAX   2000
#define RAFT_STORY_REQUESTS_MAX    1000
#define RAFT_STORY_OVERWRITTEN_MAX 1000 /* entries of one log */

/* One candidate's attempt in one term. Repeated pre-votes for a term are one attempt. */
struct raft_story_election {
    int64_t term;
    struct proc_id candidate;
    bool pre_vote, won;
    uint64_t asked, answered;
    enum ballot ballots[NODES_MAX + 1]; /* by proc.v, of those who have answered */
};

/* All zero at first. */
struct raft_story {
    struct raft_story_election elections[RAFT_STORY_ELECTIONS_MAX];
    struct request requests[RAFT_STORY_REQUESTS_MAX];
    uint32_t elections_n, requests_n;
    bool is_cut; /* a table was full */
    /* By proc.v: its requests before this `nth` are matched with those sent while it hung. */
    uint64_t unmatched_nth[NODES_MAX + 1];

    struct raft_logs logs;
    struct raft_story_overwritten {
        int64_t indexes[RAFT_STORY_OVERWRITTEN_MAX]; /* ascending */
        uint32_t n;
    } overwritten[NODES_MAX + 1]; /* by proc.v */
};

/* `site` must have just taken the same event. */
void raft_story_take(struct raft_story *s, const struct site_state *site, const struct event *e);
/* Call it when a request is asked, and again when it is answered and judged. */
void raft_story_take_request(struct raft_story *s, const struct request *r);
/* After all events, add a request that went to a node which did not run. It has an answer if the
 * node was down, and is then refused. Returns whether it was added. */
bool raft_story_add_unheard(struct raft_story *s, const struct request *r);
/* Those who voted for the candidate, and itself. */
uint64_t raft_story_votes(const struct raft_story_election *election);

#endif
