/* audit_node: what the audit remembers of a node's Raft, member and island, and the rules on them.
 *
 * Much of their work shows in no message. So when a node starts, the audit puts itself between each
 * of these modules and its hooks, and passes every call on unchanged. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_NODE_H
#define CLUSTER_SIM_AUDIT_AUDIT_NODE_H

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/audit/audit_rule.h"
#include "node/process/node.h"

#define AUDIT_READS 16

/* The last event about a vote. */
struct audit_ballot {
    int64_t term, value, at_us;
    bool pre_vote;
};

/* Times that end in _ms are by libraft's clock, the others by the node's. */
struct audit_peer {
    struct audit_ballot asked, answered;

    /* As a follower of this node, in `term`. */
    uint64_t term, heard_ms, stored, less_since_ms;
    uint64_t probed_from; /* the lowest next index that a refusal asked for; 0: none */
    uint64_t match;       /* as logged */
    enum progress progress;
    uint64_t progress_match; /* when `progress` was logged */
    uint64_t lacked;         /* entries, when it returned; 0: it is not behind */

    /* On LINK_MEMBER. */
    bool up;
    struct instant heard, dismissed;
    uint64_t read_newest;             /* the highest request of this session */
    uint64_t read_seq, read_after;    /* its open read, and the end of the log when that came */
    uint64_t read_after_seq;          /* the request of `read_after`, in any session */
    uint64_t read_commit, read_round; /* the commit index and our last round then */
    bool read_by_round;
    bool read_in_own_term; /* an entry of this node's term was committed then */
    uint64_t round;        /* the last of ours that it has answered */

    /* Its last batch that this node has applied. */
    struct incarnation batch_incarnation;
    uint64_t batch_seq, batch_index;
};

struct audit_raft {
    struct raft_message in; /* being handled, as it arrived; its pointers are not valid */
    uint64_t term_before, last_before, open_change;
    bool had_leader, campaigned;
    bool abstained, refilled; /* before that message; refilled: the message ends the abstention */

    uint64_t leader, leader_term, leader_ms; /* of the last message that a leader sent */
    uint64_t may_ask_in;                     /* the term for which it may ask for real votes */
    uint64_t campaign_by_ms;                 /* after the loss of the leader; 0: none is due */
    uint64_t committed, snapshot, elected_ms;
    uint64_t configured; /* the nodes of the configuration, with the announced spares */
    uint64_t quiet_ms;   /* when it started, or last asked for votes */

    /* When its commit index was last compared with the disks. */
    uint64_t proven;
    struct members members;
};

/* The first fields tell of the node before the message that it is handling. */
struct audit_paper {
    unsigned state;
    uint64_t previous_term; /* that its log has for the entry before those of the message */
    uint64_t conflict;      /* the first of them that its log contradicts; 0: none */
    uint64_t timer_ms;      /* when its election timer began */
    bool keeps_timer;       /* the message gives it no reason to begin anew */

    uint64_t votes, votes_in; /* who has voted for it in that term */
    uint64_t voted, voted_in; /* whom it has last given its own vote, since it started */
    uint64_t terms_judged;    /* the entry up to which the terms of its log are known not to fall */

    /* Its latest reads, by their tags, with what any node had committed when each began. */
    struct audit_read {
        uint64_t tag, committed;
    } reads[AUDIT_READS];
};

struct audit_member {
    struct member_hooks hooks;
    struct replica_hooks replica_hooks;
    struct registry_watch watch;

    struct instant turn;           /* when the last one ended */
    struct instant awake_since;    /* the end of its last pause */
    struct duration slept;         /* the length of that pause */
    struct instant oldest_read;    /* at the last turn */
    uint32_t pending_reads, reads; /* likewise; that have ended since */
    bool reading;                  /* a READ_INDEX has no answer yet */
    uint64_t read_term;            /* in which that was sent */
    uint64_t round;                /* of the last READ_ROUND */

    uint64_t applied, hash_due; /* indexes */
    uint64_t answered;          /* the index in the last PROPOSED */
    uint32_t writes;            /* logged for the batch that is being applied */
    uint32_t changes;           /* that the roles have not heard of */
    bool reload;                /* likewise, a snapshot */

    uint64_t renew_seq, batch, term; /* last sent; `batch` is 0 after a cause to repeat it */
    struct instant renewed, batch_at;

    /* About the message that is being handled. */
    bool ignores;
    enum msg_kind owed;
    struct instant lease_before, proven_before;
    uint64_t dropped;
};

struct audit_island {
    struct island_hooks hooks;
    uint64_t results;
    uint64_t owners;           /* a sum over the view, as the services were told */
    uint64_t services;         /* the set of CallManagers, likewise */
    uint64_t sessions, tables; /* the sets of nodes with a link, and that were sent all claims */
    uint32_t duplicates;       /* in the table that is being handled, and not logged yet */
    struct device_id opened;   /* the last route point that another node was asked to open */
};

struct audit_node {
    struct audit *audit;
    struct audit_case c;
    struct node *node;
    const char *name;
    const struct event *last; /* by kind */
    bool ordered;             /* an operator has given it a command */

    struct audit_raft raft;
    struct audit_paper paper;
    struct audit_member member;
    struct audit_island island;
    struct audit_peer peers[PROCS_MAX + 1];
};

/* The inputs, for any process. */
void audit_node_traced(struct audit *a, const struct event *e);
void audit_node_sent(struct audit *a, struct proc_id from, struct proc_id to,
                     const struct msg *msg);
void audit_node_received(struct audit *a, const struct audit_input *in);
void audit_node_handled(struct audit *a, const struct audit_input *in);
void audit_node_turn(struct audit *a, struct proc_id proc, struct instant now);

/* One of the node's several cases of a rule on Raft, such as a follower or an entry. */
struct audit_case audit_node_case(const struct audit_node *n, uint64_t subject);
const char *audit_node_name(const struct audit_node *n, uint64_t id);
struct instant audit_node_now(const struct audit_node *n);
uint64_t audit_node_now_ms(const struct audit_node *n);
uint64_t audit_node_election_ms(const struct audit_node *n);

/* Between these two calls, libraft's memory is counted. The second asserts that none is left. */
void audit_heap_begin(void);
void audit_heap_end(void);

/* The rules by topic. */
void audit_raft_start(struct audit_node *n);
void audit_raft_traced(struct audit_node *n, const struct event *e);
void audit_raft_turn(struct audit_node *n, struct instant now);
void audit_raft_look(struct audit_node *n);

void audit_paper_received(struct audit_node *n, const struct raft_message *m);
void audit_paper_sent(struct audit_node *n, const struct raft_message *m);
void audit_paper_truncated(struct audit_node *n, uint64_t index);
void audit_paper_handled(struct audit_node *n);
void audit_paper_leads(struct audit_node *n, uint64_t commit_before);
void audit_paper_turn(struct audit_node *n);
void audit_paper_ordered(struct audit_node *n);
void audit_paper_read(struct audit_node *n, uint64_t tag, uint64_t index);

void audit_commit_judge(struct audit_node *n);
void audit_commit_lose(struct audit *a, struct proc_id node);

void audit_followers_heard(struct audit_node *n, uint64_t id, uint64_t stored, bool refuses);
void audit_followers_judge_match(struct audit_node *n, uint64_t id);
void audit_followers_traced(struct audit_node *n, const struct event *e);
void audit_followers_look(struct audit_node *n, const struct replica *r);

void audit_entries_traced(struct audit_node *n, const struct event *e);
void audit_entries_applied(struct audit_node *n, uint64_t index, const struct msg_propose *batch);
void audit_entries_look(struct audit_node *n);
void audit_entries_list(struct audit_node *n);

void audit_hooks_start(struct audit_node *n);

void audit_member_traced(struct audit_node *n, const struct event *e);
void audit_member_sent(struct audit_node *n, struct proc_id to, const struct msg *msg);
void audit_member_received(struct audit_node *n, const struct audit_input *in);
void audit_member_handled(struct audit_node *n, const struct audit_input *in);
void audit_member_turn(struct audit_node *n, struct instant now);
void audit_member_look(struct audit_node *n);

void audit_island_start(struct audit_node *n);
void audit_island_traced(struct audit_node *n, const struct event *e);
void audit_island_sent(struct audit_node *n, struct proc_id to, const struct msg *msg);
void audit_island_received(struct audit_node *n, const struct audit_input *in);
void audit_island_handled(struct audit_node *n, const struct audit_input *in);
void audit_island_turn(struct audit_node *n, struct instant now);
void audit_island_look(struct audit_node *n);

#endif
