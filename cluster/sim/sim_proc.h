/* sim_proc: one process of the simulated cluster: what lives as long as the process (its roles, its
 * sessions, libraft), what outlives it (disk, store, how often it has started), and the driver
 * between them and the world. It is to the simulation what node/runtime/driver and node/main are to
 * the real world.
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
#include "proto/world.h"

/* What all processes share. */
struct sim_shared {
    const struct topology *topology;
    struct sim_heap heap;
    struct sim_net *net;
    struct sim_media *media;
    struct sim_history history;
    struct rand_state rand;
    void *context;
    /* An operator gets an answer (op_*). May be NULL. */
    void (*answer)(void *context, struct proc_id from, const struct msg *msg);
    /* Every event, after it was recorded. */
    void (*traced)(void *context, const struct event *event);
    /* Some fleet began or ended a stream of media: others may hear more, or less. */
    void (*media_changed)(void *context);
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
/* Hang or resume the process; its input queues up while it hangs. */
void sim_proc_pause(struct sim_proc *p, bool on);
bool sim_proc_alive(const struct sim_proc *p);
bool sim_proc_paused(const struct sim_proc *p);
uint64_t sim_proc_starts(const struct sim_proc *p);

/* From the network. Takes the packet. */
void sim_proc_news(struct sim_proc *p, const struct sim_news *news);
/* As the operator's command would order it; waits while the process hangs, does nothing if it is
 * not alive. */
void sim_proc_order(struct sim_proc *p, const struct msg_op_command *command);
/* Ask (op_status, op_list); the answer comes by `answer`. */
void sim_proc_ask(struct sim_proc *p, const struct msg *msg);

/* Recompute the process's deadline, which may now be earlier. */
void sim_proc_rearm(struct sim_proc *p);

/* The wall clock jumps. */
void sim_proc_skew(struct sim_proc *p, int64_t skew_us);
/* NULL: it has none. */
struct sim_disk *sim_proc_disk(struct sim_proc *p);
struct sim_db *sim_proc_store(struct sim_proc *p);
/* What its clock shows at a true time. */
struct instant sim_proc_clock_at(const struct sim_proc *p, int64_t true_us);
/* The true time at which the process's wall clock showed `wall_us`, in its life number `starts`. */
int64_t sim_proc_true(const struct sim_proc *p, uint64_t starts, int64_t wall_us);

#endif
