/* sim_world: a whole cluster in one process, in virtual time: the processes of a topology, the
 * networks between them, and their faults.
 *
 * The only inputs are the topology, the faults and the seed. Two worlds that are given the same
 * inputs have the same history, to the last bit (sim_history). */
#ifndef CLUSTER_SIM_SIM_WORLD_H
#define CLUSTER_SIM_SIM_WORLD_H

#include "cluster/sim/audit/audit_scope.h"
#include "cluster/sim/sim_fault.h"
#include "cluster/sim/sim_orders.h"
#include "cluster/sim/sim_phones.h"
#include "cluster/sim/sim_proc.h"
#include "node/process/workload.h"

struct sim_world_config {
    const struct topology *topology; /* borrowed */
    const bool *omitted;             /* borrowed, as in sim_history.h */
    uint64_t seed;
    bool keep;              /* store the history; else only its digest */
    bool true_clocks;       /* no drift and no offsets */
    uint32_t drift_ppm;     /* the most that a clock drifts, if that is more than a quartz does */
    bool sip_vices;         /* some SIP phones misbehave */
    bool start_together;    /* so no first connection fails and waits for its retry */
    enum audit_scope audit; /* make the check of audit/audit.h */
    uint32_t lookups;       /* registration lookups a second, for REG-3; 0: none */
    struct duration delay_min, delay_max;
    struct sim_raft_options raft;
    void *context;
    /* What a process answers to an operator. May be NULL. */
    void (*answer)(void *context, struct proc_id from, const struct msg *msg);
};

struct sim_world;

struct sim_world *sim_world_new(const struct sim_world_config *config);
void sim_world_free(struct sim_world **world);

/* Start all processes, at random times within 20 ms, and the SIP phones. */
void sim_world_start(struct sim_world *w);
/* Make or end one fault now. false: it does not apply now. A process that was healed in this
 * instant first runs for a microsecond. */
bool sim_world_inject(struct sim_world *w, const struct sim_fault *fault);
/* Why a fault does not apply now, as the rest of a sentence about its target; NULL: it does. */
const char *sim_world_obstacle(const struct sim_world *w, const struct sim_fault *fault);
void sim_world_heal(struct sim_world *w, const struct sim_fault *fault);
/* Make a node a voter or a spare, in as many steps as that takes. */
void sim_world_change_member(struct sim_world *w, struct proc_id node, bool votes);
/* The same as one order to that leader, which is never repeated (sim_orders.h). Returns its number,
 * by which the second function tells how far it has come. */
uint32_t sim_world_order_member(struct sim_world *w, struct proc_id leader, struct proc_id node,
                                enum membership wanted);
const struct sim_orders_one *sim_world_member_order(const struct sim_world *w, uint32_t order);
/* Whether such a change is still under way. */
bool sim_world_is_changing(const struct sim_world *w, struct proc_id node);
/* As `rehome raft recover`: stop the `reached` nodes, which must run and include the survivor, and
 * start them in a new era. false: the survivor's log cannot be read, and no era begins. */
bool sim_world_recover(struct sim_world *w, struct proc_id survivor, uint64_t reached);

enum sim_world_tamper { SIM_WORLD_DROP, SIM_WORLD_DELAY, SIM_WORLD_DUPLICATE };

/* For the other messages between the nodes. */
struct sim_traps *sim_world_traps(struct sim_world *w);
/* Change a Raft message that sim_net_flight_next has found. `by_us` is the delay of the message,
 * or of its copy. */
void sim_world_tamper(struct sim_world *w, enum sim_world_tamper how,
                      const struct sim_net_flight *message, int64_t by_us);
/* Run the simulation until the true time `until_us`. */
void sim_world_run(struct sim_world *w, int64_t until_us);
/* Run the simulation until the next time at which anything is due, but not beyond `until_us`. */
void sim_world_step(struct sim_world *w, int64_t until_us);
/* As sim_world_run, but what is due at that very microsecond comes after what the caller does
 * next. */
void sim_world_reach(struct sim_world *w, int64_t at_us);
int64_t sim_world_now(const struct sim_world *w);
/* Set the call rates, in thousandths of a call per second. */
void sim_world_traffic(struct sim_world *w, uint32_t agents_mps, uint32_t phones_mps);
/* As sim_probe_workload, with the seed of the world. Returns whether the workload is at work. */
bool sim_world_workload(struct sim_world *w, struct workload_plan plan);
/* Stop the fleets gracefully, so that they log the calls that are still open. */
void sim_world_finish(struct sim_world *w);

struct sim_proc *sim_world_proc(struct sim_world *w, struct proc_id proc);
const struct topology *sim_world_topology(const struct sim_world *w);
/* The Raft leader and a pair's active PG side, according to the events so far; zero if none. */
struct proc_id sim_world_leader(const struct sim_world *w);
struct proc_id sim_world_active(const struct sim_world *w, uint32_t pair);
const struct sim_history *sim_world_recording(const struct sim_world *w);
const struct sim_phones *sim_world_phones(const struct sim_world *w);
/* NULL unless the world is audited. */
struct audit *sim_world_audit(struct sim_world *w);
struct sim_net *sim_world_net(struct sim_world *w);
/* How many faults of a kind really happened. */
uint64_t sim_world_fired(const struct sim_world *w, enum fault_kind kind);

/* The history for the checkers, before history_prepare. It points into the world; the caller frees
 * `*ret_rows`. Each call adds the rows to the digest. */
void sim_world_history(struct sim_world *w, struct history *ret_history,
                       struct history_row **ret_rows);
/* How many of the recording's first events, `most` at most, can leave it: those of instants that
 * are over. They are put into the order of a history. */
size_t sim_world_past(struct sim_world *w, size_t most);
/* Drop the recording's first events. The legs and the call records stay. */
void sim_world_drop_events(struct sim_world *w, size_t n);
/* Drop the history before a true time, so that a long run needs no more memory than a short one.
 * Both loggers must hold the records of that time. */
void sim_world_forget(struct sim_world *w, int64_t before_us);

#endif
