/* The inputs that wait while a simulated process is paused or blocked. */
#include "cluster/sim/sim_proc_parts.h"

#include "node/base/memory.h"

#include <stdlib.h>
#include <string.h>

static void defer(struct sim_proc *p, struct pending what)
{
    p->pending = memory_grow(p->pending, p->pending_n, &p->pending_cap, sizeof p->pending[0]);
    p->pending[p->pending_n++] = what;
}

void sim_proc_pending_event(struct sim_proc *p, const struct sim_net_event *event)
{
    defer(p, (struct pending){.event = *event});
}

/* A load leaves thousands of commands at a hung node, and a whole `struct msg` has 40 kB. */
void sim_proc_pending_order(struct sim_proc *p, const struct msg *msg)
{
    const size_t len = msg->kind == MSG_OP_COMMAND
                           ? offsetof(struct msg, op_command) + sizeof msg->op_command
                           : sizeof *msg;
    const struct pending later = {.order = memory_bytes(len), .order_len = len};
    memcpy(later.order, msg, len);
    defer(p, later);
}

const struct msg *sim_proc_pending_message(const struct pending *order)
{
    static struct msg msg; /* too large for the stack */
    memcpy(&msg, order->order, order->order_len);
    return &msg;
}

void sim_proc_pending_drop(struct sim_proc *p, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (p->pending[i].event.packet != NULL) {
            sim_net_release(p->shared->net, p->pending[i].event.packet);
        }
        free(p->pending[i].order);
    }

    p->pending_n -= n;
    if (p->pending_n > 0) {
        memmove(p->pending, p->pending + n, p->pending_n * sizeof p->pending[0]);
    }
}
