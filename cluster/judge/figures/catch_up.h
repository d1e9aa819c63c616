/* catch_up: how long a node takes from its return until it has applied all that was committed at
 * that moment. A node returns when it starts after a fault, or when its hang or cut ends. */
#ifndef CLUSTER_JUDGE_FIGURES_CATCH_UP_H
#define CLUSTER_JUDGE_FIGURES_CATCH_UP_H

#include "node/base/event.h"
#include "node/base/topology.h"

struct catch_up_node {
    bool is_down, is_hung, is_cut, is_behind;
    int64_t applied;
    int64_t since_us, target; /* while it is behind */
};

/* Begins as all zero. The fields are private. */
struct catch_up {
    int64_t committed; /* the highest index that a node has logged as committed */
    uint32_t returns;  /* that have ended with a catch-up */
    int64_t longest_us;
    struct catch_up_node nodes[NODES_MAX + 1];
};

void catch_up_take(struct catch_up *c, const struct topology *t, const struct event *e);
/* The longest. TIMINGS_NONE if no node has returned, or if one is still behind. */
int64_t catch_up_us(const struct catch_up *c);

#endif
