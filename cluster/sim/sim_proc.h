/* sim_proc: one process of the simulated cluster. It holds the volatile state (roles, sessions,
 * libraft), the state that survives a restart (disk, store, start count), and the driver that
 * connects them to the world. It is the simulation's counterpart of node/runtime/driver and
 * node/main.
 *
 * A turn handles arrivals, then libraft, messages to oneself and deadlines until nothing is due,
 * then media and the store; finally everything that the roles sent leaves in batches. */
#ifndef CLUSTER_SIM_SIM_PROC_H
#define CLUSTER_SIM_SIM_PROC_H

#include "cluster/sim/sim_clock.h"
#include "cluster/sim/sim_db.h"
#include "cluster/sim/sim_disk.h"
#include "cluster/sim/sim_history.h"
#include "cluster/sim/sim_media.h"
#include "cluster/sim/sim_net.h"
#include "cluster/sim/sim_raft_options.h"
#include "cluster/sim/sim_traps.h"
#include "cluster/sim/sim_wires.h"
#include "proto/world.h"

/* What all processes share. */
struct sim_shared {
    const struct topology *topology;
    struct sim_heap heap;
    struct sim_net *net;
    struct sim_wires *wires;
    struct sim_media *media;
    struct sim_history history;
    struct rand_state rand;
    struct sim_raft_options raft;
    struct sim_traps traps;
    struct audit *audit; /* may be NULL */
    void *context;
    /* Called with each answer (op_*) to an operator. May be NULL. */
    void (*answer)(void *context, struct proc_id from, const struct msg *msg);
    /* Called for every event, after it was recorded. */
    void (*traced)(void *context, const struct event *event);
    /* A fleet began or ended a media stream, which may change the deadlines of other fleets. */
    void (*media_changed)(void *context);
    /* A fleet was given this command to change the call rates. */
    void (*traffic)(void *context, const struct msg_op_command *command);
};

struct sim_proc;

/* A process that has not started yet. `shared` is borrowed. */
struct sim_proc *sim_proc_new(struct sim_shared *shared, struct proc_id self,
                              const struct sim_clock *clock);
/* Kills it first if it is alive. */
void sim_proc_free(struct sim_proc **proc);

void sim_proc_start(struct sim_proc *p);
/* Memory and unsynced disk data are lost; `how` decides how other processes find out. */
void sim_proc_kill(struct sim_proc *p, enum sim_end how);
/* As after SIGTERM. */
void sim_proc_stop(struct sim_proc *p);
/* A node stops, and starts again with an empty disk. */
void sim_proc_replace(struct sim_proc *p);
/* A node or side that is not alive loses its disk. It comes back as after `rehome start`. */
void sim_proc_wipe(struct sim_proc *p);
/* Whether a node or controller side has lost its disk, and has not made up for that yet. */
bool sim_proc_abstains(const struct sim_proc *p);
/* Hang or resume the process; its input queues up while it hangs. */
void sim_proc_pause(struct sim_proc *p, bool on);
bool sim_proc_alive(const struct sim_proc *p);
bool sim_proc_paused(const struct sim_proc *p);
/* Whether it is paused, or blocked in a sync. */
bool sim_proc_waits(const struct sim_proc *p);

/* Deliver a network event. Takes ownership of its packet. */
void sim_proc_net_event(struct sim_proc *p, const struct sim_net_event *event);
/* Deliver a message that sim_traps has held. The process must run, and must not wait. */
void sim_proc_late(struct sim_proc *p, struct proc_id from, const struct msg *msg);
/* Deliver an operator's command. It is queued while the process hangs, and dropped if the process
 * is not alive. */
void sim_proc_order(struct sim_proc *p, const struct msg_op_command *command);
/* The same for several, which the process takes in one turn, as it does those of one frame. */
void sim_proc_order_all(struct sim_proc *p, const struct msg_op_command *commands, size_t n);
/* Deliver an operator's query (op_status, op_list); the `answer` callback gets the reply. */
void sim_proc_ask(struct sim_proc *p, const struct msg *msg);

/* Recompute the process's deadline, which may now be earlier. */
void sim_proc_rearm(struct sim_proc *p);

/* The wall clock jumps. The roles learn of it at once, or when the process runs again. */
void sim_proc_skew(struct sim_proc *p, int64_t skew_us);
/* NULL if this kind of process has no Raft disk, or no store. */
struct sim_disk *sim_proc_disk(struct sim_proc *p);
struct sim_db *sim_proc_store(struct sim_proc *p);
/* NULL if the process is not alive. */
struct sim_life *sim_proc_life(struct sim_proc *p);
/* What the process's monotonic clock shows at a true time. */
struct instant sim_proc_clock_at(const struct sim_proc *p, int64_t true_us);
/* By how much the clock of a PG side was ahead when it dated the call record with this number. */
int64_t sim_proc_record_skew(const struct sim_proc *p, uint64_t outbox);

#endif
