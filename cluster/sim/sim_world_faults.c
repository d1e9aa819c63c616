/* How the simulated world makes and heals each kind of fault. */
#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_world_parts.h"
#include "node/base/design.h"
#include "node/base/fault_event.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <string.h>

#define PERIOD_US 100000 /* a starved process runs for a share of this period, as in a cgroup */
#define NO_DISK   "keeps nothing on a disk"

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
            sim_world_trace_guest(w, &e);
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
static void on_starve_turn(void *self, void *, uint64_t number)
{
    struct sim_world *w = self;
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

void sim_world_order_fleets(struct sim_world *w, struct msg_op_command *command)
{
    for (uint16_t v = 1; v <= w->config.topology->procs_n; v++) {
        if (w->config.topology->procs[v - 1].kind == PROC_FLEET) {
            command->id = ++w->orders;
            sim_proc_order(w->procs[v], command);
        }
    }
}

/* A fleet that restarts gets all its gateways and CVP servers back. The fleets are not synchronised
 * afterwards: the restarted one forgets what the others have lost, and they avoid its entries until
 * each fault's time is over. */
static void order_entry(struct sim_world *w, const struct sim_fault *f, bool lost)
{
    struct msg_op_command command = {.verb = OP_VERB_ENTRY, .value = lost};
    snprintf(command.text, sizeof command.text, "%s", f->entry);
    sim_world_order_fleets(w, &command);
}

static bool has_disk(const struct sim_world *w, struct proc_id target)
{
    enum proc_kind kind = topology_proc_of(w->config.topology, target)->kind;
    return kind == PROC_NODE || kind == PROC_PG || kind == PROC_ICM;
}

/* If most voters lost their disks, an operator would have to choose what to give up. */
static bool may_wipe_node(const struct sim_world *w, struct proc_id node)
{
    const uint64_t nodes = design_nodes(w->config.topology);
    uint64_t kept = nodes & ~proc_set_of(node);
    PROC_SET_EACH (id, nodes) {
        if (sim_proc_abstains(w->procs[id.v])) {
            kept &= ~proc_set_of(id);
        }
    }
    return members_majority(w->members.known[node.v], kept);
}

/* The loss of a record's only copy rightly fails a run. An outbox is no copy of a logger's row,
 * because the acknowledgement may be on its way. */
static bool may_wipe_side(const struct sim_world *w, struct proc_id side)
{
    const struct topology *t = w->config.topology;
    const uint64_t keepers = design_kind(t, PROC_ICM) | design_sides(t, side);
    struct sim_db *others[PROCS_MAX];
    size_t n = 0;
    PROC_SET_EACH (id, keepers & ~proc_set_of(side)) {
        others[n++] = sim_proc_store(w->procs[id.v]);
    }
    return !sim_db_has_only_copy(sim_proc_store(w->procs[side.v]), others, n);
}

static const char *obstacle_to_wipe(const struct sim_world *w, struct proc_id target)
{
    if (!has_disk(w, target)) {
        return NO_DISK;
    }
    if (topology_proc_of(w->config.topology, target)->kind == PROC_NODE) {
        return may_wipe_node(w, target) ? NULL : "holds a log without which no majority has one";
    }
    return may_wipe_side(w, target) ? NULL : "holds the only copy of a call record on its disk";
}

/* A hung process can be killed, but cannot stop gracefully. */
static const char *obstacle_of_life(const struct sim_proc *p, const struct fault_row *row)
{
    const bool is_killed = row->target == FAULT_TARGET_PROCESS && row->life == FAULT_LIFE_ENDS &&
                           row->notice != FAULT_NOTICE_FAREWELL;
    if (!sim_proc_alive(p)) {
        return "is down";
    }
    return sim_proc_paused(p) && !is_killed ? "hangs" : NULL;
}

const char *sim_world_obstacle(const struct sim_world *w, const struct sim_fault *f)
{
    if (!exists(w, f->target.v)) {
        return "is not simulated";
    }
    if (f->wipe && obstacle_to_wipe(w, f->target) != NULL) {
        return obstacle_to_wipe(w, f->target);
    }

    const struct topology_proc *t = topology_proc_of(w->config.topology, f->target);
    const struct sim_proc *p = w->procs[f->target.v];
    const struct fault_row *row = fault_row(f->kind);
    const bool has_service = t->kind == PROC_NODE &&
                             (f->service == SERVICE_CALLMANAGER ? t->callmanager : t->ctimanager);
    const bool has_private = t->kind == PROC_PG || t->kind == PROC_ICM || f->others != 0;

    switch (row->target) {
    case FAULT_TARGET_PROCESS:
        return row->life == FAULT_LIFE_ALONE ? NULL : obstacle_of_life(p, row);
    case FAULT_TARGET_SERVICE:
        return has_service ? obstacle_of_life(p, row) : "does not run that service";
    case FAULT_TARGET_DISK:
        return has_disk(w, f->target) ? NULL : NO_DISK;
    case FAULT_TARGET_PARTS:
        return f->kind != FAULT_PRIVATE || has_private ? NULL : "has no private network";
    case FAULT_TARGET_MEMBERS:
        return t->kind == PROC_NODE ? NULL : "is not a node";
    case FAULT_TARGET_MACHINE:
    case FAULT_TARGET_ENTRY:
        return obstacle_of_life(p, row);
    case FAULT_TARGET_NETWORK:
    case FAULT_TARGET_CLOCK:
        return NULL;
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
    sim_world_trace_guest(w, &e);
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

/* Within one instant, the operator's events are sorted before those of the processes. A fault in
 * the instant of a restart would so seem to have hit the life before, and to end with the start. */
static void pass_restart(struct sim_world *w, struct proc_id target)
{
    const int64_t now_us = sim_world_now(w);
    if (w->healed_us[target.v] == now_us && now_us > 0) {
        sim_world_run(w, now_us + 1);
    }
}

bool sim_world_inject(struct sim_world *w, const struct sim_fault *f)
{
    if (!fault_leaves_running(f->kind)) {
        pass_restart(w, f->target);
    }
    if (sim_world_obstacle(w, f) != NULL) {
        return false;
    }
    w->fired[f->kind]++;
    trace_around(w, EVENT_FAULT, f);
    set(w, f, true);
    sim_probe_faulted(&w->probe);
    return true;
}

void sim_world_heal(struct sim_world *w, const struct sim_fault *f)
{
    w->healed_us[f->target.v] = sim_world_now(w);
    trace_around(w, EVENT_HEAL, f);
    set(w, f, false);
}
