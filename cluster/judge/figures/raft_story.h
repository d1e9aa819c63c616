/* raft_story: a run as a textbook on Raft would tell it: the elections, the writes and reads of its
 * steps or its user, and what became of each log. */
#ifndef CLUSTER_JUDGE_FIGURES_RAFT_STORY_H
#define CLUSTER_JUDGE_FIGURES_RAFT_STORY_H

#include "cluster/judge/figures/raft_logs.h"
#include "cluster/judge/figures/request.h"

/* Further ones are only counted. */
#define RAFT_STORY_ELECTIONS_MAX   2000
#define RAFT_STORY_REQUESTS_MAX    1000
#define RAFT_STORY_LOSSES_MAX      1000
#define RAFT_STORY_TURNS_MAX       1000
#define RAFT_STORY_OVERWRITTEN_MAX 1000 /* entries of one log */

/* Why a candidate no longer stands in an election. */
enum raft_story_end {
    RAFT_STORY_STANDS,
    RAFT_STORY_STOOD_AGAIN,
    RAFT_STORY_FOLLOWED, /* it has heard of a leader, or of a later term */
    RAFT_STORY_DIED
};

/* One candidate's attempt in one term. Pre-votes that a timer repeats are one attempt. */
struct raft_story_election {
    int64_t term, at_us;
    struct proc_id candidate;
    bool pre_vote, won;
    bool ordered; /* a step or an operator made the timer expire */
    enum raft_story_end end;
    uint64_t asked, answered;
    enum ballot ballots[NODES_MAX + 1]; /* by proc.v, of those who have answered */
    int64_t answered_us[NODES_MAX + 1];
};

/* The entries that a leader took from a server at one moment. */
struct raft_story_loss {
    int64_t at_us, first, last;
    struct proc_id node;
    bool to_snapshot;
};

/* Something else that a server has done, and that explains what follows. */
struct raft_story_turn {
    enum raft_story_turn_kind {
        RAFT_STORY_DEPOSED,  /* a leader has met the later term `number` */
        RAFT_STORY_RESIGNED, /* a leader has stepped down within its term */
        RAFT_STORY_SNAPSHOT, /* it has taken one, up to the index `number` */
        RAFT_STORY_INSTALLED /* it has got the leader's */
    } kind;
    int64_t at_us, number;
    struct proc_id node;
};

/* What a step `write` or `read` asked, by the step's own account. */
struct raft_story_asked {
    struct request request; /* with the answer of a node that cannot have logged it */
    bool node_ran;
};

/* All zero at first. */
struct raft_story {
    struct raft_story_election elections[RAFT_STORY_ELECTIONS_MAX];
    struct request requests[RAFT_STORY_REQUESTS_MAX];
    struct raft_story_loss losses[RAFT_STORY_LOSSES_MAX];
    struct raft_story_turn turns[RAFT_STORY_TURNS_MAX]; /* only the first */
    uint32_t elections_n, requests_n, losses_n, turns_n;
    bool is_cut;         /* a table was full */
    uint64_t ordered;    /* the nodes that were told to stand, and have not asked yet */
    uint64_t have_stood; /* since their last start */
    int64_t led_terms[NODES_MAX + 1]; /* by proc.v: the term that it leads; 0: none */

    struct raft_logs_terms committed;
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
/* After all events, give the story one request for each of `asked`, with the step's time, and with
 * the answer that its node has logged. An item that no node has logged keeps `by_hand` false.
 * Unless `keeps_others`, the requests that no step has made are removed. */
void raft_story_match(struct raft_story *s, struct raft_story_asked *asked, uint32_t n,
                      bool keeps_others);
/* Those who voted for the candidate, and itself. */
uint64_t raft_story_votes(const struct raft_story_election *election);
uint32_t raft_story_voters(const struct raft_story_election *election);
/* Whether the candidate could still win when the run ended, before its timer expired. */
bool raft_story_is_open(const struct raft_story_election *election, const struct topology *t,
                        int64_t end_us);

#endif
