/* hub: all sessions of a process with its peers. It turns messages into frames, and back.
 *
 * There is one session for each (link, peer). Where both ends dial (SDL, members, PG sides), only
 * the connection dialled by the process with the lower number is used; the other is ignored, and
 * closed when the winner's HELLO arrives. Operators share a key; each is a guest, with a process
 * number above PROCS_MAX for as long as its session lasts.
 *
 * A hub runs on a transport, which carries frames and supplies the clock. There are two:
 * sockets (node/runtime/zmq/sockets) and the simulated network (cluster/sim/sim_net). The transport
 * authenticates the sender of a frame before passing it to the hub. */
#ifndef NODE_HUB_HUB_H
#define NODE_HUB_HUB_H

#include "node/base/time.h"
#include "node/base/topology.h"
#include "proto/codec.h"

#define HUB_GUESTS_MAX  32
#define HUB_ROUTING_LEN (NAME_LEN + 48) /* "sub1/station/0123456789abcdef"; with its NUL */
#define HUB_CREDIT      64              /* frames in flight; less than the transport buffers */
#define HUB_GRACE_MS    500
#define HUB_RING_BYTES  (4u << 20) /* of address space; an idle session uses a page or two */
#define HUB_BATCH_BYTES (128u << 10)

struct hub;

struct hub_events {
    void *context;
    void (*message)(void *context, enum link link, struct proc_id peer, const struct msg *msg);
    void (*up)(void *context, enum link link, struct proc_id peer);
    /* `heard` is when the peer's last frame arrived. */
    void (*down)(void *context, enum link link, struct proc_id peer, enum reason reason,
                 struct instant heard);
    /* Incoming traffic was rejected, or a peer cannot be dialled. */
    void (*rejected)(void *context, enum link link, struct proc_id peer, enum err why);
    /* The peer has stopped acknowledging messages, or answers again, maybe in a new session.
     * Optional. */
    void (*stalled)(void *context, enum link link, struct proc_id peer, bool stalled);
};

/* The transport and the clock that a hub runs on. */
struct hub_transport {
    void *context;
    struct instant (*now)(void *context);
    int64_t (*wall_ms)(void *context);
    /* Open or close the listening socket. Returns any error that prevents listening. */
    enum err (*listen)(void *context, enum link link, bool on);
    /* Keep dialling the listener of `peer` until hang_up. The transport reports progress through
     * hub_dialled_up, _lost, _refused and _unanswered, but never from inside a call made by the
     * hub. Returns an error if the peer cannot be dialled at all. */
    enum err (*dial)(void *context, enum link link, struct proc_id peer);
    /* Close a dialled connection. With `linger`, queued frames get a moment to be sent. */
    void (*hang_up)(void *context, enum link link, struct proc_id peer, bool linger);
    /* Send over our own connection to `peer` if `dialled`; else over the accepted one, `routing`.
     * Errors   ERR_UNKNOWN  there is no such connection
     *          others       the frame is lost, as on any bad network */
    enum err (*send)(void *context, enum link link, struct proc_id peer, bool dialled,
                     const char *routing, const struct codec_frame *frame);
};

struct hub_config {
    const struct topology *topology; /* borrowed */
    struct proc_id self;             /* none: an operator */
    char name[NAME_LEN];             /* the sender's name in every frame */
    struct incarnation incarnation;
    uint64_t seed;
    struct hlc *hlc; /* the process's clock; borrowed */
    struct hub_transport ground;
    struct hub_events events;
};

struct hub *hub_new(const struct hub_config *config);
void hub_free(struct hub **hub);

/* Start or stop listening, or dialling `peer`. Both return the errors of the transport. */
MUST_CHECK enum err hub_listen(struct hub *hub, enum link link, bool on);
MUST_CHECK enum err hub_connect(struct hub *hub, enum link link, struct proc_id peer, bool on);

/* The message leaves with the next hub_turn. It is dropped if the session is not up. */
void hub_send(struct hub *hub, enum link link, struct proc_id peer, const struct msg *msg);

/* Run the timers, deliver pending notifications and send queued frames. */
void hub_turn(struct hub *hub, struct instant now);
struct instant hub_deadline(const struct hub *hub);

/* -- Called by the transport. -- */

/* A frame from `peer` arrived at our listener, on the connection that `routing` identifies. */
void hub_accepted_frame(struct hub *hub, enum link link, struct proc_id peer, const char *routing,
                        const struct codec_frame *frame);
/* A connection to our listener closed. The hub probes its sessions to find out which. */
void hub_connection_closed(struct hub *hub, enum link link);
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
