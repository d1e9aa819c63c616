/* sim_life: one incarnation of a simulated process, from start to exit: its roles, and libraft if
 * it is a node. It builds the same objects as the real main(). */
#ifndef CLUSTER_SIM_SIM_LIFE_H
#define CLUSTER_SIM_SIM_LIFE_H

#include "cluster/sim/sim_disk.h"
#include "cluster/sim/sim_raft_options.h"
#include "node/station/station_env.h"
#include "proto/world.h"

#include <stddef.h>

struct sim_life;

struct sim_life_config {
    const struct topology *topology;
    struct proc_id self;
    struct incarnation incarnation;
    const struct world *world;
    int64_t wall_offset_us;
    struct sim_disk *disk; /* nodes */
    bool empty, abstains;  /* it has lost its disk; it has not had the log since */
    struct sim_raft_options raft;
    uint64_t seed;
    void *context;
    struct instant (*now)(void *context);
    void (*send)(void *context, struct proc_id to, const uint8_t *bytes, size_t len);
    void (*log_leg)(void *context, const struct leg_entry *leg); /* fleets */
};

/* Never NULL. */
struct sim_life *sim_life_new(const struct sim_life_config *config);
const struct process *sim_life_process(const struct sim_life *l);

/* For tests that look into a process. Only the one of its kind is not NULL. */
struct sim_life_parts {
    struct node *node;
    struct pg_process *pg;
    struct icm_process *icm;
    struct fleet *fleet;
};
struct sim_life_parts sim_life_parts(struct sim_life *l);

/* Stop gracefully, as on SIGTERM. */
void sim_life_stop(struct sim_life *l, struct instant now);
/* Run main()'s final clean-up, after the last turn. */
void sim_life_last(struct sim_life *l, struct instant now);
/* Why a node stops itself; ERR_OK if nothing has failed. */
enum err sim_life_failure(const struct sim_life *l);
/* Whether the process wants to end, because it was asked to, or its disk or libraft failed. */
bool sim_life_ended(const struct sim_life *l);
void sim_life_free(struct sim_life **l);

/* -- libraft. Only nodes have it; the first four functions are safe for any process. -- */

/* Run libraft's due work; false: there was none. */
bool sim_life_raft_turn(struct sim_life *l, struct instant now);
/* Trace what the turn has changed, if the options ask for that. */
void sim_life_raft_watch(struct sim_life *l, struct instant now);
struct instant sim_life_raft_deadline(const struct sim_life *l);
/* As sim_raft_blocked. */
bool sim_life_raft_blocked(const struct sim_life *l);
void sim_life_raft_poll(struct sim_life *l, struct instant now);
void sim_life_raft_receive(struct sim_life *l, struct instant now, struct proc_id from,
                           const uint8_t *bytes, size_t len);
void sim_life_raft_connected(struct sim_life *l, struct instant now, struct proc_id peer, bool up);
/* Let libraft send to the peer, before the node hears of the connection. */
void sim_life_raft_may_send(struct sim_life *l, struct proc_id peer);
void sim_life_raft_lost(struct sim_life *l, struct instant now, struct proc_id peer);

#endif
