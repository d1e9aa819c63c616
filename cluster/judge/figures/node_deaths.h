/* node_deaths: which event tells that the registry has declared a node dead.
 *
 * Every node logs that entry when it applies it, and one that returns does so long afterwards. Only
 * the report of the serving leader has the time of the decision. */
#ifndef CLUSTER_JUDGE_FIGURES_NODE_DEATHS_H
#define CLUSTER_JUDGE_FIGURES_NODE_DEATHS_H

#include "node/base/event.h"

/* All zero at first. */
struct node_deaths {
    struct proc_id leader; /* none: the events so far show none */
    struct incarnation life;
};

/* Call it for every event. Returns true for a node_down that only repeats the leader's. */
static inline bool node_deaths_is_echo(struct node_deaths *d, const struct event *e)
{
    if (e->kind == EVENT_RAFT_SERVING) {
        *d = (struct node_deaths){e->proc, e->incarnation};
    }
    if (e->kind != EVENT_NODE_DOWN) {
        return false;
    }

    const bool leads = proc_id_eq(e->proc, d->leader) && incarnation_eq(e->incarnation, d->life);
    return proc_id_eq(e->proc, e->peer) || (proc_id_some(d->leader) && !leads);
}

#endif
