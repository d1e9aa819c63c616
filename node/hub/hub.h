/* hub: all sessions of a process with all its peers: frames below, messages above.
 *
 * One session for each (link, peer). Where both ends dial (SDL, members, PG sides), one connection
 * is enough: the one dialled by the process with the lower number wins; the other is ignored, and
 * closed when the winner's greeting arrives. Operators share a key; each gets a number above
 * PROCS_MAX for as long as its session lasts.
 *
 * A hub runs on a ground, which carries frames and supplies the clock. There are two: sockets
 * (node/runtime/sockets) and the simulated network (cluster/sim/sim_net). The ground knows who sent
 * a frame before passing it to the hub. */
#ifndef NODE_HUB_HUB_H
#define NODE_HUB_HUB_H

#include "node/base/time.h"
#include "node/base/topology.h"
#include "proto/codec.h"

#define HUB_GUESTS_MAX  32
#define HUB_ROUTING_LEN 64 /* "sub1/station/0123456789abcdef"; with its NUL */
#define HUB_CREDIT      64 /* frames on the way; below what the ground buffers */
#define HUB_GRACE_MS    500
#define HUB_RING_BYTES  (4u << 20) /* of address space; an idle session uses a page or two */
#define HUB_BATCH_BYTES (128u << 10)

struct hub;

struct hub_events {
    void *context;
    void (*message)(void *context, enum link link, struct proc_id peer, const struct msg *msg);
    void (*up)(void *context, enum link link, struct proc_id peer);
    /* heard  when the peer was last heard */
    void (*down)(void *context, enum link link, struct proc_id peer, enum reason reason,
                 struct instant heard);
    /* Incoming traffic was rejected, or a peer cannot be dialled. */
    void (*rejected)(void *context, enum link link, struct proc_id peer, enum err why);
};

/* The services that a hub needs from its ground. */
struct hub_ground {
    void *context;
    struct instant (*now)(void *context);
    int64_t (*wall_ms)(void *context);
    /* Errors  any error that prevents listening */
    enum err (*listen)(void *context, enum link link, bool on);
    /* Keep dialling the listener of `peer` until hang_up. Calls hub_dialled_up, _lost, _refused and
     * _unanswered, never from inside a call of the hub.
     * Errors  the peer cannot be dialled at all */
    enum err (*dial)(void *context, enum link link, struct proc_id peer);
    /* linger  gives the last frames a moment to leave */
    void (*hang_up)(void *context, enum link link, struct proc_id peer, bool linger);
    /* dialled  over our connection to `peer`; else over the one that it opened as `routing`.
     * Errors   ERR_UNKNOWN  there is no such connection
     *          others       the frame is lost, as on any bad network */
    enum err (*send)(void *context, enum link link, struct proc_id peer, bool dialled,
                     const char *routing, const struct codec_frame *frame);
};

struct hub_config {
    const struct topology *topology; /* borrowed */
    struct proc_id self;             /* none: an operator */
    char name[NAME_LEN];             /* in its envelopes */
    struct incarnation incarnation;
    uint64_t seed;
    struct hlc *hlc; /* of the process; borrowed */
    struct hub_ground ground;
    struct hub_events events;
};

struct hub *hub_new(const struct hub_config *config);
void hub_free(struct hub **hub);

/* Errors  as of the ground */
MUST_CHECK enum err hub_listen(struct hub *hub, enum link link, bool on);
MUST_CHECK enum err hub_connect(struct hub *hub, enum link link, struct proc_id peer, bool on);

/* The message leaves with the next hub_turn. It is dropped if the session is not up. */
void hub_send(struct hub *hub, enum link link, struct proc_id peer, const struct msg *msg);

/* Run the timers, deliver pending notifications and send queued frames. */
void hub_turn(struct hub *hub, struct instant now);
struct instant hub_deadline(const struct hub *hub);

/* -- From the ground. -- */

/* A frame of `peer` at our listener. `routing` is the name that its connection has there. */
void hub_accepted_frame(struct hub *hub, enum link link, struct proc_id peer, const char *routing,
                        const struct codec_frame *frame);
/* A connection to our listener closed. The hub probes its sessions to find out which. */
void hub_someone_left(struct hub *hub, enum link link);
/* Frames and events of a connection that we dialled. They are dropped after a hang-up. */
void hub_dialled_frame(struct hub *hub, enum link link, struct proc_id peer,
                       const struct codec_frame *frame);
void hub_dialled_up(struct hub *hub, enum link link, struct proc_id peer);
void hub_dialled_lost(struct hub *hub, enum link link, struct proc_id peer);
void hub_dialled_refused(struct hub *hub, enum link link, struct proc_id peer);
/* The connection attempt failed without showing whether the peer is there. */
void hub_dialled_unanswered(struct hub *hub, enum link link, struct proc_id proc);

/* The number of the operator connected as `routing`, or a free number for it; none if there are too
 * many operators. */
struct proc_id hub_guest(const struct hub *hub, const char *routing);

#endif
