#include "cluster/sim/sim_members.h"

#include "node/base/proc_set.h"

#include <stdio.h>

#define ASK_US_MAX 200000 /* between two steps; long enough for other faults to interleave */
#define ORDER_ID   UINT64_MAX

void sim_members_init(struct sim_members *s, struct sim_shared *shared,
                      struct sim_proc *const *procs)
{
    *s = (struct sim_members){.shared = shared, .procs = procs};
}

void sim_members_traced(struct sim_members *s, const struct event *e)
{
    if (e->kind == EVENT_PROCESS_START &&
        topology_proc_of(s->shared->topology, e->proc)->kind == PROC_NODE) {
        s->known[e->proc.v] = members_first(s->shared->topology);
    } else if (e->kind == EVENT_RAFT_MEMBERS) {
        s->known[e->proc.v] = (struct members){(uint64_t)e->value, (uint64_t)e->value2};
    } else if (e->kind == EVENT_RAFT_STATE) {
        if (e->value == RAFT_STATE_LEADER) {
            s->leaders |= proc_set_of(e->proc);
        } else {
            s->leaders &= ~proc_set_of(e->proc);
        }
    }
}

void sim_members_answer(struct sim_members *s, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE && msg->op_done.id == ORDER_ID &&
        (msg->op_done.reason == REASON_NONE || msg->op_done.reason == REASON_FULL)) {
        s->leaving &= ~proc_set_of(s->asked);
        s->joining &= ~proc_set_of(s->asked);
    }
}

static bool is_running(const struct sim_proc *p)
{
    return sim_proc_alive(p) && !sim_proc_waits(p);
}

static void request_step(struct sim_members *s, struct proc_id node, enum membership wanted)
{
    struct msg_op_command order = {.id = ORDER_ID, .verb = OP_VERB_MEMBERSHIP, .value = wanted};
    snprintf(order.text, sizeof order.text, "%s", topology_name(s->shared->topology, node));
    s->asked = node;

    for (uint16_t v = 1; s->leaders >> v != 0; v++) {
        if ((s->leaders >> v & 1) != 0 && is_running(s->procs[v])) {
            sim_proc_order(s->procs[v], &order);
        }
    }
}

/* Give the node an empty disk once every node runs and all others know that it is a spare. */
static void replace_disk_if_safe(struct sim_members *s, struct proc_id node)
{
    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (s->known[v].voters != 0 &&
            (!is_running(s->procs[v]) ||
             (v != node.v && members_of(s->known[v], node) != MEMBERSHIP_SPARE))) {
            return;
        }
    }

    s->to_empty &= ~proc_set_of(node);
    sim_proc_replace(s->procs[node.v]);
}

static void schedule_turn(struct sim_members *s);

static void on_turn(void *self, void *, uint64_t)
{
    struct sim_members *s = self;

    for (struct proc_id node = {1}; node.v <= PROCS_MAX; node.v++) {
        if (proc_set_has(s->leaving | s->joining, node)) {
            request_step(s, node,
                         proc_set_has(s->leaving, node) ? MEMBERSHIP_SPARE : MEMBERSHIP_VOTER);
        } else if (proc_set_has(s->to_empty, node)) {
            replace_disk_if_safe(s, node);
        }
    }

    s->awake = false;
    schedule_turn(s);
}

static void schedule_turn(struct sim_members *s)
{
    struct sim_shared *g = s->shared;
    if (!s->awake && (s->leaving | s->joining | s->to_empty) != 0) {
        const int64_t us = rand_between(&g->rand, 1, ASK_US_MAX);
        s->awake = true;
        sim_heap_push(&g->heap, g->heap.now_us + us, on_turn, s, NULL, 0);
    }
}

void sim_members_remove(struct sim_members *s, struct proc_id node, bool empty)
{
    s->joining &= ~proc_set_of(node);
    s->leaving |= proc_set_of(node);
    if (empty) {
        s->to_empty |= proc_set_of(node);
    }
    schedule_turn(s);
}

void sim_members_add(struct sim_members *s, struct proc_id node)
{
    s->leaving &= ~proc_set_of(node);
    s->to_empty &= ~proc_set_of(node);
    s->joining |= proc_set_of(node);
    schedule_turn(s);
}
