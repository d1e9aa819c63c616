/* sim_proc_parts: the state of a simulated process. For the files of sim_proc only. */
#ifndef CLUSTER_SIM_SIM_PROC_PARTS_H
#define CLUSTER_SIM_SIM_PROC_PARTS_H

#include "cluster/sim/sim_proc.h"
#include "cluster/sim/sim_skews.h"
#include "node/hub/turn.h"

/* An input that arrived while the process was paused or blocked. */
struct pending {
    struct sim_net_event event;
    uint8_t *order; /* the used part of a message; if NULL, `event` holds a network event */
    size_t order_len;
};

/* A true time, and what the clock of a process shows then. */
struct reading {
    int64_t true_us;
    struct instant shown;
};

struct sim_proc {
    struct sim_shared *shared;
    struct proc_id self;
    enum proc_kind kind;
    struct sim_clock clock;
    /* The last conversion in each direction. Most turns repeat both, and each takes divisions. */
    struct reading now, deadline;
    struct sim_db *store;
    struct sim_disk *disk;
    struct sim_wires_host *host;
    uint64_t starts;
    struct sim_skews skews;
    int64_t known_skew_us; /* as the roles last read it */
    struct rand_state rand;

    bool wiped;    /* it has not started since it lost its disk */
    bool abstains; /* at its next start, as with the marker file of a real node */

    bool alive, stored_waits;
    bool paused, blocked; /* by a fault; by a sync. Either way, its inputs wait. */
    int64_t waits_since;
    struct sim_life *life;
    struct world world;
    struct turn turn;
    struct hlc hlc;
    uint64_t event_seq;
    int64_t wake_at; /* the earliest wake-up that is scheduled */
    struct pending *pending;
    size_t pending_n, pending_cap;
};

/* Append an input to `pending`. */
void sim_proc_pending_event(struct sim_proc *p, const struct sim_net_event *event);
void sim_proc_pending_order(struct sim_proc *p, const struct msg *msg);
/* Valid until the next call. */
const struct msg *sim_proc_pending_message(const struct pending *order);
/* Remove the first `n`. */
void sim_proc_pending_drop(struct sim_proc *p, size_t n);

/* Fill in `world`, through which the roles and edges act. */
void sim_proc_world_init(struct sim_proc *p,
                         void (*trace)(void *context, const struct event *event));

/* These trace Raft's messages if the simulation records them: a frame that sim_net_send has just
 * taken, a packet that arrives for libraft, and a message that arrives for the process. */
void sim_proc_trace_sent(struct sim_proc *p, uint32_t link, const struct codec_frame *frame);
void sim_proc_trace_packet(struct sim_proc *p, struct proc_id from,
                           const struct sim_packet *packet);
void sim_proc_trace_message(struct sim_proc *p, struct proc_id from, const struct msg *msg);

#endif
