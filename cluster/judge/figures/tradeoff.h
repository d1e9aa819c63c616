/* tradeoff: what the policy `partition` cost in a run: availability under `refuse`, consistency
 * under `islands` (docs/reference/policies.md). */
#ifndef CLUSTER_JUDGE_FIGURES_TRADEOFF_H
#define CLUSTER_JUDGE_FIGURES_TRADEOFF_H

#include "node/base/event.h"
#include "node/base/topology.h"

/* X(NAME, JSON key, what is counted) */
#define TRADEOFF_MAP(X)                                                              \
    X(CALLS_REFUSED, calls_refused, "calls refused for want of a quorum")            \
    X(PROVISIONAL, provisional, "provisional registrations")                         \
    X(DUPLICATES, duplicates, "duplicates: devices on two nodes when the nodes met") \
    X(RESETS, resets, "resets: sessions that a node ended because of a duplicate")

#define TRADEOFF_ENUM(name, key, text) TRADEOFF_##name,
enum tradeoff_figure { TRADEOFF_MAP(TRADEOFF_ENUM) TRADEOFF_FIGURES };
#undef TRADEOFF_ENUM

struct tradeoff {
    uint64_t count[TRADEOFF_FIGURES];
};

/* Counts the events from `from_us` on, one at a time. */
struct tradeoff_counter {
    struct tradeoff sum;
    const struct topology *topology;
    int64_t from_us;
    uint32_t devices_n;
    struct event *duplicates; /* by device.v: its last one */
};

/* The topology is borrowed. */
void tradeoff_init(struct tradeoff_counter *c, const struct topology *t, int64_t from_us);
/* All zero is fine. */
void tradeoff_deinit(struct tradeoff_counter *c);
void tradeoff_take(struct tradeoff_counter *c, const struct event *e);

/* Count the events from `from_us` on. They are in the order of time. */
struct tradeoff tradeoff_of(const struct topology *t, const struct event *events, size_t n,
                            int64_t from_us);
/* Whether any figure is above zero. */
bool tradeoff_some(const struct tradeoff *tradeoff);
const char *tradeoff_key(enum tradeoff_figure figure);
const char *tradeoff_text(enum tradeoff_figure figure);

#endif
