#include "cluster/sim/sim_life.h"

#include "cluster/sim/sim_bug_plant.h"
#include "cluster/sim/sim_era.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/sim/sim_raft.h"
#include "node/base/memory.h"
#include "node/base/wiped.h"
#include "node/process/desktop_server.h"
#include "node/process/fleet.h"
#include "node/process/icm.h"
#include "node/process/node.h"
#include "node/process/pg.h"
#include "node/replica/replica_rejoin.h"
#include "node/replica/replica_watch.h"

#include <stdio.h>
#include <stdlib.h>

#define SEED_STRIDE UINT64_C(0xd1342543de82ef95) /* keeps the streams of two seeds far apart */

struct sim_life {
    enum proc_kind kind;
    struct process process;
    struct sim_raft *raft;
    struct node *node;
    struct pg_process *pg;
    struct icm_process *icm;
    struct desktop_server *desktop;
    struct fleet *fleet;
    size_t fleet_bytes; /* the struct and the tables that follow it */
    bool stopped;
    struct sim_raft_options options;
    struct replica_watch watch;
    struct sim_bug_plant plant;
};

/* The secret of a simulated SIP phone is its user name. */
static void sip_secret(void *life, struct device_id phone, char ret[SIP_SECRET_LEN])
{
    const struct sim_life *l = life;
    snprintf(ret, SIP_SECRET_LEN, "%s", topology_sip_user(l->node->config.topology, phone));
}

static void new_node(struct sim_life *l, const struct sim_life_config *c)
{
    struct registry_era era = {0};
    if (c->raft.era != NULL) {
        sim_era_enter(c->raft.era, c->self, c->disk);
        era = c->raft.era->era;
    }

    struct sim_raft_config raft = {.self = c->self,
                                   .disk = c->disk,
                                   .plant = &l->plant,
                                   .seed = c->seed + c->raft.timer_seed * SEED_STRIDE,
                                   .context = c->context,
                                   .now = c->now,
                                   .send = c->send};
    sim_raft_new(&raft, &l->raft);

    struct node_config config = {.topology = c->topology,
                                 .self = c->self,
                                 .incarnation = c->incarnation,
                                 .world = c->world,
                                 .io = sim_raft_io(l->raft),
                                 .era = era,
                                 .empty = c->empty,
                                 .wall_offset_us = c->wall_offset_us,
                                 .secrets = l,
                                 .sip_secret = sip_secret};
    memcpy(config.sip_key, &c->seed, sizeof c->seed);
    for (uint16_t v = 1; v <= c->topology->procs_n && config.peers_n < NODES_MAX; v++) {
        if (c->topology->procs[v - 1].kind == PROC_NODE) {
            struct replica_peer *peer = &config.peers[config.peers_n++];
            peer->id.v = v;
            snprintf(peer->address, sizeof peer->address, "%u", (unsigned)v);
        }
    }

    l->node = sim_pages_new(sizeof *l->node);
    enum err err = node_init(l->node, &config);
    ASSERT(err == ERR_OK);
    l->process = node_entries(l->node);

    struct replica *replica = &l->node->member.replica;
    l->options = c->raft;
    l->watch.pace = c->raft.thins_logs ? REPLICA_WATCH_THIN : REPLICA_WATCH_EXACT;
    l->watch.timers = c->raft.trace_messages;
    replica->round_trip.us = 2 * c->raft.latency.us;
    replica->timers_held = c->raft.timers_held;
    if (c->abstains) {
        replica_rejoin_begin(replica, WIPED_WHY_EMPTY);
    }
    sim_bug_plant_init(&l->plant, c->raft.bug, &l->node->member);
}

struct sim_life *sim_life_new(const struct sim_life_config *c)
{
    struct sim_life *l = memory_new(1, sizeof *l);

    enum err err = ERR_OK;
    l->kind = topology_proc_of(c->topology, c->self)->kind;
    switch (l->kind) {
    case PROC_NODE:
        new_node(l, c);
        break;
    case PROC_PG:
        l->pg = sim_pages_new(sizeof *l->pg);
        err = pg_process_init(l->pg, c->topology, c->self, c->incarnation, c->world,
                              c->wall_offset_us);
        ASSERT(err == ERR_OK);
        l->process = pg_process_entries(l->pg);
        break;
    case PROC_ICM:
        l->icm = sim_pages_new(sizeof *l->icm);
        icm_process_init(l->icm, c->topology, c->self, c->world, c->wall_offset_us);
        l->process = icm_process_entries(l->icm);
        if (c->abstains) {
            mds_lose_disk(&l->icm->mds, c->incarnation, WIPED_WHY_EMPTY);
        }
        break;
    case PROC_FLEET:
        l->fleet_bytes = fleet_size(c->topology, c->self);
        l->fleet = fleet_init(sim_pages_new(l->fleet_bytes), c->topology, c->self, c->incarnation,
                              c->world);
        fleet_set_log(l->fleet, c->context, c->log_leg);
        l->process = fleet_entries(l->fleet);
        break;
    case PROC_DESKTOP:
    case PROC_ADMIN:
        l->desktop = sim_pages_new(sizeof *l->desktop);
        l->process = desktop_server_init(l->desktop, c->topology, c->self, c->world);
        break;
    case PROC_NONE:
    case PROC_RECORDER:
        UNREACHABLE("nothing of it is simulated");
    }
    return l;
}

const struct process *sim_life_process(const struct sim_life *l)
{
    return &l->process;
}

struct sim_life_parts sim_life_parts(struct sim_life *l)
{
    return (struct sim_life_parts){l->node, l->pg, l->icm, l->fleet};
}

void sim_life_stop(struct sim_life *l, struct instant now)
{
    if (l->pg != NULL) {
        pg_process_stop(l->pg, now);
    }
}

void sim_life_last(struct sim_life *l, struct instant now)
{
    if (l->node != NULL) {
        node_stop(l->node, now);
        l->stopped = true;
    } else if (l->fleet != NULL) {
        fleet_stop(l->fleet, now);
    }
}

enum err sim_life_failure(const struct sim_life *l)
{
    if (l->node != NULL && l->node->failure != ERR_OK) {
        return l->node->failure;
    }
    return l->raft != NULL ? sim_raft_failure(l->raft) : ERR_OK;
}

bool sim_life_ended(const struct sim_life *l)
{
    return (l->raft != NULL && sim_raft_failure(l->raft) != ERR_OK) ||
           (l->node != NULL && l->node->ended) || (l->pg != NULL && l->pg->ended) ||
           (l->icm != NULL && l->icm->ended) || (l->fleet != NULL && l->fleet->stopping) ||
           (l->desktop != NULL && l->desktop->ended);
}

void sim_life_free(struct sim_life **life)
{
    struct sim_life *l = *life;
    if (l->node != NULL) {
        if (!l->stopped) {
            member_close(&l->node->member);
        }
        sim_raft_free(&l->raft);
        node_deinit(l->node);
        sim_pages_free(l->node, sizeof *l->node);
    }

    if (l->pg != NULL) {
        pg_process_deinit(l->pg);
        sim_pages_free(l->pg, sizeof *l->pg);
    }
    sim_pages_free(l->icm, sizeof *l->icm);
    sim_pages_free(l->desktop, sizeof *l->desktop);
    sim_pages_free(l->fleet, l->fleet_bytes);

    free(l);
    *life = NULL;
}

/* -- libraft. -- */

static void poll_node(struct sim_life *l, struct instant now)
{
    node_poll(l->node, now);
    if (sim_bug_plant_polled(&l->plant)) {
        node_poll(l->node, now);
    }
}

struct instant sim_life_raft_deadline(const struct sim_life *l)
{
    return l->raft != NULL ? sim_raft_deadline(l->raft) : INSTANT_NEVER;
}

bool sim_life_raft_blocked(const struct sim_life *l)
{
    return l->raft != NULL && sim_raft_blocked(l->raft);
}

void sim_life_raft_watch(struct sim_life *l, struct instant now)
{
    if (l->options.trace_logs) {
        replica_watch_look(&l->watch, &l->node->member.replica, now);
    }
}

bool sim_life_raft_turn(struct sim_life *l, struct instant now)
{
    if (l->raft == NULL || !instant_reached(now, sim_raft_deadline(l->raft))) {
        return false;
    }
    sim_raft_tick(l->raft, now);
    poll_node(l, now);
    return true;
}

void sim_life_raft_poll(struct sim_life *l, struct instant now)
{
    poll_node(l, now);
}

void sim_life_raft_receive(struct sim_life *l, struct instant now, struct proc_id from,
                           const uint8_t *bytes, size_t len)
{
    /* In the lesson on Figure 8, a server ends when it learns that its commit was wrong. */
    if (l->options.bug == SIM_BUG_COUNTS_OLD_TERMS &&
        sim_bug_plant_is_fatal(&l->node->member.replica, bytes, len)) {
        l->node->ended = true;
        return;
    }

    sim_raft_receive(l->raft, now, from, bytes, len);
    poll_node(l, now);
}

void sim_life_raft_connected(struct sim_life *l, struct instant now, struct proc_id peer, bool up)
{
    sim_raft_connected(l->raft, peer, up);
    if (!up) {
        sim_raft_lost(l->raft, peer);
        node_peer_lost(l->node, now, peer);
    }
    poll_node(l, now);
}

void sim_life_raft_may_send(struct sim_life *l, struct proc_id peer)
{
    sim_raft_connected(l->raft, peer, true);
}

void sim_life_raft_lost(struct sim_life *l, struct instant now, struct proc_id peer)
{
    sim_raft_lost(l->raft, peer);
    node_peer_lost(l->node, now, peer);
    poll_node(l, now);
}
