/* exercised: how often a run went through each path of recovery. A pass says nothing about a path
 * that was never taken. */
#ifndef CLUSTER_JUDGE_FIGURES_EXERCISED_H
#define CLUSTER_JUDGE_FIGURES_EXERCISED_H

#include "cluster/judge/figures/site_state.h"

/* X(NAME, JSON key, label, the kind of process that it takes, and how many of them) */
#define EXERCISED_MAP(X)                                                      \
    X(ELECTIONS, elections, "re-elections", NODE, 2)                          \
    X(TERMS, terms, "new terms", NODE, 2)                                     \
    X(LEASES_LOST, leases_lost, "lost leases", NODE, 2)                       \
    X(TRUNCATIONS, log_truncations, "log truncations", NODE, 2)               \
    X(SNAPSHOTS_TAKEN, snapshots_taken, "snapshots", NODE, 1)                 \
    X(SNAPSHOTS_LOADED, snapshots_loaded, "snapshot loads", NODE, 1)          \
    X(SNAPSHOTS_INSTALLED, snapshots_installed, "snapshot installs", NODE, 2) \
    X(NODE_RESTARTS, node_restarts, "node restarts from disk", NODE, 1)       \
    X(PG_SWITCHES, pg_switches, "PG switches", PG, 2)                         \
    X(PG_RESTARTS, pg_restarts, "PG restarts", PG, 1)                         \
    X(CONTROLLER_RESTARTS, controller_restarts, "controller restarts", ICM, 1)

#define EXERCISED_ENUM(name, key, label, kind, least) EXERCISED_##name,
enum exercised_path { EXERCISED_MAP(EXERCISED_ENUM) EXERCISED_PATHS };
#undef EXERCISED_ENUM

/* Begins as all zero, apart from `from_us`. */
struct exercised {
    uint64_t count[EXERCISED_PATHS];
    int64_t from_us; /* earlier events are not counted */

    /* The remaining fields are private. */
    uint64_t started, restarting; /* sets of processes */
    uint64_t elections, switches; /* the reducer's totals before this event */
    int64_t term;                 /* the highest so far */
};

/* `s` has taken the event already. */
void exercised_take(struct exercised *x, const struct site_state *s, const struct event *e);

/* Whether the site has the processes for it. */
bool exercised_applies(enum exercised_path path, const struct topology *t);
const char *exercised_key(enum exercised_path path);
const char *exercised_label(enum exercised_path path);

#endif
