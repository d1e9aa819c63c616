#include "cluster/sim/sim_traps.h"

#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_proc.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/process/node.h"

#include <stdlib.h>

#define RETRY_US 5000

void sim_traps_deinit(struct sim_traps *s)
{
    for (uint32_t i = 0; i < s->n; i++) {
        free(s->all[i].held);
    }
    free(s->all);
    *s = (struct sim_traps){.n = 0};
}

uint32_t sim_traps_set(struct sim_traps *s, const struct sim_traps_one *trap)
{
    s->all = memory_append(s->all, &s->n, trap, 1, sizeof *trap);
    s->set_n++;
    return s->n - 1;
}

static enum sim_traps_prey prey_of(enum msg_kind kind)
{
    switch ((int)kind) {
    case MSG_READ_INDEX:
    case MSG_READ_INDEX_ANSWER:
    case MSG_READ_ROUND:
    case MSG_READ_ROUND_ANSWER:
        return SIM_TRAPS_READS;
    case MSG_LEASE_RENEW:
    case MSG_LEASE_GRANTED:
        return SIM_TRAPS_LEASES;
    case MSG_PROPOSE:
    case MSG_PROPOSED:
    case MSG_NOT_LEADER:
        return SIM_TRAPS_WRITES;
    default:
        return SIM_TRAPS_NOTHING;
    }
}

/* A late message waits until its receiver runs, and has a session with the sender. */
static void on_due(void *self, void *, uint64_t number)
{
    struct sim_traps *s = self;
    struct sim_traps_one *trap = &s->all[number];
    struct sim_proc *p = s->procs[trap->receiver.v];
    if (!sim_proc_alive(p) || sim_proc_waits(p) ||
        !member_reaches(&sim_life_parts(sim_proc_life(p)).node->member, trap->sender)) {
        sim_heap_push(s->heap, s->heap->now_us + RETRY_US, on_due, s, NULL, number);
        return;
    }

    struct msg *msg = trap->held;
    trap->held = NULL;
    sim_proc_late(p, trap->sender, msg);
    free(msg);
}

bool sim_traps_keep(struct sim_traps *s, struct proc_id from, struct proc_id to,
                    const struct msg *msg)
{
    for (uint32_t i = 0; s->set_n > 0 && i < s->n; i++) {
        struct sim_traps_one *trap = &s->all[i];
        if (trap->has_caught || trap->prey != prey_of(msg->kind) ||
            !proc_set_has(trap->from, from) || !proc_set_has(trap->to, to)) {
            continue;
        }

        s->set_n--;
        trap->has_caught = true;
        trap->kind = msg->kind;
        trap->sender = from;
        trap->receiver = to;
        if (trap->late_us > 0) {
            trap->held = memory_bytes(sizeof *msg);
            msg_copy(trap->held, msg);
            sim_heap_push(s->heap, s->heap->now_us + trap->late_us, on_due, s, NULL, i);
        }
        return !trap->lets_pass;
    }
    return false;
}
