/* sim_net_parts: what the files of sim_net share. */
#ifndef CLUSTER_SIM_SIM_NET_PARTS_H
#define CLUSTER_SIM_SIM_NET_PARTS_H

#include "cluster/sim/sim_net.h"

#define PROCS    (PROCS_MAX + 1)
#define DIALLER  0
#define LISTENER 1

#define WINDOW_FIRST 10 /* packets; the initial congestion window of Linux */

/* One direction of a connection. */
struct way {
    int64_t last_us;                     /* when the last packet sent will arrive */
    struct sim_packet *held, *held_last; /* queued behind a cut or a lost packet */
    int64_t held_since;
    int64_t resume_us; /* the next retransmission; 0: none is scheduled */
    bool backs_off;    /* a timeout or a cut has left the recovery to the timer */
    bool probed;       /* the tail loss probe is used up */
    uint32_t window;   /* the most packets that may be unacknowledged during a recovery */
    uint32_t unacknowledged;
};

struct conn {
    struct proc_id ends[2];
    uint32_t link;
    uint32_t generation; /* incremented each time the connection opens */
    bool dialled;        /* the dialler wants the connection, and redials */
    uint32_t dial;       /* counts dials and hang-ups; attempts with an older number are ignored */
    bool open[2];        /* each end's own view */
    int64_t retry_us;
    struct way ways[2]; /* by the sending end */
};

struct path {
    uint16_t cuts, refusals; /* each refusal is a cut, too */
    struct sim_net_slow slow;
};

struct link_end {
    bool up, powered, paused;
    bool listens[SIM_NET_LINKS];
};

struct sim_net {
    struct sim_net_config config;
    struct rand_state rand;
    struct link_end procs[PROCS];
    struct path paths[SIM_WIRES][PROCS][PROCS];
    struct conn *conns[SIM_NET_LINKS][PROCS][PROCS]; /* by dialler and listener; made on demand */
    struct conn *list[SIM_NET_LINKS * 256];
    size_t list_n;
    struct sim_packet *spare;
    struct sim_net_stats stats;
    uint32_t numbered; /* libraft messages so far */
    struct sim_net_flight last_flight;
    uint64_t losing[PROCS]; /* by sender: the receivers of sim_net_lose */
};

static inline int64_t now_of(const struct sim_net *net)
{
    return net->config.heap->now_us;
}

static inline struct path *path_of(struct sim_net *net, const struct conn *c, int from)
{
    return &net->paths[sim_net_wire(c->link)][c->ends[from].v][c->ends[1 - from].v];
}

static inline bool way_is_open(struct sim_net *net, const struct conn *c, int from)
{
    return path_of(net, c, from)->cuts == 0;
}

/* Draw whether a packet that is sent now gets through. */
bool sim_net_passes(struct sim_net *net, const struct conn *c, int from);
/* Put a packet on its way. It arrives after those before it. */
void sim_net_transmit(struct sim_net *net, struct conn *c, int from, struct sim_packet *p);
/* One end detects that its connection has closed. The dialler then reconnects. */
void sim_net_notice_close(struct sim_net *net, struct conn *c, int end);

/* Send a packet, or hold it behind a cut or a lost packet. */
void sim_net_resend_put(struct sim_net *net, struct conn *c, int from, struct sim_packet *p);
/* Schedule the retransmission after a timeout. If the way is cut, the heal does that. */
void sim_net_resend_schedule(struct sim_net *net, struct conn *c, int from);
/* Transmit all that is held. */
void sim_net_resend_flush(struct sim_net *net, struct conn *c, int from);

struct sim_packet *sim_net_packet_new(struct sim_net *net, const struct codec_frame *frame);
/* The heap's call for a packet that arrives. `number` is generation << 1 | receiving end. */
sim_call sim_net_on_packet;

#endif
