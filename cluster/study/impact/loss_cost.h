/* loss_cost: the cost of one loss in one run, computed from its history. docs/reference/impact.md
 * defines each figure. */
#ifndef CLUSTER_STUDY_IMPACT_LOSS_COST_H
#define CLUSTER_STUDY_IMPACT_LOSS_COST_H

#include "cluster/judge/check/history/history.h"
#include "cluster/study/impact/baseline.h"
#include "cluster/study/impact/play.h"
#include "node/base/group_set.h"

#define LOSS_COST_NEVER   INT64_MAX /* a time: the outage had not ended when the site settled */
#define LOSS_COST_POINTS  60
#define LOSS_COST_FELT_MS 100 /* nobody notices a shorter time, so only the JSON has it */

/* X(NAME, key). Five figures for each site_kind come first, in the order of that enum: how many
 * were out of service, how many of those did not recover, and three times for the others. */
#define LOSS_COST_OF(X, KIND, kind)     \
    X(KIND##_HIT, kind##_hit)           \
    X(KIND##_STRANDED, kind##_stranded) \
    X(KIND##_P50, kind##_p50_ms) X(KIND##_P99, kind##_p99_ms) X(KIND##_MAX, kind##_max_ms)
#define LOSS_COST_MAP(X)                             \
    LOSS_COST_OF(X, PHONES, phones)                  \
    LOSS_COST_OF(X, GATEWAYS, gateways)              \
    LOSS_COST_OF(X, AGENTS, agents)                  \
    LOSS_COST_OF(X, NUMBERS, numbers)                \
    X(ROUTING_GAP, routing_gap_ms)                   \
    X(CONTROL_GAP, control_gap_ms)                   \
    X(GATEWAYS_UNROUTED, gateways_unrouted)          \
    X(UNROUTED_TIME, gateways_unrouted_ms)           \
    X(PHONES_SRST, phones_srst)                      \
    X(LOGGED_OUT, agents_logged_out)                 \
    X(LOGGED_OUT_BRIEFLY, agents_logged_out_briefly) \
    X(CALLS_GO_ON, calls_go_on)                      \
    X(CALLS_PRESERVED, calls_preserved)              \
    X(CALLS_DROPPED, calls_dropped)                  \
    X(CALLS_KEPT, calls_kept)                        \
    X(CALLS_SRST, calls_srst)                        \
    X(RECORDS_CUT, records_cut)                      \
    X(RECORDS_DOUBLED, records_doubled)              \
    X(RECORDS_MISSING, records_missing)              \
    X(BACK_WORKS, back_works_ms)                     \
    X(BACK_HOME, back_home_ms)                       \
    X(BACK_ROUTING_GAP, back_routing_gap_ms)         \
    X(BACK_LOGGED_OUT, back_agents_logged_out)       \
    X(BACK_AGENTS_MAX, back_agents_max_ms)           \
    X(LEFT_AWAY, left_devices_away)                  \
    X(LEFT_AGENTS, left_agents_out)

#define LOSS_COST_ENUM(name, key) FIGURE_##name,
enum figure { LOSS_COST_MAP(LOSS_COST_ENUM) FIGURE_COUNT };
#undef LOSS_COST_ENUM

/* One phase of the run in equal time slices: the lowest share in service in each, in percent. */
struct loss_cost_timeline {
    int64_t length_us;
    uint8_t works[SITE_KINDS][LOSS_COST_POINTS];
    uint8_t away[LOSS_COST_POINTS]; /* the share of devices that were on a backup node */
};

struct loss_cost {
    int64_t of[FIGURE_COUNT];
    struct loss_cost_timeline lost, back;
    /* The state when the site had settled after the loss, indexed by proc.v. */
    uint32_t arrived[PROCS_MAX + 1], carried[PROCS_MAX + 1]; /* phones */
    struct group_set groups[PROCS_MAX + 1];                  /* those of the phones that arrived */
    uint64_t took_over, stays_active; /* PG sides that took over, and are still active at the end */
    uint64_t control;                 /* PG sides that are active */
    uint64_t disabled;                /* controller sides that run but are disabled */
    bool split_brain;                 /* a controller side serves in each part of a cut */
    struct topology_srst_times srst;  /* the longest of the routers that serve phones */
    bool no_phone;                    /* all simulated phones stay out */
    bool restless;
    uint32_t left_anyway; /* callers who gave up in a routing pause, but also do in the baseline */
};

const char *loss_cost_key(enum figure figure);
bool loss_cost_is_time(enum figure figure);
/* The time, or 0 if it is too short to notice. */
int64_t loss_cost_felt(int64_t ms);
/* The same figure of another kind: loss_cost_like(FIGURE_PHONES_MAX, SITE_AGENTS). */
enum figure loss_cost_like(enum figure of_phones, enum site_kind kind);

/* `h` is the history of the run that `p` played, after history_prepare. */
void loss_cost_find(const struct history *h, const struct play *p, const struct loss *loss,
                    const struct baseline *baseline, struct loss_cost *ret);

#endif
