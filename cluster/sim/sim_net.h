/* sim_net: the simulated network: connections between processes, their data in flight, and the
 * faults of their paths.
 *
 * A path is a directed pair of processes on one of two networks. Within a connection bytes arrive
 * in order. A cut path holds them back, as TCP does; once it is restored, they follow at the
 * sender's next retransmission. A connection that ends loses, delays or repeats the data in flight.
 * The other end detects the close at once if the path to it is open. Otherwise it gets a reset when
 * it next sends, or nothing at all, and then only heartbeats detect the failure.
 *
 *   dial ─> trying ─(a listener answers)─> open ─(closed, reset)─> trying …   until hang_up
 *              └─(nobody listens: refused; no answer: again after a while)
 *
 * Each end has its own view of whether a connection is open; this is how silent failures arise.
 * libraft's connections use the pseudo link SIM_NET_RAFT, on which only the dialler sends. */
#ifndef CLUSTER_SIM_SIM_NET_H
#define CLUSTER_SIM_SIM_NET_H

#include "cluster/sim/sim_heap.h"
#include "node/base/rand.h"
#include "node/base/topology.h"
#include "proto/codec.h"

#define SIM_NET_RAFT  LINK_COUNT
#define SIM_NET_LINKS (LINK_COUNT + 1)

enum sim_wire { SIM_WIRE_VISIBLE, SIM_WIRE_PRIVATE, SIM_WIRES };

/* A frame, or a libraft message, in flight. */
struct sim_packet {
    struct sim_packet *next; /* in a queue */
    void *conn;              /* private to sim_net */
    uint32_t refs, cap;
    bool missing;             /* it is held, and the receiver does not have it either */
    uint32_t number;          /* of a libraft message, from 1 */
    int64_t due_us;           /* when it arrives; 0: it is held back, or was dropped */
    struct codec_frame frame; /* for SIM_NET_RAFT, only batch and batch_len are set */
    uint8_t bytes[];
};

enum sim_net_event_kind {
    SIM_NET_DIALLED_UP,
    SIM_NET_DIALLED_LOST,
    SIM_NET_DIALLED_REFUSED,
    SIM_NET_DIALLED_PACKET,
    SIM_NET_ACCEPTED_PACKET,
    SIM_NET_ACCEPTED_LOST,
};

struct sim_net_event {
    enum sim_net_event_kind kind;
    uint32_t link; /* SIM_NET_RAFT, or an enum link */
    struct proc_id peer;
    struct sim_packet *packet; /* now owned by the receiver: sim_net_release */
};

/* How a process ends. */
enum sim_end {
    SIM_END_CLOSED, /* its kernel closes the connections of all reachable peers */
    SIM_END_SILENT, /* the machine lost power: no peer is notified */
};

struct sim_net_config {
    struct sim_heap *heap;
    uint64_t seed;
    struct duration delay_min, delay_max; /* of every path without faults */
    struct duration raft_latency;         /* added on libraft's connections */
    void *context;
    void (*notify)(void *context, struct proc_id to, const struct sim_net_event *event);
    /* A path was cut or restored, or a process stopped or began to answer. */
    void (*changed)(void *context);
};

struct sim_net;

struct sim_net *sim_net_new(const struct sim_net_config *config);
void sim_net_free(struct sim_net **net);

enum sim_wire sim_net_wire(uint32_t link);

/* -- Processes. -- */

void sim_net_start(struct sim_net *net, struct proc_id proc);
void sim_net_end(struct sim_net *net, struct proc_id proc, enum sim_end how);
/* The process stops answering; arrivals are still delivered, and queue there. */
void sim_net_pause(struct sim_net *net, struct proc_id proc, bool on);
bool sim_net_answers(const struct sim_net *net, struct proc_id proc);

/* -- Connections. -- */

void sim_net_listen(struct sim_net *net, struct proc_id proc, uint32_t link, bool on);
void sim_net_dial(struct sim_net *net, struct proc_id from, struct proc_id to, uint32_t link);
/* Make the network that of a textbook after a heal: Raft's messages that were sent into a cut are
 * lost, and every connection that can work again is dialled after `us`. */
void sim_net_mend(struct sim_net *net, int64_t us);
/* Lose each Raft message that one of the processes `from` sends to one of `to`, until
 * sim_net_end_loss. */
void sim_net_lose(struct sim_net *net, uint64_t from, uint64_t to);
void sim_net_end_loss(struct sim_net *net);
/* Close the connection and stop redialling. With `linger`, data already sent still arrives. */
void sim_net_hang_up(struct sim_net *net, struct proc_id from, struct proc_id to, uint32_t link,
                     bool linger);
/* Send over the connection that `from` dialled or, if `dialled` is false, that `to` dialled.
 * Errors   ERR_UNKNOWN  `from` has no such open connection; the frame is dropped */
MUST_CHECK enum err sim_net_send(struct sim_net *net, struct proc_id from, struct proc_id to,
                                 uint32_t link, bool dialled, const struct codec_frame *frame);
/* Whether the host of `to` acknowledges what `from` sends over the connection that it dialled. */
bool sim_net_acknowledges(struct sim_net *net, struct proc_id from, struct proc_id to,
                          uint32_t link);
void sim_net_release(struct sim_net *net, struct sim_packet *packet);

/* -- Single libraft messages, in sim_net_flight.c. -- */

struct sim_net_flight {
    uint32_t number;
    struct proc_id from, to;
    int64_t due_us; /* 0: it waits for a retransmission */
};

/* What the last sim_net_send sent; all zero if nothing. Only libraft's messages have a number. */
struct sim_net_flight sim_net_flight_last(const struct sim_net *net);
/* Find the message in flight with the lowest number above `after`. */
bool sim_net_flight_next(const struct sim_net *net, uint32_t after, struct sim_net_flight *ret);
/* These change a message in flight, which TCP itself never does. A delayed message and a copy let
 * later messages overtake them. */
void sim_net_flight_drop(struct sim_net *net, uint32_t number);
struct sim_net_flight sim_net_flight_delay(struct sim_net *net, uint32_t number, int64_t by_us);
/* Returns the copy, which arrives `by_us` after the original. */
struct sim_net_flight sim_net_flight_duplicate(struct sim_net *net, uint32_t number, int64_t by_us);

/* -- Faults; each is undone by the same call with the opposite sign. -- */

void sim_net_cut(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                 bool on);
/* Cut the path and refuse packets from `from`: its connections are reset, and it gets no new
 * one. */
void sim_net_refuse(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                    bool on);
struct sim_net_slow {
    int64_t latency_us, jitter_us; /* a delay lies within the latency plus or minus the jitter */
    int32_t loss_ppm;              /* of packets; a stream waits for the retransmission */
};
void sim_net_slow(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                  const struct sim_net_slow *more);

bool sim_net_open(const struct sim_net *net, enum sim_wire wire, struct proc_id from,
                  struct proc_id to);
int32_t sim_net_loss(const struct sim_net *net, enum sim_wire wire, struct proc_id from,
                     struct proc_id to);
/* For sim_wires, about the visible network: whether the path rejects packets, and the delay and
 * the loss of one packet. */
bool sim_net_refuses(const struct sim_net *net, struct proc_id from, struct proc_id to);
int64_t sim_net_draw_delay(const struct sim_net *net, struct rand_state *rand, struct proc_id from,
                           struct proc_id to);
bool sim_net_draw_loss(const struct sim_net *net, struct rand_state *rand, struct proc_id from,
                       struct proc_id to);

struct sim_net_stats {
    uint64_t frames, bytes, opened, closed, refused, held, strays;
};
struct sim_net_stats sim_net_stats(const struct sim_net *net);

#endif
