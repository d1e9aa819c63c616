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
    if (!was_absent || n->is_down || n->is_hung || n->is_cut || c->committed == 0) {
        return;
    }

    n->is_behind = true;
    n->since_us = at_us;
    n->target = c->committed;
    end_if_caught_up(c, n, at_us);
}

static bool *absence_by(struct catch_up_node *n, enum fault_kind kind)
{
    if (fault_row(kind)->life == FAULT_LIFE_ENDS) {
        return &n->is_down;
    }
    return fault_row(kind)->life == FAULT_LIFE_SLEEPS ? &n->is_hung : &n->is_cut;
}

/* The heal of a crash only orders the start, which the node logs itself. */
static void take_fault(struct catch_up *c, const struct event *e)
{
    struct catch_up_node *n = &c->nodes[e->peer.v];
    bool *absence = absence_by(n, event_fault(e));

    if (e->kind == EVENT_FAULT) {
        n->is_behind = false;
        *absence = true;
    } else if (absence != &n->is_down) {
        take_return(c, n, absence, e->at.us);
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
        n->is_hung = false;
        take_return(c, n, &n->is_down, e->at.us);
    } else if (e->kind == EVENT_LOOP_LATE && e->proc.v <= NODES_MAX) {
        /* The heal of a real hang is logged once the node answers, when it may have caught up. */
        take_return(c, &c->nodes[e->proc.v], &c->nodes[e->proc.v].is_hung, e->at.us);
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
