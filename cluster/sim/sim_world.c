#include "cluster/sim/sim_world.h"

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_era.h"
#include "cluster/sim/sim_fault_ids.h"
#include "cluster/sim/sim_members.h"
#include "cluster/sim/sim_merge.h"
#include "cluster/sim/sim_probe.h"
#include "node/base/design.h"
#include "node/base/fault_event.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GUEST         (PROCS_MAX + 1) /* the process id in the operator's events */
#define START_SPREAD  20000           /* us between the first and the last start */
#define OFFSET_MAX_US INT64_C(3600000000)
#define DRIFT_PPM_MAX 200
#define RESTART_US    20000 /* from the stop of the nodes in a recovery until their start */
#define SKEW_MAX_US   INT64_C(3600000000) /* of the wrong clocks that chaos draws */
#define PAIRS_MAX     16
#define PERIOD_US     100000 /* a starved process runs for a share of this period, as in a cgroup */

struct active {
    uint32_t pair;
    struct proc_id side;
};

struct starved {
    int64_t runs_us; /* run time in each period; 0: not starved */
    uint64_t nth;    /* counts changes; turns scheduled before the last one are ignored */
};

struct sim_world {
    struct sim_world_config config;
    struct sim_shared shared;
    struct sim_proc *procs[PROCS_MAX + 1];
    struct sim_phones *phones;
    uint64_t fired[FAULT_COUNT];
    struct sim_fault_ids fault_ids;
    uint64_t guest_seq, orders; /* the operator's last event number and command id */
    struct sim_probe probe;
    struct sim_members members;
    struct sim_era era;
    struct proc_id leader;
    struct active active[PAIRS_MAX];
    uint32_t pairs_n;
    struct starved starved[PROCS_MAX + 1];
};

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

static void trace_guest(struct sim_world *w, struct event *e)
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
    trace_guest(context, &e);
}

/* -- Creating and running the world. -- */

static struct sim_clock draw_clock(struct sim_world *w, enum proc_kind kind)
{
    struct sim_clock clock = {0};
    /* A fleet's call log is the reference for the checkers, so its clock shows true time. */
    if (kind != PROC_FLEET && !w->config.true_clocks) {
        clock.offset_us = rand_between(&w->shared.rand, 0, OFFSET_MAX_US);
        clock.drift_ppm = rand_between(&w->shared.rand, 0, DRIFT_PPM_MAX);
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
    struct sim_world *w = memory_new(1, sizeof *w);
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
    sim_phones_free(&w->phones);
    sim_wires_free(&w->shared.wires);
    sim_net_free(&w->shared.net);
    sim_media_free(&w->shared.media);
    sim_history_deinit(&w->shared.history);
    sim_heap_deinit(&w->shared.heap);
    free(w);
    *world = NULL;
}

static void on_start(void *self, void *data, uint64_t number)
{
    struct sim_world *w = self;
    (void)data;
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

/* -- Faults. -- */

static bool in_group(const struct sim_fault *f, uint16_t v)
{
    return v == f->target.v || (f->group >> v & 1) != 0;
}

static bool is_cut_off(const struct sim_fault *f, uint16_t v)
{
    return f->others != 0 ? (f->others >> v & 1) != 0 : !in_group(f, v);
}

static bool exists(const struct sim_world *w, uint16_t v)
{
    return w->procs[v] != NULL;
}

/* Whether a fault affects process `v`. A cut affects both its sides; a cut of the private network
 * affects only the target's pair. */
static bool is_disturbed(const struct sim_world *w, const struct sim_fault *f, uint16_t v)
{
    const struct topology *t = w->config.topology;
    const struct topology_proc *p = &t->procs[v - 1];
    if (f->kind == FAULT_PRIVATE && f->others == 0) {
        const struct topology_proc *own = topology_proc_of(t, f->target);
        return p->kind == own->kind && p->pair == own->pair;
    }

    if (fault_row(f->kind)->target == FAULT_TARGET_PARTS || f->others != 0) {
        return in_group(f, v) || is_cut_off(f, v);
    }
    return v == f->target.v;
}

static void trace_around(struct sim_world *w, enum event_kind kind, const struct sim_fault *f)
{
    const uint32_t id = kind == EVENT_FAULT ? sim_fault_ids_open(&w->fault_ids, f)
                                            : sim_fault_ids_close(&w->fault_ids, f);
    audit_faults(w->shared.audit, &w->fault_ids);

    const bool private = f->private || f->kind == FAULT_PRIVATE;
    struct fault_event fault = {.id = id,
                                .kind = f->kind,
                                .service = f->service,
                                .one_way = f->one_way,
                                .net = private ? FAULT_NET_PRIVATE : FAULT_NET_VISIBLE,
                                .amounts = f->amounts,
                                .parts[1] = ~(f->group | proc_set_of(f->target))};
    memcpy(fault.entry, f->entry, sizeof fault.entry);

    for (struct proc_id at = {1}; at.v <= w->config.topology->procs_n; at.v++) {
        if (exists(w, at.v) && is_disturbed(w, f, at.v)) {
            struct event e = {.kind = kind};
            fault_event_write(&fault, at, &e);
            trace_guest(w, &e);
        }
    }
}

static void cut_path(struct sim_world *w, const struct sim_fault *f, enum sim_wire wire,
                     struct proc_id from, struct proc_id to, bool on)
{
    if (f->reject) {
        sim_net_refuse(w->shared.net, wire, from, to, on);
    } else {
        sim_net_cut(w->shared.net, wire, from, to, on);
    }
}

static void cut_all(struct sim_world *w, const struct sim_fault *f, bool on)
{
    for (struct proc_id from = {1}; from.v <= w->config.topology->procs_n; from.v++) {
        for (struct proc_id to = {1}; to.v <= w->config.topology->procs_n; to.v++) {
            if (from.v == to.v || !in_group(f, from.v) || !is_cut_off(f, to.v)) {
                continue;
            }

            if (f->kind != FAULT_PRIVATE) {
                cut_path(w, f, SIM_WIRE_VISIBLE, from, to, on);
            }
            if (f->kind != FAULT_ONE_WAY && f->kind != FAULT_PRIVATE) {
                cut_path(w, f, SIM_WIRE_VISIBLE, to, from, on);
            }
            if (f->kind == FAULT_UNPLUG || f->kind == FAULT_PRIVATE) {
                cut_path(w, f, SIM_WIRE_PRIVATE, from, to, on);
            }
            if (f->kind == FAULT_UNPLUG || (f->kind == FAULT_PRIVATE && !f->one_way)) {
                cut_path(w, f, SIM_WIRE_PRIVATE, to, from, on);
            }
        }
    }
}

static void slow_all(struct sim_world *w, const struct sim_fault *f, int sign)
{
    const struct fault_amounts *by = &f->amounts;
    const struct sim_net_slow more = {sign * by->amount, sign * by->jitter_us, sign * by->loss_ppm};
    const enum sim_wire wire = f->private ? SIM_WIRE_PRIVATE : SIM_WIRE_VISIBLE;
    for (struct proc_id a = {1}; a.v <= w->config.topology->procs_n; a.v++) {
        for (struct proc_id b = {1}; b.v <= w->config.topology->procs_n; b.v++) {
            if (in_group(f, a.v) && is_cut_off(f, b.v)) {
                sim_net_slow(w->shared.net, wire, a, b, &more);
                sim_net_slow(w->shared.net, wire, b, a, &more);
            }
        }
    }
}

/* Pause or resume a starved process, and schedule the next switch. `number` is nth * GUEST + the
 * process id. */
static void on_starve_turn(void *self, void *data, uint64_t number)
{
    struct sim_world *w = self;
    (void)data;
    const struct starved *s = &w->starved[number % GUEST];
    struct sim_proc *p = w->procs[number % GUEST];
    if (s->nth != number / GUEST || !sim_proc_alive(p) ||
        (s->runs_us == 0 && !sim_proc_paused(p))) {
        return;
    }

    sim_proc_pause(p, !sim_proc_paused(p));
    if (s->runs_us > 0) {
        int64_t turn_us = sim_proc_paused(p) ? PERIOD_US - s->runs_us : s->runs_us;
        sim_heap_push(&w->shared.heap, w->shared.heap.now_us + turn_us, on_starve_turn, w, NULL,
                      number);
    }
}

static void starve(struct sim_world *w, struct proc_id target, int64_t runs_us)
{
    struct starved *s = &w->starved[target.v];
    s->runs_us = runs_us;
    on_starve_turn(w, NULL, ++s->nth * GUEST + target.v);
}

static void set_disk(struct sim_world *w, const struct sim_fault *f, bool on)
{
    struct sim_proc *p = w->procs[f->target.v];
    const bool fails = on && f->kind != FAULT_DISK_SLOW && f->kind != FAULT_DISK_STALL;

    if (sim_proc_disk(p) != NULL) {
        struct sim_disk_faults faults = {0};
        if (on && f->kind == FAULT_DISK_SLOW) {
            faults.slow.us = f->amounts.amount;
        } else if (on && f->kind == FAULT_DISK_STALL) {
            faults.stall_until = sim_proc_clock_at(p, f->until_us);
        }
        faults.full = on && f->kind == FAULT_DISK_FULL;
        faults.io_error = fails && !faults.full;
        sim_disk_set(sim_proc_disk(p), &faults);

        if (!on && f->kind == FAULT_DISK_SLOW) {
            sim_disk_hurry(sim_proc_disk(p), sim_proc_clock_at(p, sim_world_now(w)));
        }
        if (!on && (f->kind == FAULT_DISK_SLOW || f->kind == FAULT_DISK_STALL)) {
            sim_proc_rearm(p);
        }
    }

    if (sim_proc_store(p) != NULL) {
        struct sim_db_faults faults = {0};
        if (on && f->kind == FAULT_DISK_SLOW) {
            faults.slow_us = f->amounts.amount;
        } else if (on && f->kind == FAULT_DISK_STALL) {
            faults.stall_us = f->until_us;
        }
        faults.fails = fails;
        sim_db_set(sim_proc_store(p), &faults);
    }
}

static void order_service(struct sim_world *w, const struct sim_fault *f, enum op_verb verb)
{
    struct msg_op_command command = {
        .id = ++w->orders, .verb = (uint32_t)verb, .service = (uint32_t)f->service};
    sim_proc_order(w->procs[f->target.v], &command);
}

static void order_fleets(struct sim_world *w, struct msg_op_command *command)
{
    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->config.topology->procs[v - 1].kind == PROC_FLEET) {
            command->id = ++w->orders;
            sim_proc_order(w->procs[v], command);
        }
    }
}

static void order_entry(struct sim_world *w, const struct sim_fault *f, bool lost)
{
    struct msg_op_command command = {.verb = OP_VERB_ENTRY, .value = lost};
    snprintf(command.text, sizeof command.text, "%s", f->entry);
    order_fleets(w, &command);
}

static bool has_disk(const struct sim_world *w, struct proc_id target)
{
    enum proc_kind kind = topology_proc_of(w->config.topology, target)->kind;
    return kind == PROC_NODE || kind == PROC_PG || kind == PROC_ICM;
}

/* If most voters lost their disks, an operator would have to choose what to give up. */
static bool may_wipe(const struct sim_world *w, struct proc_id node)
{
    const uint64_t nodes = design_kind(w->config.topology, PROC_NODE);
    uint64_t kept = nodes & ~proc_set_of(node);
    PROC_SET_EACH (id, nodes) {
        if (sim_proc_abstains(w->procs[id.v])) {
            kept &= ~proc_set_of(id);
        }
    }
    return proc_set_has(nodes, node) && members_majority(w->members.known[node.v], kept);
}

static bool is_applicable(const struct sim_world *w, const struct sim_fault *f)
{
    if (!exists(w, f->target.v) || (f->wipe && !may_wipe(w, f->target))) {
        return false;
    }

    const struct topology_proc *t = topology_proc_of(w->config.topology, f->target);
    const struct sim_proc *p = w->procs[f->target.v];
    const struct fault_row *row = fault_row(f->kind);
    bool running = sim_proc_alive(p) && !sim_proc_paused(p);

    switch (row->target) {
    case FAULT_TARGET_PROCESS: /* a hung process can be killed, but cannot stop gracefully */
        return running || row->life == FAULT_LIFE_ALONE ||
               (sim_proc_alive(p) && row->life == FAULT_LIFE_ENDS &&
                row->notice != FAULT_NOTICE_FAREWELL);
    case FAULT_TARGET_SERVICE:
        return running && t->kind == PROC_NODE &&
               (f->service == SERVICE_CALLMANAGER ? t->callmanager : t->ctimanager);
    case FAULT_TARGET_DISK:
        return has_disk(w, f->target);
    case FAULT_TARGET_PARTS:
        return f->kind != FAULT_PRIVATE || t->kind == PROC_PG || t->kind == PROC_ICM ||
               f->others != 0;
    case FAULT_TARGET_MEMBERS:
        return t->kind == PROC_NODE;
    case FAULT_TARGET_MACHINE:
    case FAULT_TARGET_ENTRY:
        return running;
    case FAULT_TARGET_NETWORK:
    case FAULT_TARGET_CLOCK:
        return true;
    }
    UNREACHABLE("all that can be met is listed");
}

static void start_again(struct sim_world *w, const struct sim_fault *f)
{
    if (!sim_proc_alive(w->procs[f->target.v])) {
        sim_proc_start(w->procs[f->target.v]);
    }
}

static void end_process(struct sim_world *w, const struct sim_fault *f)
{
    struct sim_proc *p = w->procs[f->target.v];
    if (fault_row(f->kind)->notice == FAULT_NOTICE_FAREWELL) {
        sim_proc_stop(p);
    } else {
        bool silent = fault_row(f->kind)->notice == FAULT_NOTICE_SILENCE;
        sim_proc_kill(p, silent ? SIM_END_SILENT : SIM_END_CLOSED);
    }

    if (f->wipe) {
        sim_proc_wipe(p);
    }
}

static void kill_by_kernel(struct sim_world *w, const struct sim_fault *f)
{
    struct event e = {.kind = EVENT_FAULT};
    fault_event_write(&(struct fault_event){.kind = FAULT_CRASH, .outside = true}, f->target, &e);
    trace_guest(w, &e);
    end_process(w, f);
}

static void set_membership(struct sim_world *w, const struct sim_fault *f, bool on)
{
    if (on) {
        sim_members_remove(&w->members, f->target, f->kind == FAULT_REPLACE);
    } else {
        sim_members_add(&w->members, f->target);
    }
}

/* Inject a fault (`on`), or heal it. */
static void set(struct sim_world *w, const struct sim_fault *f, bool on)
{
    struct sim_proc *p = w->procs[f->target.v];
    switch (f->kind) {
    case FAULT_CRASH:
    case FAULT_POWER:
    case FAULT_STOP:
    case FAULT_ROT: /* log damage is not simulated here: the process only stays down */
        if (on) {
            end_process(w, f);
        } else {
            start_again(w, f);
        }
        return;
    case FAULT_HANG:
        if (sim_proc_paused(p) != on) {
            sim_proc_pause(p, on);
        }
        return;
    case FAULT_SERVICE_CRASH:
        order_service(w, f, on ? OP_VERB_SERVICE_CRASH : OP_VERB_SERVICE_START);
        return;
    case FAULT_SERVICE_STOP:
        order_service(w, f, on ? OP_VERB_SERVICE_STOP : OP_VERB_SERVICE_START);
        return;
    case FAULT_UNPLUG:
    case FAULT_PARTITION:
    case FAULT_ONE_WAY:
    case FAULT_PRIVATE:
        cut_all(w, f, on);
        return;
    case FAULT_SLOW:
        slow_all(w, f, on ? 1 : -1);
        return;
    case FAULT_DISK_SLOW:
    case FAULT_DISK_STALL:
    case FAULT_DISK_FULL:
    case FAULT_DISK_ERROR:
    case FAULT_DISK_READ_ONLY:
        set_disk(w, f, on);
        if (!on) {
            start_again(w, f);
        }
        return;
    case FAULT_CLOCK:
        sim_proc_skew(p, on ? f->amounts.amount : 0);
        return;
    case FAULT_STARVE_CPU:
        starve(w, f->target, on ? f->amounts.amount : 0);
        return;
    case FAULT_STARVE_MEMORY: /* memory is not modelled: the process is OOM-killed at once */
        if (on) {
            kill_by_kernel(w, f);
        } else {
            start_again(w, f);
        }
        return;
    case FAULT_REMOVE:
    case FAULT_REPLACE:
        set_membership(w, f, on);
        return;
    case FAULT_ENTRY:
        order_entry(w, f, on);
        return;
    case FAULT_NONE:
    case FAULT_COUNT:
        break;
    }
    UNREACHABLE("every kind of fault is listed");
}

bool sim_world_inject(struct sim_world *w, const struct sim_fault *f)
{
    if (!is_applicable(w, f)) {
        return false;
    }
    w->fired[f->kind]++;
    trace_around(w, EVENT_FAULT, f);
    set(w, f, true);
    return true;
}

void sim_world_heal(struct sim_world *w, const struct sim_fault *f)
{
    trace_around(w, EVENT_HEAL, f);
    set(w, f, false);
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

static void on_restart(void *self, void *data, uint64_t number)
{
    (void)data;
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
    trace_guest(w, &e);
}

void sim_world_traffic(struct sim_world *w, uint32_t agents_mps, uint32_t phones_mps)
{
    struct msg_op_command command = {.verb = OP_VERB_TRAFFIC, .value = agents_mps};
    snprintf(command.to, sizeof command.to, "%u", phones_mps);
    order_fleets(w, &command);
}

void sim_world_workload(struct sim_world *w, uint32_t rate)
{
    sim_probe_workload(&w->probe, rate, w->config.seed);
}

void sim_world_finish(struct sim_world *w)
{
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
