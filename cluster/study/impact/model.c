#include "cluster/study/impact/model.h"

#include "cluster/sim/sim_world.h"
#include "cluster/study/impact/loss_entries.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"
#include "node/base/minmax.h"
#include "node/base/raft_timers.h"

#include <string.h>

#define DELAY_MIN_US     60 /* network delay, as on a LAN */
#define DELAY_MAX_US     300
#define DESKTOPS_LEAD_US 4000000
#define START_ELECTIONS  20
#define BASELINE_STEP_US 250000

/* Events take most of a job's memory. A third of them are of these kinds, which neither the figures
 * nor the ledger read, unless the site has SIP devices. */
static const bool unread[EVENT_COUNT] = {
    [EVENT_CTI_APPLIED] = true, [EVENT_KEY_TAKEN] = true,      [EVENT_MEDIA_BEGIN] = true,
    [EVENT_MEDIA_END] = true,   [EVENT_WRAPUP_ENTERED] = true, [EVENT_RAFT_ASK] = true,
    [EVENT_RAFT_VOTE] = true,   [EVENT_STATE_HASH] = true,     [EVENT_REGISTER_SENT] = true,
};

struct model {
    struct topology topology;
    struct sim_world *world;
    struct play play;
    size_t events_read;
};

static int64_t pass(void *context, int64_t us)
{
    struct model *m = context;
    const struct sim_history *recording = sim_world_recording(m->world);
    sim_world_run(m->world, sim_world_now(m->world) + us);

    for (; m->events_read < recording->events_n; m->events_read++) {
        site_state_take(&m->play.site, &recording->events[m->events_read]);
    }
    return sim_world_now(m->world);
}

static enum fault_kind fault_kind_of(const struct loss *loss)
{
    switch (loss->kind) {
    case LOSS_PRIVATE:
        return FAULT_PRIVATE;
    case LOSS_LINK:
    case LOSS_NETWORK:
        return FAULT_PARTITION;
    case LOSS_WAN:
        return FAULT_UNPLUG;
    case LOSS_SERVICE:
        return FAULT_SERVICE_CRASH;
    case LOSS_GATEWAY:
    case LOSS_CVP:
        return FAULT_ENTRY;
    case LOSS_SERVER:
    case LOSS_PLACE:
    case LOSS_PAIR:
        if (loss->hangs) {
            return FAULT_HANG;
        }
        return loss->silent ? FAULT_POWER : FAULT_CRASH;
    case LOSS_PLANNED:
        return FAULT_NONE;
    }
    UNREACHABLE("every kind of loss is listed");
}

static void set_link(struct model *m, const struct loss *loss, bool on)
{
    struct cut cuts[LINKS_CUTS_MAX];
    const uint32_t n = loss_cuts(loss, &m->topology, cuts);
    for (uint32_t i = 0; i < n; i++) {
        const struct sim_fault fault = {.kind = cut_kind(&cuts[i]),
                                        .target = proc_set_first(cuts[i].from),
                                        .group = cuts[i].from,
                                        .others = cuts[i].to};
        if (!on) {
            sim_world_heal(m->world, &fault);
        } else if (!sim_world_inject(m->world, &fault)) {
            UNREACHABLE("a network can always be cut");
        }
    }
}

static int64_t set(void *context, const struct loss *loss, bool on)
{
    struct model *m = context;
    if (loss->kind == LOSS_PLANNED) {
        if (on) {
            sim_proc_order(sim_world_proc(m->world, proc_set_first(loss->procs)),
                           &(struct msg_op_command){.verb = OP_VERB_HAND_OVER});
        }
        return sim_world_now(m->world);
    }
    if (loss->kind == LOSS_LINK || loss->beyond != 0) {
        set_link(m, loss, on);
        if (loss_is_cut(loss)) {
            return sim_world_now(m->world);
        }
    }

    struct sim_fault fault = {.service = loss->service, .kind = fault_kind_of(loss)};
    uint64_t targets = loss->procs;
    if (loss_entries_is(loss)) {
        memcpy(fault.entry, loss->entry, sizeof fault.entry);
        targets = proc_set_of(ingress_find(&m->topology, loss->entry)->fleet);
    }
    if (loss_is_cut(loss)) {
        loss_parts(loss, &m->topology, &fault.group, &fault.others);
        targets = proc_set_of(proc_set_first(targets));
    }

    PROC_SET_EACH (id, targets) {
        struct sim_fault own = fault;
        own.target = id;
        if (loss_pauses(loss, &m->topology, id)) {
            own.kind = FAULT_HANG;
        } else if (loss->hangs && !on) {
            /* The repair of a hung server is a restart. */
            own.kind = FAULT_CRASH;
            (void)sim_world_inject(m->world, &own);
        }

        if (!on) {
            sim_world_heal(m->world, &own);
        } else if (!sim_world_inject(m->world, &own)) {
            UNREACHABLE("after the warm-up, every process that a loss names is running");
        }
    }
    return sim_world_now(m->world);
}

/* The least time that a PG side needs to monitor the phones of its agents; 0: there are none. */
static int64_t first_monitored_us(const struct topology *t)
{
    uint32_t least = t->agents_n;
    PROC_SET_EACH (side, design_kind(t, PROC_PG)) {
        uint32_t agents = 0;
        for (uint32_t i = 0; i < t->agents_n; i++) {
            agents += t->agents[i].pair == topology_proc_of(t, side)->pair;
        }
        least = min(least, agents);
    }
    return INT64_C(1000000) * least / t->timers.phone_monitors_per_s;
}

static void hold_desktops(struct model *m, bool on)
{
    PROC_SET_EACH (fleet, design_kind(&m->topology, PROC_FLEET)) {
        PROC_SET_EACH (side, design_kind(&m->topology, PROC_PG)) {
            sim_net_cut(sim_world_net(m->world), SIM_WIRE_VISIBLE, fleet, side, on);
        }
    }
}

/* Starts the nodes before the other processes, so that no phone begins on its backup. */
static void start(struct model *m)
{
    const struct topology *t = &m->topology;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        if (topology_proc_of(t, id)->kind == PROC_NODE) {
            sim_proc_start(sim_world_proc(m->world, id));
        }
    }

    sim_world_run(m->world, START_ELECTIONS * raft_timers_unit(&t->timers).us);
    sim_world_start(m->world);

    /* Until a PG side is active, it refuses each desktop three times a second: millions of messages
     * at a large site. So the desktops connect only shortly before one can be. */
    const int64_t futile_us = first_monitored_us(t) - DESKTOPS_LEAD_US;
    if (futile_us > 0) {
        hold_desktops(m, true);
        sim_world_run(m->world, sim_world_now(m->world) + futile_us);
        hold_desktops(m, false);
    }
}

const char *model_new(const struct topology *site, uint64_t seed, struct model **ret_model)
{
    struct model *m = memory_new(1, sizeof *m);
    *ret_model = m;
    struct topology *t = &m->topology;
    *t = *site;
    t->traffic.seed += seed;

    /* The nodes of an island need no Raft leader, so slow heartbeats do no harm. They save time:
     * heartbeats are most of the work in simulating a quiet site. */
    t->timers.raft_heartbeat.us =
        max(t->timers.raft_heartbeat.us, t->timers.raft_election.us * 2 / 3);
    t->timers.lease_renew.us = t->timers.lease_grant.us / 3;

    m->world = sim_world_new(&(struct sim_world_config){.topology = t,
                                                        .seed = seed,
                                                        .keep = true,
                                                        .omitted = t->sip_n == 0 ? unread : NULL,
                                                        .true_clocks = true,
                                                        .delay_min = {DELAY_MIN_US},
                                                        .delay_max = {DELAY_MAX_US}});

    m->play = (struct play){.context = m, .pass = pass, .set = set};
    site_state_init(&m->play.site, t);
    start(m);
    return play_warm(&m->play, seed);
}

void model_free(struct model **model)
{
    site_state_deinit(&(*model)->play.site);
    sim_world_free(&(*model)->world);
    free(*model);
    *model = NULL;
}

struct baseline model_waiting(const struct model *m)
{
    const struct sim_history *recording = sim_world_recording(m->world);
    return baseline_begin(&m->play.site, recording->events, recording->events_n);
}

void model_go_on(struct model *m, struct baseline *baseline)
{
    const struct sim_history *recording = sim_world_recording(m->world);
    const int64_t until_us = sim_world_now(m->world) + 2 * m->topology.traffic.patience.us;

    while (baseline->waiting > 0 && sim_world_now(m->world) < until_us) {
        sim_world_run(m->world, sim_world_now(m->world) + BASELINE_STEP_US);
        for (; m->events_read < recording->events_n; m->events_read++) {
            baseline_take(baseline, &recording->events[m->events_read]);
        }
    }
}

/* The figures need as much memory as this frees. The controllers stay, for their records. */
static void release_servers(struct model *m)
{
    PROC_SET_EACH (id, proc_set_all(&m->topology)) {
        struct sim_proc *p = sim_world_proc(m->world, id);
        const enum proc_kind kind = topology_proc_of(&m->topology, id)->kind;
        if ((kind == PROC_NODE || kind == PROC_PG) && sim_proc_alive(p)) {
            sim_proc_kill(p, SIM_END_SILENT);
        }
    }
}

void model_lose(struct model *m, const struct loss *loss, bool and_back,
                const struct baseline *baseline, struct loss_cost *ret)
{
    struct history h;
    struct history_row *rows = NULL;
    play_loss(&m->play, loss, and_back);
    PROC_SET_EACH (id, loss->procs) {
        /* A fleet has to run to write its call log. */
        if (!and_back && loss_pauses(loss, &m->topology, id)) {
            sim_world_heal(m->world, &(struct sim_fault){.kind = FAULT_HANG, .target = id});
        }
    }

    sim_world_finish(m->world);
    release_servers(m);
    sim_world_history(m->world, &h, &rows);
    history_prepare(&h);
    loss_cost_find(&h, &m->play, loss, baseline, ret);
    history_free(&h);
    free(rows);
}
