/* raft_story: a run as a textbook on Raft would tell it: the elections, the writes and reads of its
 * steps or its user, what else the nodes have logged, and what became of each log.
 *
 * It takes causes and outcomes from the events that state them. A run up to release 2.0.0 has no
 * such events, so its elections have no cause, and its pre-votes no winner. */
#ifndef CLUSTER_JUDGE_FIGURES_RAFT_STORY_H
#define CLUSTER_JUDGE_FIGURES_RAFT_STORY_H

#include "cluster/judge/figures/raft_fact.h"
#include "cluster/judge/figures/raft_logs.h"
#include "cluster/judge/figures/request.h"

/* Further ones are only counted. */
#define RAFT_STORY_ELECTIONS_MAX   2000
#define RAFT_STORY_REQUESTS_MAX    1000
#define RAFT_STORY_FACTS_MAX       4000
#define RAFT_STORY_CONTENTS_MAX    2000
#define RAFT_STORY_OVERWRITTEN_MAX 1000 /* entries of one log */

/* Which event of which node, and when. */
struct raft_story_moment {
    int64_t at_us;
    struct proc_id node;
    struct incarnation life;
    uint64_t seq;
};

/* One candidate's round of requests. */
struct raft_story_election {
    int64_t term;
    struct raft_story_moment began;
    uint32_t facts_before; /* how many the story had when it began */
    struct proc_id candidate;
    bool pre_vote, won;
    enum raft_cause cause; /* NONE: the run has not recorded it */
    bool by_step;          /* or by an operator; not by a timer or a closed connection */
    bool is_over, died;    /* `died`: its candidate went down while it stood */
    enum raft_cause end;   /* NONE: the candidate has logged none */
    uint64_t counted;      /* the votes that had reached it by that end */
    uint64_t asked, answered;
    enum ballot ballots[NODES_MAX + 1]; /* by proc.v, of those who have answered */
    struct raft_story_moment answers[NODES_MAX + 1];
};

enum raft_story_outcome {
    RAFT_STORY_WON,
    RAFT_STORY_LOST,
    RAFT_STORY_OPEN,      /* the candidate could still win when the run ended */
    RAFT_STORY_UNRECORDED /* a majority granted a pre-vote, in a run that does not say more */
};

/* Anything else that a server has done. The event is one of raft_fact_words; or a raft_state, by
 * which a leader steps down; or a raft_truncated, which has no peer if a snapshot did that. */
struct raft_story_fact {
    struct event event;
    int64_t led_term;   /* of a leader that steps down */
    bool is_superseded; /* the start of a repair whose end is a later fact */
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
    struct raft_story_fact facts[RAFT_STORY_FACTS_MAX];
    struct raft_logs_content contents[RAFT_STORY_CONTENTS_MAX]; /* only the first */
    uint32_t elections_n, requests_n, facts_n, contents_n;
    bool is_cut;         /* a table was full */
    uint64_t handed_to;  /* the nodes whose last handover was begun by a step or an operator */
    uint64_t hung;       /* by an order that no later one has undone */
    uint64_t have_stood; /* since their last start */
    int64_t led_terms[NODES_MAX + 1]; /* by proc.v: the term that it leads; 0: none */

    struct raft_story_moment starts[NODES_MAX + 1]; /* by proc.v: its last */

    uint64_t changed; /* the nodes whose membership somebody has tried to change */
    int64_t members_indexes[NODES_MAX + 1]; /* by proc.v: of its last raft_members; 0: none */
    struct members committed_members;
    int64_t committed_members_index; /* 0: the first members still hold */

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
struct raft_story_moment raft_story_moment(const struct event *e);
/* The nodes that have been members, or were to become one. */
uint64_t raft_story_servers(const struct raft_story *s, const struct topology *t);
/* What a node is by its own log, or by a later entry that is committed: a node that is removed
 * never gets that one. */
enum membership raft_story_membership(const struct raft_story *s, const struct site_state *site,
                                      struct proc_id node);
/* Those who voted for the candidate, and itself. */
uint64_t raft_story_votes(const struct raft_story_election *election);
uint32_t raft_story_voters(const struct raft_story_election *election);
enum raft_story_outcome raft_story_outcome(const struct raft_story_election *election,
                                           const struct topology *t, int64_t end_us);

/* The rest of a sentence that begins with the name of the fact's node. false: it has none. */
bool raft_story_tell(const struct topology *t, const struct raft_story_fact *fact,
                     char ret[RAFT_FACT_LEN]);
/* What an entry holds, and the raft_change by which it was appended. NULL: that is unknown. */
const struct raft_logs_content *raft_story_content(const struct raft_story *s, int64_t index,
                                                   int64_t term);
const struct event *raft_story_change(const struct raft_story *s, int64_t index, int64_t term);

#endif
