/* callmanager: the CallManager service of a node: serves devices, owns the calls that they make.
 *
 *   down --callmanager_start--> starting --SERVICE_UP of this incarnation applied--> serving
 *   any --callmanager_reset--> down (all state is dropped, no message is sent)
 *
 * It reads the node's replica of the registry, and changes it only through proposals; a device is
 * served when its registration is committed and applied here, and not before. Without a lease it
 * refuses registrations and new calls; existing calls continue. Under the policy `islands` the node
 * gives it the view of node/role/island in place of the replica, and it needs no lease.
 *
 * Modules: device (registrations), device_move (fall-backs), keypad (dialling and key presses),
 * call and feature (calls owned here), route (ringing and queueing), party (legs), dialplan
 * (numbers), mesh (other CallManagers), broker and subscribers (CTI Managers), takeover (nodes
 * without a lease).
 *
 * Source: docs/development/protocol/station.md, docs/development/protocol/calls.md,
 * docs/development/protocol/route-points.md. */
#ifndef NODE_ROLE_CALLMANAGER_CALLMANAGER_H
#define NODE_ROLE_CALLMANAGER_CALLMANAGER_H

#include "node/registry/registry.h"
#include "node/role/callmanager/broker.h"
#include "node/role/callmanager/call.h"
#include "node/role/callmanager/device.h"
#include "node/role/callmanager/device_move.h"
#include "node/role/callmanager/dialplan.h"
#include "node/role/callmanager/keypad.h"
#include "node/role/callmanager/mesh.h"
#include "node/role/callmanager/party.h"
#include "node/role/callmanager/party_codecs.h"
#include "node/role/callmanager/route.h"
#include "node/role/callmanager/subscribers.h"
#include "proto/world.h"

/* The width of a proposal's tag. The process may use the bits above it to route the result. */
#define CALLMANAGER_TAG_BITS 60

/* The CallManager's interface to Raft. */
struct callmanager_raft {
    void *context;
    /* Propose a registry command. callmanager_result is called once with this tag, after the local
     * replica has applied the command; never from inside this call.
     * Errors   ERR_FULL: too many proposals are pending; nothing has changed */
    enum err (*propose)(void *context, struct instant now, const struct msg_command *command,
                        uint64_t tag);
    /* May this node accept new work? */
    bool (*lease)(void *context, struct instant now);
};

/* About 8 MiB, provided by the caller; nothing else is allocated. */
struct callmanager {
    const struct topology *topology;
    struct proc_id self;
    const struct world *world;
    const struct registry *registry;
    struct callmanager_raft raft;
    struct incarnation incarnation;
    bool running;
    bool local_subscribed; /* the local CTI Manager has subscribed to device events */
    struct instant now;    /* the time of the event that is being handled */
    struct msg out;        /* the message that is being built */
    uint64_t rejected;     /* invalid messages */

    /* For device.c and device_move.c. */
    uint32_t devices_n;
    uint32_t moves_n; /* high-water mark of `moves` */
    struct device_move moves[DEVICE_MOVES_MAX];
    struct device_move_target targets[PROCS_MAX + 1];
    uint32_t proposed_n;              /* registrations without a result yet */
    uint32_t queue_first, queue_last; /* devices whose registration waits to be proposed; 0: none */
    struct instant next_turn;         /* rate limit: the next free registration time */
    struct instant scan_at;           /* the next scan for missed keepalives */

    /* For call.c. */
    uint64_t calls_made;
    uint32_t calls_n;
    struct instant calls_at; /* no call's deadline is earlier than this */
    struct call calls[CALLS_MAX];

    /* For party.c. */
    uint32_t parties_n, parties_free;
    uint32_t parties_used;                 /* the highest slot that ever held a party */
    uint32_t party_buckets[PARTY_BUCKETS]; /* by call, because a gateway has hundreds of legs */

    /* For takeover.c. */
    bool steady;
    bool relieved; /* the node is stranded, and another member of one of its groups can serve */
    struct instant notice_at; /* no station_stranded is sent before this */

    /* For mesh.c. */
    struct mesh_peer mesh[PROCS_MAX + 1];

    /* These arrays have room for the largest site. Only the part in use is ever touched. */
    struct device devices[DEVICES_MAX + 1];
    struct party parties[PARTIES_MAX];
    struct party_codecs codecs;
    struct subscribers subscribers;
};

/* `cm` must be all zero: clearing it here would make its tables resident. The topology, world and
 * registry must outlive the CallManager. */
void callmanager_init(struct callmanager *cm, const struct topology *topology, struct proc_id self,
                      const struct world *world, const struct registry *registry,
                      const struct callmanager_raft *raft);
/* The service starts with a new incarnation: listens, connects, and serves no devices until the
 * registry shows it up. */
void callmanager_start(struct callmanager *cm, struct instant now, struct incarnation incarnation);
/* The service crashed or was stopped: closes its links silently and forgets everything. */
void callmanager_reset(struct callmanager *cm);

/* Handle a STATION, SDL or LOCAL message. Messages are dropped while the service is down. */
void callmanager_message(struct callmanager *cm, struct instant now, enum link link,
                         struct proc_id peer, const struct msg *msg);
void callmanager_link_up(struct callmanager *cm, struct instant now, enum link link,
                         struct proc_id peer);
void callmanager_link_down(struct callmanager *cm, struct instant now, enum link link,
                           struct proc_id peer);
void callmanager_registry_changed(struct callmanager *cm, struct instant now,
                                  const struct registry_change *change);
void callmanager_result(struct callmanager *cm, struct instant now, uint64_t tag,
                        const struct msg_command_result *result);
struct instant callmanager_deadline(const struct callmanager *cm);
void callmanager_tick(struct callmanager *cm, struct instant now);

/* Whether the registry shows this incarnation of the service as up. */
bool callmanager_serving(const struct callmanager *cm);
/* Whether the service may accept new registrations and calls: it is serving and has a lease. */
bool callmanager_may_work(const struct callmanager *cm);

/* For op_status and op_list: devices with a session here, route points held here, calls owned. */
uint32_t callmanager_devices(const struct callmanager *cm, enum device_kind kind);
uint32_t callmanager_calls(const struct callmanager *cm);
/* List the legs on this node's devices, skipping the first `after`. Returns the number of rows
 * filled; `ret_last` is false if more remain. */
uint32_t callmanager_legs(const struct callmanager *cm, struct instant now, uint32_t after,
                          uint32_t rows_max, struct msg_op_call *rows, bool *ret_last);

/* For the CallManager's own modules: start the outgoing message, and trace an event. */
struct msg *callmanager_out(struct callmanager *cm, enum msg_kind kind, uint64_t correlation);
void callmanager_trace(struct callmanager *cm, const struct event *event);

#endif
