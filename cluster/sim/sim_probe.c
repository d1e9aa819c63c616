#include "cluster/sim/sim_probe.h"

#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

/* The probe's request ids start far above those of other operator clients. */
#define FIRST_QUESTION (UINT64_C(1) << 48)

static void send_to(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct sim_probe *l = context;
    ASSERT(link == LINK_OPERATOR);
    if (msg->kind != MSG_OP_COMMAND || !workload_plan_has_load(&l->workload.plan)) {
        sim_proc_ask(l->config.procs[peer.v], msg);
        return;
    }

    struct sim_probe_frame *f = &l->frames[peer.v];
    f->at = memory_grow(f->at, f->n, &f->room, sizeof *f->at);
    f->at[f->n++] = msg->op_command;
}

static void send_frames(struct sim_probe *l)
{
    for (size_t v = 1; v <= NODES_MAX; v++) {
        struct sim_probe_frame *f = &l->frames[v];
        if (f->n > 0) {
            sim_proc_order_all(l->config.procs[v], f->at, f->n);
            f->n = 0;
        }
    }
}

/* Nothing to do: every living node counts as connected. */
static void connect_to(void *, enum link, struct proc_id, bool)
{
}

static void trace(void *context, const struct event *event)
{
    struct sim_probe *l = context;
    l->config.trace(l->config.context, event);
}

void sim_probe_init(struct sim_probe *l, const struct sim_probe_config *config)
{
    l->config = *config;
    l->world = (struct world){.context = l, .send = send_to, .connect = connect_to, .trace = trace};
    probe_init(&l->probe, config->topology, &l->world);
    l->probe.questions = FIRST_QUESTION;
    workload_init(&l->workload, config->topology, &l->world);
}

void sim_probe_deinit(struct sim_probe *l)
{
    free(l->answers);
    for (size_t v = 1; v <= NODES_MAX; v++) {
        free(l->frames[v].at);
    }
}

static void update_links(struct sim_probe *l)
{
    for (uint16_t v = 1; v <= l->config.topology->procs_n; v++) {
        const struct proc_id node = {v};
        if (l->config.topology->procs[v - 1].kind == PROC_NODE &&
            sim_proc_alive(l->config.procs[node.v]) != l->probe.nodes[v].up) {
            probe_link(&l->probe, node, !l->probe.nodes[v].up);
        }
    }
}

static void on_due(void *self, void *, uint64_t)
{
    struct sim_probe *l = self;

    if (l->probe.rate > 0) {
        update_links(l);
        probe_tick(&l->probe, (struct instant){l->config.heap->now_us});
        sim_heap_push(l->config.heap, probe_deadline(&l->probe).us, on_due, l, NULL, 0);
    }
}

void sim_probe_begin(struct sim_probe *l, uint32_t rate)
{
    ASSERT(l->probe.rate == 0);
    enum err err = probe_set(&l->probe, (struct instant){l->config.heap->now_us}, rate);
    ASSERT(err == ERR_OK);
    sim_heap_push(l->config.heap, probe_deadline(&l->probe).us, on_due, l, NULL, 0);
}

void sim_probe_end(struct sim_probe *l)
{
    l->probe.rate = 0;
}

/* -- The workload. -- */

static struct instant now_of(const struct sim_probe *l)
{
    return (struct instant){l->config.heap->now_us};
}

static void update_workload_links(struct sim_probe *l)
{
    PROC_SET_EACH (node, design_kind(l->config.topology, PROC_NODE)) {
        const bool alive = sim_proc_alive(l->config.procs[node.v]);
        if (alive != l->workload.nodes[node.v].up) {
            workload_link(&l->workload, node, alive);
        }
    }
}

static void on_workload_due(void *self, void *data, uint64_t number);

static void set_timer(struct sim_probe *l)
{
    if (l->workload.phase != WORKLOAD_IDLE) {
        const int64_t at_us = max(workload_deadline(&l->workload).us, now_of(l).us);
        sim_heap_push(l->config.heap, at_us, on_workload_due, l, NULL, 0);
    }
}

static void on_workload_due(void *self, void *, uint64_t)
{
    struct sim_probe *l = self;
    if (!instant_reached(now_of(l), workload_deadline(&l->workload))) {
        return; /* whatever has moved the deadline has set a timer of its own */
    }

    update_workload_links(l);
    workload_tick(&l->workload, now_of(l));
    send_frames(l);
    set_timer(l);
}

void sim_probe_faulted(struct sim_probe *l)
{
    /* Bursts do not retry, so they notice a death when they next send. */
    if (l->workload.phase == WORKLOAD_WRITING &&
        (l->workload.plan.even || l->workload.plan.reads > 0)) {
        update_workload_links(l);
        set_timer(l);
    }
}

void sim_probe_workload(struct sim_probe *l, struct workload_plan plan)
{
    update_workload_links(l);
    if (!workload_plan_is_empty(&plan)) {
        workload_begin(&l->workload, now_of(l), plan);
    } else {
        workload_end(&l->workload, now_of(l));
    }

    send_frames(l);
    on_workload_due(l, NULL, 0);
}

static void on_answer_due(void *self, void *, uint64_t)
{
    struct sim_probe *l = self;
    const struct sim_probe_answer first = l->answers[l->answers_first++];
    if (l->answers_first == l->answers_n) {
        l->answers_first = l->answers_n = 0;
    }

    const struct instant deadline = workload_deadline(&l->workload);
    workload_answer(&l->workload, now_of(l), first.node, &first.done);
    send_frames(l);
    if (workload_deadline(&l->workload).us != deadline.us) {
        set_timer(l);
    }
}

void sim_probe_answer(struct sim_probe *l, struct proc_id node, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DEVICES) {
        probe_answer(&l->probe, node, &msg->op_devices);
    } else if (msg->kind == MSG_OP_NODE_STATUS) {
        workload_status(&l->workload, node, &msg->op_node_status);
    }

    if (msg->kind == MSG_OP_DONE && l->workload.phase != WORKLOAD_IDLE) {
        l->answers = memory_grow(l->answers, l->answers_n, &l->answers_room, sizeof *l->answers);
        l->answers[l->answers_n++] = (struct sim_probe_answer){node, msg->op_done};
        sim_heap_push(l->config.heap, now_of(l).us, on_answer_due, l, NULL, 0);
    }
}
