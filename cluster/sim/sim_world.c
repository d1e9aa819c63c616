#include "cluster/sim/sim_world.h"

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_merge.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/sim/sim_world_parts.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define START_SPREAD  20000 /* us between the first and the last start */
#define OFFSET_MAX_US INT64_C(3600000000)
#define DRIFT_PPM_MAX 200
#define RESTART_US    20000 /* from the stop of the nodes in a recovery until their start */
#define SKEW_MAX_US   INT64_C(3600000000) /* of the wrong clocks that chaos draws */

/* -- Callbacks from the processes and the network. -- */

static void on_traced(void *context, const struct event *e)
{
    struct sim_world *w = context;
    audit_traced(w->shared.audit, e);
    sim_members_traced(&w->members, e);
    if (e->kind == EVENT_RAFT_STATE) {
        if (e->value == RAFT_STATE_LEADER) {
            w->leader = e->proc;
        } else if (e->proc.v == w->leader.v) {
            w->leader.v = 0;
        }
    } else if (e->kind == EVENT_PG_ACTIVE) {
        uint32_t pair = topology_proc_of(w->config.topology, e->proc)->pair;
        for (uint32_t i = 0; i < w->pairs_n; i++) {
            if (w->active[i].pair == pair) {
                w->active[i].side = e->proc;
            }
        }
    }
}

static void on_net_event(void *context, struct proc_id to, const struct sim_net_event *event)
{
    struct sim_world *w = context;
    sim_proc_net_event(w->procs[to.v], event);
}

static void rearm_fleets(void *context)
{
    struct sim_world *w = context;
    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->config.topology->procs[v - 1].kind == PROC_FLEET && w->procs[v] != NULL) {
            sim_proc_rearm(w->procs[v]);
        }
    }
}

static void on_net_changed(void *context)
{
    struct sim_world *w = context;
    sim_media_changed(w->shared.media);
    rearm_fleets(w);
}

static void on_answer(void *context, struct proc_id from, const struct msg *msg)
{
    struct sim_world *w = context;
    sim_members_answer(&w->members, msg);
    sim_orders_answer(&w->member_orders, msg);
    sim_probe_answer(&w->probe, from, msg);
    if (w->config.answer != NULL) {
        w->config.answer(w->config.context, from, msg);
    }
}

static void on_traffic(void *context, const struct msg_op_command *command)
{
    struct sim_world *w = context;
    sim_phones_traffic(w->phones, command->value, (uint32_t)strtoul(command->to, NULL, 10));
}

/* -- The probe, which looks up registrations. -- */

void sim_world_trace_guest(struct sim_world *w, struct event *e)
{
    e->at.us = w->shared.heap.now_us;
    e->wall_us = SIM_CLOCK_WALL_US + e->at.us;
    e->hlc.v = (uint64_t)(e->wall_us / 1000) << 16;
    e->proc.v = GUEST;
    e->incarnation.v = 1;
    e->seq = ++w->guest_seq;
    sim_history_event(&w->shared.history, e);
}

static void probe_trace_event(void *context, const struct event *event)
{
    struct event e = *event;
    sim_world_trace_guest(context, &e);
}

/* -- Creating and running the world. -- */

static struct sim_clock draw_clock(struct sim_world *w, enum proc_kind kind)
{
    struct sim_clock clock = {0};
    /* A fleet's call log is the reference for the checkers, so its clock shows true time. */
    if (kind != PROC_FLEET && !w->config.true_clocks) {
        clock.offset_us = rand_between(&w->shared.rand, 0, OFFSET_MAX_US);
        clock.drift_ppm =
            rand_between(&w->shared.rand, 0, max(w->config.drift_ppm, (uint32_t)DRIFT_PPM_MAX));
    }
    return clock;
}

static void note_pair(struct sim_world *w, uint32_t pair)
{
    for (uint32_t i = 0; i < w->pairs_n; i++) {
        if (w->active[i].pair == pair) {
            return;
        }
    }
    ASSERT(w->pairs_n < PAIRS_MAX);
    w->active[w->pairs_n++].pair = pair;
}

struct sim_world *sim_world_new(const struct sim_world_config *config)
{
    struct sim_world *w = sim_pages_new(sizeof *w);
    w->config = *config;

    struct sim_shared *g = &w->shared;
    g->topology = config->topology;
    g->rand.v = config->seed;
    g->raft = config->raft;
    g->raft.era = &w->era;
    g->context = w;
    g->answer = on_answer;
    g->traced = on_traced;
    g->media_changed = rearm_fleets;
    g->traffic = on_traffic;
    sim_heap_init(&g->heap);
    sim_history_init(&g->history, config->keep);
    g->history.omitted = config->omitted;
    g->audit = audit_new(g, w->procs, config->audit);

    g->net = sim_net_new(&(struct sim_net_config){.heap = &g->heap,
                                                  .seed = rand_next(&g->rand),
                                                  .delay_min = config->delay_min,
                                                  .delay_max = config->delay_max,
                                                  .raft_latency = config->raft.latency,
                                                  .context = w,
                                                  .notify = on_net_event,
                                                  .changed = on_net_changed});
    g->media = sim_media_new(config->topology, &g->heap, g->net, rand_next(&g->rand));
    /* These draw nothing from `rand`, which would change every seed of a site without SIP. */
    g->wires = sim_wires_new(&g->heap, g->net, ~config->seed);
    w->phones = sim_phones_new(g, config->seed << 32 | config->seed >> 32, config->sip_vices);

    sim_members_init(&w->members, g, w->procs);
    g->traps = (struct sim_traps){.heap = &g->heap, .procs = w->procs};
    sim_orders_init(&w->member_orders, g, w->procs);
    sim_probe_init(&w->probe, &(struct sim_probe_config){.topology = config->topology,
                                                         .heap = &g->heap,
                                                         .context = w,
                                                         .procs = w->procs,
                                                         .trace = probe_trace_event});

    for (uint16_t v = 1; v <= config->topology->procs_n; v++) {
        const struct topology_proc *p = &config->topology->procs[v - 1];
        if (p->kind == PROC_RECORDER) {
            continue;
        }

        struct sim_clock clock = draw_clock(w, p->kind);
        w->procs[v] = sim_proc_new(g, (struct proc_id){v}, &clock);
        if (p->kind == PROC_PG) {
            note_pair(w, p->pair);
        }
    }
    return w;
}

void sim_world_free(struct sim_world **world)
{
    struct sim_world *w = *world;
    if (w == NULL) {
        return;
    }

    for (uint32_t v = 1; v <= PROCS_MAX; v++) {
        sim_proc_free(&w->procs[v]);
    }

    sim_era_deinit(&w->era);
    audit_free(&w->shared.audit);
    sim_traps_deinit(&w->shared.traps);
    sim_orders_deinit(&w->member_orders);
    sim_probe_deinit(&w->probe);
    sim_phones_free(&w->phones);
    sim_wires_free(&w->shared.wires);
    sim_net_free(&w->shared.net);
    sim_media_free(&w->shared.media);
    sim_history_deinit(&w->shared.history);
    sim_heap_deinit(&w->shared.heap);
    sim_pages_free(w, sizeof *w);
    *world = NULL;
}

static void on_start(void *self, void *, uint64_t number)
{
    struct sim_world *w = self;
    if (!sim_proc_alive(w->procs[number])) {
        sim_proc_start(w->procs[number]);
    }
}

void sim_world_start(struct sim_world *w)
{
    const int64_t spread = w->config.start_together ? 0 : START_SPREAD;
    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->procs[v] != NULL) {
            int64_t at = w->shared.heap.now_us + rand_between(&w->shared.rand, 0, spread);
            sim_heap_push(&w->shared.heap, at, on_start, w, NULL, v);
        }
    }

    sim_phones_start(w->phones);
    if (w->config.lookups > 0) {
        sim_probe_begin(&w->probe, w->config.lookups);
    }
}

void sim_world_run(struct sim_world *w, int64_t until_us)
{
    while (audit_deadline_us(w->shared.audit) < until_us) {
        if (!sim_heap_run(&w->shared.heap, audit_deadline_us(w->shared.audit))) {
            audit_look(w->shared.audit);
        }
    }
    while (sim_heap_run(&w->shared.heap, until_us)) {
    }
}

void sim_world_step(struct sim_world *w, int64_t until_us)
{
    const struct sim_heap *heap = &w->shared.heap;
    sim_world_run(w, heap->n > 0 ? min(heap->items[0].at_us, until_us) : until_us);
}

void sim_world_reach(struct sim_world *w, int64_t at_us)
{
    if (at_us > w->shared.heap.now_us) {
        sim_world_run(w, at_us - 1);
        w->shared.heap.now_us = at_us;
    }
}

int64_t sim_world_now(const struct sim_world *w)
{
    return w->shared.heap.now_us;
}

/* -- Commands, getters and the end of a run. -- */

void sim_world_change_member(struct sim_world *w, struct proc_id node, bool votes)
{
    audit_faults(w->shared.audit, &w->fault_ids);
    if (votes) {
        sim_members_add(&w->members, node);
    } else {
        sim_members_remove(&w->members, node, false);
    }
}

uint32_t sim_world_order_member(struct sim_world *w, struct proc_id leader, struct proc_id node,
                                enum membership wanted)
{
    audit_faults(w->shared.audit, &w->fault_ids);
    return sim_orders_give(&w->member_orders, leader, node, wanted);
}

const struct sim_orders_one *sim_world_member_order(const struct sim_world *w, uint32_t order)
{
    ASSERT(order < w->member_orders.n);
    return &w->member_orders.all[order];
}

bool sim_world_is_changing(const struct sim_world *w, struct proc_id node)
{
    return proc_set_has(w->members.leaving | w->members.joining, node) ||
           sim_orders_is_open(&w->member_orders, node);
}

static void on_restart(void *self, void *, uint64_t number)
{
    sim_world_heal(self, &(struct sim_fault){.kind = FAULT_STOP, .target = {(uint16_t)number}});
}

bool sim_world_recover(struct sim_world *w, struct proc_id survivor, uint64_t reached)
{
    PROC_SET_EACH (node, reached) {
        (void)sim_world_inject(w, &(struct sim_fault){.kind = FAULT_STOP, .target = node});
    }

    const bool begun =
        sim_era_begin(&w->era, w->config.topology, survivor, sim_proc_disk(w->procs[survivor.v]));

    PROC_SET_EACH (node, reached) {
        sim_heap_push(&w->shared.heap, sim_world_now(w) + RESTART_US, on_restart, w, NULL, node.v);
    }
    return begun;
}

void sim_world_tamper(struct sim_world *w, enum sim_world_tamper how,
                      const struct sim_net_flight *message, int64_t by_us)
{
    static const char *const words[] = {"drop", "delay", "duplicate"};
    struct sim_net *net = w->shared.net;
    struct event e = {.kind = EVENT_RAFT_TAMPERED, .peer = message->to, .epoch = message->number};
    snprintf(e.text, sizeof e.text, "%s", words[how]);

    if (how == SIM_WORLD_DROP) {
        sim_net_flight_drop(net, message->number);
    } else if (how == SIM_WORLD_DELAY) {
        e.value = sim_net_flight_delay(net, message->number, by_us).due_us - sim_world_now(w);
    } else {
        const struct sim_net_flight copy = sim_net_flight_duplicate(net, message->number, by_us);
        e.value = copy.due_us - sim_world_now(w);
        e.value2 = copy.number;
    }
    sim_world_trace_guest(w, &e);
}

struct sim_traps *sim_world_traps(struct sim_world *w)
{
    return &w->shared.traps;
}

void sim_world_traffic(struct sim_world *w, uint32_t agents_mps, uint32_t phones_mps)
{
    struct msg_op_command command = {.verb = OP_VERB_TRAFFIC, .value = agents_mps};
    snprintf(command.to, sizeof command.to, "%u", phones_mps);
    sim_world_order_fleets(w, &command);
}

bool sim_world_workload(struct sim_world *w, struct workload_plan plan)
{
    plan.seed = w->config.seed;
    sim_probe_workload(&w->probe, plan);
    return w->probe.workload.phase != WORKLOAD_IDLE;
}

void sim_world_finish(struct sim_world *w)
{
    /* A heal in the last microsecond would seem to have come after the end of the run. */
    const int64_t now_us = sim_world_now(w);
    PROC_SET_EACH (id, proc_set_all(w->config.topology)) {
        if (w->healed_us[id.v] == now_us && now_us > 0) {
            sim_world_run(w, now_us + 1);
        }
    }

    sim_probe_end(&w->probe);
    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->config.topology->procs[v - 1].kind == PROC_FLEET && sim_proc_alive(w->procs[v])) {
            sim_proc_stop(w->procs[v]);
        }
    }
}

struct sim_proc *sim_world_proc(struct sim_world *w, struct proc_id proc)
{
    ASSERT(proc.v <= PROCS_MAX);
    return w->procs[proc.v];
}

const struct topology *sim_world_topology(const struct sim_world *w)
{
    return w->config.topology;
}

struct proc_id sim_world_leader(const struct sim_world *w)
{
    return w->leader;
}

struct proc_id sim_world_active(const struct sim_world *w, uint32_t pair)
{
    for (uint32_t i = 0; i < w->pairs_n; i++) {
        if (w->active[i].pair == pair) {
            return w->active[i].side;
        }
    }
    return (struct proc_id){0};
}

const struct sim_history *sim_world_recording(const struct sim_world *w)
{
    return &w->shared.history;
}

const struct sim_phones *sim_world_phones(const struct sim_world *w)
{
    return w->phones;
}

struct audit *sim_world_audit(struct sim_world *w)
{
    return w->shared.audit;
}

struct sim_net *sim_world_net(struct sim_world *w)
{
    return w->shared.net;
}

uint64_t sim_world_fired(const struct sim_world *w, enum fault_kind kind)
{
    return w->fired[kind];
}

void sim_world_history(struct sim_world *w, struct history *ret, struct history_row **ret_rows)
{
    sim_merge_history(&w->shared, w->procs, ret, ret_rows);
}

size_t sim_world_past(struct sim_world *w, size_t most)
{
    return sim_merge_past(&w->shared.history, most);
}

void sim_world_drop_events(struct sim_world *w, size_t n)
{
    sim_history_drop(&w->shared.history, n);
}

void sim_world_forget(struct sim_world *w, int64_t before_us)
{
    sim_history_forget(&w->shared.history, before_us);
    sim_wires_forget(w->shared.wires);

    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->config.topology->procs[v - 1].kind == PROC_ICM) {
            sim_db_forget(sim_proc_store(w->procs[v]), SIM_CLOCK_WALL_US + before_us - SKEW_MAX_US);
        }
    }
}
