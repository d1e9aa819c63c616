/* sim_raft: libraft's I/O in the simulated world: struct raft_io over a sim_disk and the simulated
 * network. It has no clock of its own, no randomness but its seed, and no state outside its struct.
 *
 *   libraft ──append, send, …──> sim_raft ──send(bytes)──> world ──> sim_raft_receive of the peer
 *           <──callbacks──────── sim_raft_tick, sim_raft_receive
 *
 * libraft's callbacks fire only from sim_raft_tick and sim_raft_receive, never from inside a call
 * that libraft makes. After either function, call member_poll (or replica_poll), and then check
 * sim_raft_deadline and sim_raft_failure.
 *
 * libraft owns the memory of its requests, and frees it only when it is closed. To kill a process
 * without a leak, any number of times, call
 *
 *     member_close(m);          (or replica_close) no more hooks, traces or messages
 *     sim_raft_free(&raft);     cancels all pending requests; libraft frees its memory
 *     sim_disk_crash(disk);     only if the machine crashed; without it, all writes survive
 *
 * in this order, and not from inside a callback; then the storage of member, registry and roles may
 * go. A process also ends this way normally. If member_init failed, call only sim_raft_free; if
 * member_start failed, call all three. */
#ifndef CLUSTER_SIM_SIM_RAFT_H
#define CLUSTER_SIM_SIM_RAFT_H

#include "cluster/sim/sim_disk.h"
#include "node/base/id.h"

struct raft_io;
struct raft_message;
struct sim_bug_plant;
struct sim_raft;

struct sim_raft_config {
    struct proc_id self;
    struct sim_disk *disk;             /* borrowed until sim_raft_free */
    uint64_t seed;                     /* use a new seed for each start, or elections repeat */
    const struct sim_bug_plant *plant; /* borrowed; may be NULL */
    void *context;
    /* The clock of the process, the same as in every `now` below. It may drift, and jump forward;
     * it does not go back. */
    struct instant (*now)(void *context);
    /* Send bytes to a peer. They must reach the peer's sim_raft_receive whole, in order and once,
     * or not at all. Copy them. This runs inside libraft, so it must not call back. */
    void (*send)(void *context, struct proc_id to, const uint8_t *bytes, size_t len);
};

void sim_raft_new(const struct sim_raft_config *config, struct sim_raft **ret);
/* For struct member_config or replica_config; valid until sim_raft_free. */
struct raft_io *sim_raft_io(struct sim_raft *r);
/* End the process's libraft, as described at the top. No hook fires, and nothing is sent. */
void sim_raft_free(struct sim_raft **r);

/* When to call sim_raft_tick next; NEVER if nothing is pending. A time in the past means now. */
struct instant sim_raft_deadline(const struct sim_raft *r);
void sim_raft_tick(struct sim_raft *r, struct instant now);

/* Whether the process waits for the sync of a term or a vote, which libraft makes in the event
 * loop. It should get no input until sim_raft_deadline, when the tick sends what was held back. */
bool sim_raft_blocked(const struct sim_raft *r);

/* Bytes came from a peer. Malformed data is dropped and counted. */
void sim_raft_receive(struct sim_raft *r, struct instant now, struct proc_id from,
                      const uint8_t *bytes, size_t len);
/* Set the state of the outgoing connection to `peer`, which is down at first. A send to a peer that
 * is not connected fails with RAFT_NOCONNECTION. */
void sim_raft_connected(struct sim_raft *r, struct proc_id peer, bool up);

/* The disk's first error (ERR_IO, ERR_FULL or ERR_CORRUPT), or ERR_OK. libraft cannot recover from
 * one: the process must end, as the real one does. */
enum err sim_raft_failure(const struct sim_raft *r);

/* For the audit: what passes between libraft's seam and the world. No function may be NULL. */
struct sim_raft_tap {
    void *context;
    void (*received)(void *context, const struct raft_message *message);
    void (*handled)(void *context); /* that message */
    void (*sent)(void *context, const struct raft_message *message);
    void (*truncated)(void *context, uint64_t index);
    void (*disconnected)(void *context, struct proc_id peer);
};

/* `io` comes from sim_raft_io. */
void sim_raft_tap(struct raft_io *io, const struct sim_raft_tap *tap);
/* The connection to or from a peer has closed. This only tells the tap. */
void sim_raft_lost(struct sim_raft *r, struct proc_id peer);

struct sim_raft_stats {
    uint64_t sent, received; /* messages */
    uint64_t sent_bytes;
    uint64_t unconnected; /* sends that failed for want of a connection */
    uint64_t dropped;     /* received, but malformed or too early */
};
struct sim_raft_stats sim_raft_stats(const struct sim_raft *r);

#endif
