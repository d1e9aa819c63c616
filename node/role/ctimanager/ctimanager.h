/* ctimanager: the CTI Manager service of a node: the broker between a PG side and the devices.
 *
 * It uses LINK_JTAPI with the PG sides that the topology wires to this node (CTI-2: no other
 * process may open a provider) and LINK_LOCAL with the CallManager of its own node. It has no link
 * to other CTI Managers. IN_SERVICE and OUT_OF_SERVICE are derived from this node's replica of the
 * registry.
 *
 * Source: docs/development/protocol/jtapi.md, docs/development/protocol/route-points.md. */
#ifndef NODE_ROLE_CTIMANAGER_CTIMANAGER_H
#define NODE_ROLE_CTIMANAGER_CTIMANAGER_H

#include "node/base/topology.h"
#include "node/registry/registry.h"
#include "node/role/ctimanager/cti_view.h"
#include "node/role/ctimanager/provider.h"
#include "proto/world.h"

#define CTIMANAGER_PROVIDERS_MAX 8
#define CTIMANAGER_REQUESTS_MAX  4096 /* pending at the local CallManager; as many as a PG has */
#define CTIMANAGER_AHEAD_MAX     256  /* events held back until this replica has their epoch */

/* How the CTI Manager asks for a change of the registry. There is no reply: it sees the result in
 * the registry, and asks again after a while if it still wants the change. */
struct ctimanager_raft {
    void *context;
    void (*propose)(void *context, const struct msg_command *command);
};

/* A provider's request that is pending at the local CallManager. */
struct ctimanager_request {
    uint64_t id; /* the id that we sent to the CallManager; 0: free */
    uint64_t provider;
    uint64_t asked; /* the id that the PG side gave the request */
    struct instant deadline;
};

/* A route point, and the proposal to open it, which is not repeated before `again`. */
struct ctimanager_point {
    struct device_id device;
    uint32_t group;
    bool asked;
    struct instant again;
    struct instant waits_until; /* for the first member of the group; INSTANT_NEVER: not yet */
};

/* Pending work for a device. */
struct ctimanager_device {
    bool asked;  /* a snapshot was requested and is not complete yet */
    bool aged;   /* that request was open already when `snapshots_at` last came */
    bool missed; /* a held-back event was dropped: request a snapshot at the next registry change */
};

/* The caller provides the storage. */
struct ctimanager {
    const struct topology *topology;
    struct proc_id self;
    const struct world *world;
    const struct registry *registry;
    struct ctimanager_raft raft;
    struct instant now; /* of the last message, registry change or tick */
    bool running;
    bool callmanager_up;
    bool stranded; /* the node has long been without a lease */
    struct incarnation incarnation;
    uint32_t devices_n;
    uint64_t providers_made; /* since the service started; the low bits of a provider id */
    uint64_t requests_made;
    uint64_t rejected; /* invalid messages */
    uint32_t providers_n;
    struct provider providers[CTIMANAGER_PROVIDERS_MAX]; /* one for each wired PG side */
    struct ctimanager_request requests[CTIMANAGER_REQUESTS_MAX];
    struct instant requests_at; /* no request expires before this */
    struct ctimanager_point points[DIALLED_MAX];
    struct instant points_at;     /* when to check the route points again */
    bool sessions[PROCS_MAX + 1]; /* the local CallManager has a session with that node */
    struct instant reach_at;      /* when to send provider_reach; NEVER: nothing changed */
    struct ctimanager_device devices[DEVICES_MAX + 1];
    bool subscribed[DEVICES_MAX + 1]; /* as the local CallManager was told since it came up */
    struct instant snapshots_at; /* when to look for unanswered requests; NEVER: none is open */
    struct cti_view view;
    uint32_t ahead_n;
    struct msg_device_event ahead[CTIMANAGER_AHEAD_MAX]; /* in order of arrival */
};

/* `m` must be all zero. `topology`, `world` and `registry` must outlive it.
 * Errors  ERR_FULL  more PG sides are wired here than CTIMANAGER_PROVIDERS_MAX */
MUST_CHECK enum err ctimanager_init(struct ctimanager *m, const struct topology *topology,
                                    struct proc_id self, const struct world *world,
                                    const struct registry *registry,
                                    const struct ctimanager_raft *raft);
/* The CTI Manager holds no resources that need releasing. */
void ctimanager_deinit(struct ctimanager *m);

/* The service starts: listens on LINK_JTAPI. The incarnation is the service's. */
void ctimanager_start(struct ctimanager *m, struct instant now, struct incarnation incarnation);
/* The service crashed: it forgets everything, closes LINK_JTAPI and notifies no peer. */
void ctimanager_reset(struct ctimanager *m);
/* Stop in an orderly way: send the providers out of service (SHUTDOWN), then reset as after a
 * crash. */
void ctimanager_stop(struct ctimanager *m);

/* JTAPI: provider_open, provider_close, monitor, cti_event_ack, cti_request.
 * LOCAL: sdl_event, sdl_request_result, sdl_session; `peer` is not read. */
void ctimanager_message(struct ctimanager *m, struct instant now, enum link link,
                        struct proc_id peer, const struct msg *msg);
/* Only sessions of LINK_JTAPI matter; other links are ignored. */
void ctimanager_link_up(struct ctimanager *m, struct instant now, enum link link,
                        struct proc_id peer);
void ctimanager_link_down(struct ctimanager *m, struct instant now, enum link link,
                          struct proc_id peer, enum reason reason);
/* The CallManager of this node serves (up), or is gone. Called once after _start with the present
 * state, then at each change; repeating a state changes nothing. */
void ctimanager_local_callmanager(struct ctimanager *m, struct instant now, bool up);
/* The registry changed for `device`. None means that any device may have changed: a node or service
 * came or went, or a snapshot was installed. */
void ctimanager_registry_changed(struct ctimanager *m, struct instant now, struct device_id device);

struct instant ctimanager_deadline(const struct ctimanager *m);
void ctimanager_tick(struct ctimanager *m, struct instant now);

/* For op_status and tests: open providers, confirmed monitors. */
uint32_t ctimanager_providers(const struct ctimanager *m);
uint32_t ctimanager_monitors(const struct ctimanager *m);

/* For provider.c and watch.c: count and trace an invalid message from a peer. */
void ctimanager_reject(struct ctimanager *m, struct proc_id peer, enum reason reason,
                       const char *why);

#endif
