/* node_deaths: which event tells that the registry has declared a node dead.
 *
 * Every node logs that entry when it applies it, and one that returns does so long afterwards. Only
 * the report of the serving leader has the time of the decision. */
#ifndef CLUSTER_JUDGE_FIGURES_NODE_DEATHS_H
#define CLUSTER_JUDGE_FIGURES_NODE_DEATHS_H

#include "node/base/event.h"
#include "node/base/proc_set.h"

/* All zero at first. */
struct node_deaths {
    struct proc_id leader; /* none: the events so far show none */
    struct incarnation life;
    uint64_t started; /* none of these leads without a raft_serving among the events */
};

/* Call it for every event. Returns true for a node_down that only repeats the leader's. */
static inline bool node_deaths_is_echo(struct node_deaths *d, const struct event *e)
{
    if (e->kind == EVENT_RAFT_SERVING) {
        d->leader = e->proc;
        d->life = e->incarnation;
    } else if (e->kind == EVENT_PROCESS_START) {
        d->started |= proc_set_of(e->proc);
    }
    if (e->kind != EVENT_NODE_DOWN) {
        return false;
    }

    const bool leads = proc_id_eq(e->proc, d->leader) && incarnation_eq(e->incarnation, d->life);
    const bool may_lead = !proc_id_some(d->leader) && !proc_set_has(d->started, e->proc);
    return proc_id_eq(e->proc, e->peer) || !(leads || may_lead);
}

#endif
