#include "cluster/sim/sim_orders.h"

#include "cluster/sim/sim_life.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/process/node.h"
#include "node/replica/replica_members.h"

#include <stdio.h>
#include <stdlib.h>

#define TURN_US      2000
#define HELD_TURN_US 200000 /* with held timers, each entry gets everywhere before the next */
#define ORDER_ID     (UINT64_MAX - 1)

void sim_orders_init(struct sim_orders *s, struct sim_shared *shared, struct sim_proc *const *procs)
{
    *s = (struct sim_orders){.shared = shared, .procs = procs};
}

void sim_orders_deinit(struct sim_orders *s)
{
    free(s->all);
    s->all = NULL;
}

void sim_orders_answer(struct sim_orders *s, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE && msg->op_done.id == ORDER_ID) {
        s->reason = (enum reason)msg->op_done.reason;
        snprintf(s->why, sizeof s->why, "%.*s", (int)sizeof s->why - 1, msg->op_done.text);
    }
}

/* NULL unless the server is alive, and believes that it leads. */
static struct replica *leader_at(const struct sim_orders *s, struct proc_id id)
{
    if (!sim_proc_alive(s->procs[id.v])) {
        return NULL;
    }

    struct replica *r = &sim_life_parts(sim_proc_life(s->procs[id.v])).node->member.replica;
    return r->running && r->raft.state == RAFT_LEADER ? r : NULL;
}

/* Whether the leader has finished all that it had begun for the members. */
static bool is_ready(struct replica *r)
{
    return replica_serving(r) && replica_members_committed(r) != 0 &&
           r->raft.leader_state.promotee_id == 0 && raft_transferee(&r->raft) == 0;
}

/* `what` follows the leader's name. */
static void give_up(const struct sim_orders *s, struct sim_orders_one *o, const char *what)
{
    o->state = SIM_ORDERS_GIVEN_UP;
    snprintf(o->why, sizeof o->why, "%s %s", topology_name(s->shared->topology, o->leader), what);
}

static void replace_earlier(struct sim_orders *s, const struct sim_orders_one *later)
{
    for (struct sim_orders_one *o = s->all; o < later; o++) {
        if (o->state == SIM_ORDERS_OPEN && proc_id_eq(o->node, later->node)) {
            give_up(s, o, "has begun a later change of that server");
        }
    }
}

static void ask(struct sim_orders *s, struct sim_orders_one *o, struct replica *r)
{
    struct msg_op_command order = {.id = ORDER_ID, .verb = OP_VERB_MEMBERSHIP, .value = o->wanted};
    snprintf(order.text, sizeof order.text, "%s", topology_name(s->shared->topology, o->node));

    const bool was_ready = is_ready(r);
    o->committed = replica_members_committed(r);
    s->reason = REASON_BUSY;
    s->why[0] = '\0';
    sim_proc_order(s->procs[o->leader.v], &order);

    /* The leader says BUSY both if it has begun the next entry, and if it cannot begin it now. */
    r = leader_at(s, o->leader);
    if (s->reason == REASON_NONE) {
        o->state = SIM_ORDERS_DONE;
    } else if (r == NULL) {
        give_up(s, o, "no longer leads");
    } else if (was_ready && (!is_ready(r) || replica_members_committed(r) != o->committed)) {
        o->has_begun = true;
        o->hands_over = raft_transferee(&r->raft) != 0;
        replace_earlier(s, o);
    } else {
        o->state = SIM_ORDERS_REFUSED;
        snprintf(o->why, sizeof o->why, "%s", s->why);
    }
}

/* Only the election that the handover has begun, in the next term, gives the order a new leader. */
static void follow_handover(struct sim_orders *s, struct sim_orders_one *o)
{
    PROC_SET_EACH (id, design_nodes(s->shared->topology)) {
        const struct replica *r = leader_at(s, id);
        if (r == NULL || r->raft.current_term <= o->term) {
            continue;
        }

        if (r->raft.current_term > o->term + 1 || proc_id_eq(id, o->node)) {
            give_up(s, o, "could not hand over");
        } else {
            o->leader = id;
            o->term++;
            o->hands_over = false;
            o->committed = 0;
        }
        return;
    }
}

static void go_on(struct sim_orders *s, struct sim_orders_one *o)
{
    struct replica *r = leader_at(s, o->leader);
    if (r == NULL || r->raft.current_term != o->term) {
        if (o->hands_over) {
            follow_handover(s, o);
        } else {
            give_up(s, o, "no longer leads");
        }
        return;
    }

    /* A server that hangs, or is in a sync, takes no request. */
    const bool is_asked_first = !o->has_begun;
    if (sim_proc_waits(s->procs[o->leader.v]) || !(is_asked_first || is_ready(r))) {
        return;
    }

    if (is_asked_first || replica_members_committed(r) != o->committed) {
        ask(s, o, r);
    } else {
        give_up(s, o, o->hands_over ? "could not hand over" : "could not bring it up to date");
    }
}

static void schedule_turn(struct sim_orders *s);

static void on_turn(void *self, void *, uint64_t)
{
    struct sim_orders *s = self;
    for (struct sim_orders_one *o = s->all; o < s->all + s->n; o++) {
        if (o->state == SIM_ORDERS_OPEN) {
            go_on(s, o);
        }
    }

    s->awake = false;
    schedule_turn(s);
}

static void schedule_turn(struct sim_orders *s)
{
    struct sim_shared *g = s->shared;
    const bool is_held = g->raft.timers_held != NULL && *g->raft.timers_held;
    for (uint32_t i = 0; i < s->n && !s->awake; i++) {
        if (s->all[i].state == SIM_ORDERS_OPEN) {
            s->awake = true;
            sim_heap_push(&g->heap, g->heap.now_us + (is_held ? HELD_TURN_US : TURN_US), on_turn, s,
                          NULL, 0);
        }
    }
}

uint32_t sim_orders_give(struct sim_orders *s, struct proc_id leader, struct proc_id node,
                         enum membership wanted)
{
    const struct replica *r = leader_at(s, leader);
    const struct sim_orders_one order = {.node = node,
                                         .leader = leader,
                                         .wanted = wanted,
                                         .term = r != NULL ? r->raft.current_term : 0};
    s->all = memory_append(s->all, &s->n, &order, 1, sizeof order);

    go_on(s, &s->all[s->n - 1]);
    schedule_turn(s);
    return s->n - 1;
}

bool sim_orders_is_open(const struct sim_orders *s, struct proc_id node)
{
    for (uint32_t i = 0; i < s->n; i++) {
        if (s->all[i].state == SIM_ORDERS_OPEN && proc_id_eq(s->all[i].node, node)) {
            return true;
        }
    }
    return false;
}
