#include "cluster/judge/figures/catch_up.h"

#include "cluster/judge/figures/timings.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

static bool keeps_from_log(enum fault_kind kind)
{
    const enum fault_target target = fault_row(kind)->target;
    return target == FAULT_TARGET_PROCESS ||
           (target == FAULT_TARGET_PARTS && kind != FAULT_PRIVATE);
}

static void end_if_caught_up(struct catch_up *c, struct catch_up_node *n, int64_t at_us)
{
    if (n->is_behind && n->applied >= n->target) {
        n->is_behind = false;
        c->returns++;
        c->longest_us = max(c->longest_us, at_us - n->since_us);
    }
}

/* `absence` is the flag of the node that has ended. */
static void take_return(struct catch_up *c, struct catch_up_node *n, bool *absence, int64_t at_us)
{
    const bool was_absent = *absence;
    *absence = false;
    if (!was_absent || n->is_down || n->is_cut || c->committed == 0) {
        return;
    }

    n->is_behind = true;
    n->since_us = at_us;
    n->target = c->committed;
    end_if_caught_up(c, n, at_us);
}

/* The heal of a crash only orders the start, which the node logs itself. */
static void take_fault(struct catch_up *c, const struct event *e)
{
    struct catch_up_node *n = &c->nodes[e->peer.v];
    const bool ends = fault_row(event_fault(e))->life == FAULT_LIFE_ENDS;

    if (e->kind == EVENT_FAULT) {
        n->is_behind = false;
        n->is_down = n->is_down || ends;
        n->is_cut = n->is_cut || !ends;
    } else if (!ends) {
        take_return(c, n, &n->is_cut, e->at.us);
    }
}

static bool is_node(const struct topology *t, struct proc_id id)
{
    return id.v <= NODES_MAX && proc_set_has(design_kind(t, PROC_NODE), id);
}

void catch_up_take(struct catch_up *c, const struct topology *t, const struct event *e)
{
    if (event_is_fault(e) && is_node(t, e->peer) && keeps_from_log(event_fault(e))) {
        take_fault(c, e);
    } else if (e->kind == EVENT_PROCESS_START && is_node(t, e->proc)) {
        struct catch_up_node *n = &c->nodes[e->proc.v];
        n->applied = 0;
        take_return(c, n, &n->is_down, e->at.us);
    } else if (e->kind == EVENT_RAFT_LOG && e->proc.v <= NODES_MAX) {
        struct catch_up_node *n = &c->nodes[e->proc.v];
        c->committed = max(c->committed, event_raft_log_committed(e));
        n->applied = event_raft_log_applied(e);
        end_if_caught_up(c, n, e->at.us);
    }
}

int64_t catch_up_us(const struct catch_up *c)
{
    for (size_t v = 1; v <= NODES_MAX; v++) {
        if (c->nodes[v].is_behind) {
            return TIMINGS_NONE;
        }
    }
    return c->returns > 0 ? c->longest_us : TIMINGS_NONE;
}
