/* raft_logs: the log of each node as the events show it: the term of every entry, the content of
 * the newest ones, and what was overwritten. A copy is a checkpoint.
 *
 * Its size is fixed, so it forgets. cluster/lab/query/recorded_log.h lists all of one log. */
#ifndef CLUSTER_JUDGE_FIGURES_RAFT_LOGS_H
#define CLUSTER_JUDGE_FIGURES_RAFT_LOGS_H

#include "cluster/judge/figures/site_state.h"

#define RAFT_LOGS_TERMS    24 /* of a log; the terms of earlier entries become unknown */
#define RAFT_LOGS_CONTENTS 48 /* the newest entries, and those where the logs begin to differ */

/* The terms of a stretch of a log. */
struct raft_logs_terms {
    int64_t first; /* the index at which it begins */
    struct raft_logs_run {
        int64_t last, term;
    } runs[RAFT_LOGS_TERMS];
    uint32_t runs_n;
};

struct raft_logs_node {
    bool known; /* the run has recorded this node's entries */
    struct raft_logs_terms log;
    int64_t compacted;              /* entries up to here are only in its snapshot */
    struct raft_logs_terms dropped; /* what a leader overwrote last */
    int64_t dropped_us;
};

/* Two entries with the same index and term are the same entry, so their content is kept once. */
struct raft_logs_content {
    int64_t index, term;
    enum log_entry kind;
    char text[EVENT_TEXT_LEN];
};

/* All zero at first. */
struct raft_logs {
    struct raft_logs_node nodes[NODES_MAX + 1]; /* by proc.v */
    struct raft_logs_content contents[RAFT_LOGS_CONTENTS + 1];
    uint32_t contents_n;
};

/* The first indexes at which the members' logs differ; 0: there is none. */
struct raft_logs_difference {
    int64_t any;      /* a log lacks the entry, or has another one */
    int64_t conflict; /* two logs have entries of different terms */
};

/* `site` must have just taken the same event. */
void raft_logs_take(struct raft_logs *l, const struct site_state *site, const struct event *e);
int64_t raft_logs_last(const struct raft_logs_terms *log);
/* 0: the log has no such entry, or its term is unknown. */
int64_t raft_logs_term(const struct raft_logs_terms *log, int64_t index);
/* Make the log end with this entry. The entries that were skipped have its term. */
void raft_logs_append(struct raft_logs_terms *log, int64_t index, int64_t term);
/* The first index at which two logs have entries of different terms; INT64_MAX: there is none. */
int64_t raft_logs_conflict(const struct raft_logs_terms *a, const struct raft_logs_terms *b);
struct raft_logs_difference raft_logs_compare(const struct raft_logs *l,
                                              const struct site_state *site);

#endif
