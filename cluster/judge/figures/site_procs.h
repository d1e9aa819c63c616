/* site_procs: the part of the reducer that follows each process: its life, links and role. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_PROCS_H
#define CLUSTER_JUDGE_FIGURES_SITE_PROCS_H

#include "cluster/judge/figures/site_state.h"

/* Any event of a process. Returns whether the status or the service of a process may have changed;
 * site_procs_review must follow then. */
bool site_procs_take(struct site_state *s, const struct event *e);
/* A fault ends the process, unless it has been restarted since. */
void site_procs_kill(struct site_state *s, struct proc_id id, int64_t at_us);
/* Compute `status` and `reaches` of every process. */
void site_procs_review(struct site_state *s, int64_t at_us);

/* How many commits the event reports; 0 for another kind, or for values that cannot be true. */
uint32_t site_procs_commits(const struct event *e);

/* Whether the node runs a CallManager that accepts calls from the devices that reach it. */
bool site_procs_serves(const struct site_state *s, struct proc_id node);
/* The last Raft leader, whether or not it still runs; none before the first election. */
struct proc_id site_procs_leader(const struct site_state *s);
/* The controller sides that run, but serve no PG. */
uint64_t site_procs_disabled(const struct site_state *s);

const char *site_procs_word(enum site_status status);
/* The reason for a process's status; may be empty. */
const char *site_procs_why(const struct site_state *s, struct proc_id id);

/* Whether the process has a link to one of these. */
bool site_procs_is_linked(const struct site_life *life, uint64_t peers);

/* What a view says of a node without a lease. An island needs none, so it lacks only the quorum. */
static inline const char *site_procs_no_lease(const struct topology *t)
{
    return topology_has_islands(t) ? "no quorum" : "no lease";
}

#endif
